package com.example.dns;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** An entry in an external DNS service. */
@Group("example.com")
@Version("v1")
public class Host extends CustomResource<Host.Spec, Host.Status> implements Namespaced {
    public record Spec(String address) {}

    public record Status(String address) {}
}

package com.example.dns;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Keeps a DNS entry for each host. */
@Component
public class HostReconciler implements Reconciler<Host>, Cleaner<Host> {
    private final RestClient dns;

    public HostReconciler(@Value("${dns.url}") String url) {
        dns = RestClient.create(url);
    }

    @Override
    public UpdateControl<Host> reconcile(Host host, Context<Host> context) {
        // after a restart, the cache can show a host that has been deleted
        if (context.getClient().resource(host).get() == null) {
            return UpdateControl.noUpdate();
        }
        dns.put().uri(path(host)).body(host.getSpec().address()).retrieve().toBodilessEntity();
        var patch = new Host();
        patch.setMetadata(new ObjectMetaBuilder()
                .withNamespace(host.getMetadata().getNamespace())
                .withName(host.getMetadata().getName())
                .build());
        patch.setStatus(new Host.Status(host.getSpec().address()));
        return UpdateControl.patchStatus(patch);
    }

    @Override
    public DeleteControl cleanup(Host host, Context<Host> context) {
        dns.delete().uri(path(host)).retrieve().toBodilessEntity();
        return DeleteControl.defaultDelete();
    }

    private static String path(Host host) {
        return "/" + host.getMetadata().getName() + "." + host.getMetadata().getNamespace();
    }
}

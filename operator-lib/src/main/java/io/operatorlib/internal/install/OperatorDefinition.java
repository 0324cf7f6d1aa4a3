package io.operatorlib.internal.install;

import com.google.gson.JsonObject;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.schema.KeepAnnotations;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the generators know of an operator.
 *
 * @param shard the name of its shard; empty if it is none
 * @param namespaces the namespaces that its code watches; none means all
 * @param elected whether its replicas elect a leader
 * @param finalizes whether it keeps finalizers on namespaced resources
 * @param httpPort the port of its probes; not positive if it has no fixed one
 * @param permissions what it needs to watch the given namespaces, if it runs in {@link #OWN_NAMESPACE}
 */
public record OperatorDefinition(
        String name,
        String shard,
        List<String> namespaces,
        boolean elected,
        boolean finalizes,
        int httpPort,
        @Nullable ConversionServer webhook,
        AdmissionRules admission,
        List<Crd> crds,
        CrdPolicy crdPolicy,
        Function<List<String>, RequiredPermissions> permissions,
        InstallSettings settings) {
    /** Stands for the operator's namespace, which a chart learns only when it is installed. */
    public static final String OWN_NAMESPACE = "operatorlib-own-namespace";

    public OperatorDefinition {
        Names.requireLabelOrEmpty("an operator that is installed", instance(name, shard));
        if (webhook != null && (webhook.service().isEmpty() || webhook.port() <= 0)) {
            throw new IllegalStateException("in a cluster, the webhooks of " + name
                    + " need a Service and a fixed port: use ConversionServer.behindService(\"" + name + "\")");
        }
    }

    /** Throws if the author has added a CRD to the objects that an uninstall deletes. */
    void refuseAddedCrds() {
        var added = new ArrayList<>(settings.clusterObjects());
        settings.optionalObjects().values().forEach(added::addAll);
        for (JsonObject object : added) {
            if (Json.text(object, "kind").equals("CustomResourceDefinition")) {
                String crd = Json.key(object).name();
                throw new IllegalStateException("the Installation adds the CRD " + crd
                        + ", so an uninstall would delete all its resources: pass it to Operator.crd instead, or let users apply it"
                        + " separately. Helm, Argo CD and Flux delete a CRD that leaves their objects. "
                        + KeepAnnotations.describeProtection(crd));
            }
        }
    }

    boolean admits() {
        return !admission.webhooks().isEmpty();
    }

    /** Tells whether another program registers its webhooks, and mounts their certificate. */
    boolean managedElsewhere() {
        return webhook != null && webhook.certificateFolder().isPresent();
    }

    /** The name of the Deployment and the ServiceAccount. Several shards can share a namespace. */
    String instance() {
        return instance(name, shard);
    }

    public static String instance(String name, String shard) {
        return shard.isEmpty() ? name : name + "-" + shard;
    }

    /** The only namespace in which the operator can run, because its webhook's Service is there; else empty. */
    String fixedNamespace() {
        return webhook == null ? "" : webhook.namespace();
    }

    /** The CRD with its reference to the webhook in this namespace, without certificates. */
    Crd declared(Crd crd, String namespace) {
        return webhook == null ? crd : ConversionWebhookManager.declared(webhook.namespace(namespace), crd);
    }
}

package com.example.portal;

import io.operatorlib.Kind;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.crd.Pattern;
import io.operatorlib.crd.Rule;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The custom resources Portal, in two versions, and PortalTenant. */
final class PortalApi {
    static final String GROUP = "portal.example.com";
    private static final String READY = ".status.conditions[?(@.type==\"Ready\")].status";

    @Rule(value = "!self.ingress.enabled || has(self.hostname)", message = "an ingress needs a hostname")
    record PortalSpec(
            @Minimum(0) @Default("1") int instances,
            @Default("portal:1") String image,
            @Nullable String hostname,

            @Description("A Secret of type kubernetes.io/tls. The pods restart when it changes.") @Nullable
            String tlsSecret,

            @Default("{}") Ingress ingress,
            @Default("{}") Monitoring monitoring,

            @Description("Merged over the operator's pod template.") @Default("{}")
            PartialPodTemplate podTemplate) {}

    record Ingress(
            @Default("false") boolean enabled, @Nullable String className, Map<String, String> annotations) {}

    record Monitoring(
            @Default("false") boolean enabled,
            @Default("30s") Duration interval) {}

    record PortalStatus(int instances, int readyInstances, String selector) {}

    /** The first version: flat, and without monitoring and pod template. */
    record OldSpec(
            @Minimum(0) @Default("1") int size,
            @Default("portal:1") String image,
            @Nullable String host,
            @Nullable String tlsSecretName,
            @Default("false") boolean exposed) {
        static OldSpec fromHub(PortalSpec spec) {
            return new OldSpec(spec.instances, spec.image, spec.hostname, spec.tlsSecret, spec.ingress.enabled);
        }

        PortalSpec toHub() {
            var ingress = new Ingress(exposed, null, Map.of());
            var monitoring = new Monitoring(false, Duration.ofSeconds(30));
            return new PortalSpec(size, image, host, tlsSecretName, ingress, monitoring, PartialPodTemplate.EMPTY);
        }
    }

    record TenantSpec(
            @Rule(value = "self == oldSelf", message = "a tenant cannot move") @MaxLength(63)
            String portal,

            String displayName,

            @Description("A ConfigMap with users, which is imported once.") @Pattern("^[a-z0-9-]+$") @Nullable
            String importFrom) {}

    record TenantStatus(@Nullable String imported) {}

    static final Kind<PortalSpec, PortalStatus> PORTAL =
            Kind.of(GROUP, "v1", "Portal", PortalSpec.class, PortalStatus.class);
    static final Kind<OldSpec, PortalStatus> OLD_PORTAL =
            Kind.of(GROUP, "v1alpha1", "Portal", OldSpec.class, PortalStatus.class);
    static final Kind<TenantSpec, TenantStatus> TENANT =
            Kind.of(GROUP, "v1", "PortalTenant", TenantSpec.class, TenantStatus.class);

    static final Conversion<PortalSpec, PortalStatus> CONVERSION =
            Conversion.hub(PORTAL).spoke(OLD_PORTAL, OldSpec::toHub, OldSpec::fromHub);

    static final Crd PORTAL_CRD = Crd.hub(PORTAL)
            .scale(".spec.instances", ".status.instances", ".status.selector")
            .printerColumn("Instances", ".status.readyInstances", "integer")
            .printerColumn("Ready", READY)
            .spoke(CrdVersion.of(OLD_PORTAL)
                    .scale(".spec.size", ".status.instances", ".status.selector")
                    .deprecated("use portal.example.com/v1"));

    static final Crd TENANT_CRD =
            Crd.hub(TENANT).printerColumn("Portal", ".spec.portal").printerColumn("Ready", READY);

    private PortalApi() {}
}

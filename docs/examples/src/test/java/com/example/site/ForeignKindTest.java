package com.example.site;

import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.ChaosTest;
import java.util.List;
import org.jspecify.annotations.Nullable;

class ForeignKindTest {
    // region foreign-types
    record Issuer(String name) {}

    record CertificateSpec(String secretName, List<String> dnsNames, Issuer issuerRef) {}

    record CertificateStatus(@Nullable String notAfter) {}

    static final Kind<CertificateSpec, CertificateStatus> CERTIFICATE =
            Kind.of("cert-manager.io", "v1", "Certificate", CertificateSpec.class, CertificateStatus.class);
    // endregion

    record DomainSpec(String host) {}

    record DomainStatus(boolean secured) {}

    private static final Kind<DomainSpec, DomainStatus> DOMAIN =
            Kind.of("example.com", "v1", "Domain", DomainSpec.class, DomainStatus.class);

    private static Plan<DomainStatus> reconcile(Observed<DomainSpec, DomainStatus> seen) {
        var spec = new CertificateSpec(seen.meta().name(), List.of(seen.spec().host()), new Issuer("acme"));
        boolean issued = seen.owned(CERTIFICATE).stream()
                .anyMatch(one -> one.status() != null && one.status().notAfter() != null);
        return Plan.of(new DomainStatus(issued)).apply(CERTIFICATE.object(seen.childMeta("tls"), spec));
    }

    private static Operator operator() {
        return Operator.named("domains")
                .crd(Crd.hub(DOMAIN))
                .controller(Controller.of(DOMAIN).owns(CERTIFICATE).reconcile(ForeignKindTest::reconcile));
    }

    @ChaosTest(seeds = 1)
    void aDomainIsSecuredByAStandInForCertManager(Chaos chaos) {
        // region foreign-test
        var certManager = Operator.named("cert-manager")
                .controller(Controller.of(CERTIFICATE)
                        .reconcile(_ -> Plan.of(new CertificateStatus("2031-01-01T00:00:00Z"))));
        var scenario = ChaosScenario.ofOperator("domain", ForeignKindTest::operator)
                .setup((_, cluster, _) -> {
                    cluster.serve(CERTIFICATE);
                    cluster.program("cert-manager", ports -> certManager.start(ports.environment()));
                });
        // endregion
        chaos.play(scenario.given(DOMAIN, "shop", new DomainSpec("shop.example.com"))
                .eventually(
                        "it is secured",
                        cluster -> cluster.get(DOMAIN, "shop")
                                .filter(shop -> new DomainStatus(true).equals(shop.status()))
                                .isPresent()));
    }
}

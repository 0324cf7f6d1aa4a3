package com.example.site;

import static com.example.site.SiteOperator.SITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The report of a missing answer on the page about polls. */
class PollExamplesTest {
    private static final String SITES = "/apis/example.com/v1/namespaces/default/sites/";

    private static Controller<SiteSpec, SiteStatus> controller() {
        return Controller.of(SITE)
                .polls(DnsRecord.class, Duration.ofMinutes(1), _ -> {
                    throw new IllegalStateException("connection refused");
                })
                .pollsOnlyWhen(DnsRecord.class, seen -> seen.spec().replicas() > 1, "the Site has two replicas")
                .reconcile(seen -> Plan.of(new SiteStatus(0)).condition(PollExamples.describeMissingAnswer(seen)));
    }

    @Test
    void aPollThatIsHeldBackIsNotReportedAsAFailure() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(
                    sim, _ -> Operator.named("site-operator").crd(Crd.hub(SITE)).controller(controller()));
            cluster.create(SITE, "held", new SiteSpec("pages", "held.example.com", 1));
            cluster.create(SITE, "asked", new SiteSpec("pages", "asked.example.com", 2));
            sim.pass(Duration.ofMinutes(2));

            assertThat(cluster.get(SITES + "held").orElseThrow().toString())
                    .contains("Starting")
                    .doesNotContain("DnsUnavailable");
            assertThat(cluster.get(SITES + "asked").orElseThrow().toString()).contains("DnsUnavailable");
        }
    }
}

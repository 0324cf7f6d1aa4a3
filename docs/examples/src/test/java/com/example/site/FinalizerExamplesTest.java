package com.example.site;

import static com.example.site.SiteOperator.SITE;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.site.Dns.DnsChange;
import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Site's cleanups on the page about finalizers. */
class FinalizerExamplesTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    private final Sim sim = Sim.seeded(1);
    private final List<String> unregistered = new ArrayList<>();
    private String answer = "hello.default.svc.cluster.local";

    private final Controller<SiteSpec, SiteStatus> sites = Controller.of(SITE)
            .polls(DnsRecord.class, Duration.ofMinutes(1), _ -> new DnsRecord(answer))
            .handles(DnsChange.class, (change, _, _) -> unregistered.add(change.host()))
            .reconcile(_ -> Plan.of(new SiteStatus(0)));

    /** The controller that the operator has at its next start. */
    private Controller<SiteSpec, SiteStatus> release = sites;

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    private SimCluster start(String... names) {
        var cluster = SimCluster.running(
                sim, _ -> Operator.named("site-operator").crd(Crd.hub(SITE)).controller(release));
        for (String name : names) {
            cluster.create(SITE, name, new SiteSpec("pages", name + ".example.com", 1));
        }
        sim.pass(SOON);
        return cluster;
    }

    @Test
    void aSiteStaysUntilASlowDnsServiceHasRemovedItsRecord() {
        release = sites.cleanup("example.com/dns-record", PlanExamples::unregister);
        var cluster = start("hello");
        cluster.delete(SITE, "hello");
        sim.pass(SOON);
        assertThat(unregistered).containsOnly("hello.example.com");
        assertThat(cluster.get("/apis/example.com/v1/namespaces/default/sites/hello")
                        .orElseThrow()
                        .toString())
                .contains("waiting until the DNS record is gone");

        answer = "";
        sim.eventually(
                SOON, "the Site is gone", () -> cluster.get(SITE, "hello").isEmpty());
    }

    @Test
    void aRenamedFinalizerIsReplacedAndADeletionUnderWayEnds() {
        release = sites.cleanup(
                "example.com/finalizer", _ -> Plan.of(new SiteStatus(0)).waitUntil(false, "the upgrade"));
        var cluster = start("live", "deleted");
        cluster.delete(SITE, "deleted");

        release = PlanExamples.withRenamedFinalizer(sites);
        sim.crash();
        sim.pass(SOON);

        assertThat(cluster.get(SITE, "live").orElseThrow().getMetadata().getFinalizers())
                .containsExactly("example.com/dns-record");
        assertThat(cluster.get(SITE, "deleted")).isEmpty();
        assertThat(unregistered).containsOnly("deleted.example.com");
    }

    @Test
    void aSiteThatAnotherFinalizerKeepsReportsItsDeletion() {
        release = PlanExamples.reportingDeletion(sites);
        var cluster = start();
        cluster.create("/apis/example.com/v1/namespaces/default/sites", """
                {"apiVersion": "example.com/v1", "kind": "Site",
                 "metadata": {"name": "hello", "finalizers": ["example.org/backup"]},
                 "spec": {"files": "pages", "host": "hello.example.com", "replicas": 1}}""");
        String path = "/apis/example.com/v1/namespaces/default/sites/hello";
        sim.pass(SOON);
        assertThat(cluster.get(path).orElseThrow().toString()).doesNotContain("Deleting");

        cluster.delete(SITE, "hello");
        sim.pass(SOON);

        assertThat(cluster.get(path).orElseThrow().toString()).contains("the Site is being deleted");
        assertThat(cluster.get(SITE, "hello").orElseThrow().getMetadata().getFinalizers())
                .containsExactly("example.org/backup");
    }

    @Test
    void aCleanupKeepsTheSecretThatItNeeds() {
        release = WatchExamples.keepingToken(WatchExamples.withToken(sites));
        var cluster = start("hello");
        cluster.create("/api/v1/namespaces/default/secrets", """
                {"metadata": {"name": "dns"}, "stringData": {"token": "t"}}""");
        sim.pass(SOON);
        cluster.delete(V1Secret.class, "dns");
        sim.pass(SOON);

        cluster.delete(SITE, "hello");
        sim.pass(SOON);

        assertThat(unregistered).containsOnly("hello.example.com");
        assertThat(cluster.get(V1Secret.class, "dns")).isEmpty();
    }

    @Test
    void aCleanupIsSkippedOnlyWhenItsSecretIsGone() {
        release = WatchExamples.withToken(sites).cleanup("example.com/dns-record", WatchExamples::unregisterIfPossible);
        var cluster = start("without", "with");
        cluster.delete(SITE, "without");
        sim.pass(SOON);
        assertThat(cluster.get(SITE, "without")).isEmpty();
        assertThat(cluster.list("/api/v1/events").toString()).contains("RecordLeft");

        cluster.create("/api/v1/namespaces/default/secrets", """
                {"metadata": {"name": "dns"}, "stringData": {"token": "t"}}""");
        sim.pass(SOON);
        cluster.delete(SITE, "with");
        sim.pass(SOON);
        assertThat(unregistered).containsOnly("with.example.com");
    }
}

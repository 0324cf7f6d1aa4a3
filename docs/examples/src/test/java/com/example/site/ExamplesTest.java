package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.site.Dns.DnsChange;
import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import com.example.site.WatchExamples.SiteFiles;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.PlannedSteps;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The smaller examples of the manual. */
class ExamplesTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String SITE = "/apis/example.com/v1/namespaces/default/sites/hello";

    @Test
    void reconcilesAgainAtMidnight() {
        var seen = site().now(Instant.parse("2030-01-01T22:30:00Z")).build();
        var plan = PlanExamples.untilTomorrow(seen, Plan.of(new SiteStatus(0)));
        assertThat(plan.requeueAfter()).contains(Duration.ofMinutes(90));
    }

    @Test
    void emitsAnEventWhenAStepKeepsFailing() {
        var plan = Plan.of(new SiteStatus(0));
        // region failed-step
        var service = new V1Service().metadata(new V1ObjectMeta().name("hello"));
        var failed = Outcome.Failed.of(
                        Plan.withoutStatus().apply(service), Outcome.Cause.FORBIDDEN, "Forbidden", "exceeded quota")
                .repeated(5, Instant.EPOCH);
        var seen = site().lastOutcome(failed).build();
        // endregion
        assertThat(PlanExamples.reportFailures(seen, plan).events())
                .containsExactly(new Plan.Note(true, "Forbidden", "Apply Service hello: exceeded quota"));
        var wait = Outcome.Failed.of(Plan.withoutStatus().waitUntil(false, "DNS"), Outcome.Cause.OTHER, "Waiting", "");
        var waiting = site().lastOutcome(wait.repeated(5, Instant.EPOCH));
        assertThat(PlanExamples.reportFailures(waiting.build(), plan).events()).isEmpty();
        assertThat(PlanExamples.reportFailures(site().build(), plan).events()).isEmpty();
    }

    @Test
    void postponesTheDeletionOfAPodUntilTheNight() {
        var pod = new V1Pod()
                .metadata(new V1ObjectMeta().namespace("default").name("web").uid("1"));
        var harmless = Plan.of(new SiteStatus(0));
        var restart = harmless.delete(pod);
        var noon = site().now(Instant.parse("2030-01-01T12:00:00Z")).build();
        var night = site().now(Instant.parse("2030-01-01T02:00:00Z")).build();

        assertThat(PlanExamples.restartAtNight(noon, harmless)).isEqualTo(harmless);
        assertThat(PlanExamples.restartAtNight(night, restart)).isEqualTo(restart);
        var postponed = PlanExamples.restartAtNight(noon, restart);
        assertThat(postponed.hasSteps()).isFalse();
        assertThat(postponed.requeueAfter()).contains(Duration.ofMinutes(10));
    }

    @Test
    void joinsTheStepsOfABackupAndWarnsIfItHasNone() {
        var seen = site().build();
        var main = Plan.of(new SiteStatus(2));
        var pods = new V1PodTemplateSpec();

        var nightly = PlanExamples.join(main, PlanExamples.planBackup(seen, "0 2 * * *", pods));
        var never = PlanExamples.join(main, PlanExamples.planBackup(seen, "", pods));

        assertThat(nightly.status()).isEqualTo(new SiteStatus(2));
        assertThat(PlannedSteps.of(nightly).objects(V1CronJob.class)).hasSize(1);
        assertThat(nightly.events()).isEmpty();
        assertThat(never.events()).extracting(Plan.Note::reason).containsExactly("NoBackup");
    }

    @Test
    void keepsTheFinalizerUntilTheRecordIsGone() {
        String address = "hello.default.svc.cluster.local";
        var registered = planCleanup(ExternalState.known(new DnsRecord(address)));
        assertThat(registered.actions()).containsExactly(new DnsChange.Unregister("www.example.com", address));
        assertThat(registered.waitsFor()).containsExactly("the DNS record is gone");
        var unknown = planCleanup(ExternalState.unknown("connection refused"));
        assertThat(unknown.actions()).isEmpty();
        assertThat(unknown.waitsFor()).containsExactly("the DNS record is gone");
        var gone = planCleanup(ExternalState.known(new DnsRecord("")));
        assertThat(gone.actions()).isEmpty();
        assertThat(gone.waitsFor()).isEmpty();
    }

    @Test
    void leavesTheRecordOfAnotherSiteAlone() {
        var planned = planCleanup(ExternalState.known(new DnsRecord("elsewhere")));
        assertThat(planned.actions()).isEmpty();
        assertThat(planned.waitsFor()).isEmpty();
    }

    private static PlannedSteps planCleanup(ExternalState<DnsRecord> answer) {
        var seen = site().deleting().externalState(DnsRecord.class, answer).build();
        return PlannedSteps.of(PlanExamples.unregister(seen));
    }

    private static Observed.Builder<SiteSpec, SiteStatus> site() {
        return Observed.of(SiteOperator.SITE, "default", "hello", new SiteSpec("pages", "www.example.com", 1));
    }

    @Test
    void watchesConfigMapsThatNameTheirSite() {
        assertSeen(WatchExamples::byLabel, V1ConfigMap.class, "{\"example.com/site\": \"hello\"}");
    }

    @Test
    void keepsAPartOfSelectedConfigMaps() {
        assertSeen(WatchExamples::small, SiteFiles.class, "{\"example.com/serve\": \"true\"}");
    }

    @Test
    void createsCustomResourcesAlsoWhereACrdIsInstalledLater() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var controller = CustomResourceExamples.owning(Controller.of(SiteOperator.SITE))
                    .reconcile(seen -> CustomResourceExamples.backedUp(
                            seen, CustomResourceExamples.monitored(seen, Plan.of(new SiteStatus(0)))));
            cluster.operator(ports -> Operator.named("site-operator")
                    .crd(Crd.hub(SiteOperator.SITE))
                    .crd(Crd.hub(CustomResourceExamples.BACKUP))
                    .controller(controller)
                    .start(ports.environment()));
            sim.pass(SOON);
            cluster.create(SITE.replace("/hello", ""), """
                    {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "hello"},
                     "spec": {"files": "pages", "host": "www.example.com"}}""");
            String backup = "/apis/example.com/v1/namespaces/default/sitebackups/hello-backup";
            sim.eventually(
                    SOON, "the own kind is created", () -> cluster.get(backup).isPresent());
            sim.eventually(
                    SOON,
                    "the missing kind is named",
                    () -> cluster.get(SITE)
                            .filter(site -> site.toString().contains("KindNotServed"))
                            .isPresent());

            cluster.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
                    {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                     "metadata": {"name": "servicemonitors.monitoring.coreos.com"},
                     "spec": {"group": "monitoring.coreos.com", "scope": "Namespaced",
                     "names": {"kind": "ServiceMonitor", "listKind": "ServiceMonitorList",
                               "plural": "servicemonitors", "singular": "servicemonitor"},
                     "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
                         {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}""");
            String monitor = "/apis/monitoring.coreos.com/v1/namespaces/default/servicemonitors/hello-monitor";
            sim.eventually(
                    SOON, "it is created, too", () -> cluster.get(monitor).isPresent());
        }
    }

    /** A Site sees a ConfigMap with these labels, and none without. */
    private static void assertSeen(
            UnaryOperator<Controller<SiteSpec, SiteStatus>> wiring, Class<?> type, String labels) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var controller = wiring.apply(Controller.of(SiteOperator.SITE))
                    .reconcile(seen -> Plan.<SiteStatus>withoutStatus()
                            .condition(Condition.ready(!seen.watched(type).isEmpty(), "Seen", "")));
            cluster.operator(ports -> Operator.named("site-operator")
                    .crd(Crd.hub(SiteOperator.SITE))
                    .controller(controller)
                    .start(ports.environment()));
            sim.pass(Duration.ofMinutes(1));
            cluster.create(SITE.replace("/hello", ""), """
                    {"apiVersion": "example.com/v1", "kind": "Site", "metadata": {"name": "hello"},
                     "spec": {"files": "pages", "host": "www.example.com"}}""");
            String map = "{\"metadata\": {\"name\": \"%s\", \"labels\": %s}, \"data\": {\"a\": \"b\"}}";
            cluster.create("/api/v1/namespaces/default/configmaps", map.formatted("others", "{}"));
            sim.pass(Duration.ofMinutes(1));
            assertThat(cluster.get(SITE))
                    .hasValueSatisfying(
                            site -> assertThat(SimCluster.holds(site, "Ready")).isFalse());
            cluster.create("/api/v1/namespaces/default/configmaps", map.formatted("pages", labels));
            sim.eventually(
                    Duration.ofMinutes(1),
                    "it is seen",
                    () -> cluster.get(SITE)
                            .filter(site -> SimCluster.holds(site, "Ready"))
                            .isPresent());
        }
    }
}

package com.example.wiki;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.crd.Crd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import io.operatorlib.testing.internal.injection.CrashPoints;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.Samples;
import testsupport.Slow;

/** The life of a wiki has each of the steps that manage children. */
@LargeOnly
class WikiOperatorTest {
    private static final String WIKI = "/apis/example.com/v1/namespaces/default/wikis/docs";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String JOB = "/apis/batch/v1/namespaces/default/jobs/docs-migration";
    private static final Duration SOON = Duration.ofMinutes(5);

    @Slow
    @Test
    void eachStepSurvivesCrashesAndLostReplies() {
        var report = CrashPoints.sample("wiki", 1, Samples.size(7, 1), WikiOperatorTest::live);
        System.out.println(report);
        report.orThrow();
    }

    @Test
    void aRevertMigratesNothingAndAnEmptyVolumeGetsItsSchema() {
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = installed(sim);
            awaitReady(sim, cluster);
            for (String image : List.of("wiki:10", "wiki:9")) {
                cluster.patch(WIKI, "{\"spec\": {\"image\": \"" + image + "\"}}");
                sim.pass(Duration.ofMinutes(1));
                assertThat(read(cluster, APPS + "deployments/docs-web", "spec")).contains(image);
                assertThat(cluster.made()).containsEntry("jobs.batch", 2);
            }

            String claim = CORE + "persistentvolumeclaims/data-docs-db-0";
            cluster.delete(claim);
            cluster.patch(claim, "{\"metadata\": {\"finalizers\": null}}");
            sim.pass(Duration.ofSeconds(1));
            cluster.delete(CORE + "pods/docs-db-0");
            sim.pass(Duration.ofMinutes(1));

            assertThat(cluster.made()).containsEntry("jobs.batch", 3);
            assertThat(read(cluster, claim, "metadata", "annotations", "done.operatorlib.io/schema"))
                    .contains("wiki:9");
        }
    }

    @ParameterizedTest
    @CsvSource({"wiki:1.10, wiki:1.9, true", "wiki:9f3a1c, wiki:2b7e44, false", "redis:7, wiki:2, false"})
    void onlyReleasesOfOneRepositoryHaveAnOrder(String image, String other, boolean newer) {
        assertThat(WikiOperator.isNewer(image, other)).isEqualTo(newer);
    }

    @Test
    void theSeedDeterminesThePassword() {
        assertThat(passwordOf(1)).isEqualTo(passwordOf(1)).isNotEqualTo(passwordOf(2));
    }

    private static String passwordOf(long seed) {
        try (var sim = Sim.seeded(seed)) {
            String password = read(installed(sim), CORE + "secrets/docs-login", "data", "password");
            assertThat(String.join("\n", sim.lastEvents())).doesNotContain(password);
            return password;
        }
    }

    private static SimCluster installed(Sim sim) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        SimulatedWorkloads.addTo(cluster);
        cluster.create(Json.parse(Crd.hub(WikiOperator.WIKI).json()));
        cluster.operator(ports -> WikiOperator.operator().start(ports.environment()));
        cluster.create(Json.parse("""
                {"apiVersion": "example.com/v1", "kind": "Wiki", "metadata": {"name": "docs", "namespace": "default"},
                 "spec": {"metrics": true}}"""));
        sim.eventually(
                SOON,
                "the password exists",
                () -> cluster.get(CORE + "secrets/docs-login").isPresent());
        return cluster;
    }

    private static void live(Sim sim) {
        SimCluster cluster = installed(sim);
        String password = read(cluster, CORE + "secrets/docs-login", "data", "password");
        awaitReady(sim, cluster);
        String pod = read(cluster, CORE + "pods/docs-db-0", "metadata", "uid");
        assertThat(cluster.get(CORE + "services/docs-metrics")).isPresent();

        cluster.patch(APPS + "deployments/docs-web/scale", "{\"spec\": {\"replicas\": 2}}");
        sim.always(
                "the autoscaler decides",
                () -> assertThat(read(cluster, APPS + "deployments/docs-web", "spec", "replicas"))
                        .isEqualTo("2"));
        cluster.patch(WIKI, "{\"spec\": {\"image\": \"wiki:2\", \"storage\": \"2Gi\", \"metrics\": false}}");
        sim.eventually(
                SOON,
                "the new image is applied",
                () -> read(cluster, APPS + "deployments/docs-web", "spec").contains("wiki:2"));
        assertThat(read(cluster, JOB)).contains("wiki:2", "\"Complete\"");
        awaitReady(sim, cluster);
        cluster.delete(JOB);
        sim.pass(Duration.ofMinutes(1));
        sim.quiet(Duration.ofMinutes(1));

        assertThat(cluster.get(JOB)).isEmpty();
        assertThat(cluster.mutationsByOperator())
                .filteredOn(write -> write.made() && write.resource().equals("jobs"))
                .hasSize(2);
        assertThat(cluster.get(CORE + "services/docs-metrics")).isEmpty();
        assertThat(read(cluster, APPS + "statefulsets/docs-db", "spec")).contains("2Gi");
        assertThat(read(cluster, CORE + "pods/docs-db-0", "metadata", "uid")).isEqualTo(pod);
        assertThat(read(cluster, CORE + "secrets/docs-login", "data", "password"))
                .isEqualTo(password);
        assertThat(read(cluster, WIKI, "metadata", "annotations", "remembered.operatorlib.io/first-image"))
                .contains("wiki:1");
    }

    private static void awaitReady(Sim sim, SimCluster cluster) {
        sim.eventually(
                SOON,
                "the wiki is ready",
                () -> SimCluster.holds(cluster.get(WIKI).orElseThrow(), "Ready"));
    }

    private static String read(SimCluster cluster, String path, String... field) {
        return Objects.requireNonNull(Json.at(cluster.get(path).orElseThrow(), field))
                .toString();
    }
}

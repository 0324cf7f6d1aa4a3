package io.operatorlib.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1PolicyRule;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.util.Yaml;
import io.operatorlib.Controller;
import io.operatorlib.DeletionPropagation;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Neighbour;
import io.operatorlib.testing.upgrade.Upgrades;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;
import testsupport.ShortCase;

/** An operator that owns a Namespace with a RoleBinding, a database and its Service, and the mistakes that it can make there. */
@LargeOnly
class SandboxOperatorTest {
    record SandboxSpec(boolean stage) {}

    record SandboxStatus(boolean ready) {}

    private static final Kind<SandboxSpec, SandboxStatus> SANDBOX = Kind.of(
                    "example.com", "v1", "Sandbox", SandboxSpec.class, SandboxStatus.class)
            .clusterScoped();
    private static final String REPLACED = "deleted StatefulSet shop-dev/shop-db";
    private static final Duration SOON = Duration.ofMinutes(2);

    enum Release {
        FIRST,
        NO_BIND,
        LARGER_CLAIM,
        RENAMED_CLAIM,
        OTHER_SELECTOR,
        BROKEN_IMAGE,
        IDLE
    }

    @TempDir
    Path folder;

    private static Operator operator(Release release) {
        var operator = Operator.named("sandbox")
                .crd(Crd.hub(SANDBOX))
                .controller(Controller.of(SANDBOX)
                        .owns(V1Namespace.class)
                        .owns(V1RoleBinding.class)
                        .owns(V1StatefulSet.class)
                        .owns(V1Service.class)
                        .reconcile(seen -> release == Release.IDLE ? Plan.withoutStatus() : reconcile(seen, release)));
        return release == Release.NO_BIND ? operator : allowBindingEdit(operator);
    }

    // region grant-bind
    static Operator allowBindingEdit(Operator operator) {
        var bindEdit = new V1PolicyRule()
                .addVerbsItem("bind")
                .addApiGroupsItem("rbac.authorization.k8s.io")
                .addResourcesItem("clusterroles")
                .addResourceNamesItem("edit");
        return operator.installation(operator.installation().grant(bindEdit));
    }
    // endregion

    private static Plan<SandboxStatus> reconcile(Observed<SandboxSpec, SandboxStatus> seen, Release release) {
        if (!seen.spec().stage()) {
            return Plan.of(new SandboxStatus(true)).prune(V1Namespace.class);
        }
        String namespace = seen.childMeta("dev").getName();
        var database = Rollout.of(
                        seen, database(release).metadata(seen.childMeta("db").namespace(namespace)))
                .replaceable();
        // the library would refuse this replacement
        var former = seen.owned(V1StatefulSet.class).stream()
                .filter(set ->
                        release == Release.RENAMED_CLAIM && !set.toString().contains("pgdata"))
                .findFirst();
        if (former.isPresent()) {
            return Plan.of(new SandboxStatus(false)).delete(former.get(), DeletionPropagation.ORPHAN);
        }
        var selector = Map.of("app", release == Release.OTHER_SELECTOR ? "database" : "db");
        return Plan.of(new SandboxStatus(database.complete()))
                .apply(new V1Namespace().metadata(seen.childMeta("dev")))
                .apply(Resources.roleBinding(seen.childMeta("team").namespace(namespace), "edit"))
                .apply(Resources.service(seen.childMeta("db").namespace(namespace), selector, Map.of("sql", 5432)))
                .apply(database);
    }

    private static V1StatefulSet database(Release release) {
        return Yaml.loadAs(
                """
                spec:
                  replicas: 1
                  serviceName: db
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                        - {name: db, image: %1$s, ports: [{name: sql, containerPort: 5432}], volumeMounts: [{name: %2$s, mountPath: /data}]}
                  volumeClaimTemplates:
                    - metadata: {name: %2$s}
                      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %3$s}}}
                """.formatted(
                                release == Release.BROKEN_IMAGE ? "broken" : "db",
                                release == Release.RENAMED_CLAIM ? "pgdata" : "data",
                                release == Release.LARGER_CLAIM ? "2Gi" : "1Gi"),
                V1StatefulSet.class);
    }

    private static ChaosScenario<SimCluster> scenario(Release release) {
        return ChaosScenario.ofOperator("sandbox", () -> operator(release))
                .setup((_, cluster, _) -> SimulatedWorkloads.addTo(
                        cluster,
                        pod -> "broken".equals(pod.getContainers().get(0).getImage())))
                .given(SANDBOX, "shop", new SandboxSpec(true))
                .quietFor(Duration.ofSeconds(30));
    }

    private static boolean isReady(SimCluster cluster) {
        return cluster.get("/api/v1/namespaces/shop-dev/pods/shop-db-0")
                .filter(pod -> SimCluster.holds(pod, "Ready"))
                .isPresent();
    }

    private static void assertBeginsWith(Runnable test, String... texts) {
        assertThatThrownBy(test::run)
                .satisfies(failure -> assertThat(String.valueOf(failure.getMessage())
                                .lines()
                                .limit(6)
                                .collect(Collectors.joining("\n")))
                        .contains(texts));
    }

    @Test
    void aBindingThatKubernetesRefusesIsNamedFirstWithItsCure() {
        var scenario = scenario(Release.NO_BIND).eventually("the database runs", SandboxOperatorTest::isReady);
        String[] texts = {"refuses the RoleBinding shop-dev/shop-team", "Installation.grant", "resourceNames: [edit]"};
        assertBeginsWith(() -> Chaos.of(1).into(folder).crashPoints(scenario).orThrow(), texts);
        assertBeginsWith(() -> Chaos.of(1).into(folder).play(scenario), texts);
        assertBeginsWith(() -> Upgrades.record(scenario(Release.NO_BIND), folder.resolve("1.yaml")), texts);
    }

    @Test
    void itsNamespaceIsCollectedInTheBackgroundAndInTheForeground() {
        var scenario = scenario(Release.FIRST).eventually("the database runs", SandboxOperatorTest::isReady);
        for (Neighbour other : EnumSet.complementOf(EnumSet.of(Neighbour.GARBAGE_COLLECTOR, Neighbour.NEW_UID))) {
            scenario = scenario.withoutNeighbour(other, "it deletes nothing");
        }
        assertThat(Chaos.of(1).into(folder).neighbours(scenario).toString())
                .contains("deleted after all edits", "deleted in the foreground");
    }

    @ShortCase
    @Test
    void aStageThatReturnsWhileItsNamespaceTerminatesGetsANewOneAndLacksNoPermission() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> operator(Release.FIRST));
            SimulatedWorkloads.addTo(cluster);
            cluster.create(SANDBOX, "shop", new SandboxSpec(true));
            sim.eventually(SOON, "it runs", () -> isReady(cluster));

            cluster.edit(SANDBOX, "shop", _ -> new SandboxSpec(false));
            sim.eventually(SOON, "it is emptied", () -> !isReady(cluster));
            cluster.edit(SANDBOX, "shop", _ -> new SandboxSpec(true));

            sim.eventually(SOON, "it runs again", () -> isReady(cluster));
            assertThat(cluster.mutationsByOperator())
                    .filteredOn(write -> write.made() && write.resource().equals("namespaces"))
                    .hasSize(2);
            assertThat(cluster.roleUse().forbidden()).isEmpty();
        }
    }

    @Test
    void anExpectedReplacementOrRestartHidesNoOutage() {
        Upgrades.record(scenario(Release.FIRST), folder.resolve("1.yaml"));

        Upgrades.verify(scenario(Release.LARGER_CLAIM), folder, REPLACED + ": metadata.uid");
        assertBeginsWith(
                () -> Upgrades.verify(scenario(Release.RENAMED_CLAIM), folder, REPLACED),
                "disconnected StatefulSet shop-dev/shop-db: spec.volumeClaimTemplates[data]",
                "volumeMounts[pgdata]");
        assertBeginsWith(
                () -> Upgrades.verify(scenario(Release.OTHER_SELECTOR), folder),
                "disconnected Service shop-dev/shop-db: spec.selector");
        assertBeginsWith(
                () -> Upgrades.verify(scenario(Release.BROKEN_IMAGE), folder, "restarted StatefulSet *"),
                "pods that do not become ready");
        assertBeginsWith(() -> Upgrades.verify(scenario(Release.IDLE), folder), "achieve");
    }
}

package io.operatorlib.etcd.sim;

import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Fault;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The chaos scenarios of the operator on the model of etcd: the edits of users, and the possible faults. */
final class EtcdScenarios {
    private static final String DESIRED = "the desired number of voting members, and nothing else";

    private EtcdScenarios() {}

    /** A cluster of three, with no edits. */
    static ChaosScenario<TestCluster> ofThree(InstallManifestRbac role) {
        return ChaosScenario.ofFixture("etcd", sim -> new TestCluster(sim, role).withBudgets(), TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.create(3))
                .eventually(DESIRED, TestCluster::isComplete);
    }

    /** A cluster of three, with all versions of the custom resources. */
    static ChaosScenario<TestCluster> converting(InstallManifestRbac role) {
        return ChaosScenario.ofFixture(
                        "etcd-converting", sim -> TestCluster.converting(sim, role), TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.create(3))
                .eventually(DESIRED, TestCluster::isComplete);
    }

    /** A cluster that is resized, with faults of its members. */
    static ChaosScenario<TestCluster> resized(InstallManifestRbac role) {
        return EtcdFaults.ofProcesses(sizes(ofThree(role), 1, 3, 4, 5))
                .fault(EtcdFaults.aPodAndItsData())
                .fault(eviction());
    }

    /** The same with two replicas of the operator and leader election. */
    static ChaosScenario<TestCluster> elected(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-elected", sim -> TestCluster.elected(sim, role).withBudgets(), TestCluster::kubernetes)
                .leaderElection(TestCluster.LEASE)
                .setup((_, cluster, _) -> cluster.create(3))
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofProcesses(sizes(scenario, 1, 3, 4, 5))
                .fault(EtcdFaults.aPodAndItsData())
                .fault(eviction());
    }

    /** A cluster on volumes, with faults of volumes and nodes, hibernation, and edits of its objects. */
    static ChaosScenario<TestCluster> onVolumes(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-on-volumes",
                        sim -> new TestCluster(sim, role).withBudgets().withStorage(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.createOnVolumes(3))
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofThirdParties(EtcdFaults.ofStarts(EtcdFaults.ofProcesses(sizes(scenario, 1, 3, 5))))
                .fault(EtcdFaults.aPod())
                .fault(EtcdFaults.aVolume())
                .fault(EtcdFaults.theContentOfAVolume())
                .fault(EtcdFaults.aClaim())
                .fault(EtcdFaults.anOlderVolume())
                .fault(EtcdFaults.aNode())
                .fault(EtcdFaults.noNames())
                .fault(EtcdFaults.hibernation())
                .fault(eviction());
    }

    /** The shortest manifest, whose protections are stated and omitted in turn. No member may ever lack one. */
    static ChaosScenario<TestCluster> withDefaults(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-defaults",
                        sim -> new TestCluster(sim, role)
                                .withSafeDefaults()
                                .withBudgets()
                                .withStorage(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.create(3))
                .edit("stated", cluster -> {
                    cluster.editSpec("tls", "{\"clients\":\"Required\"}");
                    cluster.editSpec("storage", "{\"persistent\":{\"size\":\"8Gi\"}}");
                })
                .edit("omitted", cluster -> {
                    cluster.editSpec("tls", "null");
                    cluster.editSpec("storage", "null");
                })
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofProcesses(sizes(scenario, 1, 3))
                .fault(EtcdFaults.aPod())
                .fault(EtcdFaults.aVolume())
                .fault(EtcdFaults.hibernation());
    }

    /** A cluster that is deleted and created again with the same name, with mistakes in its spec. */
    static ChaosScenario<TestCluster> madeAgain(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-made-again", sim -> new TestCluster(sim, role).withStorage(), TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.create(3))
                .edit("deleted", TestCluster::deleteResource)
                .edit("made again", TestCluster::recreate)
                .edit("deleted and made again at once", cluster -> {
                    cluster.deleteResource();
                    cluster.recreate();
                })
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofUsers(EtcdFaults.ofStarts(EtcdFaults.ofProcesses(sizes(scenario, 1, 3))))
                .fault(EtcdFaults.aPodAndItsData());
    }

    /** A cluster whose version, options, encryption and labels are edited. */
    static ChaosScenario<TestCluster> changed(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-changed", sim -> new TestCluster(sim, role).withBudgets(), TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.version("3.5.37").create(3))
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofProcesses(specs(sizes(scenario, 1, 3, 5)))
                .fault(EtcdFaults.aPodAndItsData())
                .fault(eviction());
    }

    /** The same on volumes, with hibernation and lost nodes. */
    static ChaosScenario<TestCluster> changedOnVolumes(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-changed-on-volumes",
                        sim -> new TestCluster(sim, role).withBudgets().withStorage(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.version("3.5.37").createOnVolumes(3))
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofStarts(EtcdFaults.ofProcesses(specs(sizes(scenario, 1, 3))))
                .fault(EtcdFaults.aPod())
                .fault(EtcdFaults.aVolume())
                .fault(EtcdFaults.aNode())
                .fault(EtcdFaults.hibernation())
                .fault(eviction());
    }

    /**
     * A cluster whose claims are all deleted, before edits, an upgrade and hibernations. No fault removes a pod, so nothing may be
     * lost. No operator can heed a deletion that it has not seen yet, so the user edits only once the status names the claims.
     */
    static ChaosScenario<TestCluster> withDeletedClaims(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-deleted-claims",
                        sim -> new TestCluster(sim, role).withBudgets().withStorage(),
                        TestCluster::kubernetes)
                .setup((sim, cluster, _) -> {
                    cluster.createOnVolumes(sim.seed() % 2 == 0 ? 1 : 3);
                    cluster.converges(cluster.size());
                    cluster.faults().deleteAllClaims();
                })
                .destructiveEdit("size 1", onceWarned(cluster -> cluster.resize(1)))
                .destructiveEdit("size 3", onceWarned(cluster -> cluster.resize(3)))
                .destructiveEdit("version 3.7.5", onceWarned(cluster -> cluster.version("3.7.5")))
                .destructiveEdit("an option", onceWarned(cluster -> cluster.editSpec("options", "{\"maxTxnOps\":256}")))
                .eventually(
                        DESIRED,
                        cluster -> cluster.isComplete()
                                && cluster.state().onTerminatingClaims().isEmpty());
        return EtcdFaults.ofProcesses(scenario)
                .fault(EtcdFaults.allClaims())
                .fault(EtcdFaults.hibernation(EtcdScenarios::isWarned));
    }

    private static boolean isWarned(TestCluster cluster) {
        return cluster.state().onTerminatingClaims().stream()
                .allMatch(cluster.state().condition("ClaimsIntact")::contains);
    }

    private static Consumer<TestCluster> onceWarned(Consumer<TestCluster> edit) {
        return cluster -> {
            if (isWarned(cluster)) {
                edit.accept(cluster);
            }
        };
    }

    /** A cluster of three or five in which the data of one member at a time changes, and etcd may notice it. */
    static ChaosScenario<TestCluster> corrupted(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-corrupted", sim -> new TestCluster(sim, role).withBudgets(), TestCluster::kubernetes)
                .setup((sim, cluster, choice) -> {
                    cluster.editSpec("maintenance", "{\"corruptionCheck\":{\"intervalSeconds\":20}}");
                    cluster.create(3);
                    cluster.converges(3);
                    damage(sim, cluster, choice);
                })
                .eventually(
                        "no member is corrupt, and there is no alarm",
                        cluster -> cluster.isComplete()
                                && cluster.model().corruption().damaged().isEmpty()
                                && !cluster.model().corruption().hasAlarm());
        return EtcdFaults.ofProcesses(sizes(scenario, 3, 5))
                .fault(Fault.once("a byte of a database changes", Fault.Kind.PODS, EtcdScenarios::damage)
                        .destructive());
    }

    /** The alarm may name any member, or none. */
    private static void damage(Sim sim, TestCluster cluster, RandomGenerator choice) {
        var corruption = cluster.model().corruption();
        var members = cluster.model().running(_ -> true);
        if (!cluster.canLoseOne()
                || members.size() != cluster.size()
                || !corruption.damaged().isEmpty()) {
            return;
        }
        members.get(choice.nextInt(members.size())).dir.damage(choice.nextInt(1, 1000));
        if (choice.nextBoolean()) {
            corruption.raiseAlarm(
                    choice.nextBoolean()
                            ? 0
                            : members.get(choice.nextInt(members.size())).id());
        }
    }

    /** A cluster whose volumes grow, shrink, change their class, and come and go. */
    static ChaosScenario<TestCluster> movedToOtherStorage(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-storage",
                        sim -> new TestCluster(sim, role).withBudgets().withStorage(),
                        TestCluster::kubernetes)
                .setup((_, cluster, _) -> cluster.createOnVolumes(3))
                .destructiveEdit("1Gi", cluster -> cluster.volumes("1Gi", null))
                .destructiveEdit("2Gi", cluster -> cluster.volumes("2Gi", null))
                .destructiveEdit("another class", cluster -> cluster.volumes("1Gi", "fixed"))
                .destructiveEdit("no volumes", TestCluster::noVolumes)
                .eventually(
                        DESIRED,
                        cluster -> cluster.isComplete() && cluster.state().hasDeclaredVolumes());
        return EtcdFaults.ofProcesses(scenario).fault(EtcdFaults.aPodAndItsData());
    }

    /** A cluster of three whose version and options are edited, with or without volumes. */
    static ChaosScenario<TestCluster> upgraded(InstallManifestRbac role) {
        var scenario = ChaosScenario.ofFixture(
                        "etcd-upgraded", sim -> new TestCluster(sim, role), TestCluster::kubernetes)
                .setup((sim, cluster, _) -> {
                    if (sim.scheduler().random().nextBoolean()) {
                        cluster.withStorage().version("3.5.37").createOnVolumes(3);
                    } else {
                        cluster.version("3.5.37").create(3);
                    }
                })
                .eventually(DESIRED, TestCluster::isComplete);
        return EtcdFaults.ofProcesses(versionsAndOptions(scenario)).fault(EtcdFaults.aPodAndItsData());
    }

    private static ChaosScenario<TestCluster> versionsAndOptions(ChaosScenario<TestCluster> scenario) {
        return scenario.destructiveEdit("version 3.6.18", cluster -> cluster.version("3.6.18"))
                .destructiveEdit("version 3.7.5", cluster -> cluster.version("3.7.5"))
                .destructiveEdit("an option", cluster -> cluster.editSpec("options", "{\"maxTxnOps\":256}"))
                .destructiveEdit("no options", cluster -> cluster.editSpec("options", "null"));
    }

    private static ChaosScenario<TestCluster> specs(ChaosScenario<TestCluster> scenario) {
        return versionsAndOptions(scenario)
                .destructiveEdit("TLS", cluster -> cluster.editSpec("tls", "{\"clients\":\"Required\"}"))
                .destructiveEdit("plain text", cluster -> cluster.editSpec("tls", "{\"clients\":\"Disabled\"}"))
                .destructiveEdit("a label", cluster -> cluster.editSpec("pod", "{\"labels\":{\"team\":\"storage\"}}"));
    }

    private static ChaosScenario<TestCluster> sizes(ChaosScenario<TestCluster> scenario, int... sizes) {
        var all = scenario;
        for (int size : sizes) {
            all = all.edit("size " + size, cluster -> cluster.resize(size));
        }
        return all;
    }

    private static Fault<TestCluster> eviction() {
        return Fault.<TestCluster>eviction(TestCluster::kubernetes, TestCluster.PODS)
                .destructive();
    }
}

package io.operatorlib.quickstart;

import io.operatorlib.testing.internal.story.Teller;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The demo: an etcd cluster is created from one manifest, loses a process and a member's data, is resized and upgraded under
 * load, backed up and restored, keeps working without its operator, returns from a deletion by mistake, and is deleted.
 */
public final class Demo {
    private static final String NAME = "db";

    /** A step takes seconds; this limit allows for a busy machine. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);

    /** The minimum number of writes before and during each disruption. */
    private static final int WRITES = 100;

    private final EtcdAdmin admin;
    private final List<String> versions;
    private final boolean restores;
    private final Teller teller;

    /** The replicas of the operator before the demo stopped it; 0 unless it is stopped. */
    private int stoppedReplicas;

    /**
     * Creates the demo.
     *
     * @param versions of etcd, the oldest first. The cluster begins with that one and is upgraded to the newest
     * @param restores whether the image of the newest one has the program that restores snapshots
     */
    public Demo(EtcdAdmin admin, List<String> versions, boolean restores, Teller teller) {
        this.admin = admin;
        this.versions = List.copyOf(versions);
        this.restores = restores;
        this.teller = teller;
    }

    /**
     * The result of a writer.
     *
     * @param lost acknowledged writes that were missing at the end
     */
    public record Writes(long acknowledged, long lost, long failedTries, LoadWriter.Gap longestGap) {}

    /** Runs all chapters. */
    public void run(String manifest) throws Exception {
        install(manifest);
        runChapters(true);
    }

    /** Runs the chapters that leave an installed operator as it is, because other clusters may depend on it. */
    void runOnInstalledOperator() throws Exception {
        runChapters(false);
    }

    private void runChapters(boolean mayStopOperator) throws Exception {
        create();
        killProcess();
        loseData();
        resize();
        upgrade();
        backUpAndRestore();
        if (mayStopOperator) {
            withoutOperator();
        } else {
            teller.chapter("Without the operator: skipped, because other clusters may need it");
        }
        if (hasStorage()) {
            deleteByMistake();
        }
        delete();
    }

    void install(String manifest) throws Exception {
        teller.chapter("The operator is installed: one manifest");
        admin.apply(manifest);
        teller.step("its pod is ready", STEP_LIMIT, this::operator, admin::operatorReady);
    }

    void create() throws Exception {
        teller.chapter("Create: an EtcdCluster of three, which requires TLS");
        if (!hasStorage()) {
            teller.note("there is no default StorageClass, so the members keep their data in emptyDir volumes");
        }
        admin.apply(manifest(versions.get(0)));
        teller.step("three healthy voters", STEP_LIMIT, this::members, () -> healthy(3));
        Voters.of(admin, NAME)
                .forEach(member ->
                        teller.note(member.name() + "  " + member.id() + "  on " + admin.place(member.name())));
    }

    private boolean hasStorage() {
        return new BackupAndRestore(admin, NAME, newest()).hasStorage();
    }

    private String manifest(String version) {
        return EtcdAdmin.cluster(NAME, 3, version) + (hasStorage() ? "" : "  storage: {emptyDir: {}}\n");
    }

    void killProcess() throws Exception {
        var killed = Voters.of(admin, NAME).get(0);
        if (!EtcdAdmin.isLocal(killed.name())) {
            teller.chapter("A process dies: skipped, because the members' processes are not on this machine");
            return;
        }
        var process = EtcdAdmin.process(killed.name());
        teller.chapter("A process dies: kill -9 " + process.pid() + " (" + killed.name() + ")");
        int restarts = admin.restarts(killed.name());
        process.destroyForcibly();
        teller.step(
                "it is restarted with its data",
                STEP_LIMIT,
                this::members,
                () -> admin.restarts(killed.name()) > restarts);
        teller.step(
                "the same member serves again: " + killed.id(),
                STEP_LIMIT,
                this::members,
                () -> admin.serves(killed.name())
                        && admin.healthyVoters(NAME).stream()
                                .anyMatch(member -> member.id().equals(killed.id())));
    }

    void loseData() throws Exception {
        var lost = Voters.of(admin, NAME).get(1);
        teller.chapter("A member's data is lost: kubectl delete pvc,pod " + lost.name());
        admin.loseData(lost.name());
        teller.step(
                "its ID " + lost.id() + " leaves the member list",
                STEP_LIMIT,
                this::members,
                () -> admin.members(NAME).stream()
                        .noneMatch(member -> member.id().equals(lost.id())));
        teller.step("a new member has replaced it", STEP_LIMIT, this::members, () -> healthy(3));
    }

    Writes resize() throws Exception {
        teller.chapter("Resize under load: 3 → 5 → 3, with an application that writes all the time");
        try (var writer = LoadWriter.paced("resize/", () -> admin.endpoints(NAME), admin.connect(NAME))) {
            teller.step(
                    "the application writes",
                    STEP_LIMIT,
                    () -> writer.acknowledged() + " writes",
                    () -> wrote(writer, WRITES));
            writer.forgetGaps();
            admin.resize(NAME, 5);
            teller.step("five healthy voters", STEP_LIMIT, this::members, () -> healthy(5));
            admin.resize(NAME, 3);
            teller.step("three healthy voters", STEP_LIMIT, this::members, () -> healthy(3));
            return writes(writer);
        }
    }

    void upgrade() throws Exception {
        var upgrade = new Upgrade(admin, NAME, versions);
        if (versions.size() == 1) {
            teller.chapter("Upgrade: skipped, because there is no other version than " + newest() + " here");
            return;
        }
        teller.chapter("Upgrade under load: " + versions.get(0) + " → " + newest() + ", by an edit of spec.version");
        try (var writer = LoadWriter.paced("upgrade/", () -> admin.endpoints(NAME), admin.connect(NAME))) {
            teller.step(
                    "the application writes",
                    STEP_LIMIT,
                    () -> writer.acknowledged() + " writes",
                    () -> wrote(writer, WRITES));
            writer.forgetGaps();
            upgrade.begin();
            teller.step("all members run " + newest(), STEP_LIMIT, upgrade::progress, upgrade::isComplete);
            var _ = writes(writer);
        }
    }

    void backUpAndRestore() throws Exception {
        var backup = new BackupAndRestore(admin, NAME, newest());
        if (!backup.hasStorage()) {
            teller.chapter("Backup and restore: skipped, because there is no default StorageClass for the volume");
            return;
        }
        teller.chapter("Back up: an EtcdBackup stores a snapshot on a volume");
        backup.backUp();
        teller.step("it was read back, and has the cluster's data", STEP_LIMIT, backup::progress, backup::isVerified);
        teller.note(backup.description());
        if (restores) {
            teller.chapter("Restore: a new EtcdCluster with restoreFrom");
            backup.restore(1);
            teller.step("the new cluster serves", STEP_LIMIT, backup::restoring, () -> backup.isRestored(1));
            teller.note("it has all " + backup.equalKeys() + " keys, with the same values");
        } else {
            teller.chapter("Restore: skipped, because there is no etcdutl beside the program etcd");
        }
        backup.delete();
    }

    private String newest() {
        return versions.getLast();
    }

    Writes withoutOperator() throws Exception {
        teller.chapter("Without the operator: kubectl scale deployment etcd-operator --replicas=0");
        stopOperator();
        teller.step("it is gone", STEP_LIMIT, this::operator, () -> admin.operatorPods() == 0);
        try (var writer = LoadWriter.paced("away/", () -> admin.endpoints(NAME), admin.connect(NAME))) {
            teller.step(
                    "the application writes",
                    STEP_LIMIT,
                    () -> writer.acknowledged() + " writes",
                    () -> wrote(writer, WRITES));
            String member = admin.podWithFewestRestarts(NAME);
            if (EtcdAdmin.isLocal(member)) {
                int restarts = admin.restarts(member);
                EtcdAdmin.process(member).destroyForcibly();
                teller.step(
                        "a killed member (" + member + ") recovers by itself",
                        STEP_LIMIT,
                        () -> writer.acknowledged() + " writes",
                        () -> admin.restarts(member) > restarts && admin.serves(member));
            }
            long before = writer.acknowledged();
            teller.step(
                    "the application continues to write",
                    STEP_LIMIT,
                    () -> writer.acknowledged() + " writes",
                    () -> wrote(writer, before + WRITES));
            var writes = writes(writer);
            restartOperator();
            teller.step("the operator is back", STEP_LIMIT, this::operator, admin::operatorReady);
            teller.step("it finds three healthy voters", STEP_LIMIT, this::members, () -> healthy(3));
            return writes;
        }
    }

    private synchronized void stopOperator() {
        stoppedReplicas = admin.operatorReplicas();
        admin.scaleOperator(0);
    }

    /** Starts the operator again if the demo has stopped it. Any thread may call this. */
    synchronized void restartOperator() {
        if (stoppedReplicas > 0) {
            admin.scaleOperator(stoppedReplicas);
            stoppedReplicas = 0;
        }
    }

    void deleteByMistake() throws Exception {
        teller.chapter("A mistake: kubectl delete etcdcluster " + NAME);
        var before = Contents.of(admin.endpoints(NAME), Contents.NEWEST, admin.connect(NAME));
        admin.delete(NAME);
        teller.step(
                "its pods are gone, and its volumes stay",
                STEP_LIMIT,
                this::members,
                () -> admin.pods(NAME).isEmpty());
        admin.apply(manifest(newest()));
        teller.step(
                "the same manifest takes them back",
                STEP_LIMIT,
                this::members,
                () -> healthy(3) && admin.endpoints(NAME).size() == 3);
        var after = Contents.of(admin.endpoints(NAME), Contents.NEWEST, admin.connect(NAME));
        if (!after.entrySet().containsAll(before.entrySet())) {
            throw new IllegalStateException("the cluster had " + before.size() + " keys, and has " + after.size());
        }
        teller.note("it has all " + before.size() + " keys");
    }

    void delete() throws Exception {
        teller.chapter("Delete: kubectl delete etcdcluster " + NAME + ", and then its volume claims");
        admin.delete(NAME);
        admin.deleteClaims(NAME);
        teller.step(
                "nothing is left of it",
                STEP_LIMIT,
                () -> "objects left: " + admin.remainingObjects(NAME),
                () -> admin.cluster(NAME).isEmpty() && admin.remainingObjects(NAME) == 0);
    }

    /** Creates another cluster, to look around. */
    void leave() throws Exception {
        teller.chapter("One more cluster, to look around");
        admin.apply(manifest(newest()));
        teller.step("three healthy voters", STEP_LIMIT, this::members, () -> healthy(3));
    }

    private Writes writes(LoadWriter writer) throws InterruptedException {
        var gap = writer.longestGap();
        long lost = writer.stopAndCountLost();
        var writes = new Writes(writer.acknowledged(), lost, writer.failedTries(), gap);
        teller.note(writes.acknowledged() + " writes acknowledged, " + writes.lost() + " lost, longest gap " + gap
                + ", " + writes.failedTries() + " tries repeated at another member");
        return writes;
    }

    private static boolean wrote(LoadWriter writer, long atLeast) {
        return writer.acknowledged() >= atLeast;
    }

    private boolean healthy(int size) {
        return admin.healthy(NAME, size);
    }

    private String operator() {
        return admin.operatorPods() + " pods, " + (admin.operatorReady() ? "ready" : "not ready");
    }

    private String members() {
        List<EtcdAdmin.Member> members = admin.members(NAME);
        return members.isEmpty()
                ? admin.pods(NAME).size() + " pods"
                : members.stream()
                        .map(member -> member.name()
                                + (member.voter() ? "" : " (" + member.role().toLowerCase(Locale.ROOT) + ")")
                                + (member.healthy() ? " ✓" : " …"))
                        .collect(Collectors.joining("  "));
    }
}

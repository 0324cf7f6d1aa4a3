package io.operatorlib.etcd.sim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.model.EtcdProcess;
import io.operatorlib.etcd.model.LogEntry;
import io.operatorlib.etcd.sim.RestoreFields;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimulationFailure;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.ShortCase;
import testsupport.Slow;

/** Restores that are undone, that cannot finish, or that meet a wrong edit of their cluster. */
@Slow
class RestoreMistakesTest {
    private static final String STORE = "store: {type: S3, path: 'backups/etcd'}";
    private static final String RESTORES = TestCluster.CLUSTERS.replace("etcdclusters", "etcdrestores");
    private static final String BACKUPS = TestCluster.CLUSTERS.replace("etcdclusters", "etcdbackups");

    private final Sim sim = Sim.seeded(1);
    private final TestCluster cluster =
            TestCluster.converting(sim, TestCluster.shippedRole()).withStorage().withJobs();

    @AfterEach
    void close() {
        sim.close();
    }

    private List<EtcdProcess> start(int size, boolean persistent) {
        if (persistent) {
            cluster.createOnVolumes(size);
        } else {
            cluster.create(size);
        }
        cluster.converges(size);
        create(BACKUPS, "EtcdBackup", "once", STORE);
        sim.eventually(
                TestCluster.CONVERGED,
                "there is a snapshot",
                () -> !cluster.runtime().snapshots().stored().isEmpty());
        cluster.kubernetes().delete(BACKUPS + "/once");
        return cluster.model().running(cluster.state().newest());
    }

    private void declare(String name, String source) {
        create(RESTORES, "EtcdRestore", name, RestoreFields.complete(cluster, source));
    }

    private Map<String, String> keys() {
        return cluster.model().agreed(cluster.state().newest()).keys();
    }

    private void create(String path, String kind, String name, String source) {
        cluster.kubernetes()
                .create(
                        path,
                        JsonParser.parseString("""
                {apiVersion: 'etcd.database.coreos.com/v1', kind: %s, metadata: {name: %s},
                 spec: {cluster: db, %s}}""".formatted(kind, name, source))
                                .toString());
    }

    private String status(String name) {
        return String.valueOf(
                cluster.kubernetes().get(RESTORES + "/" + name).orElseThrow().get("status"));
    }

    private void reports(String name, String text) {
        try {
            sim.eventually(
                    Duration.ofMinutes(5),
                    name + " reports " + text,
                    () -> status(name).contains(text));
        } catch (SimulationFailure e) {
            throw new AssertionError(status(name), e);
        }
    }

    private void restore(String name, String source) {
        declare(name, source);
        reports(name, "\"Restored\"");
    }

    private boolean put(EtcdProcess member, String key) {
        return cluster.model().propose(member, new LogEntry.Put(key, "acknowledged"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"undo: wrong", "volume: {claimName: LEADER}, file: 'data/member/snap/db'"})
    void anUndoHasTheWritesOfFollowersThatStoppedLate(String undo) {
        start(3, true);
        long old = cluster.state().newest();
        var leader = cluster.model().leader(old).orElseThrow();
        cluster.model().stopsAfter(Duration.ofSeconds(30));
        declare("wrong", STORE);
        reports("wrong", "MembersJoin");
        sim.pass(Duration.ofSeconds(3));
        cluster.model().kill(leader);
        cluster.model().stopsAfter(Duration.ofSeconds(1));
        sim.pass(Duration.ofSeconds(8));
        assertThat(put(cluster.model().leader(old).orElseThrow(), "late")).isTrue();

        restore("back", undo.replace("LEADER", leader.flags.name()));

        cluster.converges(3);
        assertThat(keys()).containsKey("late");
    }

    @Test
    void theUndoOfARecoveryPassesOverEmptiedVolumes() {
        var members = start(3, true).stream()
                .sorted(Comparator.comparing(any -> any.flags.name()))
                .toList();
        assertThat(put(members.get(2), "kept")).isTrue();
        String survivor = members.get(2).flags.name();
        members.subList(0, 2).forEach(cluster.model()::pause);
        sim.pass(Duration.ofSeconds(20));
        restore("recovery", "member: " + survivor);
        members.subList(0, 2).forEach(cluster.faults()::emptyVolume);
        assertThat(status("recovery")).contains("claimName: " + survivor);
        cluster.kubernetes().delete(RESTORES + "/recovery");

        restore("back", "undo: recovery");

        assertThat(status("back")).contains("the volume " + survivor).doesNotContain("/snapshots");
        assertThat(keys()).containsKey("kept");
    }

    @Test
    void aLostNodeDelaysAnUndoAndDoesNotKeepOldVolumesFromExpiring() {
        var members = start(3, true);
        assertThat(put(members.get(0), "kept")).isTrue();
        cluster.runtime().vanishes(members.get(0));
        restore("wrong", STORE);

        declare("back", "undo: wrong");
        reports("back", members.get(0).flags.name() + " has not stopped");
        reports("back", "\"Restored\"");
        assertThat(keys()).containsKey("kept");

        String claim = TestCluster.CLAIMS + "/" + members.get(1).flags.name();
        cluster.kubernetes().patch(claim, """
                {"metadata": {"annotations": {"etcd.database.coreos.com/keep-until": "2000-01-01T00:00:00Z"}}}""");
        sim.eventually(
                Duration.ofMinutes(1),
                "the claim is deleted",
                () -> cluster.kubernetes().get(claim).isEmpty());
    }

    @Test
    void withoutVolumesAnUndoFindsItsSnapshotAndCanBeUndone() {
        assertThat(put(start(1, false).get(0), "kept")).isTrue();
        restore("wrong", STORE);
        declare("typo", "undo: wrnog");
        reports("typo", "SnapshotMissing");

        restore("back", "undo: wrong");
        assertThat(keys()).containsKey("kept");
        restore("forth", "undo: back");
        assertThat(keys()).doesNotContainKey("kept");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewRestoreSupersedesOneThatCannotFinish(boolean persistent) {
        start(persistent ? 3 : 1, persistent);
        declare("first", STORE);
        reports("first", "MembersJoin");
        sim.pass(Duration.ofMillis(500));
        var seed = cluster.model().running(cluster.state().newest()).get(0);
        cluster.model().fails(seed.flags.name());
        cluster.model().kill(seed);
        if (!persistent) {
            cluster.kubernetes().delete(TestCluster.PODS + "/" + seed.flags.name());
        }

        restore("second", STORE);

        assertThat(status("first")).contains("Superseded", "undo: first");
    }

    @Test
    void aRestoreRunsWithTheSettingsOfTheMembersIfThoseOfTheSpecAreInvalid() {
        start(1, true);
        cluster.editSpec("options", "{\"flags\": {\"log-levl\": \"warn\"}}");
        restore("back", STORE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            image      | 'nonexistent/etcd:v3.6.18'                                             | nonexistent
            pod        | {template: {spec: {containers: [{name: helper, image: nonexistent}]}}} | nonexistent
            """)
    void theNewMemberFollowsTheRevertOfAWrongEdit(String field, String value, String cause) {
        start(1, false);
        cluster.editSpec(field, JsonParser.parseString(value).toString());
        declare("back", STORE + ", keepPresentData: false");
        reports("back", cause);

        cluster.editSpec(field, "null");

        reports("back", "\"Restored\"");
        cluster.converges(1);
    }

    @Test
    void aRestoreAndItsUndoOutliveTheBackupThatTheyName() {
        assertThat(put(start(1, false).get(0), "kept")).isTrue();
        declare("wrong", "backup: once");
        reports("wrong", "BackupMissing");
        create(BACKUPS, "EtcdBackup", "once", STORE + """
                , schedule: {cron: '0 0 * * *', suspend: true}, serviceAccountName: uploader, pod: {template: {spec: {
                  nodeSelector: {pool: spot}, containers: [{name: snapshot, env: [{name: OF_BACKUP, value: a}]}]}}}""");
        Supplier<Optional<JsonObject>> seed = () -> cluster.kubernetes().list(TestCluster.PODS).stream()
                .map(pod -> pod.getAsJsonObject("spec"))
                .filter(pod -> pod.toString().contains("fetch-snapshot"))
                .findFirst();
        sim.eventually(
                Duration.ofMinutes(1),
                "the new member has a pod",
                () -> seed.get().isPresent());
        var pod = seed.get().orElseThrow();
        assertThat(pod.toString()).contains("uploader", "default/once").doesNotContain("spot");
        assertThat(pod.getAsJsonArray("initContainers"))
                .map(step -> step.getAsJsonObject().get("name").getAsString() + " "
                        + step.toString().contains("OF_BACKUP"))
                .containsExactly("fetch-snapshot true", "restore-snapshot false", "finish-restore true");

        cluster.kubernetes().patch(BACKUPS + "/once", "{\"spec\": {\"store\": {\"path\": \"other/path\"}}}");
        reports("wrong", "\"Restored\"");
        assertThat(keys()).doesNotContainKey("kept");
        cluster.kubernetes().delete(BACKUPS + "/once");
        restore("back", "undo: wrong");
        assertThat(keys()).containsKey("kept");
    }

    @ShortCase
    @Test
    void aRestoreRunsOnlyOnTheClusterWhoseIdItNames() {
        start(1, true);
        String source =
                STORE + ", clusterId: '" + Long.toHexString(cluster.state().newest()) + "'";
        declare("first", source);
        reports("first", "MembersJoin");
        long restored = cluster.state().newest();
        declare("second", source);
        reports("second", "ClusterIdMismatch");
        reports("first", "\"Restored\"");
        assertThat(cluster.state().newest()).isEqualTo(restored);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRecoveryTakesTheVolumeThatHasGotFurthest(int lagging) {
        var members = start(3, true);
        declare("needless", "bestVolume: true");
        reports("needless", "ClusterHasQuorum");
        stop(members.get(lagging));
        sim.pass(Duration.ofSeconds(10));
        var ahead = members.get(1 - lagging);
        assertThat(put(ahead, "late")).isTrue();
        cluster.runtime().vanishes(members.get(2));
        stop(ahead);
        sim.pass(Duration.ofSeconds(30));

        restore("recovery", "bestVolume: true");

        assertThat(status("recovery"))
                .doesNotContain("the volume " + members.get(lagging).flags.name());
        assertThat(keys()).containsKey("late");
    }

    @Test
    void aClusterThatOnlyRefusesTheOperatorIsNotRecovered() {
        start(1, true);
        List.of(new EtcdAuth.AddUser("root", "r1"), new EtcdAuth.GrantRole("root", "root"), new EtcdAuth.Enable(true))
                .forEach(change -> cluster.model().auth().change(change, Duration.ZERO));
        sim.pass(Duration.ofSeconds(20));

        declare("needless", "bestVolume: true");

        reports("needless", "ClusterHasQuorum");
    }

    @Test
    void theVolumeForAnUndoSurvivesTheLossOfItsLabel() {
        var old = start(1, true).get(0);
        assertThat(put(old, "kept")).isTrue();
        restore("wrong", STORE);

        cluster.kubernetes().patch(TestCluster.CLAIMS + "/" + old.flags.name(), """
                {"metadata": {"labels": {"etcd.database.coreos.com/retired": null}}}""");
        sim.pass(Duration.ofSeconds(35));

        restore("back", "undo: wrong");
        assertThat(keys()).containsKey("kept");
    }

    private void stop(EtcdProcess member) {
        cluster.model().fails(member.flags.name());
        cluster.model().kill(member);
    }

    @Test
    void aRestoreFromTheVolumeOfAMemberNamesTheClaim() {
        var members = start(3, true);
        String member = members.get(2).flags.name();
        members.subList(0, 2).forEach(cluster.model()::pause);
        sim.pass(Duration.ofSeconds(30));

        restore("copy", "volume: {claimName: " + member + "}, file: 'data/member/snap/db'");

        assertThat(status("copy")).contains("the volume " + member + ", revision");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theMemberWithAccessToTheStoreLeavesAlsoIfItHasAnAffinity(boolean inPlace) {
        cluster.editSpec("scheduling", JsonParser.parseString("""
                {affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
                  {weight: 1, preference: {matchExpressions: [{key: pool, operator: Exists}]}}]}}}""").toString());
        start(3, false);
        if (inPlace) {
            restore("back", STORE);
        } else {
            cluster.deleteResource();
            cluster.isGone();
            cluster.editSpec(
                    "restoreFrom",
                    JsonParser.parseString("{optional: true,  " + STORE + "}").toString());
            cluster.create(3);
            sim.eventually(TestCluster.CONVERGED, "a pod restores", () -> pods().contains("--require-marker"));
        }

        sim.eventually(TestCluster.CONVERGED, "no pod has access", () -> !pods().contains("fetch-snapshot"));
        cluster.converges(3);
    }

    private String pods() {
        return cluster.kubernetes().list(TestCluster.PODS).toString();
    }
}

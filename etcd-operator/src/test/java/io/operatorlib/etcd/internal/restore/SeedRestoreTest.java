package io.operatorlib.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.RestoreSource;
import io.operatorlib.etcd.internal.restore.seed.SeedRestore;
import io.operatorlib.etcd.internal.restore.seed.SnapshotData;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedRestoreTest {
    private static Optional<String> problem(String more) {
        String json = "{\"volume\":{\"claimName\":\"backups\"},\"optional\":true" + more + "}";
        return SeedRestore.problem(Codec.SHARED.decode(RestoreSource.class, json), "3.6.18");
    }

    @Test
    void onlyTheNewestSnapshotCanBeOptional() {
        assertThat(problem("")).isEmpty();
        assertThat(problem(",\"snapshot\":\"a.db\"").orElseThrow()).startsWith("spec.restoreFrom.optional");
        assertThat(problem(",\"file\":\"a.db\"").orElseThrow()).startsWith("spec.restoreFrom.optional");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "to: {}",
                "to: {time: ''}",
                "to: {latest: false}",
                "to: {tiem: '2030-12-24T14:07:30Z'}",
                "to: {revision: 0}",
                "to: {revision: 7, latest: true}",
                "to: {time: '2030-12-24T14:07:30'}",
                "to: {time: '2030-02-30T14:07:30Z'}",
                "to: {time: latest}",
                "to: {time: '1924351650'}",
                "to: {latest: true}, file: 'a.db'"
            })
    void anUnclearTargetIsRefusedByBothKinds(String fields) {
        var restore = Codec.SHARED.decode(RestoreSpec.class, Json.parse("{cluster: db, backup: a, " + fields + "}"));
        assertThat(restore.problem().orElseThrow()).startsWith("spec.to");
        var cluster = Codec.SHARED.decode(
                ClusterSpec.class,
                Json.parse("{version: '3.6.18', restoreFrom: {volume: {claimName: a}, " + fields + "}}"));
        assertThat(new SnapshotData(Optional.empty(), Instant.EPOCH)
                        .problem(cluster)
                        .orElseThrow())
                .startsWith("spec.restoreFrom.to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member: a", "bestVolume: true", "undo: a"})
    void aRecoveryOrAnUndoHasNoTarget(String source) {
        var spec =
                Codec.SHARED.decode(RestoreSpec.class, Json.parse("{cluster: db, to: {latest: true}, " + source + "}"));
        assertThat(spec.problem().orElseThrow()).startsWith("spec.to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", optional: false", ", snapshot: '', file: ''"})
    void aNewClusterMustNameAState(String fields) {
        var source = Codec.SHARED.decode(RestoreSource.class, Json.parse("{volume: {claimName: a}" + fields + "}"));
        assertThat(SeedRestore.problem(source, "3.6.18").orElseThrow())
                .contains("names no state", "spec.restoreFrom.to: {latest: true}");
    }

    @Test
    void onlyTheLatestStateCanBeOptional() {
        assertThat(problem(",\"to\":{\"latest\":true}")).isEmpty();
        assertThat(problem(",\"to\":{\"revision\":7}").orElseThrow()).startsWith("spec.restoreFrom.to");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-12-24T14:07:30Z",
                "2030-12-24t14:07:30.000z",
                "2030-12-24 15:07:30+01:00\n",
                "2030-12-24T15:07:30+0100",
                "2030-12-24 15:07:30 +0100",
                "2030-12-24 13:07:30 -01:00",
                "2030-12-24T15:07:30+01"
            })
    void theProgramGetsATimeInUtc(String time) {
        assertThat(new RestoreSource.Point(time, null, false, null).argument()).isEqualTo("2030-12-24T14:07:30Z");
    }

    @Test
    void emptyValuesOfARestoreAreNotSet() {
        String stored =
                "{'cluster':'db','store':{},'volume':{'claimName':'a'},'member':'','snapshotOf':'','snapshot':'',"
                        + "'file':'','serviceAccountName':''}";
        var spec = Codec.SHARED.decode(RestoreSpec.class, Json.parse(stored));

        assertThat(spec.problem()).isEmpty();
        assertThat(spec.member()).isNull();
        assertThat(spec.source())
                .isEqualTo(Codec.SHARED.decode(RestoreSource.class, Json.parse("{volume: {claimName: a}}")));
    }
}

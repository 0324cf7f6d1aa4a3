package io.operatorlib.etcd.internal.maintenance;

import static io.operatorlib.etcd.internal.maintenance.Space.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.MemberState;
import io.operatorlib.etcd.internal.cluster.spec.MaintenanceSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a member is defragmented without a request. */
final class DefragmentationPolicyTest {
    /** A Tuesday. */
    private static final Instant NOW = Instant.parse("2030-01-01T12:00:00Z");

    private static DefragmentationPolicy policy(String json) {
        return new DefragmentationPolicy(new Gson().fromJson(json, MaintenanceSpec.Defragmentation.class));
    }

    private static Space space(long size, long inUse, long quota) {
        return new Space(new Member("db-a", 1, MemberState.VOTER_SERVING, false), size * MIB, inUse * MIB, quota * MIB);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}                      | 300  | 200  | 2048 | false | true
            {}                      | 299  | 200  | 2048 | false | false
            {}                      | 90   | 1    | 2048 | false | false
            {}                      | 1500 | 1100 | 2048 | false | false
            {}                      | 1700 | 1490 | 2048 | false | true
            {}                      | 1700 | 1600 | 2048 | false | false
            {}                      | 13   | 11   | 16   | false | true
            {}                      | 900  | 10   | 2048 | true  | false
            {}                      | 1700 | 10   | 2048 | true  | true
            {automatic:false}       | 1700 | 10   | 2048 | false | false
            {minimumGain:'10Mi'}    | 1000 | 990  | 2048 | false | true
            {minimumGain:'1Gi'}     | 1000 | 10   | 2048 | false | false
            {minimumGain:'0'}       | 1000 | 10   | 2048 | false | false
            {window:{start:'11:00',end:'13:00'}} | 900 | 10 | 2048 | true | true
            """)
    void aMemberIsDueIfThatGainsEnough(String settings, long size, long inUse, long quota, boolean alone, boolean due) {
        assertThat(policy(settings).due(space(size, inUse, quota), alone, Instant.EPOCH, NOW))
                .isEqualTo(Optional.of(NOW).filter(_ -> due));
    }

    @Test
    void aMemberRestsAfterADefragmentation() {
        assertThat(policy("{}").due(space(900, 10, 2048), false, NOW, NOW)).contains(NOW.plusSeconds(3600));
        assertThat(policy("{}").due(space(1900, 10, 2048), false, NOW, NOW)).contains(NOW.plusSeconds(60));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            start:'22:30',end:'04:00'                          | 2030-01-01T12:00:00Z | 2030-01-01T22:30:00Z
            start:'22:30',end:'04:00',days:[Monday]            | 2030-01-01T03:59:00Z | 2030-01-01T03:59:00Z
            start:'22:30',end:'04:00',days:[Monday]            | 2030-01-01T04:00:00Z | 2030-01-07T22:30:00Z
            start:'00:00',end:'00:00',days:[Sunday]            | 2030-01-06T23:59:00Z | 2030-01-06T23:59:00Z
            start:'02:00',end:'03:00',days:[]                  | 2030-01-01T12:00:00Z | 2030-01-02T02:00:00Z
            start:'02:00',end:'03:00',timeZone:'Asia/Tokyo'    | 2030-01-01T12:00:00Z | 2030-01-01T17:00:00Z
            start:'02:00',end:'03:00',timeZone:'Europe/Berlin' | 2030-03-30T12:00:00Z | 2030-04-01T00:00:00Z
            """)
    void aMemberWaitsForTheWindow(String window, Instant now, Instant begins) {
        assertThat(policy("{window:{" + window + "}}").due(space(900, 10, 2048), false, Instant.EPOCH, now))
                .contains(begins);
    }

    @Test
    void theFirstTimeInAWindowIsThatWhichAClockFinds() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 200; i++) {
            int start = random.nextInt(24);
            int hours = 1 + random.nextInt(24);
            var day = List.of(MaintenanceSpec.Day.values()).get(random.nextInt(7));
            var from = NOW.plus(Duration.ofHours(random.nextInt(400)));
            var expected = from;
            while (!isOpen(expected, day, start, hours)) {
                expected = expected.plus(Duration.ofHours(1));
            }
            var opens = LocalTime.of(start, 0);
            var window = new MaintenanceSpec.Window(
                    opens.toString(), opens.plusHours(hours).toString(), List.of(day), null);
            assertThat(DefragmentationPolicy.firstIn(window, from))
                    .as("%s from %s", window, from)
                    .isEqualTo(expected);
        }
    }

    private static boolean isOpen(Instant time, MaintenanceSpec.Day day, int start, int hours) {
        var shifted = time.atOffset(ZoneOffset.UTC).minusHours(start);
        return shifted.getDayOfWeek().name().equals(day.name()) && shifted.getHour() < hours;
    }
}

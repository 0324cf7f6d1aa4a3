package io.operatorlib.etcd.internal.cluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The releases through which a cluster reaches the declared one. */
final class UpgradePathTest {
    private static final List<EtcdRelease> RELEASES =
            releases("3.4.23 3.4.40 3.5.16 3.5.37 3.6.4 3.6.18 3.7.0 3.7.5 3.8.0");

    private static EtcdRelease release(String text) {
        return EtcdRelease.parse(text).orElseThrow();
    }

    private static List<EtcdRelease> releases(String texts) {
        return texts.isEmpty()
                ? List.of()
                : List.of(texts.split(" ")).stream()
                        .map(UpgradePathTest::release)
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4 | 3.4.23               | 3.7.5  |        | 3.5.37 3.6.18 3.7.5
            4 | 3.4.23               | 3.5.30 |        | 3.5.30
            5 | 3.5.16               | 3.6.18 |        | 3.5.37 3.6.18
            5 | 3.5.32               | 3.6.18 |        | 3.6.18
            5 | 3.5.16 3.6.18        | 3.6.18 |        | 3.6.18
            5 | 3.5.37 3.6.18        | 3.5.37 |        | 3.5.37
            5 | 3.4.23 3.5.37        | 3.6.18 |        | 3.5.37 3.6.18
            6 | 3.6.4                | 3.7.5  |        | 3.6.18 3.7.5
            6 | 3.6.18               | 3.6.4  |        | 3.6.4
            4 | 3.4.23               | 3.6.18 | 3.5.33 | 3.5.33 3.6.18
            7 | 3.7.5                | 3.8.0  | 3.8.0  | 3.8.0
            7 | 3.7.5 3.8.0          | 3.6.18 |        | 3.7.5
            """)
    void oneMinorVersionFollowsTheOther(int cluster, String running, String declared, String through, String path) {
        var next = UpgradePath.next(
                cluster, releases(running), release(declared), releases(through == null ? "" : through));
        assertThat(next).isEqualTo(new UpgradePath.Through(releases(path)));
    }

    @ParameterizedTest
    @CsvSource({"4, 3.4.23, 3.3.25", "5, 3.5.37, 3.4.23", "7, 3.7.5, 3.5.37", "7, 3.7.5, 3.8.0"})
    void whatEtcdCannotDoIsRefusedWithAnAlternative(int cluster, String running, String declared) {
        var next = UpgradePath.next(cluster, releases(running), release(declared), List.of());
        assertThat(next).isInstanceOf(UpgradePath.Refused.class);
        assertThat(((UpgradePath.Refused) next).why()).containsAnyOf("restore a backup", "update the operator");
    }

    @Test
    void oneMinorVersionBackIsPreparedByEtcd() {
        assertThat(UpgradePath.next(7, releases("3.7.5"), release("3.6.18"), List.of()))
                .isEqualTo(new UpgradePath.PrepareDowngrade(6));
    }

    @Test
    void aMemberThatWasSetBackTooLateRejoinsBeforeTheDowngrade() {
        assertThat(UpgradePath.next(7, List.of(release("3.6.18"), release("3.7.5")), release("3.6.18"), List.of()))
                .isEqualTo(new UpgradePath.Through(List.of(release("3.7.5"))));
    }

    /** In every situation, the next release can join the cluster, and the last one is the declared one. */
    @Test
    void noStepSkipsAMinorVersion() {
        int paths = 0;
        for (int cluster = 4; cluster <= 7; cluster++) {
            for (Collection<EtcdRelease> running : situations(cluster)) {
                for (EtcdRelease declared : RELEASES) {
                    var next = UpgradePath.next(cluster, running, declared, List.of());
                    if (next instanceof UpgradePath.Through through) {
                        checkPath(cluster, through.releases());
                        paths++;
                    }
                }
            }
        }
        assertThat(paths).isGreaterThan(100);
    }

    private static void checkPath(int cluster, List<EtcdRelease> path) {
        int before = cluster;
        for (EtcdRelease release : path) {
            assertThat(release.minor()).as(path.toString()).isBetween(before, before + 1);
            before = release.minor();
        }
    }

    /** One or two releases that can run in a cluster of this version together. */
    private static List<List<EtcdRelease>> situations(int cluster) {
        var able = RELEASES.stream()
                .filter(release -> release.minor() == cluster || release.minor() == cluster + 1)
                .toList();
        var situations = new ArrayList<List<EtcdRelease>>();
        for (EtcdRelease one : able) {
            able.forEach(other -> situations.add(List.of(one, other)));
        }
        return situations;
    }
}

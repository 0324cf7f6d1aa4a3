package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.EtcdCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuthorityTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant DUE = NOW.plus(Duration.ofDays(2500));
    private static final Instant LATER = DUE.plus(Duration.ofDays(2));

    @Test
    void anAuthorityIsReplacedInThreePassesAndEachWaitsForMembersAndClients() {
        var first = Authority.create("db", NOW, "");
        assertThat(first.advance("db", NOW, true, false)).isEqualTo(first);

        var widened = first.advance("db", DUE, true, false);
        assertThat(widened.signer()).isEqualTo(first.signer());
        assertThat(widened.trusted())
                .startsWith(first.trusted())
                .endsWith(widened.next().chain());
        assertThat(widened.advance("db", LATER, false, false))
                .as("a member does not trust it")
                .isEqualTo(widened);
        assertThat(widened.advance("db", DUE, true, false))
                .as("clients had no time")
                .isEqualTo(widened);

        var signing = widened.advance("db", LATER, true, false);
        assertThat(signing.signer()).isEqualTo(widened.next());
        assertThat(signing.trusted()).isEqualTo(widened.trusted());
        assertThat(signing.advance("db", LATER, true, false))
                .as("old certificates are in use")
                .isEqualTo(signing);

        var alone = signing.advance("db", LATER, true, true);
        assertThat(alone.trusted()).isEqualTo(signing.signer().chain());
        assertThat(alone.advance("db", LATER, true, false)).isEqualTo(alone);
    }

    @Test
    void theAuthoritiesOfTheLongestNameDifferInTheirNames() {
        String name = "n".repeat(EtcdCluster.LONGEST_NAME);
        var first = Authority.create(name, NOW.plusNanos(123_456_789), "");
        var next = first.advance(name, DUE, true, false).next();

        assertThat(first.signer().toString().split(" until ", -1)[0])
                .isNotEqualTo(next.toString().split(" until ", -1)[0]);
        assertThat(next.issue(name + "-client", List.of(), DUE, Duration.ofDays(1))
                        .problem(next.chain(), DUE))
                .isEmpty();
    }

    @Test
    void aLostAuthorityIsReplacedAsSoonAsAllMembersTrustTheNewOne() {
        var lost = Authority.create("db", NOW, "").trusted();
        var next = Authority.create("db", NOW, lost);
        assertThat(next.canSign()).isFalse();
        assertThat(next.trusted()).startsWith(lost);
        assertThat(next.advance("db", NOW, false, false).canSign()).isFalse();
        assertThat(next.advance("db", NOW, true, false).canSign()).isTrue();
    }
}

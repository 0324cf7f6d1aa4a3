package io.operatorlib.kubectl.internal.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.kubectl.internal.commands.FakeHost;
import org.junit.jupiter.api.Test;

/** The progress that a command prints while it waits. */
final class WaitTest {
    private final FakeHost host = new FakeHost();

    @Test
    void aRestorePrintsEachReasonAndOnlySomeOfItsMessages() {
        host.onSleep = () -> host.keys("etcdrestores")
                .forEach(key -> host.report(key, "Ready", false, "MembersJoin", "it is " + host.now()));

        String printed = host.expect(1, "restore db -y --to latest --timeout 70s");

        assertThat(printed.lines().filter(line -> line.matches(" *\\d+s  MembersJoin.*")))
                .hasSize(3);
        assertThat(printed).contains("Last seen: MembersJoin: it is " + host.now());
    }
}

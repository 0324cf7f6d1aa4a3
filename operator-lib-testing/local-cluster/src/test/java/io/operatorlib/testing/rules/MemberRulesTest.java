package io.operatorlib.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.operatorlib.testing.rules.Rings.Bug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** The rules for an application with members find each kind of bug in two forms, and pass the operator without them. */
@LargeOnly
class MemberRulesTest {
    private static final String BUGS = """
            longOutages  | DRAIN_GIVES_UP          | statefulsets/a-server                  | of an outage, and scales statefulsets.apps default/a-server down
            longOutages  | CLEANUP_GIVES_UP        | caches/a                               | of an outage, and removes the finalizer
            unreadyPods  | COUNTS_ANSWERS          | statefulsets/a-server                  | never makes the call "Drain[member=2]"
            unreadyPods  | DROPS_SILENT_MEMBER     | statefulsets/a-server                  | the spec still needs that member
            mountedFiles | NO_CERTIFICATE_HASH     | secrets/tls                            | restarts no pod
            mountedFiles | CERTIFICATE_NOT_WATCHED | secrets/tls                            | restarts no pod
            links        | EMPTY_SELECTOR          | services/a-peers                       | has no selector
            links        | SELECTS_OTHER_LABEL     | services/a-peers                       | does not select all pods
            slowRollouts | TRUSTS_STALE_STATUS     | statefulsets/a-server                  | still have the former template
            slowRollouts | READY_BEFORE_UPGRADE    | statefulsets/a-server                  | still have the former template
            scaleDowns   | KEEPS_CLAIMS            | persistentvolumeclaims/data-a-server-2 | stays after a scale-down
            scaleDowns   | DRAINS_ONCE             | Drain[member=2]                        | the second scale-down
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void theReportBeginsWithTheCauseAndPrintsTheExemption(String rule, Bug bug, String subject, String cause) {
        Throwable failure = catchThrowable(() -> Shops.run(rule, Rings.scenario(bug)));

        assertThat(failure).hasMessageContaining("scenario.exempt(\"" + rule + "\", \"" + subject + "\", reason)");
        assertThat(String.valueOf(failure.getMessage()).lines())
                .first()
                .asString()
                .contains(cause);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void thePrintedDeclarationLetsTheRulePass(String rule, Bug bug, String subject) throws Throwable {
        Shops.run(rule, Rings.scenario(bug).exempt(rule, subject, "intended"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"longOutages", "unreadyPods", "mountedFiles", "links", "slowRollouts", "scaleDowns"})
    void theCorrectOperatorPasses(String rule) throws Throwable {
        Shops.run(rule, Rings.scenario(Bug.NONE));
    }

    @Test
    void anActionMayReloadACertificate() throws Throwable {
        Shops.run("mountedFiles", Rings.scenario(Bug.RELOADS_CERTIFICATE));
    }
}

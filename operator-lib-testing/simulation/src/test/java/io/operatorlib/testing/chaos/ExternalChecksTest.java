package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.ChecksTest.run;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Accounts.Bug;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** The checks that make up their own edits and losses find their bugs, and pass an operator without them. */
@LargeOnly
class ExternalChecksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            specEdits  | NEVER_REVOKES         | still has Account.settings.read = granted
            specEdits  | IGNORES_NEW_QUOTA     | still has Account.settings.quota = 100
            specEdits  | CHILD_IS_ONLY_CREATED | data.quota is as before the edit
            leftovers  | LEAVES_QUOTA          | left behind in an external system: Account.settings.quota = 100
            drift      | TRUSTS_STATUS         | neither repairs nor reports the loss
            outages    | READY_WITHOUT_ANSWER  | had Ready=True for the new spec during the outage
            outages    | FAILURE_STAYS         | from a poll at rest
            outages    | SWALLOWS_FAILURES     | an external system still has Account.settings
            neighbours | REMOVES_BY_PREFIX     | reads with [get default.app-2]
            """)
    void aCheckFindsItsBug(String check, Bug bug, String message) {
        assertThatThrownBy(() -> run(check, Accounts.scenario(bug))).hasMessageContaining(message);
    }

    private static ChaosScenario<SimCluster> withEdit(Bug bug) {
        return Accounts.scenario(bug)
                .edit("raise the quota", Accounts.ACCOUNT, "app", spec -> new Accounts.Spec(spec.roles(), 200));
    }

    @Test
    void aValueThatSomebodyHasChangedMustReturn() {
        assertThatThrownBy(() -> run("drift", withEdit(Bug.IGNORES_CHANGED_VALUES)))
                .hasMessageContaining("a change by somebody else: Account.settings.quota = 100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"specEdits", "leftovers", "drift", "outages"})
    void theCorrectOperatorPasses(String check) throws Throwable {
        run(check, withEdit(Bug.NONE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"specEdits", "leftovers"})
    void aSharedThingMayStay(String check) throws Throwable {
        run(check, Accounts.scenario(Bug.DEFINES_ROLES));
    }

    @Test
    void aDeclinedSpecIsNotComparedWithAFreshStart() throws Throwable {
        run(
                "freshStarts",
                withEdit(Bug.NONE)
                        .edit("a typo", Accounts.ACCOUNT, "app", spec -> new Accounts.Spec(spec.roles(), -1)));
    }

    @Test
    void aLossMayBeReportedInsteadOfRepaired() throws Throwable {
        run("drift", withEdit(Bug.REPORTS_LOSS));
    }

    @Test
    void aValueThatIsMeantToStayCanBeDeclared() throws Throwable {
        run("leftovers", Accounts.scenario(Bug.LEAVES_QUOTA).ignoreField("polls", "*.quota"));
    }
}

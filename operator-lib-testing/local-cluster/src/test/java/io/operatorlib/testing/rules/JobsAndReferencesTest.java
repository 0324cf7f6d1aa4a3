package io.operatorlib.testing.rules;

import static io.operatorlib.testing.rules.Forums.FORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.rules.Forums.Bug;
import io.operatorlib.testing.rules.Forums.Spec;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;

/** The rules of {@link Checks} find the bugs around failed and deleted Jobs, missing references, and work that only a status records. */
@LargeOnly
class JobsAndReferencesTest {
    private static final List<String> RULES = List.of("missingReferences", "failedJobs", "deletedJobs");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failedJobs        | FAILURE_IN_STATUS          | jobs/a-migration | after the cause had ended, and the operator does not create it again
            failedJobs        | FAILURE_REMEMBERED         | jobs/a-migration | after the cause had ended, and the operator does not create it again
            failedJobs        | FAILURE_NOT_REPORTED       | jobs/a-migration | has failed, and no condition and no Warning Event says so
            failedJobs        | FAILURE_COUNTS_AS_END      | jobs/a-migration | has Ready=True, although jobs.batch default/a-migration has failed
            failedJobs        | FAILED_POD_IS_FAILURE      | jobs/a-migration | counts as failed after its first failed pod
            failedJobs        | SKIPS_JOB_AFTER_FAILED_POD | jobs/a-migration | after its first failed pod, and the operator does not create it again
            failedJobs        | FAILURE_COUNTED_AGAIN      | jobs/a-migration | a further reconcile changes the status
            failedJobs        | FAILED_JOB_STILL_RUNS      | jobs/a-migration | an edit of spec.version starts no Job
            deletedJobs       | CREATES_JOB_ONCE           | jobs/a-migration | does not create it again, so the resource waits for ever
            deletedJobs       | MISSING_JOB_COUNTS_AS_DONE | jobs/a-migration | work that was never done counts as done
            missingReferences | SILENT_WITHOUT_SECRET      | secrets/login    | secrets default/login is missing, and no condition
            missingReferences | SECRET_NOT_NAMED           | secrets/login    | the Secret of the forum is missing
            lostStatus        | COMMAND_IN_STATUS          | Perform Seed[]   | does that work again
            lostStatus        | UNSEEN_CALL_IN_STATUS      | Perform Greet[]  | does that work again
            """)
    void aRuleFindsItsBugUnlessThatIsDeclared(String rule, Bug bug, String subject, String harm) throws Throwable {
        assertThatThrownBy(() -> Shops.run(rule, Forums.scenario(bug)))
                .hasMessageContainingAll(
                        harm, "scenario.exempt(\"" + rule + "\", \"" + subject + "\", reason)", "'forum/" + rule + "/");

        Shops.run(rule, Forums.scenario(bug).exempt(rule, subject, "intended"));
    }

    @TestFactory
    List<DynamicTest> theCorrectOperatorPasses() {
        var scenario = Forums.scenario(Bug.NONE).edit("upgrade", FORUM, "a", spec -> new Spec("2", spec.secret()));
        List<DynamicTest> tests = Checks.tests(scenario)
                .filter(test -> RULES.contains(test.getDisplayName())
                        || test.getDisplayName().equals("lostStatus"))
                .toList();
        assertThat(tests).hasSize(RULES.size() + 1);
        return tests;
    }
}

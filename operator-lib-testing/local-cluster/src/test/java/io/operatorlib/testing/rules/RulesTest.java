package io.operatorlib.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.rules.Shops.Bug;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Each rule of {@link Checks} finds its planted bug, and passes the operator without that bug. */
@LargeOnly
class RulesTest {
    private static final List<String> RULES = List.of(
            "links",
            "startOrder",
            "ignoredFields",
            "immutableFields",
            "endpoints",
            "mountedFiles",
            "lostStatus",
            "regeneratedSecrets");

    private static final String BUGS = """
            links              | INGRESS_TO_TARGET_PORT | ingresses/a-web               | the port 8080, which services default/a-http lacks
            links              | INGRESS_TO_NO_SERVICE  | ingresses/a-web               | services default/a, which does not exist
            links              | BUDGET_WITHOUT_PODS    | poddisruptionbudgets/a-budget | selects no pod
            startOrder         | LATE_CONFIG            | configmaps/a-config           | the application never starts
            startOrder         | LATE_SERVICE           | services/a-http               | look for their peers
            ignoredFields      | IGNORES_DEBUG          | spec.debug                    | changes nothing
            immutableFields    | VERSION_IN_SELECTOR    | spec.version                  | refuses it for ever
            endpoints          | VERSION_IN_SERVICE     | services/a-http               | takes all running pods out
            mountedFiles       | NO_CONFIG_HASH         | configmaps/a-config           | restarts no pod
            lostStatus         | STATUS_AS_MEMORY       | Perform Announce[]            | does that work again
            regeneratedSecrets | NO_SECRET_HASH         | secrets/a-token               | reach no pod
            regeneratedSecrets | WORKER_WITHOUT_HASH    | secrets/a-token               | no pod of deployments.apps default/a-worker
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void aRuleFindsItsBugDespiteAnotherExemption(String rule, Bug bug, String subject, String harm) {
        assertThatThrownBy(() -> Shops.run(rule, Shops.scenario(bug).exempt(rule, "other*", "intended")))
                .hasMessageContainingAll(
                        harm, "scenario.exempt(\"" + rule + "\", \"" + subject + "\", reason)", "'shop/" + rule + "/");
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = BUGS)
    void thePrintedDeclarationLetsTheRulePass(String rule, Bug bug, String subject) throws Throwable {
        Shops.run(rule, Shops.scenario(bug).exempt(rule, subject, "intended"));
    }

    @TestFactory
    List<DynamicTest> theCorrectOperatorPassesEachRule() {
        List<DynamicTest> tests =
                Checks.tests(Shops.scenario(Bug.NONE)).limit(RULES.size()).toList();
        assertThat(tests).map(DynamicTest::getDisplayName).isEqualTo(RULES);
        return tests;
    }

    @Test
    void aBudgetMaySelectNoPodIfEachPodHasAnother() throws Throwable {
        Shops.run("links", Shops.scenario(Bug.SPARE_BUDGET));
    }

    @Test
    void aReaderOfAnUnchangedKeyNeedsNoRestart() throws Throwable {
        Shops.run("regeneratedSecrets", Shops.scenario(Bug.WORKER_READS_FIXED_KEY));
    }

    record Board(Map<String, String> notes) {}

    @Test
    void aFieldIsTriedIfOnlyASecondResourceHasIt() {
        var kind = Kind.of("example.com", "v1", "Board", Board.class, Shops.Status.class);
        var scenario = ChaosScenario.ofOperator(
                        "board",
                        () -> Operator.named("boards")
                                .crd(Crd.hub(kind))
                                .controller(Controller.of(kind).reconcile(_ -> Plan.of(new Shops.Status(true)))))
                .given(kind, "bare", new Board(Map.of()))
                .given(kind, "full", new Board(Map.of("title", "news")))
                .eventually(
                        "the board exists", cluster -> cluster.get(kind, "full").isPresent());

        assertThatThrownBy(() -> Shops.run("ignoredFields", scenario))
                .hasMessageContaining("spec.notes.title changes nothing");
    }

    @Test
    void aRuleAlsoJudgesAnEditThatAnotherRuleHasRun() throws Throwable {
        List<DynamicTest> tests =
                Checks.tests(Shops.scenario(Bug.NO_CONFIG_HASH)).toList();
        tests.get(RULES.indexOf("ignoredFields")).getExecutable().execute();

        assertThatThrownBy(tests.get(RULES.indexOf("mountedFiles")).getExecutable()::execute)
                .hasMessageContaining("restarts no pod");
    }

    @Test
    void aRuleCanBeSwitchedOff() {
        assertThat(Checks.tests(Shops.scenario(Bug.NONE).withoutCheck("links", "intended")))
                .map(DynamicTest::getDisplayName)
                .contains("endpoints")
                .doesNotContain("links");
    }

    @Test
    void anExemptionNeedsARuleAndAReason() {
        var scenario = Shops.scenario(Bug.NONE);

        assertThatThrownBy(() -> scenario.exempt("crashPoints", "*", "intended"))
                .hasMessageContaining(
                        "only [" + String.join(", ", RULES)
                                + ", busyObjects, repeatedEdits, missingReferences, failedJobs, deletedJobs, slowRollouts, scaleDowns, unreadyPods, acceptedNames, sentSecrets, longOutages, outages]");
        assertThatThrownBy(() -> scenario.exempt("links", "*", " ")).hasMessageContaining("give the reason");
    }

    @Test
    void aResourceIsReadyOnlyForTheSpecThatTheOperatorHasSeen() {
        var controller = Controller.of(Shops.SHOP)
                .reconcile(seen -> Plan.of(new Shops.Status(true))
                        .condition(Condition.ready(!seen.spec().debug(), "Checked", "")));
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> Shops.operator(controller));
            cluster.create(Shops.SHOP, "a", new Shops.Spec("1", false));
            cluster.create(Shops.SHOP, "unready", new Shops.Spec("1", true));
            sim.pass(Duration.ofMinutes(1));
            assertThat(Stream.of("a", "unready", "missing").filter(name -> cluster.isReady(Shops.SHOP, name)))
                    .containsExactly("a");

            sim.crash(Duration.ofHours(1));
            cluster.edit(Shops.SHOP, "a", _ -> new Shops.Spec("2", false));

            assertThat(cluster.isReady(Shops.SHOP, "a")).isFalse();
        }
    }
}

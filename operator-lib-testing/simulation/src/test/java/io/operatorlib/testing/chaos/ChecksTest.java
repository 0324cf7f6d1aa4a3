package io.operatorlib.testing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Topics.Bug;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Each check finds its planted bug, and passes the operator without that bug. */
@LargeOnly
class ChecksTest {
    static void run(String check, ChaosScenario<?> scenario) throws Throwable {
        Checks.tests(scenario, Chaos.of(20))
                .filter(test -> test.getDisplayName().equals(check))
                .findFirst()
                .orElseThrow()
                .getExecutable()
                .execute();
    }

    private static void assertFinds(String check, Bug bug, String message) {
        assertThatThrownBy(() -> run(check, Topics.scenario(bug)))
                .hasMessageContaining(message)
                .hasMessageContaining("replay: mvn test -Dtest=ChecksTest ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            freshStarts       | IGNORES_RESIZE          | Remote.topic.size is [1] instead of [2]
            editedReferences  | KEEPS_FIRST_TOKEN       | Remote.topic.token is [t1] instead of [t2]
            lateReferences    | MISSING_SECRET_IS_FINAL | does not recover when secrets default/account appears
            deletedReferences | CLEANUP_NEEDS_SECRET    | does not end without secrets default/account
            renames           | NAME_WITH_SIZE          | left behind in an external system: [get default.a-1]
            earlyDeletions    | CLEANUP_TRUSTS_STATUS   | something is left in an external system: "get default.a"
            """)
    void aShortCheckFindsItsBug(String check, Bug bug, String message) {
        assertFinds(check, bug, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            outages      | SWALLOWS_FAILED_REMOVAL | something is left in an external system
            outages      | UNKNOWN_DROPS_CHILD     | created again: [default/a-client]
            crashPoints  | UNKNOWN_IS_REMOVED      | something is left in an external system
            crashPoints  | MARKS_BEFORE_RESIZE     | an edit has not reached the external system
            randomFaults | UNKNOWN_IS_REMOVED      | something is left in an external system
            neighbours   | NAME_WITHOUT_NAMESPACE  | the cleanup of a resource in another namespace removed
            neighbours   | REMEMBERS_NAMES         | does not work after it was deleted and created again
            """)
    void aLongCheckFindsItsBug(String check, Bug bug, String message) {
        assertFinds(check, bug, message);
    }

    @TestFactory
    Stream<DynamicTest> theCorrectOperatorPassesASample() {
        return Checks.tests(Topics.scenario(Bug.NONE), Chaos.of(1).every(20));
    }

    @Slow
    @TestFactory
    Stream<DynamicTest> theCorrectOperatorPassesAllRuns() {
        return Checks.tests(Topics.scenario(Bug.NONE).edit("shrink", Topics.TOPIC, "a", _ -> new Topics.Spec(1)));
    }

    @Slow
    @Test
    void theSingleChecksKeepTheirRules() {
        assertThat(Chaos.of(1).neighbours(Topics.scenario(Bug.REMEMBERS_NAMES)).table())
                .contains(
                        "created again at once (passed only by reporting",
                        "other-team/a has the same spec as topics.example.com default/a (passed only by reporting");
        assertThat(Chaos.of(1).freshStarts(Topics.scenario(Bug.IGNORES_RESIZE)).seeds())
                .isOne();
        assertThat(Chaos.of(1)
                        .crashPoints(Topics.scenario(Bug.UNKNOWN_IS_REMOVED))
                        .failures())
                .isEmpty();
    }

    @Test
    void aPolledFieldCanBeIgnored() throws Throwable {
        run("freshStarts", Topics.scenario(Bug.IGNORES_RESIZE).ignoreField("polls", "Remote.topic.size"));
    }

    @Test
    void checksThatDoNotApplyOrAreSwitchedOffAreNoTests() {
        var scenario = Topics.scenario(Bug.NONE)
                .patch("edit the child", "/api/v1/namespaces/default/configmaps/a-client", "{}")
                .eventually(
                        "the token is valid",
                        cluster -> cluster.get("/api/v1/namespaces/default/secrets/account")
                                .toString()
                                .contains("dDE="))
                .withoutCheck("renames", "a former topic stays");

        assertThat(Checks.tests(scenario).map(DynamicTest::getDisplayName))
                .containsExactly(
                        "ignoredFields",
                        "immutableFields",
                        "lostStatus",
                        "missingReferences",
                        "acceptedNames",
                        "longOutages",
                        "lateReferences",
                        "deletedReferences",
                        "leftovers",
                        "drift",
                        "earlyDeletions",
                        "userActions",
                        "outages",
                        "neighbours",
                        "crashPoints",
                        "missedEvents",
                        "overtakingEdits",
                        "randomFaults");
    }

    @Test
    void aCheckWithoutAnyRunDoesNotPass() {
        var scenario = Topics.scenario(Bug.NONE)
                .setup((sim, cluster, _) -> sim.eventually(
                        Duration.ofMinutes(1),
                        "the child exists",
                        () -> cluster.get(V1ConfigMap.class, "a-client").isPresent()))
                .setup((sim, _, _) -> sim.pass(Duration.ofMinutes(1)));

        assertThatThrownBy(() -> run("earlyDeletions", scenario))
                .isInstanceOf(ChaosFailure.class)
                .hasMessageContainingAll(
                        "the setup waits for the operator", "withoutCheck(\"earlyDeletions\", reason)");
    }

    @Test
    void periodicWorkKeepsNoFaultFromTheDeletion() {
        assertThatThrownBy(() -> run(
                        "crashPoints", Topics.scenario(Bug.UNKNOWN_IS_REMOVED).ignoreEffects("heartbeat")))
                .hasMessageContaining("something is left in an external system");
    }

    @Test
    void aMisspelledCheckIsRefused() {
        assertThatThrownBy(() -> Topics.scenario(Bug.NONE).withoutCheck("outage", "none"))
                .hasMessageContaining("outages");
    }

    /** Copies a value into a child, together with a resource version, which differs from that of a fresh start. */
    private static ChaosScenario<SimCluster> copying(boolean once) {
        var controller = Controller.of(Topics.TOPIC)
                .owns(V1Secret.class)
                .referencesLocal(V1ConfigMap.class, _ -> Set.of("source"))
                .reconcile(seen -> {
                    var plan = Plan.of(new Topics.Status(true));
                    if (seen.watched(V1ConfigMap.class).isEmpty()
                            || (once && !seen.owned(V1Secret.class).isEmpty())) {
                        return plan;
                    }
                    V1ConfigMap source = seen.watched(V1ConfigMap.class).get(0);
                    return plan.apply(new V1Secret()
                            .metadata(seen.childMeta("copy")
                                    .labels(source.getData())
                                    .putAnnotationsItem(
                                            "from", source.getMetadata().getResourceVersion())));
                });
        return ChaosScenario.ofOperator(
                        "copy",
                        () -> Operator.named("copy").crd(Crd.hub(Topics.TOPIC)).controller(controller))
                .given("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: source}
                        data: {level: info}
                        """)
                .given(Topics.TOPIC, "a", new Topics.Spec(1));
    }

    @Test
    void anEditOfAReferencedObjectMustReachTheChildren() throws Throwable {
        run("editedReferences", copying(false));
        assertThatThrownBy(() -> run("editedReferences", copying(true)))
                .hasMessageContaining("metadata.labels.level has kept its former value");
    }

    @Test
    void aWebhookMayRefuseTheDeletion() throws Throwable {
        var protection = AdmissionWebhook.of(Topics.TOPIC)
                .validatesDeletion(_ -> Verdict.allow().denyIf(true, "spec.size", "is in use"));
        var scenario = Topics.scenario(
                Bug.NONE,
                operator -> operator.webhookServer(ConversionServer.behindService("topics"))
                        .admission(protection));

        run("neighbours", scenario);
        run("crashPoints", scenario);
    }

    record OldSpec(int count) {}

    record WiderSpec(int count, String note) {}

    private static <O> ChaosScenario<SimCluster> withVersion(
            Class<O> type, Function<O, Topics.Spec> toHub, Function<Topics.Spec, O> fromHub) {
        var conversion = Conversion.hub(Topics.TOPIC)
                .spoke(Kind.of("example.com", "v1beta1", "Topic", type, Topics.Status.class), toHub, fromHub);
        return Topics.scenario(
                Bug.NONE,
                operator -> operator.webhookServer(
                        ConversionServer.behindService("topics").converting(conversion)));
    }

    @Test
    void aConversionThatDropsAFieldFailsUnlessThatIsDeclared() throws Throwable {
        var scenario = withVersion(OldSpec.class, _ -> new Topics.Spec(1), spec -> new OldSpec(spec.size()));

        assertThatThrownBy(() -> run("conversions", scenario)).hasMessageContaining("spec.size of v1 in v1beta1");
        run("conversions", scenario.inexpressible("spec.size of v1 in v1beta1"));
    }

    @Test
    void aVersionMayHaveMoreFieldsThanTheOther() throws Throwable {
        run(
                "conversions",
                withVersion(
                        WiderSpec.class,
                        wider -> new Topics.Spec(wider.count()),
                        spec -> new WiderSpec(spec.size(), "")));
    }
}

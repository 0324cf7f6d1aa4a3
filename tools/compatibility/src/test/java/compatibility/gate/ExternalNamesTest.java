package compatibility.gate;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Condition;
import io.operatorlib.Plan;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.StaticCheck;

/**
 * Clusters, scripts, dashboards and alerts go on with a new version: condition reasons, annotations, metrics, arguments
 * and environment variables keep their names.
 */
@StaticCheck
class ExternalNamesTest {
    private static SortedSet<String> metrics;

    @BeforeAll
    static void measure() {
        metrics = Metrics.ofOperators();
    }

    @ParameterizedTest
    @EnumSource
    void all_recorded_names_are_in_use_and_all_new_ones_are_recorded(Artifact artifact) {
        SortedSet<String> names = Stream.concat(
                        ExternalNames.of(artifact.compiled(), Artifact.OPERATOR_LIB.compiled()).stream(),
                        metrics.stream().filter(metric -> artifact == owner(metric)))
                .filter(name -> !isTestTool(artifact) || isOfProgram(artifact, name))
                .collect(toCollection(TreeSet::new));
        names.addAll(Inputs.of(artifact));
        artifact.recorded(".names").check(names);
    }

    private static Artifact owner(String metric) {
        if (metric.startsWith("metric postgres_")) {
            return Artifact.POSTGRES_OPERATOR_SKETCH;
        }
        return metric.startsWith("metric etcd_") ? Artifact.ETCD_OPERATOR : Artifact.OPERATOR_LIB;
    }

    private static boolean isTestTool(Artifact artifact) {
        return artifact == Artifact.OPERATOR_LIB_TESTING || artifact == Artifact.CRASH_TEST;
    }

    /** The rest of what the test tools name is Kubernetes' own. */
    private static boolean isOfProgram(Artifact artifact, String name) {
        return name.startsWith(artifact == Artifact.CRASH_TEST ? "argument " : "argument -")
                || name.startsWith("environment variable");
    }

    /** A program with one name of each sort. */
    static final class Greeter {
        private enum Reason {
            TOO_LATE
        }

        public static void main(String[] arguments) {
            boolean loud = arguments[0].equals("--loud");
            String reason = loud ? "Shouted" : "Whispered";
            Plan.withoutStatus()
                    .condition(
                            Condition.of("Greeted", true, reason, "said it in " + System.getenv("GREETING_LANGUAGE")))
                    .condition(refuse("NobodyHome"))
                    .event("Greeting", Reason.TOO_LATE + " for greeter.operatorlib.io/guest in " + arguments[1])
                    .remember("farewell", "greeter.operatorlib.io/farewell")
                    .requeueAfter(java.time.Duration.ofSeconds((arguments[1] + "-greeting").length()));
        }

        private static Condition refuse(String reason) {
            return Condition.of("Greeted", false, reason, "said nothing");
        }
    }

    @Test
    void names_are_found_wherever_a_program_gives_them() {
        ClassPath classPath = new ClassPath(Greeter.class.getClassLoader());
        List<String> classes = List.of(Greeter.class.getName(), Greeter.Reason.class.getName());
        assertThat(ExternalNames.of(classPath.compiled(classes), Artifact.OPERATOR_LIB.compiled()))
                .containsExactly(
                        "argument --loud",
                        "condition Greeted",
                        "environment variable GREETING_LANGUAGE",
                        "key greeter.operatorlib.io/farewell",
                        "name *-greeting",
                        "reason Greeting",
                        "reason NobodyHome",
                        "reason Shouted",
                        "reason TooLate",
                        "reason Whispered");
    }
}

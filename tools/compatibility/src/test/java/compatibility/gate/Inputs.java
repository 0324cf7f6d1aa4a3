package compatibility.gate;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.operatorlib.crashtest.internal.scenario.FaultKind;
import io.operatorlib.crashtest.internal.scenario.Step;
import io.operatorlib.postgres.Asking;
import io.operatorlib.postgres.PostgresOperator;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The options and keys that programs look up in lists, which {@link ExternalNames} does not follow: one line each. */
final class Inputs {
    private static final String SCENARIO = "io.operatorlib.crashtest.internal.scenario.";
    private static final String SNAPSHOT = "io.operatorlib.etcd.internal.jobs.snapshot.Arguments";
    private static final Pattern OPTION = Pattern.compile("--[a-z0-9-]+");

    private final List<String> lines = new ArrayList<>();

    private Inputs() {}

    static List<String> of(Artifact artifact) {
        Inputs inputs = new Inputs();
        switch (artifact) {
            case OPERATOR_LIB -> {
                inputs.addOffered("manifest", "unknown");
                inputs.addOffered("chart", "target/chart", "unknown");
            }
            case ETCD_OPERATOR -> {
                inputs.add("argument snapshot", field(SNAPSHOT, "STORE", null));
                inputs.add("argument snapshot", field(SNAPSHOT, "OPTIONS", null));
            }
            case CRASH_TEST -> {
                inputs.add("fault", List.of(FaultKind.values()));
                inputs.add("known finding key", field(SCENARIO + "KnownFinding", "KEYS", null));
                inputs.add("scenario key", field(SCENARIO + "ScenarioReader", "KEYS", null));
                inputs.add("scenario exec key", field(SCENARIO + "Containers", "ANSWER_KEYS", null));
                inputs.add("scenario step", field(SCENARIO + "StepReader", "WAIT", null));
                for (Step.Action action : Step.Action.values()) {
                    inputs.add("scenario step", field(Step.Action.class.getName(), "key", action));
                }
            }
            default -> {}
        }
        return inputs.lines;
    }

    /** A command of any operator lists its options when it rejects an unknown one. */
    private void addOffered(String... command) {
        var operator = PostgresOperator.create(Unavailable.of(Asking.class));
        var rejection = assertThrows(IllegalArgumentException.class, () -> operator.run(command));
        OPTION.matcher(rejection.toString()).results().forEach(each -> add("argument " + command[0], each.group()));
    }

    private void add(String what, Object names) {
        if (names instanceof Map<?, ?> byCommand) {
            byCommand.forEach((command, options) -> add(what + " " + command, options));
        } else if (names instanceof Collection<?> all) {
            all.forEach(name -> add(what, name));
        } else {
            lines.add(what + " " + names);
        }
    }

    private static Object field(String type, String name, @Nullable Object owner) {
        try {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException moved) {
            throw new IllegalStateException(type + "." + name + " has moved: update Inputs.java", moved);
        }
    }
}

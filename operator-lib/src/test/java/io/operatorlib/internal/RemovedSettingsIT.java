package io.operatorlib.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Operator;
import org.junit.jupiter.api.Test;
import testsupport.ChildProcess;
import testsupport.Command;

/** A program in whose environment the variable for other rules is still set. */
class RemovedSettingsIT {
    private static final String VARIABLE = "OPERATOR_LIB_COMPATIBILITY";

    /** Prints its roles, for which it needs no cluster. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Operator.named("sites").run("rbac");
        }
    }

    private static ChildProcess runWith(String value) {
        return Command.java(Program.class).env(VARIABLE, value).run();
    }

    @Test
    void theProgramFailsBeforeItPrintsAnythingAndNamesTheChangelog() {
        assertThat(runWith("0.2.0").expect(1))
                .contains(VARIABLE + " is set to \"0.2.0\"", "CHANGELOG.md", "remove the variable")
                .doesNotContain("ClusterRole", "@JsonAlias");
    }

    @Test
    void aValueThatKeptJavaNamesSaysWhatToChangeInTheClasses() {
        assertThat(runWith("f42bc985, 765abb2c").expect(1))
                .contains("CHANGELOG.md", "replace each @JsonProperty(\"name\") by @JsonAlias(\"name\")");
    }

    @Test
    void anEmptyValueCountsAsNone() {
        assertThat(runWith("").successful()).contains("kind: ClusterRole");
    }
}

package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Host;
import io.operatorlib.kubectl.internal.io.Interruption;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Terminal;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ExitCode;

/** A command of the plugin. After an error or Ctrl-C, it tells what goes on without the plugin. */
public abstract class Subcommand implements Callable<Integer> {
    protected final Plugin plugin;
    protected final Host host;
    protected final Terminal terminal;

    /** What the user must know if the command ends now. It is set before a write, whose answer may get lost. */
    protected String aftermath = "";

    protected Subcommand(Plugin plugin) {
        this.plugin = plugin;
        this.host = plugin.host;
        this.terminal = new Terminal(host);
    }

    /** Returns the exit code. */
    protected abstract int execute();

    @Override
    public final Integer call() {
        try {
            return execute();
        } catch (Failure e) {
            terminal.tell("error: " + (e.isForbidden() ? "not permitted. " : "") + e.text());
            terminal.tell(aftermath);
            return ExitCode.SOFTWARE;
        } catch (Interruption _) {
            terminal.tell("\nInterrupted. " + Text.or(aftermath, "Nothing was changed."));
            return Interruption.EXIT_CODE;
        }
    }

    protected final boolean printsJson() {
        return plugin.format == Plugin.Format.json;
    }

    protected final OperatorPresence findOperator(Kubectl kubectl) {
        return OperatorPresence.find(kubectl, plugin.operatorNamespace);
    }

    protected final void requireOperator(Kubectl kubectl) {
        var operator = findOperator(kubectl);
        if (operator.state() == OperatorPresence.State.Absent) {
            throw new Failure(describeAbsence(kubectl, operator) + "\nNothing was changed.");
        }
    }

    protected static String describeAbsence(Kubectl kubectl, OperatorPresence operator) {
        return "no operator is observing: " + operator.message() + ". Check it with: " + operator.suggestCheck(kubectl);
    }

    /** Prints the result in the chosen format. */
    protected final void print(Object json, List<String> text) {
        if (printsJson()) {
            terminal.printJson(json);
        } else {
            text.forEach(terminal::print);
        }
    }

    protected final int printManifest(Doc manifest) {
        print(manifest, manifest.toYaml().lines().toList());
        return 0;
    }
}

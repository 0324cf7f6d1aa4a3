package io.operatorlib.postgres.demo;

import io.operatorlib.postgres.PostgresOperator;
import io.operatorlib.testing.internal.CommandLines;
import io.operatorlib.testing.story.Teller;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The program behind {@code ./quickstart postgres}. */
public final class PostgresQuickstart {
    @Command(name = "PostgresQuickstart")
    @SuppressWarnings("NullAway.Init") // picocli sets the required option
    static final class Options {
        @Option(names = "--postgres", required = true)
        Path postgres;

        @Option(names = "--live")
        boolean live;
    }

    private PostgresQuickstart() {}

    public static void main(String[] args) throws Exception {
        var options = CommandLines.parseOrExit(new Options(), args);
        var teller = new Teller(System.out, options.live);
        if (!Machine.runsPodsAsOthers()) {
            throw new IllegalStateException("not on this machine: see above");
        }
        var machine = Machine.with(options.postgres);
        DemoCluster.tell(machine, PostgresOperator.class, 1, teller, (admin, demo, network) -> demo.tell(true));
    }
}

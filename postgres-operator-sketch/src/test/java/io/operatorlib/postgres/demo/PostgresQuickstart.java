package io.operatorlib.postgres.demo;

import static io.operatorlib.testing.internal.local.ShellWords.quote;

import io.operatorlib.internal.Termination;
import io.operatorlib.postgres.PostgresOperator;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import testsupport.Checkout;

/** The program behind {@code ./quickstart postgres}. It leaves no process and no file behind; only after a failure, the log stays. */
public final class PostgresQuickstart {
    /** A writer takes up to ten seconds to give up on a frozen primary; after this limit, the program exits anyway. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(30);

    /** Much shorter than a new pod needs to become the primary. */
    private static final Duration ADDRESS_REFRESH = Duration.ofMillis(200);

    @Command(name = "PostgresQuickstart")
    @SuppressWarnings("NullAway.Init") // picocli sets the required option
    static final class Options {
        @Option(names = "--postgres", required = true)
        Path postgres;

        @Option(names = "--keep")
        boolean keep;

        @Option(names = "--live")
        boolean live;
    }

    private final Machine machine;
    private final Path folder;
    private final Teller teller;
    private final AtomicBoolean interrupted = new AtomicBoolean();

    private PostgresQuickstart(Machine machine, Path folder, Teller teller) {
        this.machine = machine;
        this.folder = folder;
        this.teller = teller;
    }

    public static void main(String[] args) throws Exception {
        var options = CommandLines.parseOrExit(new Options(), args);
        Path folder = options.keep ? clearKeptFolder() : Files.createTempDirectory("operator-lib-");
        new PostgresQuickstart(Machine.with(options.postgres), folder, new Teller(System.out, options.live))
                .run(options.keep);
    }

    /** The script holds a lock, so any files in this folder are those of a run that has failed or was killed. */
    private static Path clearKeptFolder() throws IOException {
        Path folder = Checkout.file("target/postgres-cluster");
        Folders.delete(folder);
        return Files.setPosixFilePermissions(
                Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
    }

    private void run(boolean keep) throws Exception {
        try (var termination = Termination.watch(SHUTDOWN_LIMIT)) {
            interruptOn(termination, Thread.currentThread());
            try {
                DemoCluster.tell(machine, folder, PostgresOperator.class, 1, teller, (admin, demo, _) -> {
                    if (keep) {
                        demo.createExample();
                        keep(admin);
                    } else {
                        demo.tell(true);
                    }
                });
            } catch (Exception e) {
                if (!interrupted.get()) {
                    throw e;
                }
                Folders.delete(folder);
                teller.chapter("Ended: everything was stopped, and the data is deleted");
            }
        }
    }

    private void interruptOn(Termination termination, Thread demo) {
        var listener = new Thread(() -> {
            try {
                termination.await();
                interrupted.set(true);
                demo.interrupt();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        listener.setDaemon(true);
        listener.start();
    }

    /** Ends only by an interrupt. */
    private void keep(PostgresAdmin admin) throws IOException, InterruptedException {
        String script = renderPsql(admin);
        writePsql(script);
        teller.chapter("The cluster stays up; Ctrl-C ends it, and deletes its data");
        teller.note("in another terminal, connect to the primary:");
        teller.note("  " + quote(folder.resolve("psql").toString()));
        teller.note("or look at the cluster:");
        teller.note("  export KUBECONFIG=" + quote(folder.resolve("kubeconfig").toString()));
        teller.note("  kubectl get postgresclusters,pods");
        teller.note("docs/postgres-operator/tutorial.md shows how to break it");
        while (true) {
            Thread.sleep(ADDRESS_REFRESH.toMillis());
            String next = renderPsql(admin);
            if (!next.equals(script)) {
                script = next;
                writePsql(script);
            }
        }
    }

    /** Only pods can reach a Service of the local cluster, so psql gets the current addresses, and finds the primary itself. */
    private String renderPsql(PostgresAdmin admin) {
        List<String> addresses = admin.addresses(Demo.NAME);
        var password = admin.findPassword(Demo.NAME);
        if (addresses.isEmpty() || password.isEmpty()) {
            return "#!/bin/sh\necho 'the PostgresCluster " + Demo.NAME + " has no pods, or no password' >&2\nexit 2\n";
        }
        var variables = new TreeMap<>(Machine.findLibraries(machine.programs()));
        variables.put("PGHOST", String.join(",", addresses));
        variables.put("PGPASSWORD", password.get());
        var script = new StringBuilder("#!/bin/sh\nunset PGHOSTADDR PGSERVICE\n");
        script.append("export PGPORT=5432 PGUSER=postgres PGDATABASE=postgres PGTARGETSESSIONATTRS=read-write");
        script.append(" PGSSLMODE=disable PGCONNECT_TIMEOUT=5\n");
        variables.forEach((name, value) -> script.append("export " + name + "=" + quote(value) + "\n"));
        return script + "exec " + quote(machine.programs().resolve("psql").toString()) + " \"$@\"\n";
    }

    private void writePsql(String script) throws IOException {
        Path next = Files.writeString(folder.resolve("psql.new"), script);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwx------"));
        Files.move(next, folder.resolve("psql"), StandardCopyOption.ATOMIC_MOVE);
    }
}

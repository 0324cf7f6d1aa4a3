package io.operatorlib.etcd.e2e.episodes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import testsupport.Command;
import testsupport.Loopback;

/** The operator as a process of this machine, in no pod, and restarted whenever it ends. */
final class OperatorProcess implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final String podIp = Loopback.host();
    private final List<String> command;
    private final Path kubeconfig;
    private final Path log;
    private volatile @Nullable Process process;
    private volatile boolean closed;

    private OperatorProcess(List<String> command, Path kubeconfig, Path log) {
        // it is killed together with this program, however that ends
        this.command = Stream.concat(Stream.of("setpriv", "--pdeathsig", "KILL", "--"), command.stream())
                .toList();
        this.kubeconfig = kubeconfig;
        this.log = log;
    }

    /**
     * Starts it.
     *
     * @param kubeconfig for its API server
     * @param log the file for its output
     */
    static OperatorProcess start(List<String> command, Path kubeconfig, Path log) {
        var operator = new OperatorProcess(command, kubeconfig, log);
        var thread = new Thread(operator::run, "operator");
        thread.setDaemon(true);
        thread.start();
        return operator;
    }

    private void run() {
        try {
            while (!closed) {
                var started = begin();
                process = started;
                if (closed) {
                    started.destroyForcibly();
                }
                started.waitFor();
                Thread.sleep(PAUSE.toMillis());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Process begin() {
        return Command.of(command)
                .appendLog(log)
                .env("KUBECONFIG", kubeconfig)
                // as in a pod, so that its webhook is registered with a Service
                .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
                .env("POD_IP", podIp)
                .env("POD_NAME", "etcd-operator-0")
                .env("POD_NAMESPACE", "etcd-operator")
                .start()
                .process();
    }

    /** Its process, if there is one now. */
    Optional<ProcessHandle> process() {
        return Optional.ofNullable(process).filter(Process::isAlive).map(Process::toHandle);
    }

    @Override
    public void close() {
        closed = true;
        process().ifPresent(ProcessHandle::destroyForcibly);
    }
}

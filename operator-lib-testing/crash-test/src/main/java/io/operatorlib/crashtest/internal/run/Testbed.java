package io.operatorlib.crashtest.internal.run;

import com.google.common.io.Closer;
import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.cluster.TestCluster;
import io.operatorlib.crashtest.internal.install.Account;
import io.operatorlib.crashtest.internal.install.Installer;
import io.operatorlib.crashtest.internal.install.WebhookReadiness;
import io.operatorlib.crashtest.internal.install.WebhookRoutes;
import io.operatorlib.crashtest.internal.process.JvmOperator;
import io.operatorlib.crashtest.internal.process.OperatorPod;
import io.operatorlib.crashtest.internal.process.OperatorProcess;
import io.operatorlib.crashtest.internal.process.RunningOperator;
import io.operatorlib.crashtest.internal.process.TestCode;
import io.operatorlib.crashtest.internal.scenario.Installation;
import io.operatorlib.crashtest.internal.scenario.JvmLaunch;
import io.operatorlib.crashtest.internal.scenario.Launch;
import io.operatorlib.crashtest.internal.scenario.OperatorContainer;
import io.operatorlib.crashtest.internal.scenario.Scenario;
import io.operatorlib.testing.apiproxy.ApiProxy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The cluster of one run, the operator, and the proxy between them. */
final class Testbed implements Closeable {

    private final Closer parts = Closer.create();
    private final Launch launch;
    private final TestCluster cluster;
    private final Account account;
    private final ApiProxy proxy;
    private final TestCode code;
    private final Map<String, String> variables;
    private final RunningOperator operator;

    /** Null for an operator in this JVM. */
    private final @Nullable Shipped shipped;

    private long revision = -1;
    private int starts;

    /** An operator that is a process, with what its pod would have. */
    private record Shipped(OperatorProcess process, OperatorPod pod, WebhookReadiness webhooks) {}

    /** @param folder exists, and takes all files */
    Testbed(Scenario scenario, Path folder) throws IOException, InterruptedException {
        this(scenario, folder, null);
    }

    /** @param existing a cluster that the caller closes; null for a new one */
    Testbed(Scenario scenario, Path folder, @Nullable TestCluster existing) throws IOException, InterruptedException {
        launch = scenario.launch();
        Installation installation = launch.installation();
        try {
            cluster = existing != null ? existing : parts.register(TestCluster.start(scenario, folder));
            account = new Account(cluster.client(), installation);
            String token = account.token();
            // the proxy acts as the account, so its client certificate has no more permissions than the token
            proxy = ApiProxy.before(writeKubeconfig(folder.resolve("account-kubeconfig"), token));
            parts.<Closeable>register(proxy::close);
            proxy.serveExec(cluster.client().api(), cluster.node().connections());
            String kubeconfig = Account.useToken(
                    proxy.kubeconfig().replace("namespace: default", "namespace: " + installation.namespace()), token);
            Duration timeout = scenario.waits().timeout();
            Path ofTest = launch.test() == null
                    ? cluster.kubeconfig()
                    : writeKubeconfig(folder.resolve("test-kubeconfig"), account.administratorToken());
            code = parts.register(new TestCode(ofTest, timeout));
            Launch prepared = code.prepare(launch);
            variables = prepared.environment();
            JvmLaunch inJvm = launch.inJvm();
            if (inJvm != null) {
                shipped = null;
                operator = parts.register(new JvmOperator(inJvm, code, folder, kubeconfig, timeout));
            } else {
                var pod = parts.register(new OperatorPod(prepared, folder, kubeconfig, account::token));
                var routes = parts.register(new WebhookRoutes(cluster, installation, pod));
                var webhooks = new WebhookReadiness(cluster.client(), installation, routes, pod);
                shipped = new Shipped(new OperatorProcess(prepared, pod, folder, kubeconfig), pod, webhooks);
                operator = parts.register(shipped.process());
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private Path writeKubeconfig(Path file, String token) throws IOException {
        return Files.writeString(file, Account.useToken(Files.readString(cluster.kubeconfig()), token));
    }

    /** Creates what must exist before the operator starts. */
    void setUp() throws IOException, InterruptedException {
        setUp(launch.installation());
    }

    /** @param missing the part of the installation that the cluster lacks */
    void setUp(Installation missing) throws IOException, InterruptedException {
        JsonObject simulated = new Installer(cluster.client(), missing).install();
        OperatorContainer container = launch.installation().operator();
        if (container != null) {
            proxy.on(_ -> true).observe(account::observe);
        }
        if (shipped == null) {
            return;
        }
        if (container != null) {
            shipped.pod().standFor(container, simulated, cluster.client().api());
        }
        OperatorProcess process = shipped.process();
        proxy.on(call -> !call.verb().equals("get")).before(_ -> process.noteWork());
        if (launch.asPod()) {
            shipped.pod().open();
        }
    }

    /** Whether the operator's webhooks answer. Called at each tick while its process is started; updates its volumes. */
    boolean operatorReady() throws IOException {
        if (shipped == null) {
            return ((JvmOperator) operator).ready();
        }
        if (!launch.installation().leadsWebhooks()) {
            return true;
        }
        WebhookReadiness webhooks = shipped.webhooks();
        OperatorProcess process = shipped.process();
        if (starts != operator.starts()) {
            starts = operator.starts();
            revision = -1;
            webhooks.operatorRestarted();
        }
        long now = cluster.client().revision();
        if (now != revision) {
            revision = now;
            shipped.pod().refresh();
            webhooks.clusterChanged();
        }
        return webhooks.ready(() -> process.hasWorked() && !process.busy());
    }

    /** Why the operator's start has taken longer than the timeout. */
    String whyNotReady(boolean connected, String timeout) {
        if (shipped != null && !connected) {
            return "the operator did not list or watch anything within " + timeout
                    + ". It must use the variable KUBECONFIG or the in-cluster configuration,"
                    + " or get {kubeconfig} as an argument.";
        }
        return "the operator was not ready within " + timeout + ": "
                + (shipped == null
                        ? ((JvmOperator) operator).whyNotReady()
                        : shipped.webhooks().problem() + ".");
    }

    /** The variables that the test gives the operator, with those that it has computed from this run's fixtures. */
    Map<String, String> variables() {
        return variables;
    }

    TestCode code() {
        return code;
    }

    /** The operator's requests that RBAC has refused, such as {@code list secrets}. */
    Set<String> missingPermissions() {
        return account.missingPermissions();
    }

    TestCluster cluster() {
        return cluster;
    }

    ApiProxy proxy() {
        return proxy;
    }

    RunningOperator operator() {
        return operator;
    }

    @Override
    public void close() throws IOException {
        parts.close();
    }
}

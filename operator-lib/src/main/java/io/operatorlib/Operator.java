package io.operatorlib;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.OperatorProcess;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.internal.declarations.DeclarationChecks;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.engine.crds.DeletedCrds;
import io.operatorlib.internal.engine.dryrun.DryRun;
import io.operatorlib.internal.install.HelmChart;
import io.operatorlib.internal.install.InstallManifest;
import io.operatorlib.internal.install.InstallOptions;
import io.operatorlib.internal.install.InstallSettings;
import io.operatorlib.internal.install.Usage;
import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.leader.LeaseSetting;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.spi.Tracing;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;

/**
 * The entry point of your program: it combines your CRDs and controllers, and runs them. Each method returns a new
 * operator, so chain the calls.
 *
 * <pre>{@code
 * public static void main(String[] args) {
 *     Operator.named("site-operator")
 *             .crd(Crd.hub(SITE))
 *             .controller(Controller.of(SITE).owns(V1Deployment.class).reconcile(SiteOperator::reconcile))
 *             .run(args);
 * }
 * }</pre>
 *
 * <p>Call {@link #run} if the operator is the whole program, and {@link #serve} inside an application of your own.
 * Before you run a second replica, add {@link #leaderElection}.
 */
public final class Operator {
    /** The default port of {@code /healthz}, {@code /readyz} and {@code /metrics}. */
    public static final int HTTP_PORT = 8080;

    final ImmutableOperatorParts parts;

    private Operator(ImmutableOperatorParts parts) {
        this.parts = parts;
    }

    /**
     * Begins an operator, to which you add CRDs and controllers. Keep the name in later releases: Kubernetes records
     * under this name which fields the operator has written.
     */
    public static Operator named(String name) {
        Names.requirePrintable("an operator", name);
        return new Operator(ImmutableOperatorParts.of(name));
    }

    /** Adds a CRD, which is registered at startup, before any controller starts. */
    public Operator crd(Crd crd) {
        return new Operator(parts.withAddedCrds(plus(parts.addedCrds(), crd)));
    }

    /**
     * Sets whether the operator installs its CRDs. The default is {@link CrdPolicy#APPLY}. Choose
     * {@link CrdPolicy#CHECK} if an administrator or Helm installs them.
     */
    public Operator crdPolicy(CrdPolicy other) {
        return new Operator(parts.withPolicy(other));
    }

    /**
     * Adds a controller.
     *
     * @throws IllegalArgumentException if it has no reconciler, or its declarations are incomplete. The message says what to add
     */
    public Operator controller(Controller<?, ?> controller) {
        List<Controller<?, ?>> all = plus(parts.addedControllers(), controller);
        DeclarationChecks.check(OperatorParts.declare(all));
        return new Operator(parts.withAddedControllers(all));
    }

    /**
     * Adds options, such as retry delays, for the controllers of one kind. You can call this method several times for a
     * kind, but the calls must not set different retry delays.
     */
    public Operator options(ControllerOptions options) {
        return new Operator(parts.withOptions(plus(parts.options(), options)));
    }

    private static <E> List<E> plus(List<E> list, E more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }

    /**
     * Restricts the operator's watches and generated roles to these namespaces. An empty list means all namespaces.
     *
     * <p>With {@link #run} and {@link #serve}, the variable {@code OPERATORLIB_NAMESPACES} replaces this list, so that
     * an administrator can choose the namespaces. The {@link #installManifest} sets that variable.
     *
     * <p>While the API server forbids watching one of them, for example because it was deleted with its Role, its resources wait, and the
     * operator keeps working in the others. If a resource may depend on an object of that namespace, the library postpones the steps of its
     * plan that prune, remember, or delete an object with data, and the end of its cleanup. An operator that may watch none of its namespaces is not ready.
     */
    public Operator namespaces(List<String> names) {
        names.forEach(name -> Names.requireLabelOrEmpty("a namespace", name));
        return new Operator(parts.withNamespaces(names));
    }

    /**
     * Reconciles only the resources in namespaces that have this label. After several calls, a namespace needs all the
     * labels. Namespaces can get and lose a label while the operator runs, so the caches and the permissions still
     * cover all {@link #namespaces}.
     *
     * @throws IllegalArgumentException if the key or the value cannot be that of a label
     */
    public Operator namespacesWithLabel(String key, String value) {
        return new Operator(parts.withNamespaceLabels(SelectedNamespaces.plus(parts.namespaceLabels(), key, value)));
    }

    /**
     * Reconciles only the resources that a shard selects, so that several installations can divide them. The replicas of each
     * shard elect a leader with a Lease of their own, also without {@link #leaderElection}.
     *
     * <pre>{@code
     * operator.shard(Shard.named("east").withLabels("example.com/region in (tokyo, sydney)"));
     * }</pre>
     *
     * @throws IllegalArgumentException if the shard has no selector
     */
    public Operator shard(Shard shard) {
        shard.requireSelector();
        return new Operator(parts.withShard(shard));
    }

    /**
     * Sets the port of {@code /healthz}, {@code /readyz} and {@code /metrics} when the operator is {@link #run} or
     * {@link #serve served}; the default is {@link #HTTP_PORT}, and zero stands for any free port.
     */
    public Operator httpPort(int otherPort) {
        return new Operator(parts.withPort(otherPort));
    }

    /** Serves no probes and metrics by HTTP, for a program that does it itself. */
    public Operator withoutHttpServer() {
        return httpPort(OperatorParts.NO_HTTP);
    }

    /** Adds metrics of your own to the operator's registry, when it starts. */
    public Operator metrics(MeterBinder binder) {
        return new Operator(parts.withMetrics(plus(parts.metrics(), binder)));
    }

    /**
     * Elects a leader among the replicas with a Lease. Only the leader reconciles; the others wait with their caches
     * synced.
     *
     * <p>With {@link #run} and {@link #serve}, the variable {@code OPERATORLIB_LEASE_SECONDS} replaces the {@linkplain
     * LeaderElection#leaseDuration duration} of this Lease, and of no other one. Replicas may differ in it. The writes of a {@link Shard}
     * stay limited by the duration in the code too, because the operator without shards counts on that one when it takes over.
     */
    public Operator leaderElection(LeaderElection by) {
        return new Operator(parts.withElection(by));
    }

    /**
     * Sets where reconciles are traced with {@link #run}, and with {@link #serve} unless its {@link OperatorEnvironment}
     * has a tracing. With {@link #start}, only the environment sets it.
     */
    public Operator tracing(Tracing to) {
        return new Operator(parts.withTracing(to));
    }

    /**
     * Sets the address and the certificates of the one server that admission webhooks and conversions share. It runs when the
     * operator is {@link #run} or {@link #serve served}. If it converts, the CRDs refer to it, and the operator is ready only after
     * the API server has had an object converted.
     *
     * <p>On your own machine, set the variable {@code OPERATORLIB_WEBHOOK_URL}, for example to {@code https://127.0.0.1:9443}. The URL
     * then replaces the Service of {@link ConversionServer#behindService}.
     */
    public Operator webhookServer(ConversionServer server) {
        return new Operator(parts.withConversion(server));
    }

    /**
     * Adds an admission webhook, which each replica registers and serves on the {@link #webhookServer} when the operator is
     * {@link #run} or {@link #serve served}.
     */
    public Operator admission(AdmissionWebhook<?> webhook) {
        return new Operator(parts.withAdmission(plus(parts.admission(), webhook)));
    }

    /**
     * Adapts the {@link #installManifest} and the Helm chart, for example with an image, variables or further
     * permissions. It replaces the installation of an earlier call; to add to that one, begin with {@link #installation()}.
     */
    public Operator installation(Installation other) {
        return new Operator(parts.withInstallation(other));
    }

    /** What {@link #installation(Installation)} has set, or the defaults. */
    public Installation installation() {
        return parts.installation();
    }

    /**
     * The operator's name. If the operator has one controller, the name is also its field manager. With several
     * controllers, each has a field manager such as {@code site-operator/sites.example.com}.
     */
    public String name() {
        return parts.name();
    }

    /**
     * Everything that installs this operator, in YAML: a ServiceAccount with the roles that it needs, a
     * Deployment, the Service of its webhooks, and a disruption budget. The same text for the same operator and options.
     *
     * <p>It has no CRD, because deleting the manifest would then delete all resources. The operator registers its CRDs, or an administrator
     * applies the {@link #crdManifests}.
     *
     * <pre>{@code
     * operator.installManifest("--image", "registry.example.com/site-operator:1", "--watch", "shop,billing");
     * }</pre>
     *
     * <ul>
     *   <li>{@code --image IMAGE}: required, unless the {@link Installation} has one
     *   <li>{@code --namespace NAME}: an existing namespace to run in; by default a new one with the operator's name. That one is deleted with
     *       the manifest, so an admission policy keeps users' resources out of it
     *   <li>{@code --watch NAME,NAME}: the only namespaces to watch; by default the {@link #namespaces}
     *   <li>{@code --replicas NUMBER}: by default two with {@link #leaderElection}, else one
     *   <li>{@code --env NAME=VALUE}: an environment variable; can be repeated
     *   <li>{@code --skip-crds}: accepts a CRD without the annotations against pruning
     * </ul>
     *
     * @throws IllegalArgumentException if an option is unknown, or its value cannot be used
     * @throws IllegalStateException if the operator would not work in a pod, or its {@link Installation} does not fit it. Without
     *     {@code --skip-crds}, also if a CRD lacks the {@linkplain Crd#revision annotations against pruning}
     */
    public String installManifest(String... options) {
        return InstallManifest.yaml(parts.definition(), List.of(options));
    }

    /**
     * The operator's RBAC roles in YAML, for an installation that you write yourself. {@link #installManifest} already
     * includes roles.
     *
     * <p>The roles with the operator's name have the permissions that the operator always needs. The roles
     * {@code <name>-plans} let plans write the kinds that the controllers own. The permissions for the Lease and the
     * webhook server are in a Role of their namespace, by default {@code POD_NAMESPACE}.
     */
    public String rbacManifests() {
        return parts.rbacManifests();
    }

    /**
     * The manifests of this operator's CRDs in YAML, for manual installation: the same text for the same operator. A
     * conversion webhook without a namespace is taken to be in {@code POD_NAMESPACE}.
     */
    public String crdManifests() {
        return parts.crdManifests();
    }

    /**
     * Starts the operator inside your own application, and returns at once. Like {@link #run}, this method starts the
     * controllers, the server for probes and metrics, the webhooks, the event sources and the check of permissions.
     * Call {@link RunningOperator#stop} when your application ends.
     *
     * <p>By default, the operator's threads do not keep the process alive. To change that, give the environment
     * {@link Schedulers#system(ThreadFactory) a scheduler with your own thread factory}.
     *
     * @throws UncheckedIOException if it cannot listen on its port
     * @throws IllegalStateException if the webhook server is behind a Service and this process does not run in a pod, or
     *     if admission webhooks have no server
     */
    public RunningOperator serve(OperatorEnvironment environment) {
        boolean traced = !environment.tracing().equals(Tracing.NONE);
        return asInstalled().serve(traced ? environment : environment.tracing(parts.tracing()));
    }

    private OperatorParts asInstalled() {
        var watched = InstallOptions.namespaces(System.getenv().getOrDefault(InstallSettings.NAMESPACES, ""));
        return (watched.isEmpty() ? parts : parts.withNamespaces(watched))
                .withPort(InstallOptions.probePort(System.getenv(), parts.port()))
                .withLeaseDuration(LeaseSetting.read(System.getenv()))
                .withConversion(
                        parts.conversion().map(server -> InstallOptions.webhookServer(System.getenv(), server)));
    }

    /**
     * Starts only the controllers, for a test, and returns at once. A program calls {@link #run} or {@link #serve}, which also
     * start the probes, the webhooks and the event sources. A leader election without a namespace has its Lease in {@code default}.
     */
    public RunningOperator start(OperatorEnvironment environment) {
        boolean omits = parts.conversion().isPresent()
                || !parts.admission().isEmpty()
                || parts.options().stream()
                        .anyMatch(each -> !each.loop().sources().isEmpty());
        if (omits && environment.scheduler() instanceof RealScheduler) {
            Loggers.get(Operator.class)
                    .warn("start() runs no webhooks and no event sources: call serve() operator={}", name());
        }
        return parts.start(environment);
    }

    /**
     * Reports what this operator would do now if it were started, and changes nothing: a diff of each object that it
     * would write, as the API server would store it, and the external actions that it would run. The CRDs must be
     * installed.
     *
     * @param atMost how long to wait until all resources and all external state are known
     */
    public String dryRun(OperatorEnvironment environment, Duration atMost) throws InterruptedException {
        return prepareDryRun(environment).run(atMost);
    }

    /**
     * Runs the operator as the program of this process, on the cluster that {@link KubeApis#fromEnvironment} finds. It
     * returns when the process is terminated or this thread is interrupted, after running reconciles had time to end.
     *
     * <p>It serves {@code /healthz}, {@code /readyz} and {@code /metrics} on loopback and the address in {@code POD_IP}, or on
     * all addresses if that is not set. Outside a pod it takes any free port if its port is in use.
     *
     * <p>With an argument it prints something and returns: with {@code crds} its {@link #crdManifests}, with
     * {@code rbac} its {@link #rbacManifests}, with {@code dry-run} what it would do on that cluster now.
     *
     * <p>With {@code manifest} and options it prints its {@link #installManifest}, or writes it to {@code --output FILE}.
     * With {@code chart FOLDER} it writes a Helm chart of the same objects, for which {@code --image}, {@code --watch},
     * {@code --replicas} and {@code --env} set the defaults, and {@code --version} the version. With {@code --help} it prints these commands and options.
     *
     * @param arguments the program's arguments
     * @throws IllegalArgumentException if there are other arguments
     * @throws IllegalStateException if no cluster is found, or if the conversion webhook is behind a Service and this
     *     process does not run in a pod. Also after a dry run that is incomplete
     */
    public void run(String... arguments) {
        if (Usage.isAskedFor(List.of(arguments))) {
            OperatorProcess.print(Usage.describe(name()));
            return;
        }
        List<String> options = Stream.of(arguments).skip(1).toList();
        switch (arguments.length == 0 ? "" : arguments[0]) {
            case "manifest" -> OperatorProcess.print(InstallManifest.run(parts.definition(), options));
            case "chart" -> HelmChart.write(parts.definition(), options);
            default -> runWithoutOptions(arguments);
        }
    }

    private void runWithoutOptions(String... arguments) {
        switch (String.join(" ", arguments)) {
            case "" -> OperatorProcess.run(name(), this::serve);
            case "crds" -> OperatorProcess.print(crdManifests());
            case "rbac" -> OperatorProcess.print(rbacManifests());
            case "dry-run" -> printDryRun();
            default ->
                throw new IllegalArgumentException(name() + " does not know " + List.of(arguments)
                        + ": it works without an argument, prints with one of manifest, crds, rbac, dry-run,"
                        + " and writes a Helm chart with chart FOLDER");
        }
    }

    private void printDryRun() {
        try {
            prepareDryRun(OperatorEnvironment.detect()).print(OperatorProcess::print);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private DryRun prepareDryRun(OperatorEnvironment environment) {
        return new DryRun(
                name(),
                parts.controllers(),
                parts.registration(crd -> crd, new DeletedCrds()),
                asInstalled().engineSettingsInPod(),
                environment);
    }
}

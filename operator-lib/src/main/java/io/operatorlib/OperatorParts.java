package io.operatorlib;

import static io.operatorlib.admission.AdmissionInternals.settingsOf;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdInternals;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.internal.ServedOperator;
import io.operatorlib.internal.access.CleanupAccess;
import io.operatorlib.internal.access.RbacManifests;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.declarations.DeclarationChecks;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.engine.ElectedEngine;
import io.operatorlib.internal.engine.Engine;
import io.operatorlib.internal.engine.EngineSettings;
import io.operatorlib.internal.engine.caches.SelectedNamespaces;
import io.operatorlib.internal.engine.crds.CrdRegistration;
import io.operatorlib.internal.engine.crds.DeletedCrds;
import io.operatorlib.internal.engine.dryrun.Training;
import io.operatorlib.internal.engine.shard.ShardSettings;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.install.OperatorDefinition;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.leader.PodEnvironment;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.ServedSpokes;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.webhook.ConversionWebhookManager;
import io.operatorlib.internal.webhook.UnreadyAddresses;
import io.operatorlib.leader.LeaderElection;
import io.operatorlib.leader.Leadership;
import io.operatorlib.spi.Tracing;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/** What an {@link Operator} consists of, and how that is put together. */
@Value.Immutable(builder = false)
abstract class OperatorParts {
    static final int NO_HTTP = -1;

    @Value.Parameter
    abstract String name();

    abstract List<Crd> addedCrds();

    /** The CRDs with what the controllers and the conversions add to them. */
    List<Crd> crds() {
        return addedCrds().stream()
                .map(crd -> reportsGeneration(crd.kind()) ? crd : new CrdInternals(crd).withoutDefaultStatus())
                .map(crd -> crd.versions().size() == 1 ? crd : addUse(crd))
                .toList();
    }

    /** The library adds nothing to a plain status, or to that of an imperative reconciler. */
    private boolean reportsGeneration(Kind<?, ?> hub) {
        var own = controllers().stream()
                .filter(each -> each.kind().group().equals(hub.group())
                        && each.kind().kind().equals(hub.kind()))
                .toList();
        return !own.isEmpty()
                && own.stream().noneMatch(each -> each.isImperative() || hasPlainStatus(KindRef.of(each.kind())));
    }

    private boolean hasPlainStatus(KindRef kind) {
        return options().stream()
                .anyMatch(each -> each.kind().equals(kind) && each.flags().contains(KindOptions.Flag.PLAIN_STATUS));
    }

    private Crd addUse(Crd crd) {
        return new CrdInternals(crd).withUse(findConversionTo(crd.kind()).filter(_ -> policy() == CrdPolicy.APPLY));
    }

    private Optional<UnaryOperator<String>> findConversionTo(Kind<?, ?> hub) {
        return conversions().stream()
                .filter(each -> each.hub().group().equals(hub.group())
                        && each.hub().kind().equals(hub.kind())
                        && each.versions().contains(hub.version()))
                .findFirst()
                .map(each -> object -> each.convert(object, hub.version()));
    }

    @Value.Default
    CrdPolicy policy() {
        return CrdPolicy.APPLY;
    }

    abstract List<Controller<?, ?>> addedControllers();

    List<Declarations<?, ?>> controllers() {
        return declare(addedControllers());
    }

    static List<Declarations<?, ?>> declare(List<Controller<?, ?>> controllers) {
        return controllers.stream()
                .<Declarations<?, ?>>map(Controller::declarations)
                .toList();
    }

    AdmissionRules admissionRules() {
        return new AdmissionRules(name(), admission(), namespaces(), namespaceLabels());
    }

    abstract List<ControllerOptions> options();

    abstract List<String> namespaces();

    abstract Map<String, String> namespaceLabels();

    @Value.Default
    int port() {
        return Operator.HTTP_PORT;
    }

    abstract @Nullable LeaderElection election();

    /** Replaces the duration of the Lease that this process competes for. */
    abstract Optional<Duration> leaseDuration();

    abstract @Nullable Shard shard();

    /** The election as it was set. A shard always has one. */
    @Nullable
    LeaderElection chosenElection() {
        return election() == null && shard() != null ? LeaderElection.lease(name()) : election();
    }

    private @Nullable LeaderElection electionInPod() {
        LeaderElection election = chosenElection();
        return election == null ? null : PodEnvironment.fill(election);
    }

    @Value.Default
    Tracing tracing() {
        return Tracing.NONE;
    }

    abstract Optional<ConversionServer> conversion();

    abstract List<AdmissionWebhook<?>> admission();

    abstract List<MeterBinder> metrics();

    @Value.Default
    Installation installation() {
        return Installation.defaults();
    }

    OperatorDefinition definition() {
        requireWebhookServer();
        String own = OperatorDefinition.OWN_NAMESPACE;
        LeaderElection election = chosenElection();
        ShardSettings shard = shardSettings(election);
        var placed = ImmutableOperatorParts.copyOf(this)
                .withConversion(conversion().map(server -> server.namespace(own)))
                .withElection(election != null && election.namespace().isEmpty() ? election.namespace(own) : election);
        return new OperatorDefinition(
                name(),
                shard == null ? "" : shard.name(),
                namespaces(),
                election != null,
                !finalizing().isEmpty(),
                port(),
                conversion().orElse(null),
                admissionRules(),
                crds(),
                policy(),
                watched -> placed.withNamespaces(watched).permissions(),
                installation().settings());
    }

    private List<Declarations<?, ?>> finalizing() {
        return controllers().stream()
                .filter(each -> each.kind().namespaced() && !each.finalizers().isEmpty())
                .toList();
    }

    String rbacManifests() {
        LeaderElection election = chosenElection();
        boolean assumed = (election != null && election.namespace().isEmpty())
                || conversion().filter(server -> server.namespace().isEmpty()).isPresent();
        String note = "# The operator is taken to run in the namespace " + PodEnvironment.namespace()
                + ". For another one, set POD_NAMESPACE and print the roles again.\n";
        return (assumed ? note : "") + new RbacManifests(permissions(), name(), namespaces()).yaml();
    }

    private Optional<ConversionServer> placedServer() {
        return conversion().map(by -> by.namespace().isEmpty() ? by.namespace(PodEnvironment.namespace()) : by);
    }

    String crdManifests() {
        return declaredCrds().stream().map(Crd::yaml).collect(Collectors.joining("---\n"));
    }

    List<Crd> declaredCrds() {
        var here = placedServer();
        return crds().stream().map(crd -> declared(here, crd)).toList();
    }

    /** The CRD with its reference to the webhook, without certificates. */
    private static Crd declared(Optional<ConversionServer> webhook, Crd crd) {
        return webhook.map(server -> ConversionWebhookManager.declared(server, crd))
                .orElse(crd);
    }

    RequiredPermissions permissions() {
        var permissions = RequiredPermissions.of(crds(), policy(), controllers());
        options().forEach(each -> each.addPermissions(permissions));
        if (!namespaceLabels().isEmpty()) {
            permissions.require(SelectedNamespaces.KIND, "", List.of("list", "watch"));
        }
        permissions.admitting(name(), admission(), managedElsewhere());
        LeaderElection election = electionInPod();
        if (election != null && shard() != null) {
            permissions.sharding(election.namespace(), controllers());
        } else if (election != null) {
            permissions.electing(election);
        }
        placedServer().ifPresent(permissions::serving);
        placedServer().filter(UnreadyAddresses::areNeededBy).ifPresent(permissions::publishingUnreadyAddresses);
        if (!namespaces().isEmpty()) {
            permissions.outsideOfWatchedNamespaces(crds(), policy(), controllers());
        }
        return permissions;
    }

    private boolean managedElsewhere() {
        return conversion().flatMap(ConversionServer::certificateFolder).isPresent();
    }

    private void requireWebhookServer() {
        if (managedElsewhere() && policy() == CrdPolicy.APPLY && !crds().isEmpty()) {
            throw new IllegalStateException("with managedElsewhere, another program owns the CRDs of " + name()
                    + ": add .crdPolicy(CrdPolicy.CHECK)");
        }
        if (!admission().isEmpty() && conversion().isEmpty()) {
            throw new IllegalStateException(
                    "admission webhooks need a server: add .webhookServer(ConversionServer.behindService(\"" + name()
                            + "\"))");
        }
    }

    RunningOperator serve(OperatorEnvironment environment) {
        DeclarationChecks.requireClusterName(controllers(), environment);
        requireWebhookServer();
        requireConversions();
        EngineSettings settings = engineSettingsInPod(); // throws before anything has started
        LeaderElection here = electionInPod();
        ShardSettings shard = settings.shard();
        String pod = System.getenv().getOrDefault("POD_IP", "");
        int open = Math.max(port(), 0);
        return ServedOperator.start(
                (same, preparation) -> start(settings, here, same, preparation),
                new ServedOperator.Settings(
                        pod.isEmpty() ? new InetSocketAddress(open) : new InetSocketAddress(pod, open),
                        port() != NO_HTTP,
                        permissions(),
                        namespaces(),
                        conversion().map(PodEnvironment::fill),
                        admissionRules(),
                        crds(),
                        new CleanupAccess.Settings(
                                OperatorDefinition.instance(name(), shard == null ? "" : shard.name()),
                                namespaces(),
                                finalizing())),
                environment);
    }

    RunningOperator start(OperatorEnvironment environment) {
        DeclarationChecks.requireClusterName(controllers(), environment);
        // this method runs no webhook server, but the CRDs must still refer to one
        LeaderElection by = chosenElection();
        return start(engineSettings(by, false).withoutSources(), by, environment, crd -> declared(conversion(), crd));
    }

    private RunningOperator start(
            EngineSettings settings,
            @Nullable LeaderElection by,
            OperatorEnvironment environment,
            CrdRegistration.Preparation preparation) {
        metrics().forEach(binder -> binder.bindTo(environment.meterRegistry()));
        var deleted = new DeletedCrds();
        Supplier<Engine> engines = () -> new Engine(
                name(),
                Training.skipActionsIfTraining(controllers()),
                settings,
                registration(preparation, deleted),
                environment);
        if (by == null) {
            return engines.get().lead(Leadership.uncontested()).start();
        }
        ShardSettings shard = settings.shard();
        LeaderElection own = shard == null ? by : shard.election();
        return new ElectedEngine(
                leaseDuration().map(own::leaseDuration).orElse(own), settings.scope(), engines, environment);
    }

    CrdRegistration registration(CrdRegistration.Preparation preparation, DeletedCrds deleted) {
        var defaulted = admission().stream()
                .filter(webhook -> settingsOf(webhook).defaulter().isPresent())
                .<Kind<?, ?>>map(AdmissionWebhook::kind)
                .toList();
        return new CrdRegistration(crds(), name(), policy(), preparation, conversions(), defaulted, deleted);
    }

    private List<Conversion<?, ?>> conversions() {
        return conversion().map(ConversionServer::conversions).orElse(List.of());
    }

    EngineSettings engineSettingsInPod() {
        LeaderElection chosen = chosenElection();
        return engineSettings(
                electionInPod(), chosen != null && chosen.namespace().isEmpty() && PodEnvironment.lacksNamespace());
    }

    private @Nullable ShardSettings shardSettings(@Nullable LeaderElection by) {
        Shard shard = shard();
        if (shard == null || by == null) {
            return null;
        }
        if (controllers().stream().anyMatch(Declarations::isImperative)) {
            throw new IllegalStateException(
                    name() + " cannot be a shard: a reconciler of client-java-extended would take a"
                            + " resource that leaves for deleted. Divide it by .namespaces(...), or let the reconciler return a plan");
        }
        return new ShardSettings(shard.name(), shard.selector(), by);
    }

    /** A generated CRD always has the subresource. Without it, the API server answers each status write as if the object were gone. */
    private void requireStatusSubresource(Kind<?, ?> kind) {
        for (Crd crd : crds()) {
            if (!crd.isGenerated()
                    && crd.name().equals(kind.plural() + "." + kind.group())
                    && kind.status() != Void.class
                    && Json.at(new CrdManifest(Json.parse(crd.json())).entry(kind.version()), "subresources", "status")
                            == null) {
                throw new IllegalStateException(
                        "the controller of " + kind + " could not store a status: add \"subresources: {status: {}}\""
                                + " to that version in the manifest, or give the Kind the status type Void");
            }
        }
    }

    /** Refuses a CRD with a spoke or a subresource through which a client would escape the validation. */
    private void refuseBypasses(Crd crd) {
        CrdManifest manifest = new CrdInternals(crd).manifest();
        refuse(crd, new ServedSpokes(manifest).findMissingRules());
        boolean scales = manifest.served().stream()
                .anyMatch(version -> Json.at(manifest.entry(version), "subresources", "scale") != null);
        for (AdmissionWebhook<?> webhook : admission()) {
            if (scales
                    && crd.name()
                            .equals(webhook.kind().plural() + "."
                                    + webhook.kind().group())
                    && settingsOf(webhook).validator().isPresent()
                    && !settingsOf(webhook).exceptsScale()) {
                throw new IllegalStateException(
                        "kubectl scale and autoscalers would change " + crd.name()
                                + " without asking its admission webhook. Put what it demands of the scaled field into the schema, for example as"
                                + " @Minimum(1) or @Rule(\"self >= oldSelf\"), and then add .exceptScale() to the webhook. Or remove .scale(...) from the CRD");
            }
        }
    }

    /**
     * Only for an operator that is served, because a test may start the controllers without the webhook server. Under another policy, the
     * installed CRD may have a conversion, and the controllers hold each resource that a write would prune.
     */
    private void requireConversions() {
        for (Crd crd : declaredCrds()) {
            if (policy() == CrdPolicy.APPLY && crd.versions().size() > 1) {
                refuse(crd, new ServedSpokes(new CrdInternals(crd).manifest()).findLostFields(/* unnamed= */ false));
            }
        }
    }

    private static void refuse(Crd crd, Optional<String> problem) {
        if (problem.isPresent()) {
            throw new IllegalStateException("the CRD " + crd.name() + " " + problem.get());
        }
    }

    private EngineSettings engineSettings(@Nullable LeaderElection by, boolean local) {
        crds().forEach(this::refuseBypasses);
        controllers().forEach(controller -> requireStatusSubresource(controller.kind()));
        DeclarationChecks.requireDistinctNames(controllers());
        var flags = new HashMap<KindRef, Set<KindOptions.Flag>>();
        var loops = new HashMap<KindRef, KindOptions>();
        for (ControllerOptions each : options()) {
            if (controllers().stream()
                    .noneMatch(controller -> KindRef.of(controller.kind()).equals(each.kind()))) {
                throw new IllegalStateException(
                        name() + " has options for " + each.kind() + ", but no controller: add .controller(...)");
            }
            FieldManagers.checkForeign(name(), each.loop().adoption());
            flags.computeIfAbsent(each.kind(), _ -> new HashSet<>()).addAll(each.flags());
            loops.merge(each.kind(), each.loop(), KindOptions::and);
        }
        return new EngineSettings(namespaces(), namespaceLabels(), loops, shardSettings(by), by, local, flags);
    }
}

package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.internal.ClusterDiagnosis.collection;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.internal.schema.DefaultStatus;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.LoggedRequest;
import io.operatorlib.testing.apiserver.ServedKind;
import io.operatorlib.testing.internal.Counts;
import io.operatorlib.testing.internal.MutedLogs;
import io.operatorlib.testing.internal.UnreadReportsExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.opentest4j.TestAbortedException;

/**
 * The seven guidelines for operators that CoreOS published in 2016, as seven tests, and a test beside each {@link Neighbour}. A subclass provides its operator by
 * {@link #scenario}. A guideline that needs more than the subclass provides is skipped as <em>not proven</em>.
 *
 * @param <W> the fixture of the scenario
 * @see <a href="https://coreos.com/blog/introducing-operators.html">the guidelines</a>
 */
@ExtendWith(UnreadReportsExtension.class)
public abstract class OperatorContract<W> {
    /** How long the operator is down while its application must go on. */
    private static final Duration AWAY = Duration.ofHours(1);

    private static final Duration MOMENT = Duration.ofMinutes(1);

    /** Resources that need no owner: CRDs, Events and Leases. */
    private static final Set<String> OWNERLESS = Set.of("customresourcedefinitions", "events", "leases");

    /** The operator, a resource of its own kind, edits of that resource, and what must be true in the end. */
    protected abstract ChaosScenario<W> scenario();

    /** The operator's install manifest: a file of YAML documents. */
    protected Optional<Path> installManifest() {
        return Optional.empty();
    }

    /** Custom resources of users of earlier releases, as JSON. */
    protected List<String> earlierManifests() {
        return List.of();
    }

    /**
     * The scenario in which {@link #earlierManifests} are created. Override it if the conversion of old versions needs
     * more than {@link #scenario} has, for example a webhook.
     */
    protected ChaosScenario<W> conversionScenario() {
        return scenario();
    }

    /**
     * Whether the application that the operator manages serves its users. The condition reads the fixture, and must not send
     * requests through the simulated network.
     */
    protected Optional<Predicate<W>> applicationServes() {
        return Optional.empty();
    }

    /** The names of the scenario's edits that upgrade the application from version to version, in order. */
    protected List<String> versionPath() {
        return List.of();
    }

    /** The settings of the tests with faults and neighbours. {@link Chaos#SEEDS} overrides the number of seeds. */
    protected Chaos chaos() {
        return Chaos.of(Counts.read(Chaos.SEEDS).orElse(10));
    }

    @Test
    void guideline1_itInstallsAsOneDeployment() {
        var path = installManifest().orElseThrow(() -> notProven("installManifest() is not overridden"));
        var manifests = documents(path);
        var deployments = manifests.stream()
                .filter(manifest -> manifest.get("kind").getAsString().equals("Deployment"))
                .count();
        require(deployments == 1, path + " has " + deployments + " Deployments");
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            manifests.forEach(cluster::create);
        }
    }

    @Test
    void guideline2_itHasAResourceTypeOfItsOwn() {
        withWorld((_, world) -> {
            var cluster = scenario().cluster(world);
            var own = cluster.server().served().stream()
                    .filter(ServedKind::custom)
                    .filter(kind -> !cluster.list(collection(kind)).isEmpty())
                    .toList();
            require(!own.isEmpty(), "the scenario has no object of a custom kind");
        });
    }

    @Test
    void guideline3_itUsesKubernetesOwnPrimitives() {
        withWorld((_, world) -> {
            var cluster = scenario().cluster(world);
            var written = cluster.mutationsByOperator().stream()
                    .filter(LoggedRequest::changed)
                    .filter(request -> request.subresource().isEmpty())
                    .map(request -> request.resource() + " " + request.namespace() + "/" + request.name())
                    .collect(Collectors.toSet());
            var orphans = new ArrayList<String>();
            for (var kind : cluster.server().served()) {
                if (!kind.custom() && !OWNERLESS.contains(kind.plural())) {
                    for (var object : cluster.list(collection(kind))) {
                        var meta = object.getAsJsonObject("metadata");
                        var name = kind.plural() + " " + text(meta, "namespace") + "/" + text(meta, "name");
                        if (written.contains(name) && !meta.has("ownerReferences")) {
                            orphans.add(name);
                        }
                    }
                }
            }
            require(orphans.isEmpty(), "the operator created objects without ownerReferences: " + orphans);
        });
    }

    @Test
    void guideline4_itUnderstandsEveryEarlierVersion() {
        var earlier = earlierManifests();
        if (earlier.isEmpty()) {
            throw notProven("earlierManifests() is not overridden");
        }
        in(conversionScenario(), (sim, world) -> {
            for (var manifest : earlier) {
                var written = new Gson().fromJson(manifest, JsonObject.class);
                var cluster = conversionScenario().cluster(world);
                var created = cluster.create(written);
                sim.pass(MOMENT);
                var kind = cluster.server().served().stream()
                        .filter(served -> served.apiVersion().equals(text(written, "apiVersion"))
                                && served.kind().equals(text(written, "kind")))
                        .findFirst()
                        .orElseThrow();
                var name = text(created.getAsJsonObject("metadata"), "name");
                var read = cluster.list(collection(kind)).stream()
                        .filter(object ->
                                text(object.getAsJsonObject("metadata"), "name").equals(name))
                        .findFirst();
                require(read.isPresent(), "an object of an earlier release is missing after its creation: " + manifest);
                require(
                        Objects.equals(written.get("spec"), read.get().get("spec")),
                        "the spec of an earlier release changed when it was stored: " + manifest + "\n"
                                + read.get().get("spec"));
                require(
                        DefaultStatus.isReplacedIn(read.get()),
                        "the operator wrote no status of an object of an earlier release: " + manifest);
            }
        });
    }

    @Test
    void guideline5_theApplicationRunsOnWithoutIt() {
        var serves = applicationServes().orElseThrow(() -> notProven("applicationServes() is not overridden"));
        withWorld((sim, world) -> {
            require(serves.test(world), "the application does not serve before the test");
            sim.always("the application serves", () -> require(serves.test(world), "it stopped serving"));
            sim.crash(AWAY);
            sim.pass(AWAY.minus(MOMENT));
            require(!sim.operatorRuns(), "the operator still runs");
            new ScenarioRun<>(scenario()).converge(sim, world);
        });
    }

    @Test
    void guideline6_usersDeclareAVersionAndItOrchestratesTheUpgrade() {
        if (versionPath().isEmpty()) {
            throw notProven("versionPath() is not overridden");
        }
        withWorld((sim, world) -> {
            applicationServes()
                    .ifPresent(serves -> sim.always(
                            "the application serves", () -> require(serves.test(world), "it stopped serving")));
            versionPath().forEach(edit -> new ScenarioRun<>(scenario()).edit(sim, world, edit));
        });
    }

    @Test
    void guideline7_itIsTestedAgainstAChaosMonkey() {
        var crashes = chaos().crashPoints(scenario()).orThrow();
        var hidden = chaos().missedEvents(scenario()).orThrow();
        var report = chaos().play(scenario());
        require(crashes.runs() > 0, "the operator wrote nothing");
        require(hidden.runs() > 0, "the operator received no watch events");
        require(report.seeds() > 0, "no seed was run");
    }

    @Test
    void itGetsAlongWithItsNeighbours() {
        var report = chaos().neighbours(scenario());
        if (report.seeds() == 0) {
            throw notProven("no neighbour occurred: " + report.missing());
        }
    }

    /** A test with a fixture whose expectations are true. */
    private interface Body<W> {
        void run(Sim sim, W world);
    }

    private void withWorld(Body<W> body) {
        in(scenario(), body);
    }

    private void in(ChaosScenario<W> scenario, Body<W> body) {
        var _ = MutedLogs.during(() -> {
            try (var run = new ScenarioRun<>(scenario);
                    var sim = Sim.seeded(1)) {
                W world = run.start(sim);
                body.run(sim, world);
                return world;
            }
        });
    }

    private static TestAbortedException notProven(String why) {
        return new TestAbortedException("not proven: " + why);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    private static String text(JsonObject object, String field) {
        return object.has(field) ? object.get(field).getAsString() : "";
    }

    private static List<JsonObject> documents(Path path) {
        try {
            return YamlReader.KUBECTL.objects(YamlReader.text(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

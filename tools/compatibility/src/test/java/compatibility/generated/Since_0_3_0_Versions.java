package compatibility.generated;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import compatibility.generated.App.Status;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Webhooks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The programs with several API versions. Each is a sequence of releases of an operator, such as {@code versions promotion @CHECK}.
 *
 * <p><b>Flow.</b> For each release: start it → edit the resource → record the state → stop it.
 *
 * <p><b>Limits.</b> The API server calls the conversion directly, so the webhook server does not run.
 */
final class Since_0_3_0_Versions implements Consumer<Vocabulary> {
    record Spec(int version, @Nullable String page) {}

    record NewSpec(
            int version, @Nullable String body, @Nullable String colour) {}

    record WideStatus(int version, String phase) {}

    /** @param fields what a user sets in the spec while the release runs, in JSON */
    private record Release(String phase, Crd crd, @Nullable Conversion<?, ?> conversion, String fields) {
        Release(String phase, Crd crd) {
            this(phase, crd, null, "{}");
        }

        Release converting(Conversion<?, ?> other) {
            return new Release(phase, crd, other, fields);
        }

        Release setting(String json) {
            return new Release(phase, crd, conversion, json);
        }

        Release rollBack() {
            return new Release("rolled-back", crd, conversion, "{}");
        }
    }

    private static final String CRD = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/apps.example.com";

    /** Enough for a start and a migration. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    private static final Kind<Spec, Status> V1 = Kind.of("example.com", "v1", "App", Spec.class, Status.class);
    private static final Kind<Spec, WideStatus> WIDE_V1 =
            Kind.of("example.com", "v1", "App", Spec.class, WideStatus.class);
    private static final Kind<NewSpec, Status> V2 = Kind.of("example.com", "v2", "App", NewSpec.class, Status.class);
    private static final Kind<Spec, Status> SAME_V2 = Kind.of("example.com", "v2", "App", Spec.class, Status.class);

    private static NewSpec upgrade(Spec spec) {
        return new NewSpec(spec.version(), spec.page(), null);
    }

    private static Spec downgrade(NewSpec spec) {
        return new Spec(spec.version(), spec.body());
    }

    @Override
    public void accept(Vocabulary words) {
        var toV1 = Conversion.hub(V1).spoke(V2, spec -> downgrade(spec), spec -> upgrade(spec));
        var toV2 = Conversion.hub(V2).spoke(V1, spec -> upgrade(spec), spec -> downgrade(spec));
        CrdVersion old = CrdVersion.of(V1).deprecated("use v2");
        var first = new Release("created", Crd.hub(V1).revision(1));
        var served = new Release("added", Crd.hub(V1).spoke(CrdVersion.of(V2)).revision(2)).converting(toV1);
        var unserved = new Release(
                        "added", Crd.hub(V1).spoke(CrdVersion.of(V2).unserved()).revision(2))
                .converting(toV1);
        var unconverted = new Release("promoted", Crd.hub(V2).spoke(old).revision(3));
        Release promoted = unconverted.converting(toV2);
        var retired = new Release("retired", Crd.hub(V2).spoke(old.unserved()).revision(4)).converting(toV2);
        var same =
                new Release("added", Crd.hub(V1).spoke(CrdVersion.of(SAME_V2)).revision(2));
        Crd withoutPhase = Crd.hub(SAME_V2).spoke(CrdVersion.of(WIDE_V1)).revision(2);

        add(words, "promotion", first, unserved, promoted, unserved.rollBack());
        add(words, "newer-field", first, served, promoted.setting("{colour: red}"), served.rollBack());
        add(
                words,
                "same-schema",
                first,
                same,
                new Release("promoted", Crd.hub(SAME_V2).spoke(old).revision(3)));
        add(words, "missing-conversion", first, unconverted);
        add(
                words,
                "retirement",
                first,
                promoted,
                retired,
                new Release("removed", Crd.hub(V2).revision(5)));
        addNarrowing(words, "narrower-rule", crd -> crd);
        add(
                words,
                "dropped-status-field",
                new Release("created", Crd.hub(WIDE_V1).revision(1)),
                new Release("promoted", withoutPhase));
    }

    /** @param settings of the revision 3, which adds a rule */
    static void addNarrowing(Vocabulary words, String name, UnaryOperator<Crd> settings) {
        Crd wider = Crd.hub(V1).spoke(CrdVersion.of(SAME_V2)).revision(2);
        Crd narrower = wider.rule("self.spec.version < 9", "too high").revision(3);
        add(words, name, new Release("added", wider), new Release("narrowed", settings.apply(narrower)));
    }

    private static void add(Vocabulary words, String name, Release... releases) {
        Operator base = Operator.named("apps");
        words.sequences.put("versions " + name, () -> play(base, CrdPolicy.APPLY, releases));
        words.sequences.put("versions " + name + " @CHECK", () -> play(base, CrdPolicy.CHECK, releases));
        for (Defaults rules : Defaults.values()) {
            if (words.defaults.containsKey("@" + rules)) {
                words.sequences.put(
                        "versions " + name + " @" + rules, () -> play(base.defaults(rules), CrdPolicy.APPLY, releases));
            }
        }
    }

    private static JsonObject play(Operator base, CrdPolicy policy, Release... releases) {
        try (var sim = Sim.seeded(1)) {
            sim.allowRepeatedEffects();
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            var state = new ClusterState(cluster);
            var phases = new JsonObject();
            for (Release release : releases) {
                Operator operator = install(cluster, base, policy, release);
                var running = new AtomicReference<RunningOperator>();
                cluster.program(release.phase(), ports -> running.set(operator.start(ports.environment())));
                sim.pass(SETTLING);
                edit(cluster, release, phases.size() + 1);
                sim.pass(SETTLING);
                JsonObject phase = describe(cluster, state);
                RunningOperator started = Objects.requireNonNull(running.get());
                phase.addProperty("ready", started.ready());
                phase.addProperty("stopped", started.stop(SETTLING));
                phases.add(release.phase(), phase);
            }
            return phases;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Under the policy CHECK, an administrator applies the CRD of each newer release. */
    private static Operator install(SimCluster cluster, Operator base, CrdPolicy policy, Release release) {
        Crd crd = policy == CrdPolicy.CHECK ? release.crd().migratingStorage() : release.crd();
        Operator operator = base.crd(crd).crdPolicy(policy).controller(control(crd.kind()));
        Conversion<?, ?> conversion = release.conversion();
        Crd printed = crd;
        cluster.server().webhooks(conversion == null ? Webhooks.NONE : (config, review) -> answer(conversion, review));
        if (conversion != null) {
            operator = operator.webhookServer(
                    ConversionServer.behindService("apps").namespace("default").converting(conversion));
            printed = printed.convertedBy(ConversionWebhook.service("default", "apps", 443, ConversionServer.PATH));
        }
        if (policy == CrdPolicy.CHECK && !release.equals(release.rollBack())) {
            cluster.apply(CRD, printed.json());
        }
        return operator;
    }

    /** The child shows the spec that the reconciler has seen. */
    @SuppressWarnings("unchecked") // the status is of the kind's class
    private static <S, T> Controller<S, T> control(Kind<S, T> kind) {
        T status = (T) (kind.equals(WIDE_V1) ? new WideStatus(1, "Running") : new Status(1));
        return Controller.of(kind)
                .workers(1)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> Plan.of(status)
                        .apply(new V1ConfigMap()
                                .metadata(seen.childMeta("seen"))
                                .data(Map.of("spec", seen.spec().toString()))));
    }

    private static String answer(Conversion<?, ?> conversion, String text) {
        JsonObject review = parse(text);
        JsonObject request = review.remove("request").getAsJsonObject();
        String version = request.get("desiredAPIVersion").getAsString().replace("example.com/", "");
        var converted = new JsonArray();
        request.getAsJsonArray("objects")
                .forEach(object -> converted.add(parse(conversion.convert(object.toString(), version))));
        review.add(
                "response",
                parse("{uid: %s, result: {status: Success}, convertedObjects: %s}"
                        .formatted(request.get("uid"), converted)));
        return review.toString();
    }

    private static void edit(SimCluster cluster, Release release, int number) {
        if (number == 1) {
            cluster.create(V1, "a", new Spec(number, "text"));
            return;
        }
        JsonObject spec = parse(release.fields());
        spec.addProperty("version", number);
        String stored = listVersions(cluster, "storage").get(0);
        cluster.patch(ProgramRun.RESOURCE.replace("v1", stored), "{\"spec\":" + spec + "}");
    }

    private static JsonObject describe(SimCluster cluster, ClusterState state) {
        JsonObject phase = state.describe(List.of("/api/v1/configmaps"));
        for (String version : listVersions(cluster, "served")) {
            phase.add(version, state.describe(List.of("/apis/example.com/" + version + "/apps")));
        }
        JsonObject crd = cluster.get(CRD).orElseThrow();
        phase.add("crd", crd.get("spec"));
        phase.add("storedVersions", crd.getAsJsonObject("status").get("storedVersions"));
        return phase;
    }

    private static List<String> listVersions(SimCluster cluster, String flag) {
        return cluster.get(CRD).orElseThrow().getAsJsonObject("spec").getAsJsonArray("versions").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(version -> version.get(flag).getAsBoolean())
                .map(version -> version.get("name").getAsString())
                .toList();
    }

    private static JsonObject parse(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }
}

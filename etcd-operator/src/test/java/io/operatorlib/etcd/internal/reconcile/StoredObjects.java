package io.operatorlib.etcd.internal.reconcile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Resource;
import io.operatorlib.ResourceKey;
import io.operatorlib.Selection;
import io.operatorlib.ValueInternals;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.internal.cluster.membership.Survivors;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.integrity.Comparison;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.security.Users;
import io.operatorlib.internal.cache.WatchSelector;
import io.operatorlib.internal.declarations.Watch;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectCodec;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import testsupport.Checkout;

/** The objects of a file below {@code stored}, as the controllers of today observe them. */
final class StoredObjects {
    static final Path FOLDER = Checkout.file("etcd-operator/src/test/resources/stored");
    private static final Duration YEAR = Duration.ofDays(365);

    /** The hash of the key "root", by the formula of the release 0.4.0. */
    private static final String TOKEN_KEY_HASH = "88fcdea4711d3a50e9bb8a9ef0b9689dbad1cf984e23ec76b5d2eae3";

    final List<JsonObject> all;

    /** When the last object was created. */
    final Instant now;

    StoredObjects(String file) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(FOLDER.resolve(file)))) {
            all = new ArrayList<>(YamlReader.KUBECTL.objects(new String(in.readAllBytes(), UTF_8)));
        }
        now = all.stream()
                .map(object -> Instant.parse(Json.text(object, "metadata", "creationTimestamp")))
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /** Adds the objects of these kinds from another file of the same cluster. */
    StoredObjects with(String file, String... kinds) throws IOException {
        var other = new StoredObjects(file);
        Stream.of(kinds).map(other::ofKind).forEach(all::addAll);
        return this;
    }

    /** Replaces the placeholders by passwords and by certificates of a new CA, and the recorded hashes by those of the new values. */
    StoredObjects withCertificates() {
        var authority = Certificate.authority("db", now, YEAR.multipliedBy(10));
        for (JsonObject secret : ofKind("Secret")) {
            ResourceKey key = Json.key(secret);
            List<String> hosts = key.name().equals("db-members")
                    ? List.of("*.db." + key.namespace() + ".svc", "db-client." + key.namespace() + ".svc")
                    : List.of();
            var own = key.name().matches("db-ca(-spare)?") ? authority : authority.issue(key.name(), hosts, now, YEAR);
            Json.object(secret, "data").asMap().replaceAll((name, _) -> {
                String text = switch (name) {
                    case "ca.crt" -> authority.chain();
                    case "tls.crt", "gateway.crt" -> own.chain();
                    case "tls.key", "gateway.key" -> own.key();
                    case "next.crt", "next.key" -> "";
                    default -> "root";
                };
                return new JsonPrimitive(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
            });
        }
        // for the user's certificates, the hash covers the CA of clients and that of peers
        String trust = ClusterTls.identify(
                        authority.chain().repeat(find("Secret", "db-ca").isPresent() ? 1 : 2))
                .orElseThrow();
        all.replaceAll(object ->
                Json.parse(object.toString().replaceAll("(?<key>trust[\\\\\":]+)[0-9a-f]{16}", "${key}" + trust)));
        ofKind("Pod")
                .forEach(pod -> Json.object(pod, "metadata", "annotations")
                        .asMap()
                        .replace("etcd.database.coreos.com/token-key", new JsonPrimitive(TOKEN_KEY_HASH)));
        return this;
    }

    List<JsonObject> ofKind(String kind) {
        return all.stream()
                .filter(object -> Json.text(object, "kind").equals(kind))
                .toList();
    }

    Optional<JsonObject> find(String kind, String name) {
        return ofKind(kind).stream()
                .filter(object -> Json.key(object).name().equals(name))
                .findFirst();
    }

    void create(V1Secret secret) {
        secret.getMetadata().uid("uid-" + secret.getMetadata().getName());
        all.add(Codec.SHARED.encode(secret.apiVersion("v1").kind("Secret")).getAsJsonObject());
    }

    void patch(Planned.Patch step) {
        JsonObject target = all.stream()
                .filter(object -> Json.uid(object).equals(step.uid()))
                .findFirst()
                .orElseThrow();
        Codec.SHARED
                .encodePatch(step.patch())
                .asMap()
                .forEach((name, value) -> target.add(name, Json.merged(target.get(name), value)));
    }

    /** What a controller owns and watches for a resource. */
    <S, T> Observed.Builder<S, T> observe(Controller<S, T> controller, JsonObject object) {
        Resource<S, T> resource = Codec.SHARED.resource(controller.kind(), object);
        var seen = Observed.of(controller.kind(), resource).now(now);
        controller.owned().forEach(selection -> addOwned(seen, selection, Json.uid(object)));
        ValueInternals.declarationsOf(controller).watches().forEach(watched -> addWatched(seen, watched, resource));
        return seen;
    }

    private <V> void addOwned(Observed.Builder<?, ?> seen, Selection<?, V> selection, String uid) {
        seen.owned(
                selection.seenAs(),
                select(
                                selection,
                                object -> Json.objects(object, "metadata", "ownerReferences").stream()
                                        .anyMatch(
                                                owner -> Json.text(owner, "uid").equals(uid)))
                        .toList());
    }

    private <S, T, V> void addWatched(Observed.Builder<S, T> seen, Watch<S, T, ?, V> watched, Resource<S, T> resource) {
        // the other relations select the only cluster of a file, or objects that no file has
        seen.watched(
                watched.selection().seenAs(),
                select(watched.selection(), _ -> true)
                        .filter(view -> !(watched instanceof Watch.ByMapper<S, T, ?, V> mapper)
                                || mapper.keys()
                                        .apply(view)
                                        .contains(resource.meta().key()))
                        .toList());
    }

    private <K extends KubernetesObject, V> Stream<V> select(Selection<K, V> selection, Predicate<JsonObject> test) {
        return ofKind(KindRef.of(selection).kind()).stream()
                .filter(test.and(WatchSelector.of(selection)::matches))
                .map(object -> selection.projection().apply(ObjectCodec.decode(Codec.SHARED, selection, object)));
    }

    /** A cluster whose etcd has the members of the stored status, at the addresses in the arguments of their pods. */
    Observed<ClusterSpec, ClusterStatus> observeServing(
            Controller<ClusterSpec, ClusterStatus> controller, JsonObject cluster) {
        var members = new ArrayList<Membership.Member>();
        String clusterId = "";
        for (JsonObject member : Json.objects(cluster, "status", "members")) {
            JsonObject pod = find("Pod", Json.text(member, "name")).orElseThrow();
            clusterId = Json.text(pod, "metadata", "annotations", "etcd.database.coreos.com/cluster-id");
            // the status has neither ID nor version of a member that did not answer
            boolean answered = member.has("id");
            String id = answered ? Json.text(member, "id") : readSeedId(cluster, Json.text(member, "name"));
            String version = Json.text(answered ? member : Json.object(cluster, "spec"), "version");
            members.add(new Membership.Member(
                    Long.parseUnsignedLong(id, 16),
                    Json.text(member, "name"),
                    pod.toString().replaceFirst(".*--initial-advertise-peer-urls=([^\"]*).*", "$1"),
                    true,
                    Json.text(member, "role").equals("Learner"),
                    new Membership.Serving(version, List.of())));
        }
        int minor = Integer.parseInt(Json.text(cluster, "spec", "version").split("\\.", -1)[1]);
        var named = NamedSecrets.read(
                observe(controller, cluster).build(),
                null,
                List.of(),
                name -> find("Secret", name).map(secret -> Codec.SHARED.decode(V1Secret.class, secret)));
        return observe(controller, cluster)
                .externalState(
                        Membership.class,
                        ExternalState.known(new Membership(
                                Long.parseUnsignedLong(clusterId, 16),
                                members.get(0).id(),
                                members)))
                .externalState(ClusterVersion.class, ExternalState.known(new ClusterVersion(minor, false)))
                .externalState(NamedSecrets.class, ExternalState.known(named))
                .externalState(Users.class, ExternalState.unknown("the users are not in the file"))
                .externalState(Comparison.class, ExternalState.unknown("the members were not compared"))
                .externalState(Databases.class, ExternalState.known(Databases.NONE))
                .externalState(Survivors.class, ExternalState.known(Survivors.NONE))
                .build();
    }

    private String readSeedId(JsonObject cluster, String member) {
        JsonObject record =
                find("ConfigMap", Json.key(cluster).name() + "-latch").orElseThrow();
        return Json.text(record, "data", member).replaceFirst(".* ", "");
    }
}

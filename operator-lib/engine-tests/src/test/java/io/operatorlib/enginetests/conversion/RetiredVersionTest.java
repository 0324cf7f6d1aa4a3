package io.operatorlib.enginetests.conversion;

import static io.operatorlib.enginetests.conversion.Retirement.MAPS;
import static io.operatorlib.enginetests.conversion.Retirement.V1;
import static io.operatorlib.enginetests.conversion.Retirement.V2;
import static io.operatorlib.enginetests.conversion.Retirement.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Operator;
import io.operatorlib.RunningOperator;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.engine.crds.InstalledCrds;
import io.operatorlib.internal.engine.crds.migration.MetadataMigration;
import io.operatorlib.internal.engine.crds.migration.MigrationScope;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.LoggedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The retirement of a version, by releases that each have only their generated roles. */
class RetiredVersionTest {
    private final Sim sim = Sim.seeded(1);
    private final ApiServer server = ApiServer.create(sim.scheduler());
    private final KubeClient client = new KubeClient(server.as(Caller.ADMIN));
    private final Retirement retirement = new Retirement(client, "https://websites.invalid:9443");
    private int releases;

    @BeforeEach
    void createInTheOldVersion() throws InterruptedException {
        sim.allowRepeatedEffects();
        var reviews = ConversionReviews.of(List.of(Websites.CONVERSION));
        server.webhooks((_, review) -> reviews.answer(review));
        run(retirement.first());
        retirement.apply(V1, "gitops", "size: 1");
        run(retirement.first());
        assertThat(retirement.children()).hasSize(3);
    }

    @AfterEach
    void close() {
        sim.close();
    }

    /** Runs a release for a minute. */
    private void run(Operator operator) throws InterruptedException {
        String user = "release-" + ++releases;
        YamlReader.KUBECTL.objects(operator.rbacManifests()).forEach(role -> grant(role, user));
        var running = new ArrayList<RunningOperator>();
        sim.process(
                user, () -> server.as(Caller.user(user)), ports -> running.add(operator.start(ports.environment())));
        sim.changed();
        sim.pass(Duration.ofMinutes(1));
        assertThat(running.get(0).ready()).as("%s", running.get(0).problems()).isTrue();
        assertThat(running.get(0).stop(Duration.ofMinutes(1))).isTrue();
    }

    private void grant(JsonObject role, String user) {
        String kind = Json.text(role, "kind");
        String name = Json.key(role).name() + "-" + user;
        String namespace = Json.key(role).namespace();
        Json.object(role, "metadata").addProperty("name", name);
        client.create(KindRef.assumed("rbac.authorization.k8s.io/v1", kind), namespace, role, "administrator");
        var binding =
                Json.parse("{metadata: {name: %s}, roleRef: {kind: %s, name: %s}, subjects: [{kind: User, name: %s}]}"
                        .formatted(name, kind, name, user));
        client.create(
                KindRef.assumed("rbac.authorization.k8s.io/v1", kind + "Binding"), namespace, binding, "administrator");
    }

    private void deprecate() throws InterruptedException {
        run(retirement.deprecating());
        assertThat(retirement.storageIsMigrated()).isTrue();
        retirement.writeInTheOldVersion();
    }

    @Test
    void nothingNamesAVersionWhenItIsRemovedAndEveryManagerKeepsItsFields() throws InterruptedException {
        deprecate();
        client.create(V1, "kube-public", Json.parse("{metadata: {name: unwatched}, spec: {size: 1}}"), "user");

        run(retirement.unserving());
        assertThat(retirement.namingTheOldVersion()).isEmpty();
        run(retirement.removing());

        retirement.checkThatEveryManagerHasItsFields();
        assertThat(server.requests()).extracting(LoggedRequest::status).doesNotContain(403);
    }

    @Test
    void aVersionThatOnlyWaitsForTheWebhooksKeepsItsEntries() throws InterruptedException {
        deprecate();
        Crd crd = Crd.hub(Websites.V2).spoke(CrdVersion.of(Websites.V1));
        client.mergePatch(
                Retirement.CRDS,
                Retirement.CRD,
                Json.parse(crd.serving(_ -> false).json()),
                "webhook");
        var migration = new MetadataMigration(
                server.as(Caller.ADMIN),
                sim.scheduler(),
                "websites",
                MigrationScope.NONE,
                new InstalledCrds(server.as(Caller.ADMIN), sim.scheduler(), List.of()));

        assertThat(migration.run(crd, true)).isTrue();

        assertThat(retirement.namingTheOldVersion()).contains("a");
    }

    @Test
    void aVersionThatIsServedKeepsItsEntries() throws InterruptedException {
        deprecate();
        run(retirement.deprecating());

        assertThat(retirement.namingTheOldVersion()).contains("a");
    }

    @ParameterizedTest
    @EnumSource(names = {"APPLY", "CHECK"})
    void aVersionThatWasRemovedWithoutAMigrationIsRepairedOnce(CrdPolicy policy) throws InterruptedException {
        deprecate();
        retirement.removeByHand();
        assertThat(retirement.checkThatTheManagersAreUnusable()).isEmpty();

        run(retirement.removing().crdPolicy(policy));

        assertThat(retirement.namingTheOldVersion()).isEmpty();
        JsonObject repaired = client.get(V2, key("a"));
        run(retirement.removing().crdPolicy(policy));
        assertThat(client.get(V2, key("a"))).isEqualTo(repaired);
        retirement.checkThatApplyWorks();
    }

    @Test
    void aVersionThatWasUnservedWithoutAMigrationIsMigratedBeforeItIsRemoved() throws InterruptedException {
        deprecate();
        JsonObject crd = client.get(Retirement.CRDS, Retirement.CRD);
        Json.objects(crd, "spec", "versions").get(1).addProperty("served", false);
        client.replace(Retirement.CRDS, Retirement.CRD, crd, "administrator");
        var written = new ArrayList<String>();
        server.observe(request -> {
            if (request.changed()) {
                written.add(request.resource());
            }
        });

        run(retirement.removing());

        assertThat(written).containsSubsequence("websites", "customresourcedefinitions");
        assertThat(retirement.namingTheOldVersion()).isEmpty();
        retirement.checkThatApplyWorks();
    }

    @Test
    void theManagerOfAnOwnerReferenceCanStillRemoveItAndOtherOwnersStay() throws InterruptedException {
        deprecate();
        String foreign = "{apiVersion: 'other.example.com/v1', kind: Website, name: b, uid: b}";
        String ours = "{apiVersion: '%s', kind: Website, name: a, uid: '%s'}"
                .formatted(V1.apiVersion(), Json.uid(client.get(V2, key("a"))));
        applyOwners(foreign + "," + ours);

        run(retirement.unserving());

        assertThat(Json.objects(client.get(MAPS, key("extra")), "metadata", "ownerReferences"))
                .containsExactly(Json.parse(foreign), Json.parse(ours.replace("/v1", "/v2")));
        assertThat(Json.objects(applyOwners(foreign), "metadata", "ownerReferences"))
                .containsExactly(Json.parse(foreign));
    }

    private JsonObject applyOwners(String references) {
        return client.apply(
                MAPS,
                key("extra"),
                Json.parse("{metadata: {name: extra, ownerReferences: [" + references + "]}}"),
                "user",
                false);
    }
}

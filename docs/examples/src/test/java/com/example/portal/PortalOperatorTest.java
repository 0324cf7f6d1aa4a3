package com.example.portal;

import static com.example.portal.World.ACME;
import static com.example.portal.World.ID;
import static com.example.portal.World.INGRESS;
import static com.example.portal.World.JOBS;
import static com.example.portal.World.PODS;
import static com.example.portal.World.SECRETS;
import static com.example.portal.World.SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.UntypedKind;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;
import testsupport.ShortCase;

/** Each test begins with a ready Portal, and the operator has only the permissions of its generated manifest. */
@LargeOnly
class PortalOperatorTest {
    private final Sim sim = Sim.seeded(1);
    private World world;
    private SimCluster cluster;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        String manifest = PortalOperator.production().installManifest("--image", "portal-operator:1");
        cluster = InstallManifestRbac.read(
                        PortalOperator.NAME, Files.writeString(folder.resolve("install.yaml"), manifest))
                .cluster(sim);
        world = World.in(cluster);
        settle();
        cluster.create(SECRETS, World.TLS);
        cluster.create(World.PORTALS, World.PORTAL);
        settle();
        assertThat(world.ready(ID)).isTrue();
    }

    @AfterEach
    void noRequestWasForbidden() {
        try (sim) {
            assertThat(cluster.roleUse().forbidden()).isEmpty();
        }
    }

    private void settle() {
        sim.pass(Duration.ofMinutes(2));
    }

    private void edit(String path, String patch) {
        cluster.patch(path, patch.replace('\'', '"'));
        settle();
    }

    private String conditions(String path) {
        return world.at(path, "status", "conditions");
    }

    @Test
    void theUsersTemplateIsMergedByNameAndCannotBreakTheSelector() {
        edit(ID, """
                {'spec': {'podTemplate': {'metadata': {'labels': {'app.kubernetes.io/instance': 'other'}},
                  'spec': {'containers': [{'name': 'portal', 'env': [{'name': 'THEME', 'value': 'dark'}]}]}}}}""");

        assertThat(world.ready(ID)).isTrue();
        assertThat(world.at(PODS + "/id-0", "spec")).contains("THEME", "ADMIN_PASSWORD", "[\"start\"]", "ssd");
    }

    @Test
    void mistakesAreNamedAndLeaveThePodsAlone() {
        String before = world.at(SET);
        edit(ID, """
                {'spec': {'tlsSecret': 'other', 'ingress': {'enabled': false},
                  'podTemplate': {'spec': {'nodeSelektor': {'disk': 'hdd'}, 'containers': {'name': 'portal'}}}}}""");

        assertThat(conditions(ID)).contains("did you mean nodeSelector?", "containers must be a list");
        edit(ID, "{'spec': {'podTemplate': null}}");
        assertThat(conditions(ID)).contains("no TLS Secret other");
        assertThat(world.at(SET)).isEqualTo(before);
        assertThat(cluster.get(INGRESS)).isEmpty();
    }

    @ShortCase
    @Test
    void anImageThatDoesNotStartIsNeverReportedAsReady() {
        cluster.patch(ID, "{\"spec\": {\"image\": \"portal:broken\"}}");
        sim.always("the Portal is not ready", () -> assertThat(world.ready(ID)).isFalse());
        settle();

        assertThat(conditions(ID)).contains("RollingOut");
    }

    @ShortCase
    @Test
    void aLostPasswordIsNotGeneratedAgain() {
        cluster.delete(SECRETS + "/id-admin");
        settle();

        assertThat(cluster.get(SECRETS + "/id-admin")).isEmpty();
        assertThat(cluster.get(SET)).isPresent();
        assertThat(conditions(ID)).contains("SecretLost");
    }

    @Test
    void aPausedPortalKeepsItsChildren() {
        edit(ID, "{'metadata': {'annotations': {'portal.example.com/pause': 'true'}}, 'spec': {'instances': 2}}");

        assertThat(world.at(SET, "spec", "replicas")).isEqualTo("1");
    }

    private void installCrd(UntypedKind kind, String requiredField) {
        String group = kind.apiVersion().replace("/v1", "");
        String crd = """
                {"metadata": {"name": "%1$s.%2$s"},
                 "spec": {"group": "%2$s", "scope": "Namespaced", "names": {"plural": "%1$s", "kind": "%3$s"},
                  "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema":
                   {"type": "object", "required": ["%4$s"], "x-kubernetes-preserve-unknown-fields": true}}}]}}
                """.formatted(kind.plural(), group, kind.kind(), requiredField);
        cluster.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd);
    }

    @Test
    void aRefusedRouteKeepsTheIngressAndDoesNotHoldUpThePods() {
        installCrd(PortalChildren.ROUTE, "approval");
        settle();
        edit(ID, "{'spec': {'instances': 2}}");

        assertThat(conditions(ID)).contains("approval");
        assertThat(cluster.get(INGRESS)).isPresent();
        assertThat(cluster.list(PODS)).hasSize(2);
    }

    @Test
    void optionalKindsAreUsedOnceTheyAreInstalled() {
        String monitor = "/apis/monitoring.coreos.com/v1/namespaces/default/servicemonitors/id";
        edit(ID, "{'spec': {'monitoring': {'enabled': true}}}");
        assertThat(conditions(ID)).contains("CrdMissing");

        installCrd(PortalChildren.ROUTE, "spec");
        installCrd(PortalChildren.MONITOR, "spec");
        settle();
        assertThat(world.at(monitor, "spec")).contains("30s");
        assertThat(cluster.get("/apis/route.openshift.io/v1/namespaces/default/routes/id"))
                .isPresent();
        assertThat(cluster.get(INGRESS)).isEmpty();

        edit(ID, "{'spec': {'monitoring': {'enabled': false}}}");
        assertThat(cluster.get(monitor)).isEmpty();
    }

    @Test
    void anotherSourceRepeatsAnImportButAnotherImageDoesNot() {
        cluster.create(World.TENANTS, World.TENANT.replace("users", "broken"));
        settle();
        assertThat(conditions(ACME)).contains("RolloutFailed");

        edit(ACME, "{'spec': {'importFrom': 'users'}}");
        edit(ID, "{'spec': {'image': 'portal:2'}}");

        assertThat(world.ready(ACME)).isTrue();
        assertThat(world.made("jobs.batch")).isEqualTo(2);
        assertThat(cluster.list(JOBS)).isEmpty();
        assertThat(cluster.list(PODS)).hasSize(1);
    }

    @Test
    void aDeletedTenantWaitsForItsStoppedPortal() {
        cluster.create(World.TENANTS, World.TENANT);
        settle();
        edit(ID, "{'spec': {'instances': 0}}");
        cluster.delete(ACME);
        settle();
        assertThat(conditions(ACME)).contains("waiting until the Portal has a ready instance");

        edit(ID, "{'spec': {'instances': 1}}");
        assertThat(cluster.get(ACME)).isEmpty();
        assertThat(world.tenants()).isEmpty();
    }

    @Test
    void aTenantThatDriftsIsCorrectedUntilItIsDeleted() {
        cluster.create(World.TENANTS, World.TENANT);
        settle();
        world.tenants().put("default/id/acme", "changed by hand");
        settle();
        assertThat(world.tenants()).containsValue("Acme");

        cluster.delete(ACME);
        settle();
        assertThat(world.tenants()).isEmpty();
    }
}

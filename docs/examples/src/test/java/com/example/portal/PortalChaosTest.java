package com.example.portal;

import static com.example.portal.World.ACME;
import static com.example.portal.World.ID;
import static com.example.portal.World.INGRESS;
import static com.example.portal.World.JOBS;
import static com.example.portal.World.PODS;
import static com.example.portal.World.SECRETS;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Resources;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.Checks;
import io.operatorlib.testing.chaos.Fault;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import testsupport.Slow;

@Slow
class PortalChaosTest {
    /** A sample of each check's runs; {@code -Doperatorlib.sim.every=1} runs all. */
    private static final Chaos SAMPLE =
            Chaos.of(Integer.getInteger(Chaos.SEEDS, 2)).every(8);

    private static ChaosScenario<World> withPortal(String name) {
        return ChaosScenario.ofFixture(name, World::in, World::cluster)
                .exempt(
                        "acceptedNames",
                        "portals",
                        "the tests of upgrades need the released CRD, which accepts any name")
                .given(World.TLS)
                .given(World.PORTAL)
                .exempt("ignoredFields", "spec.monitoring.interval", "monitoring is off");
    }

    @TestFactory
    Stream<DynamicTest> aPortalConvergesWithOnePassword() {
        var scenario = withPortal("portal")
                .patch("renew the certificate", SECRETS + "/tls", "{\"data\": {\"tls.crt\": \"Yg==\"}}")
                .patch("disable the ingress", ID, "{\"spec\": {\"ingress\": {\"enabled\": false}}}")
                .patch("scale", ID, "{\"spec\": {\"instances\": 3}}")
                .invariant("the TLS Secret and one password", world -> world.made("secrets") <= 2)
                .eventually("the Portal is as desired", PortalChaosTest::portalIsAsDesired);
        var lostService = Fault.deletion(World::cluster, "/api/v1/namespaces/default/services");
        return Checks.tests(scenario.fault(lostService), SAMPLE);
    }

    private static boolean portalIsAsDesired(World world) {
        var tls = new V1Secret();
        for (String key : List.of("tls.crt", "tls.key")) {
            tls.putDataItem(key, Base64.getDecoder().decode(world.at(SECRETS + "/tls", "data", key)));
        }
        boolean exposed = world.at(ID, "spec", "ingress", "enabled").equals("true");
        return world.ready(ID)
                && world.at(ID, "spec", "instances").equals(world.at(ID, "status", "readyInstances"))
                && world.at(PODS + "/id-0", "metadata", "annotations").contains(Resources.contentHash(tls))
                && world.cluster().get(INGRESS).isPresent() == exposed;
    }

    @TestFactory
    Stream<DynamicTest> aTenantIsImportedOnceAndRemoved() {
        var scenario = withPortal("tenant")
                .given(World.TENANT)
                .edit("rename", world -> world.cluster().patchIfThere(ACME, "{\"spec\": {\"displayName\": \"Inc\"}}"))
                .edit("delete", world -> world.cluster().delete(ACME))
                .invariant("one import", world -> world.made("jobs.batch") <= 1)
                .eventually("the tenant is as desired", PortalChaosTest::tenantIsAsDesired);
        return Checks.tests(scenario, SAMPLE);
    }

    private static boolean tenantIsAsDesired(World world) {
        return world.cluster().get(ACME).isEmpty()
                ? world.tenants().isEmpty()
                : world.ready(ACME)
                        && world.at(ACME, "status", "imported").equals("users")
                        && world.cluster().list(JOBS).isEmpty()
                        && world.tenants().equals(Map.of("default/id/acme", world.at(ACME, "spec", "displayName")));
    }
}

package com.example.sidecar;

import static com.example.RealServers.PATIENCE;
import static com.example.RealServers.await;
import static com.example.sidecar.PodUser.LABELLED;
import static com.example.sidecar.PodUser.OWN;
import static com.example.sidecar.PodUser.PODS;
import static com.example.sidecar.PodUser.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.RealServers;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.webhook.AdmissionPhase;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.internal.yaml.YamlReader;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.LocalClusterOptions;
import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.FreePorts;
import testsupport.Programs;
import testsupport.Slow;

/** The operator as a process: beside a real kube-apiserver, and from its manifest on the local cluster. */
class SidecarOperatorIT {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    /** Turns on a field of mounts that is newer than client-java. Older API servers have no such field. */
    private static final String NEWER_FEATURE = "VolumeBindMountOptions";

    private static PodUser install(KubeApi api) {
        var user = new PodUser(new KubeClient(api));
        YamlReader.STRICT
                .objects(SidecarOperator.operator().installManifest("--image=sidecars:1", "--replicas=1"))
                .forEach(user::create);
        user.create(parse(PodUser.SETTINGS));
        return user;
    }

    @Test
    void aRealApiServerStoresTheSamePodAsOursAndAnOutageBlocksOnlySelectedObjects(@TempDir Path folder)
            throws Exception {
        Path assets = Programs.kubernetes();
        boolean newer = new Subprocess(assets.resolve("kube-apiserver"), "--help")
                .run(PATIENCE)
                .output()
                .contains(NEWER_FEATURE);
        try (var server =
                new KubeApiServerProcess(assets, "--feature-gates=" + (newer ? NEWER_FEATURE + "=true" : ""))) {
            PodUser user = install(server.api());
            await(() -> assertThatThrownBy(() -> new PodUser(user.client().dryRun())
                            .createPod("namespace: default, name: early, " + LABELLED))
                    .as("before the first replica")
                    .hasMessageContaining("failed calling webhook"));
            Process operator = startOutside(server, folder);
            JsonObject pod;
            try {
                await(user::checkRegistered);
                pod = user.checkRules();
                assertThat(pod.get("spec")).isEqualTo(simulate().get("spec"));
                if (newer) {
                    checkNewerField(user);
                }
                checkConfigMaps(server.api(), user);
                checkSecondInjector(server.api(), user);
            } finally {
                Subprocess.kill(operator);
                Subprocess.join(operator);
            }
            assertThat(user.checkOutage(pod)).noneMatch(PodUser::hasSidecar);

            for (AdmissionPhase phase : AdmissionPhase.values()) {
                JsonObject live = user.client().get(phase.kind(), new ResourceKey("", OWN));
                var rules =
                        new AdmissionRules(OWN, List.of(SidecarOperator.WEBHOOK), List.of(), Map.of()).runningIn(OWN);
                JsonObject entry = Json.objects(live, "webhooks").get(0);
                JsonObject wanted = rules.configuration(phase, Json.object(entry, "clientConfig"));
                assertThat(entry.asMap())
                        .as("a difference would cause a write at each check")
                        .containsAllEntriesOf(
                                Json.objects(wanted, "webhooks").get(0).asMap());
                user.delete(live);
            }
            await(() -> user.createPod("namespace: default, name: uninstalled, " + LABELLED));
        }
    }

    private static Process startOutside(KubeApiServerProcess server, Path folder) throws IOException {
        var program = new Subprocess(Subprocess.JAVA, QUICK_START, "-cp", CLASS_PATH, SidecarOperator.class.getName());
        Map<String, String> variables = program.environment();
        variables.put(
                "KUBECONFIG",
                Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig())
                        .toString());
        variables.put("OPERATORLIB_WEBHOOK_URL", RealServers.findWebhookUrl());
        variables.put("OPERATORLIB_PROBE_PORT", String.valueOf(FreePorts.pick()));
        variables.put("POD_IP", "127.0.0.1");
        variables.put("POD_NAMESPACE", OWN);
        return program.log(folder.resolve("operator.log")).start();
    }

    private static JsonObject simulate() {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.running(sim, _ -> SidecarOperator.operator());
            cluster.create(parse(PodUser.SETTINGS));
            return cluster.create(parse(PodUser.pod("generateName: web-, " + LABELLED)));
        }
    }

    private static void checkNewerField(PodUser user) {
        assertThat(V1VolumeMount.openapiFields).as("choose a newer field").doesNotContain("bindMountOptions");
        JsonObject pod = parse(PodUser.pod("namespace: default, name: newer, " + LABELLED));
        JsonObject mount = PodUser.mountsOf(pod).get(0);
        mount.add("bindMountOptions", Json.array(List.of("noexec")));
        assertThat(PodUser.mountsOf(user.create(pod))).hasSize(3).startsWith(mount);
    }

    private static void checkSecondInjector(KubeApi api, PodUser user) throws Exception {
        RunningOperator running = Operator.named("z-mesh")
                .withoutHttpServer()
                .webhookServer(ConversionServer.at(RealServers.findWebhookUrl(), "mesh"))
                .admission(Injectors.MESH)
                .serve(OperatorEnvironment.of(api));
        try {
            await(new Injectors(user)::checkRules);
        } finally {
            assertThat(running.stop(PATIENCE)).isTrue();
        }
    }

    /** This operator has no namespace of its own, so it does not leave out {@code default}. */
    private static void checkConfigMaps(KubeApi api, PodUser user) throws Exception {
        var guarded = new GuardedConfigMaps(user);
        guarded.create();
        RunningOperator running = Operator.named("guard")
                .withoutHttpServer()
                .webhookServer(ConversionServer.at(RealServers.findWebhookUrl(), "guard"))
                .admission(GuardedConfigMaps.WEBHOOK)
                .serve(OperatorEnvironment.of(api));
        try {
            await(guarded::checkRules);
        } finally {
            assertThat(running.stop(PATIENCE)).isTrue();
        }
        guarded.checkOutage();
    }

    @Test
    @Slow
    void theSidecarRunsAndTheOperatorComesBackEvenIfItsOwnPodHasTheLabel(@TempDir Path folder) throws Exception {
        var images = ImageCatalog.of(
                LocalImage.java("sidecars:1", CLASS_PATH, SidecarOperator.class.getName(), QUICK_START),
                Busybox.in(folder.resolve("busybox")));
        try (var cluster = LocalCluster.start(
                LocalClusterOptions.in(folder.resolve("cluster")).images(images))) {
            var roles = cluster.server().roleUse(Caller.serviceAccount(OWN, OWN));
            PodUser user = install(cluster.admin());
            await(user::checkRegistered);
            JsonObject pod = user.checkRules();
            await(() -> {
                try (var log = cluster.admin()
                        .send(ApiRequest.of(ApiRequest.Method.GET, PODS.path(Json.key(pod), "log"))
                                .with("container", "example-logs"))) {
                    assertThat(log.text()).contains("hello");
                }
            });

            JsonObject deployment =
                    user.client().get(KindRef.assumed("apps/v1", "Deployment"), new ResourceKey(OWN, OWN));
            user.patch(deployment, "spec: {replicas: 0}");
            await(() -> {
                var left = new ArrayList<JsonObject>();
                user.client().list(ListQuery.all(PODS).in(OWN), left::add);
                assertThat(left).isEmpty();
            });
            for (JsonObject created : user.checkOutage(pod)) {
                await(() -> assertThat(Json.text(user.client().get(PODS, Json.key(created)), "status", "phase"))
                        .isEqualTo("Running"));
            }
            user.patch(deployment, "spec: {replicas: 1, template: {metadata: {" + LABELLED + "}}}");
            await(user::checkRegistered);
            assertThat(roles.forbidden()).isEmpty();
        }
    }
}

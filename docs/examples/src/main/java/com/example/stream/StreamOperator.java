package com.example.stream;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.PartialPodTemplate;
import io.operatorlib.Plan;
import io.operatorlib.admission.AdmissionRequest;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdPolicy;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.yaml.KubeYaml;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps Streams, each of which reads from the source that a ConfigMap describes. */
final class StreamOperator {
    record StreamSpec(String source, int shards) {}

    record OldSpec(String input, int shards) {}

    record StreamStatus(int running) {}

    static final Kind<StreamSpec, StreamStatus> STREAM =
            Kind.of("example.com", "v1", "Stream", StreamSpec.class, StreamStatus.class);
    static final Kind<OldSpec, StreamStatus> OLD =
            Kind.of("example.com", "v1beta1", "Stream", OldSpec.class, StreamStatus.class);

    // region lookups
    static final String TEAM = "example.com/team";

    static Verdict validate(AdmissionRequest<StreamSpec> request) {
        Optional<String> oldTeam = request.oldMeta().map(old -> old.labels().get(TEAM));
        boolean moved = oldTeam.isPresent()
                && !oldTeam.get().equals(request.meta().labels().get(TEAM));
        return Verdict.allow()
                .denyIf(moved, "metadata.labels", "a Stream cannot change its team")
                .denyIf(request.lookedUp(V1ConfigMap.class).isEmpty(), "spec.source", "no such ConfigMap");
    }

    static final AdmissionWebhook<StreamSpec> CHECKED = AdmissionWebhook.of(STREAM)
            .looksUp(V1ConfigMap.class, request -> Set.of(request.spec().source()))
            .watchesMetadata(TEAM)
            .labels(request ->
                    Map.of("example.com/paused", String.valueOf(request.spec().shards() == 0)))
            .validates(StreamOperator::validate);
    // endregion

    // region deletions
    static Verdict validateDeletion(AdmissionRequest<StreamSpec> request) {
        int running =
                request.status(StreamStatus.class).map(StreamStatus::running).orElse(0);
        return Verdict.allow().denyIf(running > 0, "status.running", "set spec.shards to 0 first");
    }

    static final AdmissionWebhook<StreamSpec> PROTECTED = CHECKED.validatesDeletion(StreamOperator::validateDeletion);
    // endregion

    static final Conversion<StreamSpec, StreamStatus> CONVERSION = Conversion.hub(STREAM)
            .spoke(
                    OLD,
                    old -> new StreamSpec(old.input(), old.shards()),
                    spec -> new OldSpec(spec.source(), spec.shards()));

    static final ConversionServer SERVER =
            ConversionServer.behindService("stream-operator").converting(CONVERSION);

    private StreamOperator() {}

    static Operator operator(AdmissionWebhook<StreamSpec> webhook) {
        return Operator.named("stream-operator")
                .crd(Crd.hub(STREAM).spoke(CrdVersion.of(OLD)))
                .controller(Controller.of(STREAM)
                        .reconcile(seen -> Plan.of(new StreamStatus(seen.spec().shards()))))
                .webhookServer(SERVER)
                .admission(webhook);
    }

    // region olm
    static Operator underOlm(Operator operator) {
        var namespaces = PartialPodTemplate.of(KubeYaml.read("""
                spec:
                  containers:
                  - name: stream-operator
                    env:
                    - name: OPERATORLIB_NAMESPACES
                      valueFrom: {fieldRef: {fieldPath: "metadata.annotations['olm.targetNamespaces']"}}
                """).getFirst());
        return operator.crdPolicy(CrdPolicy.CHECK)
                .webhookServer(SERVER.managedElsewhere(Path.of("/tmp/k8s-webhook-server/serving-certs")))
                .installation(operator.installation().podTemplate(namespaces));
    }

    static void main(String[] args) {
        Operator operator = operator(PROTECTED);
        (System.getenv("UNDER_OLM") == null ? operator : underOlm(operator)).run(args);
    }
    // endregion
}

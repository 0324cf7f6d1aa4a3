package io.operatorlib.enginetests.install;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.admission.Verdict;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.leader.LeaderElection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/**
 * Keeps a Deployment and a topic for each Room, and has admission webhooks and two versions. It also runs on the library of the last release,
 * so it uses no other class of the tests. The system property {@code hub} selects v1 or v2.
 */
final class RoomOperator {
    static final String NAME = "rooms";
    static final String GROUP = "install.operatorlib.io";

    /** A file in the working directory, with a line for each write to the broker. */
    static final String WRITES = "writes";

    record Spec(String title) {}

    record Status() {}

    record Topic(String id) {}

    private static final Kind<Spec, Status> V1 = Kind.of(GROUP, "v1", "Room", Spec.class, Status.class);
    private static final Kind<Spec, Status> V2 = Kind.of(GROUP, "v2", "Room", Spec.class, Status.class);
    private static final ExternalKind<Topic> TOPIC =
            ExternalKind.of("topic", Topic.class).comparing(_ -> "").holdsData();

    /** A topic is a file in the working directory, whose content is its ID. */
    private static final class Broker implements ExternalClient<Topic> {
        @Override
        public Map<String, Topic> list(ExternalCall call) throws IOException {
            Path file = locate(call);
            return Files.exists(file) ? Map.of("messages", new Topic(Files.readString(file))) : Map.of();
        }

        @Override
        public void create(ExternalCall call, String name, Topic wanted) throws IOException {
            note("create", call);
            Files.writeString(locate(call), UUID.randomUUID().toString());
        }

        @Override
        public void update(ExternalCall call, String name, Topic wanted) throws IOException {
            note("update", call);
        }

        @Override
        public void delete(ExternalCall call, String name) throws IOException {
            note("delete", call);
            Files.delete(locate(call));
        }

        private static Path locate(ExternalCall call) {
            return Path.of(call.owner() + ".topic");
        }

        private static void note(String verb, ExternalCall call) throws IOException {
            Files.writeString(Path.of(WRITES), verb + " " + call.owner() + "\n", CREATE, APPEND);
        }
    }

    private RoomOperator() {}

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var pod =
                new V1PodSpec().addContainersItem(new V1Container().name("chat").image("chat:1"));
        var labels = Map.of("room", seen.meta().name());
        return Plan.of(new Status())
                .apply(TOPIC, "messages", new Topic(""))
                .apply(Resources.deployment(seen.childMeta("chat"), labels, 1, new V1PodTemplateSpec().spec(pod)))
                .prune(TOPIC)
                .condition(Condition.ready(true, "Created", ""));
    }

    private static Spec refuseTypo(Spec spec) {
        if (spec.title().equals("typo")) {
            throw new IllegalArgumentException("v2 has no such title");
        }
        return spec;
    }

    public static void main(String[] arguments) {
        boolean promoted = System.getProperty("hub").equals("v2");
        var hub = promoted ? V2 : V1;
        var spoke = promoted ? V1 : V2;
        var conversion =
                Conversion.hub(hub).spoke(spoke, promoted ? RoomOperator::refuseTypo : spec -> spec, spec -> spec);
        var broker = ExternalSystem.withUniqueKeys(hub, "example.com/broker", Meta::name)
                .kind(TOPIC.identifiedBy(Topic::id), new Broker())
                .keptIf(_ -> false)
                .interval(Duration.ofSeconds(1));
        Operator.named(NAME)
                .crd(Crd.hub(hub).spoke(CrdVersion.of(spoke)).revision(promoted ? 2 : 1))
                .controller(Controller.of(hub)
                        .owns(V1Deployment.class)
                        .manages(broker)
                        .reconcile(RoomOperator::reconcile))
                .leaderElection(LeaderElection.lease(NAME))
                .webhookServer(ConversionServer.behindService(NAME).converting(conversion))
                .admission(AdmissionWebhook.of(hub)
                        .labels(_ -> Map.of("admitted", "true"))
                        .validates(request -> Verdict.allow()
                                .denyIf(request.spec().title().isEmpty(), "spec.title", "must not be empty")))
                .run(arguments);
    }
}

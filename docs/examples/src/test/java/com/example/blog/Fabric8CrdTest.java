package com.example.blog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Nullable;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.internal.crd.CrdRegistrar;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.yaml.KubeYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;

/** Compares the schema of beans with what fabric8's generator makes of them, and their JSON with Jackson's. */
@LargeOnly
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class Fabric8CrdTest {
    private static final String FORUMS = "/apis/example.com/v1/namespaces/default/forums";
    private static final Kind<ForumSpec, ForumStatus> FORUM =
            Kind.of("example.com", "v1", "Forum", ForumSpec.class, ForumStatus.class);

    private final Crd crd = Crd.hub(FORUM).adoptExisting();
    private String installed;

    public enum Access {
        @JsonProperty("open")
        OPEN,
        CLOSED
    }

    @ValidationRule(value = "self.name != 'admin'", message = "is reserved")
    public static class Named {
        @Required
        @Size(min = 1, max = 63)
        @JsonPropertyDescription("Shown in the title.")
        public String name;
    }

    public static class ForumSpec extends Named {
        @Min(value = 0, inclusive = false)
        @Max(100)
        public Integer boards;

        @Max(0.5)
        public float spam;

        @Default("open")
        public Access access;

        @JsonProperty(defaultValue = "7", required = true)
        public short days;

        @Nullable
        @ValidationRule("self != 'a'")
        @ValidationRule("self == oldSelf")
        public String motto;

        @PreserveUnknownFields
        public Named sponsor;

        @JsonIgnore
        public Thread helper;

        public String theme = "light";
        public Set<@Pattern("^[a-z]+$") String> tags;
        public List<@Size(max = 9) String> topics;
        public Map<String, Object> extra;
        public List<IntOrString> ports;
        public PodTemplateSpec template;
        public Instant opens;
        private boolean secured;

        @JsonProperty("tls")
        public boolean isSecured() {
            return secured;
        }

        public void setSecured(boolean secured) {
            this.secured = secured;
        }
    }

    public static class ForumCondition {
        public String type = "Moderated";
        public String status = "True";
        public String moderator;
    }

    public static class ForumStatus {
        public Long observedGeneration;
        public List<ForumCondition> conditions;
        public List<IntOrString> ports;
        public PodTemplateSpec template;
    }

    @Group("example.com")
    @Version("v1")
    public static class Forum extends CustomResource<ForumSpec, ForumStatus> implements Namespaced {
        private static final long serialVersionUID = 1;
    }

    /** The CRD that fabric8's generator writes into an empty folder, in JSON. */
    static String generated(Class<? extends HasMetadata> type, Path folder) throws IOException {
        new CRDGenerator()
                .customResourceClasses(List.<Class<? extends HasMetadata>>of(type))
                .inOutputDir(folder.toFile())
                .generate();
        try (var files = Files.list(folder)) {
            String yaml = Files.readString(files.findFirst().orElseThrow());
            return new Gson().toJson(KubeYaml.read(yaml).getFirst());
        }
    }

    @BeforeAll
    void generate(@TempDir Path folder) throws IOException {
        installed = generated(Forum.class, folder);
    }

    @Test
    void theCrdOfBlogsBreaksNothing(@TempDir Path folder) throws IOException {
        String installedJson = generated(FormerBlogOperator.Blog.class, folder);
        var report = CrdCompatibility.between(installedJson, BlogOperator.CRD);
        assertThat(report.changes(Impact.BREAKING)).isEmpty();
    }

    @Test
    void theSchemaKeepsEveryFieldConstraintAndDefault() {
        var report = CrdCompatibility.between(installed, crd);
        assertThat(report.changes(Impact.BREAKING)).isEmpty();
        assertThat(report.changes())
                .filteredOn(change -> change.where().startsWith("v1 .spec."))
                .filteredOn(change -> !change.what().matches("format \\S+ added|values are refused that the op.*"))
                .map(change -> change.where() + ": " + change.what())
                .containsExactlyInAnyOrder(
                        "v1 .spec.days: minimum -32768 added",
                        "v1 .spec.days: maximum 32767 added",
                        "v1 .spec.extra{}: type changed from object to anything",
                        "v1 .spec.access: value OPEN added");
    }

    @Test
    void aStoredResourceIsReadAsJacksonReadsItAndKeepsItsOwnConditions() {
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = withForum(sim, """
                    {"name": "talk", "tls": true, "motto": null, "tags": ["a"], "ports": [80, "http", "81"],
                     "extra": {"a": {"b": 1}}, "opens": "2030-01-02T03:04:05Z",
                     "template": {"spec": {"containers": [{"resources": {"limits": {"memory": "1024Mi"}}}]}}}""");
            var read = new AtomicReference<ForumSpec>();
            var operator = Operator.named("forums")
                    .crd(crd)
                    .controller(Controller.of(FORUM).reconcile(seen -> {
                        read.set(seen.spec());
                        var status = new ForumStatus();
                        status.ports = seen.spec().ports;
                        status.template = seen.spec().template;
                        status.conditions = List.of(new ForumCondition());
                        status.conditions.getFirst().moderator = "kim";
                        return Plan.of(status);
                    }));
            cluster.operator(ports -> operator.start(ports.environment()));
            sim.eventually(Duration.ofMinutes(1), "reconciled", () -> SimCluster.holds(forum(cluster), "Reconciled"));

            JsonObject spec = forum(cluster).getAsJsonObject("spec");
            JsonObject status = forum(cluster).getAsJsonObject("status");
            assertThat(Serialization.asJson(read.get()))
                    .isEqualTo(Serialization.asJson(Serialization.unmarshal(spec.toString(), ForumSpec.class)));
            assertThat(status.get("ports")).isEqualTo(spec.get("ports"));
            assertThat(status.get("template")).isEqualTo(spec.get("template"));
            assertThat(status.get("conditions").toString()).contains("\"moderator\":\"kim\"");
            sim.quiet(Duration.ofMinutes(5));
        }
    }

    @Test
    void aCrdIsNotAdoptedUnaskedNorAtTheCostOfAFieldOrAStoredResource() {
        try (var sim = Sim.seeded(1)) {
            SimCluster cluster = withForum(sim, "{\"name\": \"talk\", \"days\": 40000}");
            var registrar = new CrdRegistrar(cluster.server().as(SimCluster.OPERATOR), sim.scheduler(), "forums");
            Crd smaller = Crd.hub(Kind.of("example.com", "v1", "Forum", Named.class, ForumStatus.class));

            assertThatThrownBy(() -> registrar.register(Crd.hub(FORUM)))
                    .hasMessageContainingAll("Crd.adoptExisting()", "CrdPolicy.CHECK");
            assertThatThrownBy(() -> registrar.register(smaller.adoptExisting()))
                    .hasMessageContaining(".spec.boards: field removed");
            assertThatThrownBy(() -> registrar.register(crd))
                    .hasMessageContainingAll("not adopted yet", "default/talk: spec.days is above the maximum");
        }
    }

    @Test
    void theLibrarysOwnCrdGetsNoSuchAllowance() {
        String wider = crd.json().replace(",\"maximum\":32767", "");
        assertThat(CrdCompatibility.between(wider, crd).compatible()).isFalse();
    }

    public static class Swapped {
        @SchemaFrom(type = String.class)
        public Named owner;
    }

    @Test
    void aSchemaFromAnotherTypeIsRefused() {
        var kind = Kind.of("example.com", "v1", "Forum", Swapped.class, Void.class);
        assertThatThrownBy(() -> Crd.hub(kind).json()).hasMessageContaining("@SchemaFrom on spec.owner");
    }

    private SimCluster withForum(Sim sim, String spec) {
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        cluster.create(JsonParser.parseString(installed).getAsJsonObject());
        cluster.create(FORUMS, """
                {"apiVersion": "example.com/v1", "kind": "Forum", "metadata": {"name": "talk"}, "spec": %s}""".formatted(spec));
        return cluster;
    }

    private static JsonObject forum(SimCluster cluster) {
        return cluster.get(FORUMS + "/talk").orElseThrow();
    }
}

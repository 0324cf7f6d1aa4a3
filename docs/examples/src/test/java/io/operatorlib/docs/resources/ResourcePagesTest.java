package io.operatorlib.docs.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.operatorlib.postgres.PostgresCluster;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import testsupport.Checkout;

/** The field tables of the documentation against the CRDs. */
class ResourcePagesTest {
    private static final String GENERATED = "<!-- The rest of this page is generated: see ResourcePagesTest. -->\n\n";

    private static final String WRITE = "operatorlib.pages.write";

    private static final String COMMAND = "mvn -q -pl :examples -am test -Dtest=ResourcePagesTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";

    private static final Pattern FIELD = Pattern.compile("`((?:spec|status)(?:\\.\\w+)+)`");

    private static final Map<String, String> PAGES = Map.of(
            "EtcdCluster", "etcd-operator/configuration.md",
            "EtcdBackup", "etcd-operator/etcdbackup.md",
            "EtcdRestore", "etcd-operator/etcdrestore.md",
            "PostgresCluster", "postgres-operator/configuration.md");

    static Stream<CustomResource> resources() throws IOException {
        var all = new ArrayList<CustomResource>();
        for (String plural : new String[] {"etcdclusters", "etcdbackups", "etcdrestores"}) {
            all.addAll(CustomResource.in(Checkout.file("etcd-operator/deploy/chart/crds/" + plural + ".yaml")));
        }
        all.add(CustomResource.of(
                JsonParser.parseString(PostgresCluster.CRD.json()).getAsJsonObject()));
        assertThat(all).extracting(CustomResource::kind).containsExactlyInAnyOrderElementsOf(PAGES.keySet());
        return all.stream();
    }

    private static CustomResource backup() throws IOException {
        return resources()
                .filter(each -> each.kind().equals("EtcdBackup"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @MethodSource("resources")
    void thePageShowsTheSchema(CustomResource resource) throws IOException {
        Path file = Checkout.file("docs/" + PAGES.get(resource.kind()));
        String page = Files.readString(file);
        assertThat(page).as("%s", file).contains(GENERATED);
        String intro = page.substring(0, page.indexOf(GENERATED) + GENERATED.length());
        if (Boolean.getBoolean(WRITE)) {
            Files.writeString(file, intro + resource.reference(backup()));
            return;
        }
        assertThat(page)
                .as("%s is outdated. This command writes it:%n%s%n", file, COMMAND)
                .isEqualTo(intro + resource.reference(backup()));
    }

    @ParameterizedTest
    @MethodSource("resources")
    void theApiServerAcceptsTheExamples(CustomResource resource) {
        try (var sim = Sim.seeded(1)) {
            var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
            cluster.create(resource.crd());
            for (JsonObject example : CustomResource.objects(resource.examples())) {
                var stored = cluster.create(resource.collection(), example.toString());
                assertThat(stored.get("spec")).as("unknown fields are dropped").isEqualTo(example.get("spec"));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("resources")
    void everyFieldHasADescriptionAndAnExample(CustomResource resource) throws IOException {
        var examples = CustomResource.objects(resource.examples());
        var undescribed = new ArrayList<String>();
        var unused = new ArrayList<String>();
        for (Field field : resource.listFields(backup())) {
            if (field.description().isEmpty()) {
                undescribed.add(field.path());
            }
            if (!field.open() && examples.stream().noneMatch(example -> has(example, field.path()))) {
                unused.add(field.path());
            }
        }
        assertThat(undescribed).as("fields without a description").isEmpty();
        assertThat(unused)
                .as("fields without an example in src/test/resources/examples")
                .isEmpty();
    }

    /** Pages on other operators, such as those of the tutorials, name the fields of other resources. */
    @Test
    void fieldsThatPagesNameExist() throws IOException {
        var known = new TreeSet<String>();
        for (CustomResource resource : resources().toList()) {
            for (String part : List.of("spec", "status")) {
                resource.fields(part).forEach(field -> known.add(field.path()));
            }
        }
        var named = new TreeSet<String>();
        for (String folder : List.of("etcd-operator", "contributing")) {
            try (var pages = Files.list(Checkout.file("docs/" + folder))) {
                for (Path page : pages.filter(Files::isRegularFile).toList()) {
                    FIELD.matcher(Files.readString(page)).results().forEach(field -> named.add(field.group(1)));
                }
            }
        }
        assertThat(named).hasSizeGreaterThan(10).isSubsetOf(known);
    }

    private static boolean has(JsonObject object, String path) {
        var rest = new ArrayList<>(List.of(path.split("\\.", -1)));
        String last = rest.removeLast();
        var here = object;
        for (String name : rest) {
            if (!here.has(name)) {
                return false;
            }
            here = here.getAsJsonObject(name);
        }
        return here.has(last);
    }
}

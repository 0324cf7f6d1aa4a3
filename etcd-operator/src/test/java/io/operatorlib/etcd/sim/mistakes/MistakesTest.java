package io.operatorlib.etcd.sim.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.etcd.sim.mistakes.cases.Case;
import io.operatorlib.etcd.sim.mistakes.cases.CaseRun;
import io.operatorlib.etcd.sim.mistakes.cases.Finding;
import io.operatorlib.etcd.sim.mistakes.cases.WrongEdits;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.InstallManifestRbac;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.internal.MutedLogs;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;
import testsupport.Slow;

/**
 * Makes each of the {@link WrongEdits} in each state of a cluster, with one and three members, with and without volumes, and then
 * reverts or corrects it. A client behind the client Service judges. Failures are grouped by cause, and {@code
 * target/mistakes.txt} has the result of each case as soon as it ends.
 *
 * <p>System properties:
 *
 * <ul>
 *   <li>{@code operatorlib.mistakes}: a regular expression that is searched in the names of the cases, such as {@code
 *       serving/3/emptydir/sidecar-typo/revert} or {@code no-quorum/1/volumes/flag-value/correct}
 *   <li>{@code operatorlib.mistakes.every}: takes every n-th of them. The default is 1 with a regular expression, and otherwise
 *       a sample
 *   <li>{@code operatorlib.mistakes.first}: the index at which that count begins. By default it follows from the seed
 *   <li>{@code operatorlib.mistakes.seed}: the seed of each simulation, 1 by default
 *   <li>{@code operatorlib.mistakes.quiet}: the seconds without a change after which the user repairs the mistake
 *   <li>{@code operatorlib.mistakes.trace}: {@code true} prints each change of the conditions and the pods
 * </ul>
 */
class MistakesTest {
    private static final String PROPERTY = Case.PROPERTY;
    private static final long SEED = Long.getLong(PROPERTY + ".seed", 1);

    private final InstallManifestRbac role = TestCluster.shippedRole();

    @LargeOnly
    @Test
    @Sampled
    void aMistakeIsNamedAndCanBeRepairedInEveryState() throws IOException {
        var cases = select();
        var findings = new ArrayList<Finding>();
        try (var log = Files.newBufferedWriter(Path.of("target/mistakes.txt"))) {
            for (var one : cases) {
                var found = MutedLogs.during(() -> play(one));
                findings.addAll(found);
                log.write(found.isEmpty() ? one + "\tpassed\n" : "");
                for (var finding : found) {
                    log.write(one + "\t" + finding.cause() + "\t" + String.join("\t", finding.scene()) + "\n");
                }
                log.flush();
            }
        }
        String summary = Finding.summarize(findings, cases.size());
        System.out.println(summary);

        assertThat(cases).isNotEmpty();
        assertThat(findings).withFailMessage(() -> summary).isEmpty();
    }

    private static List<Case> select() {
        String names = System.getProperty(PROPERTY, "");
        var named = Case.matching(names);
        int every = Integer.getInteger(PROPERTY + ".every", names.isEmpty() ? Samples.size(900, 45) : 1);
        int first = Integer.getInteger(PROPERTY + ".first", Math.floorMod(SEED - 1, every));
        return IntStream.iterate(first, i -> i < named.size(), i -> i + every)
                .mapToObj(named::get)
                .toList();
    }

    private List<Finding> play(Case one) {
        try (var sim = Sim.seeded(SEED)) {
            return CaseRun.play(one, new SimulatedTestbed(sim, role, one));
        }
    }

    /** Two causes meet in each of these, and the samples are too small to have them. */
    @Slow
    @ParameterizedTest
    @ValueSource(
            strings = {
                "hibernated/1/volumes/paused/correct",
                "full/1/volumes/sidecar-typo/correct",
                "rolling/1/volumes/quota-below-data/revert",
                "restoring/1/volumes/quota-below-data/correct",
                "restoring/3/volumes/sidecar-crash/correct",
                "restoring/1/emptydir/storage-small/correct"
            })
    void aMistakeIsNotHiddenByTheState(String name) {
        var findings = MutedLogs.during(() -> play(Case.named(name)));
        assertThat(findings)
                .withFailMessage(() -> Finding.summarize(findings, 1))
                .isEmpty();
    }

    @Test
    void theSchemaRejectsTheOtherWrongEdits() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, role);
            cluster.create(1);

            assertThat(WrongEdits.REJECTED)
                    .noneMatch(edit -> cluster.kubernetes()
                            .patchIfThere(TestCluster.CLUSTERS + "/" + TestCluster.NAME, "{\"spec\":" + edit + "}"));
        }
    }

    @Test
    void everyFieldOfTheSpecHasAWrongEdit() {
        var edits = new ArrayList<JsonElement>(WrongEdits.REJECTED);
        WrongEdits.STORED.forEach(edit -> edits.add(edit.wrong().json()));

        assertThat(findUnedited("spec", ClusterSpec.class, edits))
                .as("fields without an entry in WrongEdits")
                .isEmpty();
    }

    /** The fields at and below a path that none of its values has. A type of Kubernetes counts as one field. */
    private static Stream<String> findUnedited(String path, Type type, List<JsonElement> values) {
        if (values.isEmpty()) {
            return Stream.of(path);
        }
        if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
            return findUnedited(
                    path,
                    list.getActualTypeArguments()[0],
                    values.stream().flatMap(value -> Json.list(value).stream()).toList());
        }
        if (!(type instanceof Class<?> own && own.isRecord() && own.getName().startsWith("io.operatorlib.etcd"))) {
            return Stream.empty();
        }
        return Stream.of(own.getRecordComponents()).flatMap(component -> {
            var renamed = component.getAccessor().getAnnotation(SerializedName.class);
            String name = renamed == null ? component.getName() : renamed.value();
            return findUnedited(
                    path + "." + name,
                    component.getGenericType(),
                    values.stream()
                            .flatMap(value -> Stream.ofNullable(Json.at(value, name)))
                            .toList());
        });
    }
}

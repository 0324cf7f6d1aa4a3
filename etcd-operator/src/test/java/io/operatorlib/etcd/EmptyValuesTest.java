package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.backup.BackupSpec;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.restore.RestoreSpec;
import io.operatorlib.etcd.sim.TestCluster;
import io.operatorlib.testing.Sim;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty values, as templates of Helm charts write them, mean that a field is not set. */
class EmptyValuesTest {
    private static final Gson GSON = new Gson();

    /** An object with all optional texts empty, and all required ones set. */
    private static JsonObject blank(Class<?> type) {
        var object = new JsonObject();
        for (var component : type.getRecordComponents()) {
            if (component.getType() == String.class) {
                boolean optional = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
                object.addProperty(
                        component.getName(), optional && !component.getName().equals("storageClassName") ? "" : "set");
            } else if (component.getType().isRecord()) {
                object.add(component.getName(), blank(component.getType()));
            }
        }
        return object;
    }

    @ParameterizedTest
    @ValueSource(classes = {ClusterSpec.class, BackupSpec.class, RestoreSpec.class})
    void noOptionalTextOfASpecIsEmpty(Class<?> type) {
        assertThat(GSON.toJson(GSON.fromJson(blank(type), type))).doesNotContain(":\"\"");
    }

    @Test
    void aTemplateThatAnEarlierReleaseHasStoredWithEmptyTextsMatchesItsSpec() {
        String json = """
                {"version": "3.6.18", "storage": {"persistent": {"size": "1Gi", "storageClassName": ""}},
                 "scheduling": {"priorityClassName": "", "nodeSelector": {"role": ""}}}""";
        var declared = MemberTemplate.of(GSON.fromJson(json, ClusterSpec.class), Optional.empty());
        assertThat(MemberTemplate.parse(json).differingFields(declared)).isEmpty();
        assertThat(declared.schedule().nodeSelector()).containsEntry("role", "");
        assertThat(declared.json()).as("volumes without a class").contains("\"storageClassName\":\"\"");
    }

    @Test
    void theSchemaTakesEmptyValuesBesideTheFieldsThatTheyWouldReplace() {
        try (var sim = Sim.seeded(1)) {
            var cluster = new TestCluster(sim, TestCluster.shippedRole());
            cluster.editSpec("image", "\"\"");
            cluster.editSpec("repository", "\"example.com/etcd\"");
            cluster.editSpec("scheduling", "{\"affinity\": {}, \"antiAffinity\": \"Required\"}");
            cluster.editSpec("storage", "{\"emptyDir\": {\"sizeLimit\": \"\"}}");
            cluster.editSpec("options", "{\"autoCompactionRetention\": \"\"}");
            cluster.create(1);
            cluster.isChanged("requiredDuringScheduling");
        }
    }
}

package compatibility.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.Operator;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdOperator;
import io.operatorlib.postgres.Asking;
import io.operatorlib.postgres.PostgresOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users have stored, and their manifests, are valid with today's definitions. */
class CrdsTest {
    @Test
    void custom_resources_of_the_etcd_operator_stay_valid() {
        check(Artifact.ETCD_OPERATOR, EtcdOperator.create(Unavailable.of(Etcd.class)));
    }

    @Test
    void custom_resources_of_the_postgres_operator_stay_valid() {
        check(Artifact.POSTGRES_OPERATOR_SKETCH, PostgresOperator.create(Unavailable.of(Asking.class)));
    }

    private static void check(Artifact artifact, Operator operator) {
        SortedSet<String> today = CrdLines.of(operator.crdManifests());
        artifact.recorded(".crds").replace(today, recorded -> breaks(CrdLines.parse(recorded), CrdLines.parse(today)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a field is gone                | .spec.paused boolean           |
            a type changes                 | .spec.paused boolean           | .spec.paused string
            a limit is stricter            | "maximum":7                    | "maximum":5
            a limit is new                 | .spec.paused boolean           | .spec.paused boolean {"enum":[true]}
            a field is required            | {"required":["version"]        | {"required":["version","paused"]
            a version is not served        | "name":"v1","served":true      | "name":"v1","served":false
            the status is no subresource   | "status":{},"scale"            | "scale"
            """)
    void a_definition_that_refuses_or_loses_what_users_have_is_found(String what, String before, String after) {
        SortedSet<String> recorded =
                CrdLines.of(EtcdOperator.create(Unavailable.of(Etcd.class)).crdManifests());
        List<String> today = recorded.stream()
                .map(line ->
                        line.startsWith("etcdclusters v1 ") ? line.replace(before, after == null ? "\0" : after) : line)
                .filter(line -> !line.contains("\0"))
                .toList();
        assertThat(breaks(CrdLines.parse(recorded), CrdLines.parse(recorded))).isEmpty();
        assertThat(breaks(CrdLines.parse(recorded), CrdLines.parse(today)))
                .as(what)
                .hasSize(1);
    }

    private static List<String> breaks(SortedMap<String, JsonObject> recorded, SortedMap<String, JsonObject> today) {
        List<String> breaks = new ArrayList<>();
        recorded.forEach((name, before) -> {
            JsonObject after = today.get(name);
            if (after == null) {
                breaks.add("gone: " + name);
            } else {
                CrdCompatibility.between(before.toString(), after.toString())
                        .changes(Impact.BREAKING)
                        .forEach(change -> breaks.add(name + " " + change));
            }
        });
        return breaks;
    }
}

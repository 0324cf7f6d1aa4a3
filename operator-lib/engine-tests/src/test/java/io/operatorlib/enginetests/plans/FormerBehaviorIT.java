package io.operatorlib.enginetests.plans;

import static io.operatorlib.enginetests.plans.Workshop.APP;
import static io.operatorlib.enginetests.plans.Workshop.APPS;
import static io.operatorlib.enginetests.plans.Workshop.MAPS;
import static io.operatorlib.enginetests.plans.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.enginetests.plans.Workshop.Status;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import testsupport.Command;
import testsupport.Slow;

/** One program, with the meanings of each release. It needs a process of its own for its environment. */
class FormerBehaviorIT {
    private static final List<String> UNTIL_765ABB2C = List.of(
            "keys: [applied, created]",
            "phase: null",
            "status: [allPeers, databaseId, phase, publicUrl] \"RUNNING\"",
            "bean: {\"accountId\":\"17\",\"etag\":\"v3\"}",
            "read: 1 2",
            "has another value as host_name");
    private static final List<String> AFTER_765ABB2C = List.of(
            "keys: [applied]",
            "phase: \"up\"",
            "status: [all_peers, phase, public_url] \"running\"",
            "bean: {\"account_id\":\"17\"}",
            "read: 1 2",
            "both: new");
    private static final List<String> UNTIL_F42BC985 = List.of(
            "initialised beside a failure: true",
            "pruned beside a waiting part: true",
            "deleted beside a skipped namespace: true",
            "the copy starts: true",
            "shared: new",
            "replicas: 1",
            "generated Secret: [password, user]",
            "a copied ID is accepted: true");
    private static final List<String> AFTER_F42BC985 = List.of(
            "initialised beside a failure: false",
            "pruned beside a waiting part: false",
            "deleted beside a skipped namespace: false",
            "the copy starts: false",
            "shared: old",
            "replicas: 5",
            "created Secret: [password, user]",
            "generated Secret: [password, user]",
            "a copied ID is accepted: false");

    @Test
    @Slow
    void byDefaultTheLaterMeaningsHold() {
        assertThat(run("")).contains(AFTER_765ABB2C).contains(AFTER_F42BC985);
    }

    @Test
    @Slow
    void theEarlierReleaseSelectsOnlyItsOwnMeanings() {
        assertThat(run("765abb2c")).contains(UNTIL_765ABB2C).contains(AFTER_F42BC985);
    }

    @Test
    @Slow
    void theLaterReleaseSelectsOnlyItsOwnMeanings() {
        assertThat(run("f42bc985"))
                .contains(AFTER_765ABB2C)
                .contains(UNTIL_F42BC985)
                .contains("created Secret: [user]");
    }

    @Test
    void bothReleasesSelectAllMeaningsAndACreatedKeyStays() {
        assertThat(run("765abb2c, f42bc985"))
                .contains(UNTIL_765ABB2C)
                .contains(UNTIL_F42BC985)
                .contains("created Secret: [password, user]");
    }

    @Test
    void aTypoInTheVariableStopsTheProgram() throws Exception {
        assertThat(run("765abb2"))
                .contains("is \"765abb2\": set it to 765abb2c")
                .doesNotContain("keys:");
    }

    private static String run(String release) {
        return Command.java(Program.class)
                .env("OPERATOR_LIB_COMPATIBILITY", release)
                .run()
                .output();
    }

    static final class Account {
        @JsonProperty("account_id")
        String accountId = "17";

        @JsonIgnore
        String etag = "v3";
    }

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            try (var shop = Workshop.simulated()) {
                shop.select(Defaults.V0_2);
                createThenApplyWithoutStatus(shop);
                writeAnnotatedValues(shop);
            }
            AmbiguousPlans.printResults();
            var both = Json.parse("{hostName: old, host_name: new}");
            System.out.println(
                    "both: " + Codec.SHARED.decode(NameCases.Peer.class, both).hostName());
        }

        private static void createThenApplyWithoutStatus(Workshop shop) {
            shop.start(Controller.of(APP).owns(V1ConfigMap.class).reconcile(seen -> {
                var map = new V1ConfigMap().metadata(seen.ownedMeta("a")).putDataItem(text(seen), "1");
                return seen.owned(V1ConfigMap.class).isEmpty()
                        ? Plan.of(Status.of("up")).create(map)
                        : Plan.<Status>withoutStatus()
                                .apply(map)
                                .condition(Condition.ready(false, "Stopped", "no server"));
            }));
            shop.declare("a", "created");
            shop.declare("a", "applied");
            System.out.println("keys: "
                    + new TreeSet<>(Json.object(shop.get(MAPS, "a"), "data").keySet()));
            System.out.println("phase: " + Json.at(shop.get(APPS, "a"), "status", "phase"));
        }

        private static void writeAnnotatedValues(Workshop shop) {
            var kind = NameCases.kind("Fresh", NameCases.AnnotatedStatus.class);
            shop.start(
                    NameCases.reporting(kind, "url-1").defaults(Defaults.V0_2).crd(Crd.hub(kind)));
            shop.create(KindRef.of(kind), "{'metadata':{'name':'a'},'spec':{}}");
            NameCases cases = () -> shop;
            JsonObject status = cases.awaitStatus(kind, "url-1");
            System.out.println("status: " + new TreeSet<>(status.keySet()) + " " + status.get("phase"));
            System.out.println("bean: " + Codec.SHARED.encode(new Account()));
            System.out.println("read: " + Codec.SHARED.decode(Account.class, "{\"accountId\":\"1\"}").accountId + " "
                    + Codec.SHARED.decode(Account.class, "{\"account_id\":\"2\"}").accountId);
        }
    }
}

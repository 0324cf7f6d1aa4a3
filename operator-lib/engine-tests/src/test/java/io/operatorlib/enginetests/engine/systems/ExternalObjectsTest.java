package io.operatorlib.enginetests.engine.systems;

import static io.operatorlib.enginetests.engine.systems.Broker.QUEUE;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANT;
import static io.operatorlib.enginetests.engine.systems.Broker.TENANTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Meta;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.ValueInternals;
import io.operatorlib.enginetests.engine.systems.Broker.Queue;
import io.operatorlib.enginetests.engine.systems.Broker.Spec;
import io.operatorlib.enginetests.engine.systems.Broker.Status;
import io.operatorlib.external.ExternalSystem;
import io.operatorlib.internal.declarations.DeclaredCleanup;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** External objects follow the plan, and nothing else is touched. */
class ExternalObjectsTest {
    private final Broker broker = new Broker();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aFailedListingPrunesNoChildEvenIfTheControllerExpectsFailedPolls() {
        broker.extension =
                operator -> operator.options(ControllerOptions.of(TENANT).expectsFailedPolls());
        broker.declarations = controller -> controller.owns(V1ConfigMap.class);
        broker.reconciler = seen -> Broker.USER
                .find(seen, "a")
                .map(_ -> Plan.<Status>withoutStatus().apply(new V1ConfigMap().metadata(seen.childMeta("user"))))
                .orElse(Plan.withoutStatus())
                .prune()
                .apply(Broker.USER, "a", new Broker.User(true));
        broker.start();
        broker.declare("a", 1);

        broker.usersAnswer = false;
        broker.sim.pass(Duration.ofMinutes(10));

        assertThat(broker.cluster.get(V1ConfigMap.class, "a-user")).isPresent();
    }

    @Test
    void objectsAreCreatedInThePlansOrderAndDeletedInTheOpposite() {
        broker.start();

        broker.declare("a", 1, "out", "in");
        broker.declare("a", 2, "in", "done");
        assertThat(broker.isReady("a")).isTrue();
        assertThat(broker.status("a")).contains("\"size\":4");
        broker.delete("a");

        assertThat(broker.writes())
                .containsExactly(
                        "create a",
                        "setPassword a",
                        "create out",
                        "create in",
                        "update in",
                        "create done",
                        "delete out",
                        "delete in",
                        "delete done",
                        "delete a");
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void aRestartWritesNothing() {
        broker.start();
        broker.declare("a", 1, "in");
        var before = broker.cluster.get(TENANTS + "a");
        broker.calls.clear();

        broker.sim.crash();
        broker.settle();

        assertThat(broker.writes()).isEmpty();
        assertThat(broker.cluster.get(TENANTS + "a")).isEqualTo(before);
    }

    @Test
    void lostAndChangedObjectsAreRepairedAndTheUserAlwaysHasItsPassword() {
        broker.start();
        broker.declare("a", 1, "in");
        String first = readPassword();

        broker.users.objects().clear();
        broker.queues.objects().put("in", new Queue(9));
        broker.settle();
        assertThat(broker.queues.objects()).containsEntry("in", new Queue(1));
        assertThat(broker.users.password("a")).contains(first);

        broker.patch("a", "{'metadata':{'annotations':{'rotate':'1'}}}");
        assertThat(broker.users.password("a").orElseThrow())
                .isEqualTo(readPassword())
                .isNotEqualTo(first);
    }

    @Test
    void anErrorThatRepeatsThePasswordIsShownWithoutIt() {
        broker.fault = (what, call) -> {
            if (what.startsWith("setPassword")) {
                throw new UncheckedIOException(
                        new IOException("too weak: " + call.password() + " from " + call.credential("token")));
            }
        };
        broker.start();

        broker.declare("a", 1);

        assertThat(broker.status("a"))
                .contains("the change of the password of the user a", "too weak: *** from ***")
                .doesNotContain(readPassword());
        assertThat(broker.isReady("a")).isFalse();
    }

    @Test
    void aTakenNameIsReportedAndNeitherObjectIsDeleted() {
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .independently(Broker.planQueues(seen))
                .prune(QUEUE);
        broker.start();
        broker.declare("a", 1, "in");
        broker.declare("b", 2, "own");

        broker.declare("b", 2, "in");

        assertThat(broker.status("b")).contains("AlreadyExists", "the creation of the queue in: the name in is taken");
        assertThat(broker.queues.objects()).containsOnlyKeys("in", "own");
        broker.delete("b");
        assertThat(broker.queues.objects()).isEqualTo(Map.of("in", new Queue(1)));
    }

    @Test
    void anOldListingDoesNotDeleteTheObjectOfTheNamesNextOwner() {
        broker.start(system -> system.interval(Duration.ofHours(1)));
        broker.declare("a", 1, "in");
        broker.queues.objects().clear();
        broker.declare("b", 2, "in");

        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects()).containsKey("in");
    }

    @Test
    void aFailedListingDeletesNothingAndKeepsTheStatusAndTheResource() {
        broker.start();
        broker.declare("a", 3, "in");
        broker.failCalls("list");

        broker.declare("a", 3);
        assertThat(broker.status("a")).contains("\"size\":3", "waiting until each user can be listed: 503");
        assertThat(broker.isReady("a")).isFalse();
        broker.delete("a");
        assertThat(broker.queues.objects()).containsKey("in");

        broker.recover();
        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void objectsStayUnlessTheirKindIsPrunedAndAKeptOneIsFoundAgain() {
        broker.reconciler = seen -> Broker.planQueues(seen).prune();
        broker.start(system -> system.keptIf(tenant -> tenant.meta().labels().containsKey("keep")));
        broker.declare("a", 1, "in", "out");
        broker.declare("a", 1, "in");
        broker.failCalls("list");
        broker.delete("a");

        broker.patch("a", "{'metadata':{'labels':{'keep':''}}}");
        assertThat(broker.exists("a")).isFalse();
        broker.recover();
        broker.declare("a", 1, "in");

        assertThat(broker.writes()).containsExactly("create in", "create out");
        assertThat(broker.isReady("a")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionRightAfterACreationLeaksUnlessTheDelayOfListingsIsDeclared(boolean declared) {
        broker.lag = Duration.ofSeconds(20);
        broker.reconciler = Broker::planQueues;
        broker.start(system -> declared ? system.listingDelay(broker.lag) : system);
        broker.cluster.create(TENANT, "a", new Spec("admin", List.of("in"), 1));
        broker.sim.eventually(
                Duration.ofMinutes(1),
                "the queue exists",
                () -> !broker.queues.objects().isEmpty());

        broker.sim.crash();
        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
        assertThat(broker.queues.objects().isEmpty()).isEqualTo(declared);
    }

    @Test
    void aResourceThatHasNeverReachedItsSystemCanBeDeleted() {
        broker.start();
        broker.cluster.create(TENANT, "a", new Spec("typo", List.of("in"), 1));
        broker.settle();
        assertThat(broker.status("a")).contains("the Secret typo does not exist");

        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void pruningWaitsForAnIndependentPartThatHasFailed() {
        broker.reconciler = seen -> Broker.planQueues(seen)
                .independently(part -> part.apply(new V1Secret()
                        .metadata(seen.childMeta(seen.spec().queues().get(0)))))
                .prune(QUEUE);
        broker.start();
        broker.declare("a", 1, "old");

        broker.declare("a", 1, "INVALID");
        assertThat(broker.queues.objects()).containsKey("old");
        broker.declare("a", 1, "new");

        assertThat(broker.queues.objects()).containsOnlyKeys("new");
    }

    @Test
    void aPlanThatHasNotSeenItsNewSecretPrunesNothing() {
        broker.reconciler =
                seen -> (seen.owned(V1Secret.class).isEmpty() ? Plan.<Status>withoutStatus() : Broker.planQueues(seen))
                        .generate(GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                                .password("password"))
                        .prune(QUEUE);
        broker.start(system -> system.keptIf(_ -> true));
        broker.declare("a", 1, "in");
        broker.delete("a");

        broker.declare("a", 1, "in");

        assertThat(broker.writes()).containsExactly("create in");
    }

    @Test
    void aRevertStopsTheDeletions() {
        broker.start(system -> system.callsPerSecond(1));
        broker.declare("a", 1, "x", "y", "z");
        broker.cluster.edit(TENANT, "a", _ -> new Spec("admin", List.of(), 1));
        broker.sim.eventually(
                Duration.ofMinutes(1),
                "a queue is gone",
                () -> broker.queues.objects().size() < 3);

        broker.declare("a", 1, "x", "y", "z");

        assertThat(broker.writes()).endsWith("create z", "delete z", "create z");
    }

    @Test
    void theObjectsOutliveTheCleanupOfAnotherController() {
        broker.extension = operator -> operator.controller(Controller.of(TENANT)
                .cleanup(
                        "example.com/backup",
                        seen -> Plan.<Status>withoutStatus()
                                .waitUntil(seen.spec().size() == 0, "the backup ends"))
                .reconcile("backup", _ -> Plan.withoutStatus()));
        broker.start();
        broker.declare("a", 1, "in");

        broker.delete("a");
        assertThat(broker.queues.objects()).containsKey("in");
        broker.declare("a", 0, "in");

        assertThat(broker.queues.objects()).isEmpty();
        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void twoControllersWithTheSameOwnerKeysAreRefused() {
        Function<String, Controller<?, ?>> controller = name -> Controller.of(TENANT)
                .manages(ExternalSystem.withUniqueKeys(TENANT, "example.com/" + name, Meta::name)
                        .kind(QUEUE, broker.queues))
                .reconcile(name, Broker::planQueues);
        var operator = Operator.named("tenants").controller(controller.apply("one"));

        assertThatThrownBy(() -> operator.controller(controller.apply("two")))
                .hasMessageContaining("put the kind into the key");
    }

    @Test
    void aRefusedUpdateKeepsItsBackoffAlthoughEachListingDiffers() {
        broker.start(system -> system.callsPerSecond(10));
        broker.declare("a", 1, "in");
        broker.fault = (what, _) -> {
            broker.queues.objects().put("in", new Queue(broker.calls.size()));
            if (what.startsWith("update")) {
                throw new ActionRejectedException("Refused", "the queue cannot shrink");
            }
        };

        broker.settle();

        assertThat(Collections.frequency(broker.writes(), "update in")).isBetween(5, 20);
    }

    @Test
    void anEditOfTheCredentialsCausesAListing() {
        broker.start(system -> system.interval(Duration.ofHours(1)));
        broker.declare("a", 1, "in");
        broker.queues.objects().clear();

        broker.cluster.patch(Broker.SECRETS + "/admin", "{\"stringData\":{\"endpoint\":\"next\"}}");
        broker.settle();

        assertThat(broker.queues.objects()).containsKey("in");
    }

    @Test
    void aPlanThatReportsNothingElseEndsReconciled() {
        broker.reconciler = _ -> Plan.<Status>withoutStatus().apply(QUEUE, "in", new Queue(1));
        broker.start();

        broker.declare("a", 1);

        assertThat(broker.status("a")).contains("the last plan was carried out");
    }

    private String readPassword() {
        return new String(
                broker.cluster
                        .get(V1Secret.class, "a-login")
                        .orElseThrow()
                        .getData()
                        .get("password"),
                StandardCharsets.UTF_8);
    }

    @Test
    void aRefusedDeletionInACleanupNamesTheWayOut() {
        broker.start();
        broker.declare("a", 1, "in");
        broker.failCalls("delete");

        broker.delete("a");

        assertThat(broker.status("a")).contains("503", "remove the finalizer example.com/broker");
    }

    @Test
    void aChildIsRepairedAlthoughACreationKeepsFailing() {
        broker.reconciler = seen -> Plan.<Status>withoutStatus()
                .apply(new V1Secret().metadata(seen.childMeta("config")))
                .and(Broker.planQueues(seen));
        broker.failCalls("create");
        broker.start();
        broker.declare("a", 1, "in");
        broker.sim.pass(Duration.ofMinutes(30));
        broker.calls.clear();
        broker.sim.eventually(
                Duration.ofHours(1),
                "the creation is retried",
                () -> !broker.writes().isEmpty());
        broker.sim.pass(Duration.ofSeconds(1));

        broker.cluster.delete(V1Secret.class, "a-config");
        broker.sim.pass(Duration.ofSeconds(15));

        assertThat(broker.cluster.get(V1Secret.class, "a-config")).isPresent();
    }

    @Test
    void anExportThatWasNeverReconciledCanBeDeletedWithoutItsCredentials() {
        broker.reconciler = seen -> Broker.planQueues(seen).remember("seeded", "yes");
        broker.start();
        broker.declare("a", 1, "in");
        JsonObject export = broker.cluster.get(TENANTS + "a").orElseThrow();
        Json.object(export, "metadata").keySet().retainAll(List.of("name", "annotations", "finalizers"));
        broker.delete("a");
        broker.cluster.delete(V1Secret.class, "admin");
        broker.cluster.create(TENANTS.replaceFirst("/$", ""), export.toString());
        broker.settle();
        assertThat(broker.status("a")).contains("Recreated");

        broker.delete("a");

        assertThat(broker.exists("a")).isFalse();
    }

    @Test
    void anAnnotationThatKeepsTheObjectsStopsTheirDeletion() {
        broker.start(system -> system.callsPerSecond(1)
                .keptIf(tenant -> tenant.meta().annotations().containsKey("keep")));
        broker.declare("a", 1, "x", "y", "z");
        broker.cluster.delete(TENANT, "a");
        broker.sim.eventually(
                Duration.ofMinutes(1),
                "a queue is gone",
                () -> broker.queues.objects().size() < 3);

        broker.patch("a", "{'metadata':{'annotations':{'keep':''}}}");

        assertThat(broker.queues.objects()).containsOnlyKeys("x", "y");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anErrorOfAWriteIsReportedWithoutItsPassword(boolean ofLinkage) {
        broker.start();
        broker.declare("a", 1);
        broker.fault = (what, call) -> {
            if (what.startsWith("setPassword")) {
                String text = "Driver for " + call.password();
                throw ofLinkage ? new NoClassDefFoundError(text) : new ServiceConfigurationError(text);
            }
        };

        broker.patch("a", "{'metadata':{'annotations':{'rotate':'1'}}}");

        assertThat(broker.status("a"))
                .contains((ofLinkage ? "NoClassDefFoundError" : "ServiceConfigurationError") + ": Driver for ***");
        assertThat(broker.isReady("a")).isFalse();
    }

    @Test
    void anEncodedCredentialIsRemovedFromAnError() {
        broker.start();
        broker.cluster.patch(Broker.SECRETS + "/admin", "{\"stringData\":{\"key\":\"open sesame!\"}}");
        broker.fault = (_, call) -> {
            throw new UncheckedIOException(new IOException(
                    "400 for /?key=" + URLEncoder.encode(call.credential("key"), StandardCharsets.UTF_8)));
        };

        broker.declare("a", 1);

        assertThat(broker.status("a")).contains("/?key=***").doesNotContain("sesame");
    }

    @Test
    void theLastDeclaredSystemIsCleanedUpFirst() {
        var controller = Controller.of(TENANT)
                .manages(ExternalSystem.withUniqueKeys(TENANT, "example.com/first", Meta::name)
                        .kind(Broker.USER, broker.users))
                .manages(ExternalSystem.withUniqueKeys(TENANT, "example.com/second", Meta::name)
                        .kind(QUEUE, broker.queues))
                .cleanup("example.com/backup", _ -> Plan.withoutStatus());

        assertThat(ValueInternals.declarationsOf(controller.reconcile(Broker::planQueues))
                        .cleanups())
                .extracting(DeclaredCleanup::finalizer)
                .containsExactly("example.com/backup", "example.com/second", "example.com/first");
    }
}

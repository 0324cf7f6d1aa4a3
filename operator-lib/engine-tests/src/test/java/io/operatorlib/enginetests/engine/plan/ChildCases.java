package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pruning, the order of children, generated Secrets, and remembered values. */
interface ChildCases {
    KindRef SECRETS = KindRef.assumed("v1", "Secret");
    KindRef CLAIMS = KindRef.assumed("v1", "PersistentVolumeClaim");

    Workshop shop();

    private static Plan<Status> maps(Observed<Spec, Status> seen, String names) {
        var plan = Plan.of(Status.of(""));
        for (String name : names.split(" ", -1)) {
            plan = plan.apply(new V1ConfigMap().metadata(seen.childMeta(name)));
        }
        return plan;
    }

    private List<String> existing(KindRef kind, String... names) {
        return Stream.of(names)
                .filter(name -> !shop().get(kind, name).isEmpty()
                        && Json.at(shop().get(kind, name), "metadata", "deletionTimestamp") == null)
                .toList();
    }

    @Test
    default void onlyWhatThisControllerHasAppliedForThisResourceIsPruned() {
        shop().start(
                        Controller.of(APP)
                                .owns(V1ConfigMap.class)
                                .reconcile(seen -> maps(seen, text(seen)).prune()),
                        Controller.of(APP)
                                .owns(V1ConfigMap.class)
                                .reconcile(
                                        "second", seen -> maps(seen, "second").prune()));
        shop().declare("a", "x y shared");
        shop().declare("b", "x y");
        shop().await(
                        "the maps",
                        () -> existing(MAPS, "a-shared", "a-second", "b-y").size() == 3);
        String owner = Json.list(shop().get(MAPS, "a-x"), "metadata", "ownerReferences")
                .get(0)
                .toString();
        shop().create(MAPS, "{'metadata':{'name':'a-foreign','ownerReferences':[" + owner + "]}}");
        shop().patch(
                        MAPS,
                        "a-shared",
                        "{'metadata':{'ownerReferences':[" + owner
                                + ",{'apiVersion':'v1','kind':'Pod','name':'p','uid':'u'}]}}");

        shop().declare("a", "x");
        shop().await("a-y is pruned", () -> existing(MAPS, "a-y").isEmpty());

        assertThat(existing(MAPS, "a-x", "a-shared", "a-second", "a-foreign", "b-y"))
                .hasSize(5);
        assertThat(shop().writes("/a-second")).isEqualTo(1);
    }

    @Test
    default void aChildThatLosesItsOwnerJustBeforeItIsPrunedStays() {
        var names = Selection.of(V1ConfigMap.class)
                .transform(String.class, map -> map.getMetadata().getName());
        shop().start(Controller.of(APP)
                .owns(names)
                .reconcile(seen -> maps(seen, text(seen)).prune()));
        shop().declare("a", "x y z");
        shop().beforeWrite("/a-y", () -> shop().patch(MAPS, "a-y", "{'metadata':{'ownerReferences':null}}"));

        shop().declare("a", "x");

        assertThat(existing(MAPS, "a-x", "a-y", "a-z")).containsExactly("a-x", "a-y");
    }

    @Test
    default void claimsArePrunedOnlyIfThePlanNamesTheirKind() {
        var plan = Plan.of(Status.of(""));
        shop().start(Controller.of(APP).owns(V1PersistentVolumeClaim.class).reconcile(seen -> switch (text(seen)) {
            case "claim" -> plan.apply(Resources.persistentVolumeClaim(seen.childMeta("data"), "1Gi", null));
            case "all" -> plan.prune();
            case "maps" -> plan.prune(V1ConfigMap.class);
            default -> plan.prune(V1PersistentVolumeClaim.class);
        }));
        shop().declare("a", "claim");
        shop().declare("a", "all");
        shop().declare("a", "maps");
        assertThat(shop().said("a", "Reconciled")).contains("does not own ConfigMap");
        assertThat(existing(CLAIMS, "a-data")).hasSize(1);

        shop().declare("a", "claims");
        assertThat(existing(CLAIMS, "a-data")).isEmpty();
    }

    @Test
    default void nothingIsPrunedThatWaitsOrIsKeptOrLacksItsReplacement() {
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .reconcile(seen -> maps(seen, text(seen))
                        .waitUntil(text(seen).contains("go"), "the test goes on")
                        .and(maps(seen, "late"))
                        .keep(new V1ConfigMap().metadata(new V1ObjectMeta().name("a-kept")))
                        .prune()));
        shop().declare("a", "kept");
        assertThat(existing(MAPS, "a-late")).isEmpty();
        shop().declare("a", "go");
        shop().declare("a", "INVALID");
        assertThat(existing(MAPS, "a-go")).hasSize(1);
        shop().declare("a", "x");
        assertThat(existing(MAPS, "a-go", "a-kept", "a-late")).hasSize(3);

        shop().declare("a", "go-on");
        assertThat(existing(MAPS, "a-go", "a-kept", "a-late")).containsExactly("a-kept", "a-late");
    }

    @Test
    default void anIndependentFailureStopsOnlyItsOwnStepsAndKeepsTheFinalizer() {
        shop().create(MAPS, "{'metadata':{'name':'a-taken'}}");
        shop().start(Controller.of(APP)
                .owns(V1ConfigMap.class)
                .cleanup(
                        "example.com/f",
                        _ -> Plan.of(Status.of("ending"))
                                .independently(
                                        part -> part.apply(new V1ConfigMap().metadata(new V1ObjectMeta().name("BAD")))))
                .reconcile(seen -> Plan.<Status>withoutStatus()
                        .independently(maps(seen, "INVALID after").remember("done", "yes"))
                        .independently(maps(seen, "taken later"))
                        .and(maps(seen, "main"))));
        shop().declare("a", "");
        assertThat(existing(MAPS, "a-after", "a-later", "a-main")).containsExactly("a-main");
        assertThat(Json.object(shop().get(APPS, "a"), "metadata", "annotations").keySet())
                .isEmpty();
        assertThat(shop().said("a", "Reconciled")).startsWith("False Invalid").contains("a-taken with AlreadyExists");

        // the first failure alone would be retried only after ten minutes
        shop().client.delete(MAPS, shop().key("a-taken"), DeleteOptions.DEFAULT);
        shop().await("the retry", () -> !existing(MAPS, "a-later").isEmpty());

        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().await("the failure", () -> shop().said("a", "Reconciled").contains("BAD"));
        assertThat(existing(MAPS, "a-main")).hasSize(1);
        assertThat(shop().get(APPS, "a").toString()).contains("example.com/f");
    }

    private void generateKeysOfTheSpec() {
        shop().start(Controller.of(APP).owns(V1Secret.class).reconcile(seen -> {
            var secret = GeneratedSecret.of(
                    new V1Secret().metadata(seen.ownedMeta("login")).putStringDataItem("user", "u"));
            for (String key : text(seen).split(" ", -1)) {
                secret = secret.password(key);
            }
            var plan = Plan.of(Status.of(""));
            if (text(seen).equals("retire")) {
                return seen.owned(V1Secret.class, "login").map(plan::delete).orElse(plan);
            }
            return (text(seen).equals("off") ? plan : plan.generate(secret)).prune();
        }));
    }

    private String value(String key) {
        return new String(
                Base64.getDecoder().decode(Json.text(shop().get(SECRETS, "login"), "data", key)),
                StandardCharsets.UTF_8);
    }

    @Test
    default void aValueIsGeneratedOnceUntilAUserAsksForANewOne() {
        generateKeysOfTheSpec();
        shop().declare("a", "one");
        String first = value("one");
        shop().declare("a", "off");
        shop().declare("a", "one two");
        shop().declare("b", "one");
        assertThat(value("one")).isEqualTo(first).matches("[A-Za-z0-9]{32}");
        assertThat(value("two")).hasSize(32).isNotEqualTo(first);
        assertThat(value("user")).isEqualTo("u");
        assertThat(shop().said("b", "Reconciled")).contains("belongs to App a");
        shop().declare("b", "off");

        shop().patch(SECRETS, "login", "{'data':{'two':null}}");
        shop().awaitOutcome("False SecretLost");
        shop().client.delete(SECRETS, shop().key("login"), DeleteOptions.DEFAULT);
        shop().await("the loss", () -> shop().said("a", "Reconciled").contains("has been deleted"));
        assertThat(existing(SECRETS, "login")).isEmpty();

        String annotation = shop().said("a", "Reconciled").replaceAll(".*annotation (\\S+) .*", "$1");
        shop().patch(APPS, "a", "{'metadata':{'annotations':{'" + annotation + "':null}}}");
        shop().awaitOutcome("True");
        assertThat(value("one")).hasSize(32).isNotEqualTo(first);
    }

    @Test
    default void aSecretThatAPlanHasDeletedCanBeGeneratedAgain() {
        generateKeysOfTheSpec();
        shop().declare("a", "one");
        String first = value("one");
        shop().declare("a", "retire");
        shop().declare("a", "one");
        assertThat(value("one")).hasSize(32).isNotEqualTo(first);
    }

    @Test
    default void aSecretOfTheUserIsUsedAndNotChanged() {
        generateKeysOfTheSpec();
        shop().beforeWrite(
                        "/secrets",
                        () -> shop().create(SECRETS, "{'metadata':{'name':'login'},'stringData':{'one':'mine'}}"));
        shop().submit("a", "one");
        shop().awaitOutcome("True");
        shop().declare("a", "one two");

        assertThat(shop().said("a", "Reconciled")).contains("add the keys [two]");
        assertThat(value("one")).isEqualTo("mine");
        assertThat(shop().writes("/login")).isZero();
    }

    @Test
    default void aRememberedValueOutlastsAppliesOfTheUserUntilItIsForgotten() {
        shop().start(Controller.of(APP).reconcile(seen -> {
            String first = seen.remembered("first").orElse(text(seen));
            var plan = Plan.of(Status.of(first));
            return text(seen).isEmpty() ? plan.forget("first") : plan.remember("first", first);
        }));
        shop().declare("a", "one");
        shop().declare("a", "two");
        assertThat(Json.text(shop().get(APPS, "a"), "status", "phase")).isEqualTo("one");
        shop().declare("a", "");
        shop().declare("a", "three");
        assertThat(Json.text(shop().get(APPS, "a"), "status", "phase")).isEqualTo("three");
        assertThat(shop().writes("/apps/a")).isEqualTo(3);
    }
}

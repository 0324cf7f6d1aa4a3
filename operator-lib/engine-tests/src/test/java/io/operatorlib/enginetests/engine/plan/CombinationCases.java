package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.ChildCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.MAPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pruning and rotations beside restores and typos. */
interface CombinationCases {
    Workshop shop();

    private static Plan<Status> empty() {
        return Plan.of(Status.of(""));
    }

    private static V1ConfigMap child(Observed<?, ?> seen, String name) {
        return new V1ConfigMap().metadata(seen.childMeta(name));
    }

    private static GeneratedSecret labelled(Observed<Spec, ?> seen) {
        return GeneratedSecret.of(
                        new V1Secret().metadata(seen.childMeta("login").putLabelsItem("text", text(seen))))
                .password("password");
    }

    private static Controller<Spec, Status> owning(Reconciler<Spec, Status> reconciler) {
        return Controller.of(APP)
                .owns(V1Secret.class)
                .owns(V1ConfigMap.class)
                .owns(V1Deployment.class)
                .reconcile(reconciler);
    }

    private String readPassword() {
        return Json.text(shop().get(SECRETS, "a-login"), "data", "password");
    }

    private void stopAndRestore() {
        shop().stop();
        for (KindRef kind : List.of(SECRETS, MAPS, APPS)) {
            for (String name : List.of("a", "a-login", "a-first", "a-data")) {
                JsonObject saved = shop().get(kind, name);
                if (!saved.isEmpty()) {
                    shop().client.delete(kind, shop().key(name), DeleteOptions.DEFAULT);
                    shop().restore(kind, saved, shop().namespace, true);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a-login", "a-first", "a-data"})
    default void afterARestoreNothingIsPrunedBeforeTheReconcilerHasSeenIt(String needed) {
        var controller = owning(seen -> {
            boolean wanted = text(seen).equals("new")
                    || seen.owned(V1Secret.class, needed).isPresent()
                    || seen.owned(V1ConfigMap.class, needed).isPresent();
            var plan = empty().generate(labelled(seen)).apply(child(seen, "first"));
            return (wanted ? plan.apply(child(seen, "data")) : plan).prune();
        });
        shop().start(controller);
        shop().declare("a", "new");
        shop().declare("a", "running");
        stopAndRestore();
        String restored = Json.uid(shop().get(MAPS, "a-data"));

        shop().start(controller);

        shop().awaitOutcome("True");
        assertThat(Json.uid(shop().get(MAPS, "a-data"))).isNotEmpty().isEqualTo(restored);
    }

    @Test
    default void nothingIsPrunedForASecretThatAUserHasJustPutBack() {
        shop().start(owning(seen -> empty().generate(labelled(seen))
                .and(seen.owned(V1Secret.class).isEmpty() ? empty() : empty().apply(child(seen, "data")))
                .prune()));
        shop().declare("a", "1");
        shop().declare("a", "2");
        String before = Json.uid(shop().get(MAPS, "a-data"));
        shop().client.delete(SECRETS, shop().key("a-login"), DeleteOptions.DEFAULT);
        shop().awaitOutcome("False SecretLost");

        shop().create(SECRETS, "{'metadata':{'name':'a-login'},'data':{'password':'eA=='}}");

        shop().awaitOutcome("True");
        assertThat(Json.uid(shop().get(MAPS, "a-data"))).isNotEmpty().isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aRestoredSecretIsRotatedOnlyByTheNextRequest(boolean retained) {
        var controller = owning(seen ->
                empty().generate((retained ? labelled(seen).retained() : labelled(seen)).rotatedPer(text(seen))));
        shop().start(controller);
        shop().declare("a", "1");
        String first = readPassword();
        stopAndRestore();
        shop().start(controller);
        shop().awaitOutcome("True");
        assertThat(readPassword()).isEqualTo(first);

        shop().declare("a", "2");

        shop().awaitOutcome("True");
        assertThat(readPassword()).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    default void aRotationChangesNothingIfTheNewSecretWouldBeRefused() {
        shop().start(owning(seen -> empty().generate(labelled(seen).rotatedPer(text(seen)))));
        shop().declare("a", "1");
        String first = readPassword();

        shop().declare("a", "no label");

        shop().awaitOutcome("False Invalid");
        assertThat(readPassword()).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Invalid_Name", "unserved"})
    default void aFailureInAGroupPrunesNothingAndItsRevertCleansUp(String mistake) {
        var unserved = Kind.of("absent.example.com", "v1", "Monitor", Spec.class, Status.class);
        shop().start(owning(seen -> {
            var plan = empty().generate(labelled(seen))
                    .apply(Workshop.deployment(seen, new V1Container().image("app")))
                    .apply(new V1Secret().metadata(seen.childMeta("login")).putStringDataItem("user", text(seen)))
                    .apply(new V1ConfigMap().metadata(seen.ownedMeta(text(seen))))
                    .apply(child(seen, text(seen).equals(mistake) ? "beside" : "kept"));
            return (text(seen).equals("unserved")
                            ? plan.apply(unserved.object(seen.childMeta("monitor"), seen.spec()))
                            : plan)
                    .together()
                    .prune();
        }));
        shop().declare("a", "one");
        shop().awaitOutcome("True");
        String password = readPassword();
        String kept = Json.uid(shop().get(MAPS, "a-kept"));

        shop().declare("a", mistake);
        shop().awaitOutcome("False");
        assertThat(shop().get(MAPS, "a-beside").keySet()).isNotEmpty();

        shop().declare("a", "one");
        shop().awaitOutcome("True");
        shop().await(
                        "the other map is pruned",
                        () -> shop().get(MAPS, "a-beside").isEmpty());
        assertThat(Json.uid(shop().get(MAPS, "a-kept"))).isNotEmpty().isEqualTo(kept);
        assertThat(readPassword()).isNotEmpty().isEqualTo(password);
    }
}

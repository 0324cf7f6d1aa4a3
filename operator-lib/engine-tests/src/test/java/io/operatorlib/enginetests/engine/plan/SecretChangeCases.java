package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.ChildCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.CleanupCases.FINALIZER;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps that patch or delete the Secret of a {@code generate} step, which the operator has made or a user has supplied. */
interface SecretChangeCases {
    Workshop shop();

    private static GeneratedSecret named(Observed<?, ?> seen, String name) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.childMeta(name))).password("password");
    }

    private static Plan<Status> deleteAllBut(Observed<?, ?> seen, String name) {
        return seen.owned(V1Secret.class).stream()
                .filter(secret -> !name.equals(secret.getMetadata().getName()))
                .map(Plan.<Status>withoutStatus()::delete)
                .reduce(Plan.of(Status.of("")), Plan::and);
    }

    private void manageSecrets(Reconciler<Spec, Status> reconciler) {
        shop().start(Controller.of(APP).owns(V1Secret.class).reconcile(reconciler));
    }

    private void supplyLogin() {
        shop().create(SECRETS, "{'metadata':{'name':'a-login'},'data':{'password':'eA=='}}");
    }

    private String readLogin() {
        return Json.text(shop().get(SECRETS, "a-login"), "data", "password");
    }

    @Test
    default void aPlanThatDeletesFormerSecretsSparesTheSuppliedOne() {
        supplyLogin();
        manageSecrets(seen -> deleteAllBut(seen, "a-" + text(seen))
                .generate(named(seen, text(seen)).retained()));

        for (String name : List.of("login", "second", "third")) {
            shop().declare("a", name);
        }

        shop().awaitOutcome("True");
        assertThat(readLogin()).isEqualTo("eA==");
        assertThat(shop().get(SECRETS, "a-second").keySet()).isEmpty();
        assertThat(shop().said("a", "Remembered"))
                .contains("secret.a-third", "/a-third=")
                .doesNotContain("secret.a-login", "/a-login=");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    default void aCleanupThatWaitsUntilItsSecretsAreGoneEndsAndSparesTheSuppliedOne(boolean stillGenerates) {
        supplyLogin();
        Reconciler<Spec, Status> generate =
                seen -> Plan.of(Status.of("")).generate(named(seen, "login").retained());
        shop().start(Controller.of(APP).owns(V1Secret.class).reconcile(generate).cleanup(FINALIZER, seen -> {
            var cleanup =
                    stillGenerates ? generate.reconcile(seen).and(deleteAllBut(seen, "")) : deleteAllBut(seen, "");
            return cleanup.waitUntil(seen.owned(V1Secret.class).isEmpty(), "the Secrets are gone");
        }));
        shop().declare("a", "");

        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);

        shop().await("the deletion", () -> shop().get(APPS, "a").isEmpty());
        assertThat(readLogin()).isEqualTo("eA==");
    }

    @Test
    default void aSuppliedSecretIsNotRotated() {
        supplyLogin();
        manageSecrets(
                seen -> Plan.of(Status.of("")).generate(named(seen, "login").rotatedPer(text(seen))));

        for (String round : List.of("1", "2", "3")) {
            shop().declare("a", round);
        }

        assertThat(readLogin()).isEqualTo("eA==");
        shop().awaitOutcome("False SecretProtected");
    }

    private void patchPasswordWithTheText() {
        manageSecrets(seen -> {
            var plan = Plan.of(Status.of("")).generate(named(seen, "login"));
            return seen.owned(V1Secret.class, "a-login")
                    .filter(_ -> !text(seen).isEmpty())
                    .map(login -> plan.patch(login, Map.of("data", Map.of("password", text(seen)))))
                    .orElse(plan);
        });
        shop().declare("a", "");
    }

    @Test
    default void aPatchChangesAGeneratedValue() {
        patchPasswordWithTheText();

        for (String chosen : List.of("eQ==", "eg==")) {
            shop().declare("a", chosen);
            assertThat(readLogin()).isEqualTo(chosen);
        }
        shop().awaitOutcome("True");
    }

    @Test
    default void aPatchOfASuppliedValueIsRefused() {
        supplyLogin();
        patchPasswordWithTheText();

        shop().declare("a", "eQ==");

        shop().awaitOutcome("False SecretProtected");
        assertThat(readLogin()).isEqualTo("eA==");
    }
}

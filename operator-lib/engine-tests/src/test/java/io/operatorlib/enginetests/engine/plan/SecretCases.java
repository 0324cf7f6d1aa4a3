package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.ChildCases.CLAIMS;
import static io.operatorlib.enginetests.engine.plan.ChildCases.SECRETS;
import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.APPS;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Resources;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.plan.Workshop.Spec;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Generated Secrets beside other steps, other owners and earlier volumes. */
interface SecretCases {
    Workshop shop();

    private static V1Secret login(Observed<?, ?> seen) {
        return new V1Secret().metadata(seen.childMeta("login").putLabelsItem("app", "a"));
    }

    private static GeneratedSecret password(Observed<?, ?> seen) {
        return GeneratedSecret.of(login(seen)).password("password");
    }

    /** A plan whose status has the resource version of the observed Secret. */
    private static Plan<Status> report(Observed<?, ?> seen) {
        return Plan.of(Status.of(seen.owned(V1Secret.class, "a-login")
                .map(live -> live.getMetadata().getResourceVersion())
                .orElse("none")));
    }

    private static Controller<Spec, Status> secretOwner(Reconciler<Spec, Status> reconciler) {
        return Controller.of(APP).owns(V1Secret.class).owns(V1StatefulSet.class).reconcile(reconciler);
    }

    private void operate(Reconciler<Spec, Status> reconciler) {
        shop().start(secretOwner(reconciler));
    }

    private JsonObject stored() {
        return shop().get(SECRETS, "a-login");
    }

    private String storedPassword() {
        return Json.text(stored(), "data", "password");
    }

    private void awaitOutcome(String start) {
        shop().await(start, () -> shop().said("a", "Reconciled").startsWith(start));
    }

    private void awaitObserved() {
        shop().await(
                        "the reconciler sees the Secret",
                        () -> Json.text(shop().get(APPS, "a"), "status", "phase")
                                .equals(Json.resourceVersion(stored())));
    }

    @Test
    default void secretValuesSurviveAppliesAndPruning() {
        operate(seen -> switch (text(seen)) {
            case "generate" -> report(seen).generate(password(seen));
            case "label" -> report(seen).apply(login(seen));
            case "overwrite" -> report(seen).apply(login(seen).putStringDataItem("password", "x"));
            default -> report(seen).prune();
        });
        shop().declare("a", "generate");
        String first = storedPassword();
        for (String step : List.of("label", "prune", "overwrite")) {
            shop().declare("a", step);
            assertThat(storedPassword()).as(step).isEqualTo(first);
            awaitOutcome(List.of("label", "prune").contains(step) ? "True" : "False SecretProtected");
        }
    }

    @Test
    default void secretValueThatWasAppliedStaysWhenItBecomesGenerated() {
        operate(seen -> text(seen).equals("old")
                ? report(seen).apply(login(seen).putStringDataItem("password", "x"))
                : report(seen).apply(login(seen)).generate(password(seen)));
        shop().declare("a", "old");
        shop().declare("a", "new");
        awaitOutcome("True");
        assertThat(storedPassword()).isEqualTo("eA==");
    }

    @Test
    default void secretThatAPlanCopiesWithItsAnnotationsFollowsTheOriginal() {
        operate(seen -> seen.owned(V1Secret.class, "a-login")
                .map(live -> report(seen)
                        .apply(new V1Secret()
                                .metadata(seen.childMeta("copy")
                                        .annotations(live.getMetadata().getAnnotations()))
                                .data(live.getData())))
                .orElse(report(seen))
                .generate(password(seen)));
        shop().declare("a", "");
        awaitObserved();
        shop().patch(SECRETS, "a-login", "{'data':{'password':'eQ=='}}");
        awaitObserved();
        assertThat(Json.text(shop().get(SECRETS, "a-copy"), "data", "password")).isEqualTo("eQ==");
    }

    private static GeneratedSecret varying(Observed<Spec, Status> seen) {
        var secret = login(seen).putStringDataItem("user", text(seen)).putStringDataItem(text(seen), "1");
        secret.getMetadata().putLabelsItem(text(seen), "1");
        return GeneratedSecret.of(secret).password("password");
    }

    @Test
    default void secretFollowsItsTemplate() {

        operate(seen -> report(seen).generate(varying(seen)));
        shop().declare("a", "x");
        String first = storedPassword();
        shop().patch(SECRETS, "a-login", "{'metadata':{'labels':{'mine':'1'}}}");
        shop().declare("a", "y");
        assertThat(Json.object(stored(), "metadata", "labels").keySet()).containsOnly("app", "mine", "y");
        assertThat(Json.object(stored(), "data").keySet()).containsOnly("password", "user", "y");
        assertThat(Json.text(stored(), "data", "user")).isEqualTo("eQ==");
        assertThat(storedPassword()).isEqualTo(first);
    }

    @Test
    default void secretThatIsRetainedLosesItsOwnerAndServesTheNextResource() {
        operate(seen -> report(seen)
                .generate(
                        text(seen).equals("owned")
                                ? password(seen)
                                : password(seen).retained())
                .apply(login(seen)));
        shop().declare("a", "owned");
        String first = storedPassword();
        shop().declare("a", "retained");
        assertThat(Json.list(stored(), "metadata", "ownerReferences")).isEmpty();
        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().declare("a", "retained");
        awaitObserved();
        awaitOutcome("True");
        assertThat(storedPassword()).isEqualTo(first);
    }

    @Test
    default void secretFromABackupIsAdopted() {
        shop().client
                .create(
                        SECRETS,
                        shop().namespace,
                        Workshop.json("{'metadata':{'name':'a-login'},'data':{'password':'eA=='}}"),
                        "apps");
        operate(seen -> report(seen).generate(password(seen)));
        shop().declare("a", "");
        awaitObserved();
        assertThat(Json.list(stored(), "metadata", "ownerReferences")).hasSize(1);
        assertThat(storedPassword()).isEqualTo("eA==");
    }

    @Test
    default void secretOfAnotherControllerIsObservedWithItsChanges() {
        shop().create(
                        SECRETS,
                        "{'metadata':{'name':'a-login','ownerReferences':[{'apiVersion':'example.com/v1','kind':'Vault',"
                                + "'name':'v','uid':'u','controller':true}]},'data':{'password':'eA=='}}");
        operate(seen -> report(seen).generate(password(seen)));
        shop().declare("a", "");
        awaitObserved();
        shop().patch(SECRETS, "a-login", "{'data':{'password':'eQ=='}}");
        awaitObserved();
        assertThat(shop().writes("/a-login")).isZero();
    }

    @Test
    default void secretOfAUserIsObservedWithoutTheSelectedLabel() {
        shop().create(SECRETS, "{'metadata':{'name':'a-login'},'data':{'password':'eA=='}}");
        shop().start(Controller.of(APP)
                .owns(Selection.of(V1Secret.class).withLabel("app", "a"))
                .reconcile(seen -> report(seen).generate(password(seen))));
        shop().declare("a", "");
        awaitObserved();
        assertThat(shop().writes("/a-login")).isZero();
    }

    @Test
    default void secretThatAPlanHasDeletedIsGeneratedAgainOnlyAfterItsFinalizer() {
        operate(seen -> text(seen).equals("retire")
                ? seen.owned(V1Secret.class, "a-login")
                        .map(report(seen)::delete)
                        .orElse(report(seen))
                : report(seen).generate(password(seen)));
        shop().declare("a", "1");
        String first = storedPassword();
        shop().patch(SECRETS, "a-login", "{'metadata':{'finalizers':['example.com/f']}}");
        shop().declare("a", "retire");
        shop().declare("a", "2");
        awaitOutcome("False SecretTerminating");
        shop().patch(SECRETS, "a-login", "{'metadata':{'finalizers':null}}");
        awaitOutcome("True");
        assertThat(storedPassword()).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    default void secretThatIsRenewableIsGeneratedAgainAfterItsDeletion() {
        operate(seen -> report(seen).generate(password(seen).renewable()));
        shop().declare("a", "");
        String first = storedPassword();
        shop().client.delete(SECRETS, shop().key("a-login"), DeleteOptions.DEFAULT);
        awaitObserved();
        assertThat(storedPassword()).isNotEmpty().isNotEqualTo(first);
    }

    private void operateBesideAnEarlierClaim() {
        shop().start(prepareEarlierClaim(seen -> password(seen).retained()));
    }

    /** Creates a claim, and returns a controller whose database would mount the claim. */
    private Controller<Spec, Status> prepareEarlierClaim(Function<Observed<?, ?>, GeneratedSecret> secret) {
        shop().create(
                        CLAIMS,
                        "{'metadata':{'name':'data-a-db-0','labels':{'app':'a'}},"
                                + "'spec':{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}}");
        return secretOwner(seen -> {
            var container = new V1Container()
                    .name("db")
                    .image("db:1")
                    .addEnvFromItem(new V1EnvFromSource().secretRef(new V1SecretEnvSource().name("a-login")));
            var set = Resources.statefulSet(
                    seen.childMeta("db"),
                    Map.of("app", "a"),
                    1,
                    new V1PodTemplateSpec().spec(new V1PodSpec().addContainersItem(container)));
            set.getSpec()
                    .addVolumeClaimTemplatesItem(
                            Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null));
            return switch (text(seen)) {
                case "before" -> report(seen).generate(secret.apply(seen)).apply(set);
                case "retained" ->
                    report(seen)
                            .generate(password(seen).retained())
                            .and(
                                    seen.owned(V1Secret.class).isEmpty()
                                            ? report(seen)
                                            : report(seen).apply(set));
                case "other" -> report(seen).generate(secret.apply(seen)).apply(set.metadata(seen.childMeta("cache")));
                case "after" -> report(seen).apply(set).generate(secret.apply(seen));
                default ->
                    seen.owned(V1Secret.class).isEmpty()
                            ? report(seen).generate(secret.apply(seen))
                            : report(seen).apply(set);
            };
        });
    }

    @Test
    default void secretWithNewValuesReachesAnEarlierVolumeOnlyIfAUserAcceptsThat() {
        operateBesideAnEarlierClaim();
        for (String order : List.of("before", "after", "alone")) {
            assertThat(storedPassword()).isEmpty();
            shop().declare("a", order);
            awaitOutcome("False SecretLost");
            assertThat(shop().writes("/a-db")).isZero();
        }
        shop().patch(
                        APPS,
                        "a",
                        "{'metadata':{'annotations':{'operatorlib.io/accept-volumes':'"
                                + Json.uid(shop().get(APPS, "a")) + "'}}}");
        awaitOutcome("True");
    }

    @Test
    default void secretThatAnEarlierVolumeHoldsBackDoesNotBlockTheDeletion() {
        shop().start(prepareEarlierClaim(seen -> password(seen).retained())
                .cleanup(CleanupCases.FINALIZER, SecretCases::report));
        shop().declare("a", "before");
        awaitOutcome("False SecretLost");
        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().await("the deletion", () -> shop().get(APPS, "a").isEmpty());
        assertThat(storedPassword()).isEmpty();
        assertThat(shop().writes("/a-db")).isZero();
    }

    @Test
    default void secretIsGeneratedIfClaimsCannotBeRead() {
        shop().forbid("persistentvolumeclaims");
        operateBesideAnEarlierClaim();
        shop().declare("a", "before");
        awaitOutcome("True");
        assertThat(storedPassword()).isNotEmpty();
    }

    @Test
    default void secretIsRotatedOnceBesideAnUnrelatedFailure() {
        operate(seen -> {
            String round = text(seen).substring(0, 1);
            var other = new V1Secret().metadata(seen.childMeta(text(seen)));
            var plan = report(seen).independently(report(seen).apply(other));
            return plan.generate(password(seen).rotatedPer(round));
        });
        shop().declare("a", "1");
        String first = storedPassword();
        shop().declare("a", "2-TYPO");
        String second = storedPassword();
        shop().declare("a", "2");
        awaitOutcome("True");
        assertThat(storedPassword()).isNotEmpty().isNotEqualTo(first).isEqualTo(second);
    }

    @Test
    default void secretWithNewValuesStaysAwayFromAnEarlierVolumeAfterARecreation() {
        operateBesideAnEarlierClaim();
        shop().declare("a", "retained");
        awaitOutcome("False SecretLost");

        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().declare("a", "retained");

        awaitOutcome("False SecretLost");
        assertThat(shop().writes("/a-db")).isZero();
    }

    @Test
    default void secretThatAUserHasCorrectedServesAnEarlierVolumeFromThenOn() {
        var sets = KindRef.assumed("apps/v1", "StatefulSet");
        operateBesideAnEarlierClaim();
        shop().declare("a", "retained");
        awaitOutcome("False SecretLost");
        shop().patch(SECRETS, "a-login", "{'data':{'password':'eA=='}}");
        awaitOutcome("True");

        JsonObject saved = stored();
        shop().client.delete(APPS, shop().key("a"), DeleteOptions.DEFAULT);
        shop().client.delete(sets, shop().key("a-db"), DeleteOptions.DEFAULT);
        shop().client.delete(SECRETS, shop().key("a-login"), DeleteOptions.DEFAULT);
        shop().restore(SECRETS, saved, shop().namespace, false);
        shop().declare("a", "retained");

        shop().await("the database", () -> !shop().get(sets, "a-db").isEmpty());
    }

    @Test
    default void secretIsRotatedOnceWhileALaterPartWaits() {
        operate(seen -> {
            String round = text(seen).substring(0, 1);
            return report(seen)
                    .generate(password(seen).rotatedPer(round))
                    .waitUntil(text(seen).equals(round), "it is time")
                    .apply(new V1Secret().metadata(seen.childMeta(round)));
        });
        var passwords = new HashSet<String>();

        for (String text : List.of("1", "2 waits", "2 still waits", "2", "1", "2")) {
            shop().declare("a", text);
            passwords.add(storedPassword());
        }

        awaitOutcome("True");
        assertThat(passwords).as("the first password, and three rotations").hasSize(4);
    }

    @Test
    default void secretOfOneWorkloadStaysAwayFromTheEarlierVolumeOfAnother() {
        operateBesideAnEarlierClaim();
        shop().declare("a", "other");
        awaitOutcome("True");

        shop().declare("a", "before");

        awaitOutcome("False SecretLost");
    }
}

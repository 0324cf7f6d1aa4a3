package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.plan.Workshop.APP;
import static io.operatorlib.enginetests.engine.plan.Workshop.json;
import static io.operatorlib.enginetests.engine.plan.Workshop.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.operatorlib.Controller;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.enginetests.engine.plan.Workshop.Status;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The dry run of a creation. */
interface DryRunCases {
    Workshop shop();

    /** Tries a pod with the text as a label, and then remembers the text. Returns the failures that the reconciler sees. */
    default List<Outcome.Failed> startTryingPods() {
        var failures = new CopyOnWriteArrayList<Outcome.Failed>();
        shop().start(Controller.of(APP).owns(V1Pod.class).reconcile(seen -> {
            if (seen.lastOutcome() instanceof Outcome.Failed failed) {
                failures.add(failed);
            }
            var pod = new V1Pod()
                    .metadata(seen.childMeta("pod").putLabelsItem("tried", text(seen)))
                    .spec(new V1PodSpec()
                            .addContainersItem(new V1Container().name("app").image("app")));
            var plan = Plan.of(Status.of(""));
            return (text(seen).equals("within-quota") ? plan.dryRunWithinQuota(pod) : plan.dryRun(pod))
                    .remember("accepted", text(seen));
        }));
        return failures;
    }

    default void createPredecessor() {
        shop().create(
                        KindRef.assumed("v1", "Pod"),
                        "{'metadata':{'name':'a-pod'},'spec':{'containers':[{'name':'app','image':'app'}]}}");
    }

    @Test
    default void aDryRunStoresNothingAndIsValidatedAlthoughTheNameIsTaken() {
        List<Outcome.Failed> failures = startTryingPods();
        shop().declare("a", "free");
        shop().awaitOutcome("True");
        assertThat(shop().get(KindRef.assumed("v1", "Pod"), "a-pod").keySet()).isEmpty();
        createPredecessor();
        shop().declare("a", "taken");
        shop().awaitOutcome("True");

        shop().declare("a", "no label");
        shop().declare("a", "no label either");

        assertThat(Json.object(shop().get(Workshop.APPS, "a"), "metadata", "annotations")
                        .toString())
                .contains("taken")
                .doesNotContain("no label");
        assertThat(failures)
                .anyMatch(failed -> failed.dryRun()
                        && failed.refused()
                        && failed.creates("Pod")
                        && failed.concerns("Pod", "a-pod")
                        && failed.cause() == Outcome.Cause.INVALID);
    }

    @Test
    default void aDryRunPassesAdmissionAlthoughTheNameIsTaken() {
        createPredecessor();
        shop().client
                .create(
                        KindRef.assumed("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"),
                        "",
                        json("""
                {'metadata':{'name':'guard'},'webhooks':[{'name':'guard.example.com','sideEffects':'None',
                'admissionReviewVersions':['v1'],'objectSelector':{'matchLabels':{'tried':'guarded'}},
                'clientConfig':{'service':{'namespace':'default','name':'missing'}},
                'rules':[{'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['pods']}]}]}
                """),
                        "user");
        startTryingPods();

        assertThat(tryUntilRefused("guarded")).contains("guard.example.com");
    }

    /** Admission learns of its configuration through a cache, so the first attempts may pass. */
    default String tryUntilRefused(String text) {
        for (int i = 0; i < 200 && !shop().said("a", "Reconciled").startsWith("False"); i++) {
            shop().declare("a", "other");
            shop().declare("a", text);
        }
        return shop().said("a", "Reconciled");
    }
}

package io.operatorlib.enginetests.formats;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** The operator that wrote {@code stored/0.3.0/ledgers.yaml}. It uses each record that the release 0.3.0 added. */
final class LedgerOperator {
    record Spec(String schema, String rotate, boolean refuse, boolean hold) {}

    record Status(boolean migrated) {}

    record Tell(String what) implements ExternalAction {}

    static final Kind<Spec, Status> LEDGER = Kind.of("example.com", "v1", "Ledger", Spec.class, Status.class);

    private LedgerOperator() {}

    static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password");
        var token = GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("token")))
                .password("token");
        var migration =
                Rollout.of(seen, job(seen, "migration")).oncePer(seen.spec().schema());
        return Plan.of(new Status(migration.complete()))
                .generate(login.retained().rotatedPer(seen.spec().rotate()))
                .generate(token)
                .applyAndWait(migration)
                .runOnce(
                        "announced",
                        seen.spec().schema(),
                        new Tell("schema " + seen.spec().schema()))
                .prune()
                .condition(Rollout.allReady(migration));
    }

    static Plan<Status> close(Observed<Spec, Status> seen) {
        return Plan.<Status>withoutStatus()
                .applyAndWait(Rollout.of(seen, job(seen, "last-backup")))
                .apply(job(seen, "notice"))
                .runOnce("closed", "yes", new Tell("closed"))
                .waitUntil(!seen.spec().hold(), "spec.hold is false");
    }

    static V1Job job(Observed<Spec, Status> seen, String name) {
        var container =
                new V1Container().name("work").image("localhost/etcd:v3.6.16").command(List.of("etcd", "--version"));
        var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(container);
        return new V1Job()
                .metadata(seen.childMeta(name))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
    }

    static Operator create(Consumer<String> actions) {
        return Operator.named("ledger-operator")
                .crd(Crd.hub(LEDGER))
                .controller(Controller.of(LEDGER)
                        .owns(V1Secret.class)
                        .owns(V1Job.class)
                        .handles(Tell.class, (tell, seen, _) -> {
                            if (seen.spec().refuse()) {
                                throw new IOException("spec.refuse is set");
                            }
                            actions.accept(seen.meta().name() + ": " + tell.what());
                        })
                        .cleanup("example.com/ledger", LedgerOperator::close)
                        .reconcile("ledger", LedgerOperator::reconcile));
    }
}

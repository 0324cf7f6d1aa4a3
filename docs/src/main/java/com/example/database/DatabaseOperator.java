package com.example.database;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Defaults;
import io.operatorlib.ExternalAction;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Keeps a database with a password on a shared server outside Kubernetes, and backs the database up before it is dropped. */
final class DatabaseOperator {
    record DatabaseSpec(String backupUrl, @Default("true") boolean dropOnDelete) {}

    record DatabaseStatus(String name) {}

    /** The database server. Each call is safe to repeat, and dropping a missing database succeeds. */
    interface Server {
        /** Creates the database unless it exists, and sets its password. */
        void provision(String database, String password, Duration timeout) throws IOException;

        void drop(String database, Duration timeout) throws IOException;
    }

    record Provision() implements ExternalAction {}

    record Drop() implements ExternalAction {}

    static final Kind<DatabaseSpec, DatabaseStatus> DATABASE =
            Kind.of("example.com", "v1", "Database", DatabaseSpec.class, DatabaseStatus.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private DatabaseOperator() {}

    static Operator operator(Server server) {
        var controller = Controller.of(DATABASE)
                .owns(V1Secret.class)
                .owns(V1Job.class)
                .handles(
                        Provision.class,
                        (action, seen, call) -> server.provision(name(seen), password(seen), call.timeout(TIMEOUT)))
                .handles(Drop.class, (action, seen, call) -> server.drop(name(seen), call.timeout(TIMEOUT)))
                // region conditional-cleanup
                .cleanup("example.com/database", database -> database.spec().dropOnDelete(), DatabaseOperator::drop)
                // endregion
                .reconcile(DatabaseOperator::reconcile);
        return Operator.named("database-operator")
                .defaults(Defaults.V0_4)
                .crd(Crd.hub(DATABASE))
                .controller(controller);
    }

    // region rotation
    static Plan<DatabaseStatus> reconcile(Observed<DatabaseSpec, DatabaseStatus> seen) {
        var login = GeneratedSecret.of(new V1Secret().metadata(seen.childMeta("login")))
                .password("password")
                .retained()
                .rotatedPer(seen.meta().annotations().getOrDefault("example.com/rotate", ""));
        var secrets = seen.owned(V1Secret.class);
        return Plan.of(new DatabaseStatus(name(seen)))
                .generate(login)
                .waitUntil(!secrets.isEmpty(), "the password exists")
                .runOnce("provisioned", Resources.contentHash(secrets), new Provision())
                .condition(Condition.ready(true, "Provisioned", "the server accepts the password"));
    }
    // endregion

    // region last-backup
    static Plan<DatabaseStatus> drop(Observed<DatabaseSpec, DatabaseStatus> seen) {
        Plan<DatabaseStatus> plan = Plan.withoutStatus();
        if (seen.remembered("provisioned").isPresent()) {
            plan = plan.applyAndWait(Rollout.of(seen, lastBackup(seen))).run(new Drop());
        }
        for (V1Secret login : seen.owned(V1Secret.class)) {
            plan = plan.delete(login);
        }
        return plan;
    }
    // endregion

    private static V1Job lastBackup(Observed<DatabaseSpec, ?> seen) {
        String login = Objects.requireNonNull(seen.childMeta("login").getName());
        var dump = new V1Container()
                .name("dump")
                .image("database-tools:1")
                .args(List.of("dump", name(seen), seen.spec().backupUrl()))
                .addEnvItem(Pods.envFromSecret("PASSWORD", login, "password"));
        var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(dump);
        return new V1Job()
                .metadata(seen.childMeta("last-backup"))
                .spec(new V1JobSpec().backoffLimit(1).template(new V1PodTemplateSpec().spec(pod)));
    }

    private static String name(Observed<?, ?> seen) {
        return seen.meta().namespace() + "_" + seen.meta().name();
    }

    private static String password(Observed<?, ?> seen) {
        var data = Objects.requireNonNull(seen.owned(V1Secret.class).get(0).getData());
        return new String(data.get("password"), StandardCharsets.UTF_8);
    }
}

package com.example.database;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Pods;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.MinLength;
import io.operatorlib.crd.Minimum;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a database and its user on a PostgreSQL server outside Kubernetes, and can back the database up before it is dropped.
 *
 * <p>Before the last backup, the cleanup applies the database once more, to make sure that it accepts connections. The Secret with the
 * password is retained, because a user can choose to keep the database. The cleanup deletes it in its last step.
 *
 * <h2>If an administrator has renamed the database</h2>
 *
 * <p>The operator does not find a renamed database, so it neither backs it up nor drops it. The deletion of the resource then waits,
 * because PostgreSQL refuses to drop the role that owns the database. The condition {@code Reconciled} names the database.
 *
 * <p>To end the deletion, drop the database yourself. If you want to keep it, connect to it as a superuser, and give it and its tables to
 * another role with {@code REASSIGN OWNED}. If you rename it back, the library reports {@code ObjectUnknown} and leaves it alone, because
 * the cleanup has ended without a backup.
 */
final class DatabaseOperator {
    /** @param server the name of a Secret with the keys {@code url}, {@code user} and {@code password} of an administrator */
    record DatabaseSpec(
            @MinLength(1) String server,
            @MinLength(1) @Nullable String user,
            @Default("10") @Minimum(0) int connections,
            @Nullable String backupUrl,
            @Default("true") boolean dropOnDelete) {}

    record DatabaseStatus(String name, @Nullable Long oid) {}

    // region external-kinds
    /** A user is a member of a group. A group has an empty string there, and cannot log in. */
    record Role(String memberOf, int connections) {}

    /** The server chooses the OID. */
    record Catalog(String owner, boolean open, long oid) {}

    static final ExternalKind<Role> ROLE =
            ExternalKind.of("role", Role.class).holdsNoData().continuesAfterRefusedDeletion();
    static final ExternalKind<Catalog> CATALOG = ExternalKind.of("database", Catalog.class)
            .comparing(each -> List.of(each.owner(), each.open()))
            .holdsData()
            .identifiedBy(Catalog::oid);
    // endregion

    static final Kind<DatabaseSpec, DatabaseStatus> DATABASE =
            Kind.of("example.com", "v1", "Database", DatabaseSpec.class, DatabaseStatus.class);

    private DatabaseOperator() {}

    static Operator operator(ExternalClient<Role> roles, ExternalClient<Catalog> catalogs) {
        // region external-system
        var postgres = ExternalSystem.of(
                        DATABASE, "example.com/postgres", (cluster, meta) -> cluster + "/databases/" + meta.key())
                .credentials(database -> database.spec().server())
                .kind(ROLE, roles)
                .kind(CATALOG, catalogs)
                .keptIf(database -> !database.spec().dropOnDelete())
                .deadline(Duration.ofMinutes(1))
                .callsPerSecond(10);
        // endregion
        var controller = Controller.of(DATABASE)
                .owns(V1Secret.class)
                .owns(V1Job.class)
                .manages(postgres)
                // region conditional-cleanup
                .cleanup("example.com/database", database -> database.spec().dropOnDelete(), DatabaseOperator::backUp)
                // endregion
                .reconcile(DatabaseOperator::reconcile);
        return Operator.named("database-operator").crd(Crd.hub(DATABASE)).controller(controller);
    }

    // region external-plan
    static Plan<DatabaseStatus> reconcile(Observed<DatabaseSpec, DatabaseStatus> seen) {
        String name = name(seen);
        Long oid = CATALOG.find(seen, name).map(Catalog::oid).orElse(null);
        var member = new Role(name, seen.spec().connections());

        return Plan.of(new DatabaseStatus(name, oid))
                .generate(login(seen))
                .apply(ROLE, name, new Role("", 0))
                .applyWithPassword(ROLE, user(seen), member, loginName(seen), "password")
                .apply(CATALOG, name, new Catalog(name, true, 0))
                .prune(ROLE)
                .condition(Condition.ready(true, "Provisioned", "the database and its user exist"));
    }
    // endregion

    // region rotation
    private static GeneratedSecret login(Observed<?, ?> seen) {
        return GeneratedSecret.of(new V1Secret().metadata(seen.ownedMeta(loginName(seen))))
                .password("password")
                .retained()
                .rotatedPer(seen.meta().annotations().getOrDefault("example.com/rotate", ""));
    }
    // endregion

    // region last-backup
    static Plan<DatabaseStatus> backUp(Observed<DatabaseSpec, DatabaseStatus> seen) {
        Plan<DatabaseStatus> plan = Plan.withoutStatus();
        String url = seen.spec().backupUrl();
        if (url != null && CATALOG.find(seen, name(seen)).isPresent()) {
            plan = plan.apply(CATALOG, name(seen), new Catalog(name(seen), true, 0))
                    .applyAndWait(Rollout.of(seen, lastBackup(seen, url)));
        }
        for (V1Secret login : seen.owned(V1Secret.class)) {
            plan = plan.delete(login);
        }
        return plan;
    }
    // endregion

    private static V1Job lastBackup(Observed<DatabaseSpec, ?> seen, String url) {
        var dump = new V1Container()
                .name("dump")
                .image("database-tools:1")
                .args(List.of("dump", name(seen), user(seen), url))
                .addEnvItem(Pods.envFromSecret("PASSWORD", loginName(seen), "password"));
        var pod = new V1PodSpec().restartPolicy("Never").addContainersItem(dump);
        return new V1Job()
                .metadata(seen.childMeta("last-backup"))
                .spec(new V1JobSpec().backoffLimit(1).template(new V1PodTemplateSpec().spec(pod)));
    }

    private static String name(Observed<?, ?> seen) {
        return seen.meta().namespace() + "_" + seen.meta().name();
    }

    private static String user(Observed<DatabaseSpec, ?> seen) {
        return Objects.requireNonNullElse(seen.spec().user(), name(seen) + "_user");
    }

    private static String loginName(Observed<?, ?> seen) {
        return Objects.requireNonNull(seen.childMeta("login").getName());
    }
}

package io.operatorlib.etcd.internal.security;

import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.rollout.Rollout;
import io.operatorlib.etcd.internal.cluster.secrets.ClusterTls;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.secrets.Passwords;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.steps.NextSteps;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Adds the steps and the condition for {@code spec.authentication} to those of a cluster. Changes of members come first. */
public final class UserSteps {
    private static final String CONDITION = "Authenticated";

    /** In these states no member is being changed. So TLS that is declared in the same edit protects the passwords. */
    private static final Set<Reason> MAY_CHANGE = EnumSet.of(
            Reason.ALL_SERVING,
            Reason.POD_LEAVING,
            Reason.MEMBER_SILENT,
            Reason.NOT_OBSERVED,
            Reason.MEMBER_COMPLAINS,
            Reason.SNAPSHOT_PENDING);

    /** A user that is created while some members run etcd 3.4 and others 3.5 never reaches all of them. */
    private static final int OLDEST_MINOR = 5;

    private final Observed<ClusterSpec, ClusterStatus> seen;
    private final AuthSpec auth;
    private final NextSteps next;

    private UserSteps(Observed<ClusterSpec, ClusterStatus> seen, AuthSpec auth, NextSteps next) {
        this.seen = seen;
        this.auth = auth;
        this.next = next;
    }

    /** @param next what the cluster needs without its users */
    public static NextSteps with(Observed<ClusterSpec, ClusterStatus> seen, NextSteps next) {
        var auth = seen.spec().authentication();
        return auth == null || next.reason() == Reason.ASKING ? next : new UserSteps(seen, auth, next).steps();
    }

    private NextSteps steps() {
        var problem = UserChanges.problem(seen.spec(), auth).or(this::tooOld);
        if (problem.isPresent()) {
            return refused(Reason.SPEC_INVALID, problem.get());
        }
        if (seen.externalState(Membership.class).known().isEmpty()) {
            return unknown("etcd does not answer");
        }
        var secrets = ClusterTls.named(seen);
        var users = Users.of(seen);
        for (ExternalState<?> state : List.of(secrets, users)) {
            if (state instanceof ExternalState.Unknown<?> unknown) {
                return unknown.pending()
                        ? NextSteps.waiting(Plan.withoutStatus(), Reason.ASKING, unknown.reason())
                        : unknown(unknown.reason());
            }
        }
        return changed(
                secrets.known().orElseThrow().passwords(),
                users.known().orElseThrow().state());
    }

    private Optional<String> tooOld() {
        return next.record()
                .flatMap(record -> record.rollouts().minor())
                .filter(minor -> minor < OLDEST_MINOR)
                .map(minor -> "spec.authentication needs etcd 3.5 or later: raise spec.version");
    }

    private NextSteps changed(Passwords passwords, EtcdAuth.State state) {
        var own = OperatorUser.find(seen);
        if (own.isEmpty()) {
            return changing("creating the operator's user", plan -> plan.generate(OperatorUser.secret(seen)));
        }
        var changes = ChangeUsers.first(UserChanges.of(seen.spec(), passwords, own.get(), state));
        if (!changes.isEmpty()) {
            String summary = UserChanges.summary(changes);
            return changing(summary, plan -> plan.run(new ChangeUsers(summary)).event("UsersChanged", summary));
        }
        if (!passwords.problems().isEmpty()) {
            return refused(
                    Reason.SECRET_INVALID,
                    String.join("; ", passwords.problems()) + ". Authentication stays "
                            + (state.enabled() ? "on" : "off"));
        }
        return next.withPlan(next.plan()
                .condition(
                        state.enabled()
                                ? Condition.of(
                                        CONDITION,
                                        true,
                                        "UsersRequired",
                                        "clients need a user, and the users match the spec")
                                : Condition.of(
                                        CONDITION,
                                        false,
                                        "AnonymousAccepted",
                                        "the users match the spec, and clients need none")));
    }

    private NextSteps changing(String what, UnaryOperator<Plan<ClusterStatus>> steps) {
        boolean restarts = next.rollout().filter(Rollout::isUnderWay).isPresent();
        boolean now = MAY_CHANGE.contains(next.reason()) && !restarts;
        var plan = next.plan()
                .condition(Condition.of(
                        CONDITION,
                        false,
                        Reason.CHANGING.code(),
                        now ? what : "waiting for the members (see Ready) before " + what));
        return next.withPlan(now ? steps.apply(plan) : plan).unfinished(what);
    }

    private NextSteps unknown(String why) {
        String text = "the users have not been read: " + why;
        return next.withPlan(next.plan().condition(Condition.unknown(CONDITION, "NotRead", text)))
                .unfinished(text);
    }

    private NextSteps refused(Reason reason, String why) {
        return next.withPlan(next.plan()
                .condition(Condition.of(CONDITION, false, reason.code(), why))
                .warningEvent(reason.code(), why));
    }
}

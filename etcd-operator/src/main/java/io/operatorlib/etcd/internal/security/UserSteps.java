package io.operatorlib.etcd.internal.security;

import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Plan;
import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.secrets.Passwords;
import io.operatorlib.etcd.internal.cluster.secrets.TokenKey;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import io.operatorlib.etcd.internal.cluster.view.ClusterView;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps and the condition for {@code spec.authentication}, as a function of the view. They need a quorum and disturb no
 * member, so they do not wait for changes of the membership.
 *
 * @param gap why the declared users or authentication are not in force; empty if they are
 */
public record UserSteps(State state, Plan<ClusterStatus> plan, Optional<String> gap) {
    private static final String CONDITION = "Authenticated";

    /** A user that is created while some members run etcd 3.4 and others 3.5 never reaches all of them. */
    private static final int OLDEST_MINOR = 5;

    /** How the users in etcd compare with the spec. */
    public enum State {
        /** They match, or the spec declares none. */
        MATCHING,
        /** A poll is under way, and its end causes a reconcile. There is nothing to report until then. */
        PENDING,
        /** They cannot be read. */
        UNKNOWN,
        /** They are being changed. */
        CHANGING,
        /** The changes wait for TLS, or for the end of a pause. */
        WAITING,
        /** The user has to correct the spec or a Secret. */
        REFUSED
    }

    /** What to do for the users now. */
    public static UserSteps of(ClusterView view) {
        var users = decide(view);

        var plan = view.spec().isPaused()
                ? users.plan
                : ClientAdmission.recordClients(view, users.state == State.REFUSED)
                        .and(users.plan);
        return new UserSteps(users.state, plan, users.gap);
    }

    /** Which declared security setting (TLS, users, authentication) is not in force, and why; empty if all are. */
    public static Optional<String> notInForce(ClusterView view) {
        var users = decide(view)
                .gap
                .map(why -> "spec.authentication: " + why
                        + (ClientAdmission.isClosed(view)
                                ? ". The Service " + Addresses.clientService(view.meta())
                                        + " admits no clients meanwhile"
                                : ""));
        return Stream.concat(EncryptionReport.notInForce(view).stream(), users.stream())
                .reduce((one, other) -> one + "; " + other);
    }

    /** Tells whether the operator has done all that it can do for the users now. */
    boolean isSettled() {
        return state == State.MATCHING || state == State.WAITING || state == State.REFUSED;
    }

    private static UserSteps decide(ClusterView view) {
        var auth = view.spec().authentication();
        if (auth == null) {
            return new UserSteps(State.MATCHING, Plan.withoutStatus(), Optional.empty());
        }
        var problem = UserChanges.problem(view.spec(), auth).or(() -> tooOld(view));
        if (problem.isPresent()) {
            return refuse(Reason.SPEC_INVALID, problem.get(), false);
        }
        if (view.findMembership()
                .filter(known -> known.clusterId() == view.clusterId())
                .isEmpty()) {
            return unread(State.UNKNOWN, "etcd does not answer");
        }
        var secrets = view.namedSecrets();
        var users = Users.of(view.seen());
        for (ExternalState<?> polled : List.of(secrets, users)) {
            if (polled instanceof ExternalState.Unknown<?> unknown) {
                return unread(unknown.pending() ? State.PENDING : State.UNKNOWN, unknown.reason());
            }
        }
        return compare(
                view,
                auth,
                secrets.known().orElseThrow().passwords(),
                users.known().orElseThrow().state());
    }

    /** The seed members' version decides until the cluster version is recorded, which needs an answer from every member. */
    private static Optional<String> tooOld(ClusterView view) {
        return view.findRecord()
                .filter(record -> record.rollouts()
                        .minor()
                        .map(minor -> minor < OLDEST_MINOR)
                        .orElseGet(() -> record.template().isBefore(OLDEST_MINOR)))
                .map(_ -> "spec.authentication needs etcd 3.5 or later: raise spec.version");
    }

    private static UserSteps compare(ClusterView view, AuthSpec auth, Passwords passwords, EtcdAuth.State found) {
        var plan = Plan.<ClusterStatus>withoutStatus();
        var own = OperatorUser.find(view.seen());
        if (own.isEmpty()) {
            return change(view, "creating the operator's user", plan.generate(OperatorUser.secret(view.seen())));
        }
        var changes = ChangeUsers.first(UserChanges.of(view.spec(), passwords, own.get(), found));
        if (!changes.isEmpty()) {
            String summary = UserChanges.summary(changes);
            return changes.stream().anyMatch(EtcdAuth.SetPassword.class::isInstance)
                            && EncryptionReport.awaitsEncryption(view)
                    ? report(State.WAITING, "waiting for TLS, which protects the passwords, before " + summary, plan)
                    : change(view, summary, plan.run(new ChangeUsers(summary)).event("UsersChanged", summary));
        }
        String root =
                passwords.bySecret().get(Objects.requireNonNull(view.spec().userSecret()));
        var keySteps =
                root == null || view.spec().isPaused() ? plan : TokenKey.followRootPassword(plan, view.seen(), root);
        var settled = reportSettled(auth, passwords, found);
        return new UserSteps(settled.state, settled.plan.and(keySteps), settled.gap);
    }

    /** Nothing is left to change in etcd. */
    private static UserSteps reportSettled(AuthSpec auth, Passwords passwords, EtcdAuth.State found) {
        if (!passwords.problems().isEmpty()) {
            // a user that exists keeps its password
            boolean inForce = found.enabled() == auth.enabled()
                    && auth.declared().stream().allMatch(user -> found.users().containsKey(user.name()));
            return refuse(
                    Reason.SECRET_INVALID,
                    String.join("; ", passwords.problems()) + ". Authentication stays "
                            + (found.enabled() ? "on" : "off"),
                    inForce);
        }
        var condition = found.enabled()
                ? Condition.of(CONDITION, true, "UsersRequired", "clients need a user, and the users match the spec")
                : Condition.of(
                        CONDITION, false, "AnonymousAccepted", "the users match the spec, and clients need none");
        return new UserSteps(
                State.MATCHING, Plan.<ClusterStatus>withoutStatus().condition(condition), Optional.empty());
    }

    private static UserSteps change(ClusterView view, String what, Plan<ClusterStatus> steps) {
        return view.spec().isPaused()
                ? report(State.WAITING, "waiting for the end of spec.paused before " + what, Plan.withoutStatus())
                : report(State.CHANGING, what, steps);
    }

    private static UserSteps report(State state, String what, Plan<ClusterStatus> steps) {
        return new UserSteps(
                state,
                steps.condition(Condition.of(CONDITION, false, Reason.CHANGING.code(), what)),
                Optional.of(what));
    }

    private static UserSteps unread(State state, String why) {
        String text = "the users have not been read: " + why;
        return new UserSteps(
                state,
                Plan.<ClusterStatus>withoutStatus().condition(Condition.unknown(CONDITION, "NotRead", text)),
                Optional.of(text));
    }

    private static UserSteps refuse(Reason reason, String why, boolean inForce) {
        var plan = Plan.<ClusterStatus>withoutStatus()
                .condition(Condition.of(CONDITION, false, reason.code(), why))
                .warningEvent(reason.code(), why);
        return new UserSteps(State.REFUSED, plan, inForce ? Optional.empty() : Optional.of(why));
    }
}

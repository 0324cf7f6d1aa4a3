package io.operatorlib.testing.chaos;

import com.google.common.collect.Maps;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ControllerOptions;
import io.operatorlib.ExternalAction;
import io.operatorlib.ExternalState;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.function.Supplier;

/** An operator that keeps several things for each resource in an external system: a quota, and a grant for each role. */
record Accounts(Bug bug, Map<String, String> server, SimPorts ports) {
    enum Bug {
        NONE,
        NEVER_REVOKES,
        IGNORES_NEW_QUOTA,
        CHILD_IS_ONLY_CREATED,
        LEAVES_QUOTA,
        REMOVES_BY_PREFIX,
        TRUSTS_STATUS,
        IGNORES_CHANGED_VALUES,
        READY_WITHOUT_ANSWER,
        FAILURE_STAYS,
        SWALLOWS_FAILURES,
        /** No bug: the operator asks a person instead of repairing a loss. */
        REPORTS_LOSS,
        /** No bug: all accounts share the definition of a role, so it is never removed. */
        DEFINES_ROLES
    }

    record Spec(List<String> roles, int quota) {}

    record Status(String synced) {}

    /** @param revision counts all writes, so an answer never repeats */
    record Account(Map<String, String> settings, int revision) {}

    record Sync(Map<String, String> wanted) implements ExternalAction {}

    static final Kind<Spec, Status> ACCOUNT = Kind.of("example.com", "v1", "Account", Spec.class, Status.class);

    /** It has no edit and no expectation, so the checks are on their own. */
    static ChaosScenario<SimCluster> scenario(Bug bug) {
        return ChaosScenario.ofFixture(
                        "accounts",
                        sim -> {
                            var server = new TreeMap<String, String>();
                            return SimCluster.running(sim, ports -> new Accounts(bug, server, ports).operator());
                        },
                        cluster -> cluster)
                .given(ACCOUNT, "app", new Spec(List.of("read"), 100))
                .quietFor(Duration.ofMinutes(2));
    }

    private Operator operator() {
        var options = ControllerOptions.of(ACCOUNT);
        return Operator.named("accounts")
                .crd(Crd.hub(ACCOUNT))
                .controller(Controller.of(ACCOUNT)
                        .owns(V1ConfigMap.class)
                        .polls(Account.class, Duration.ofMinutes(20), this::read)
                        .handles(Sync.class, (sync, seen, _) -> sync(seen, sync.wanted()))
                        .cleanup(
                                "example.com/account",
                                _ -> Plan.<Status>withoutStatus().run(new Sync(Map.of())))
                        .reconcile(this::reconcile))
                // otherwise the library withdraws Ready after a failed poll
                .options(bug == Bug.READY_WITHOUT_ANSWER ? options.expectsFailedPolls() : options);
    }

    private Plan<Status> reconcile(Observed<Spec, Status> seen) {
        Plan<Status> none = Plan.withoutStatus();
        if (seen.spec().quota() < 0) {
            return none.condition(Condition.ready(false, "NegativeQuota", ""));
        }
        if (seen.externalState(Account.class) instanceof ExternalState.Unknown<Account> unknown) {
            return unknown.pending()
                    ? none
                    : none.condition(Condition.ready(bug == Bug.READY_WITHOUT_ANSWER, "NoAnswer", ""));
        }
        Map<String, String> actual =
                seen.externalState(Account.class).known().orElseThrow().settings();
        String quota = String.valueOf(seen.spec().quota());
        var wanted = new TreeMap<>(bug == Bug.NEVER_REVOKES ? actual : Map.of());
        seen.spec().roles().forEach(role -> wanted.put(role, "granted"));
        wanted.put("quota", bug == Bug.IGNORES_NEW_QUOTA ? actual.getOrDefault("quota", quota) : quota);
        var status = new Status(seen.spec().toString());
        boolean wasSynced = status.equals(seen.resource().status());
        boolean skips = switch (bug) {
            case TRUSTS_STATUS -> true;
            case IGNORES_CHANGED_VALUES -> wanted.keySet().equals(actual.keySet());
            case FAILURE_STAYS -> wanted.equals(actual);
            default -> false;
        };
        if (wasSynced && skips) {
            return none;
        }
        if (!wanted.equals(actual)) {
            var differs = none.condition(Condition.ready(false, "Differs", ""));
            return wasSynced && bug == Bug.REPORTS_LOSS ? differs : differs.run(new Sync(wanted));
        }
        var plan = Plan.of(status).condition(Condition.ready(true, "Synced", ""));
        return bug == Bug.CHILD_IS_ONLY_CREATED
                        && !seen.owned(V1ConfigMap.class).isEmpty()
                ? plan
                : plan.apply(
                        new V1ConfigMap().metadata(seen.childMeta("client")).putDataItem("quota", quota));
    }

    private static String name(Observed<Spec, Status> seen) {
        return seen.meta().namespace() + "." + seen.meta().name();
    }

    private Account read(Observed<Spec, Status> seen) {
        try {
            return get(seen);
        } catch (NoSuchElementException _) {
            return new Account(Map.of(), 0);
        }
    }

    private Account get(Observed<Spec, Status> seen) {
        String prefix = name(seen) + "/";
        return ports.call("get " + name(seen), () -> {
            var settings = new TreeMap<String, String>();
            Maps.filterKeys(server, key -> key.startsWith(prefix))
                    .forEach((key, value) -> settings.put(key.substring(prefix.length()), value));
            if (settings.isEmpty() && bug != Bug.SWALLOWS_FAILURES) {
                throw new NoSuchElementException("not found");
            }
            return new Account(settings, server.getOrDefault("log", "").length());
        });
    }

    private void sync(Observed<Spec, Status> seen, Map<String, String> wanted) {
        String name = name(seen);
        for (String role : seen.spec().roles()) {
            if (bug == Bug.DEFINES_ROLES && !ports.call("get role " + role, () -> server.containsKey(role))) {
                write("define " + role, () -> server.put(role, "defined"));
            }
        }
        if (bug == Bug.REMOVES_BY_PREFIX && wanted.isEmpty()) {
            write("remove " + name, () -> server.keySet().removeIf(key -> key.startsWith(name)));
        }
        for (String key : read(seen).settings().keySet()) {
            if (!wanted.containsKey(key) && !(bug == Bug.LEAVES_QUOTA && key.equals("quota"))) {
                write("remove " + key + " of " + name, () -> server.remove(name + "/" + key));
            }
        }
        wanted.forEach((key, value) -> write("set " + key + " of " + name, () -> server.put(name + "/" + key, value)));
    }

    private void write(String what, Supplier<?> change) {
        try {
            var _ = ports.effect(what, change, () -> new UncheckedIOException(new IOException("no reply")));
            server.merge("log", "w", String::concat);
        } catch (UncheckedIOException e) {
            if (bug != Bug.SWALLOWS_FAILURES) {
                throw e;
            }
        }
    }
}

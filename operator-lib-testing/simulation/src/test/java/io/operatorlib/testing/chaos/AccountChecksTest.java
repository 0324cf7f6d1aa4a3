package io.operatorlib.testing.chaos;

import static io.operatorlib.testing.chaos.ChecksTest.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.LargeOnly;

/** Bugs of an operator for database accounts that hide behind a part which is right. */
@LargeOnly
class AccountChecksTest {
    enum Bug {
        NONE,
        FAILS_FOR_MISSING_ACCOUNT,
        CLEANUP_BYPASSES,
        POLL_BYPASSES,
        SENDS_PASSWORD_ONCE,
        GIVES_UP_WITHOUT_SECRET
    }

    record Spec(String secret) {}

    record Status(boolean gaveUp) {}

    record Presence(boolean exists) {}

    record Put(String user) implements ExternalAction {}

    record Drop(String user) implements ExternalAction {}

    /** The password is within a longer text, and is hidden from the name of the call. */
    @SuppressWarnings("ArrayRecordComponent") // a form in which clients take passwords
    record Statement(byte[] text) {
        static Statement of(String password) {
            return new Statement(("PASSWORD '" + password + "'").getBytes(UTF_8));
        }

        @Override
        public String toString() {
            return "a statement";
        }
    }

    interface Database {
        boolean exists(String user);

        boolean accepts(String user, Statement login);

        void put(String user, Statement statement);

        boolean drop(String user);
    }

    private record StandIn(Set<String> users) implements Database {
        @Override
        public boolean exists(String user) {
            return users.contains(user);
        }

        @Override
        public boolean accepts(String user, Statement login) {
            return exists(user);
        }

        @Override
        public void put(String user, Statement statement) {
            users.add(user);
        }

        @Override
        public boolean drop(String user) {
            return users.remove(user);
        }
    }

    private static final Kind<Spec, Status> ACCOUNT = Kind.of("example.com", "v1", "Account", Spec.class, Status.class);

    private static Optional<String> findPassword(Observed<Spec, Status> seen) {
        return seen.watched(V1Secret.class).stream()
                .findFirst()
                .map(secret -> new String(secret.getData().get("password"), UTF_8).strip());
    }

    private static Plan<Status> reconcile(Bug bug, Observed<Spec, Status> seen) {
        Optional<String> password = findPassword(seen);
        if (password.isEmpty() || seen.status().filter(Status::gaveUp).isPresent()) {
            return Plan.of(new Status(
                            bug == Bug.GIVES_UP_WITHOUT_SECRET && seen.meta().generation() > 1))
                    .condition(Condition.ready(false, "NoSecret", seen.spec().secret() + " is missing"));
        }
        String version = bug == Bug.SENDS_PASSWORD_ONCE
                ? "1"
                : String.valueOf(password.get().hashCode());
        return Plan.of(new Status(false))
                .runOnce("password", version, new Put(seen.meta().name()))
                .condition(Condition.ready(true, "Exists", "the account exists"));
    }

    private static Presence poll(Database database, Observed<Spec, Status> seen) {
        String user = seen.meta().name();
        return new Presence(database.exists(user)
                && database.accepts(user, Statement.of(findPassword(seen).orElse(""))));
    }

    private static Controller<Spec, Status> controller(Bug bug, Database simulated, Database direct) {
        return Controller.of(ACCOUNT)
                .referencesLocal(
                        V1Secret.class, account -> Set.of(account.spec().secret()))
                .polls(
                        Presence.class,
                        Duration.ofMinutes(1),
                        seen -> poll(bug == Bug.POLL_BYPASSES ? direct : simulated, seen))
                .handles(Put.class, (put, seen, _) -> {
                    var _ = simulated.exists(put.user()); // a read that is not one of a poll
                    simulated.put(put.user(), Statement.of(findPassword(seen).orElseThrow()));
                })
                .handles(Drop.class, (drop, _, _) -> {
                    boolean existed = (bug == Bug.CLEANUP_BYPASSES ? direct : simulated).drop(drop.user());
                    if (!existed && bug == Bug.FAILS_FOR_MISSING_ACCOUNT) {
                        throw new IOException("there is no such account");
                    }
                })
                .cleanup(
                        "example.com/account",
                        seen -> Plan.<Status>withoutStatus()
                                .run(new Drop(seen.meta().name())))
                .reconcile(seen -> reconcile(bug, seen));
    }

    private static SimCluster start(Sim sim, Bug bug) {
        var direct = new StandIn(new HashSet<>());
        return SimCluster.running(
                sim,
                ports -> Operator.named("accounts")
                        .crd(Crd.hub(ACCOUNT))
                        .controller(controller(bug, ports.proxy(Database.class, direct, "exists", "accepts"), direct)));
    }

    private static ChaosScenario<SimCluster> scenario(Bug bug) {
        return ChaosScenario.ofFixture("account", sim -> start(sim, bug), cluster -> cluster)
                .given("{apiVersion: v1, kind: Secret, metadata: {name: first}, stringData: {password: \"apple\\n\"}}")
                .given("{apiVersion: v1, kind: Secret, metadata: {name: second}, stringData: {password: berry}}")
                .given(ACCOUNT, "a", new Spec("first"))
                .edit("another Secret", ACCOUNT, "a", _ -> new Spec("second"))
                .eventually("it is ready", cluster -> cluster.isReady(ACCOUNT, "a"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            earlyDeletions | FAILS_FOR_MISSING_ACCOUNT | deleted before any external write has succeeded
            outages        | CLEANUP_BYPASSES          | the action Drop makes no call through SimPorts
            outages        | POLL_BYPASSES             | polls make no call through SimPorts
            sentSecrets    | SENDS_PASSWORD_ONCE       | secrets default/first has a new value, and no external write sends it
            lateReferences | GIVES_UP_WITHOUT_SECRET   | secrets default/second is created after the edit
            """)
    void theBugIsFound(String check, Bug bug, String cause) {
        assertThatThrownBy(() -> run(check, scenario(bug))).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"earlyDeletions", "outages", "sentSecrets", "lateReferences"})
    void theCorrectOperatorPasses(String check) {
        assertThatNoException().isThrownBy(() -> run(check, scenario(Bug.NONE)));
    }

    @Test
    void oneActionCanBeExemptFromOutages() {
        var scenario = scenario(Bug.CLEANUP_BYPASSES);

        assertThatThrownBy(() -> run("outages", scenario))
                .hasMessageContaining("scenario.exempt(\"outages\", \"Drop\", reason)");
        assertThatNoException().isThrownBy(() -> run("outages", scenario.exempt("outages", "Drop", "intended")));
    }
}

package compatibility.generated;

import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.Controller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The calls of {@link Controller} that give a reconciler its inputs. Many name the same Secret, so that a pair of them interacts. */
final class Declarations {
    /** A user's Secret, whose password changes after the creation of the resource. */
    static final String LOGIN = "login";

    /** Each phase has two polls. */
    static final Duration INTERVAL = Duration.ofSeconds(25);

    record Polled(int version) {}

    record Unreliable() {}

    record Read(List<String> passwords) {}

    private Declarations() {}

    static void addTo(Vocabulary words) {
        words.declarations.put("+polls", run -> {
            run.controller = run.controller.polls(
                    Polled.class, INTERVAL, seen -> new Polled(seen.spec().version()));
            run.showState("polled", Polled.class);
        });
        words.declarations.put("+failing-poll", run -> {
            run.controller = run.controller.polls(Unreliable.class, INTERVAL, seen -> {
                if (App.isEdited(seen)) {
                    throw new IOException("the external system is down");
                }
                return new Unreliable();
            });
            run.showState("unreliable", Unreliable.class);
        });
        words.declarations.put("+reads", run -> {
            supplyLogin(run);
            run.controller = run.controller.reads(
                    V1Secret.class,
                    Read.class,
                    (seen, secrets) -> new Read(listPasswords(secrets.apply(LOGIN).stream())));
            run.showState("read", Read.class);
        });
        words.declarations.put("+watches", run -> {
            for (String name : List.of("a", "unrelated")) {
                run.incidents.add(
                        () -> run.create(ProgramRun.CORE + "serviceaccounts", "{'metadata':{'name':'" + name + "'}}"));
            }
            run.controller = run.controller.watches(
                    V1ServiceAccount.class,
                    (app, account) ->
                            app.meta().name().equals(account.getMetadata().getName()));
            run.show("watched", seen -> seen.watched(V1ServiceAccount.class).size());
        });
        words.declarations.put("+constructor", run -> run.lastCall = Declarations::copy);
    }

    static void supplyLogin(ProgramRun run) {
        String secrets = ProgramRun.CORE + "secrets";
        if (run.cluster.get(secrets + "/" + LOGIN).isEmpty()) {
            run.create(secrets, "{'metadata':{'name':'" + LOGIN + "'},'stringData':{'password':'first'}}");
            run.incidents.add(
                    () -> run.cluster.patch(secrets + "/" + LOGIN, "{\"stringData\":{\"password\":\"second\"}}"));
        }
    }

    static List<String> listPasswords(Stream<V1Secret> secrets) {
        return secrets.map(secret -> new String(secret.getData().get("password"), StandardCharsets.UTF_8))
                .toList();
    }

    private static <S, T> Controller<S, T> copy(Controller<S, T> original) {
        return new Controller<>(
                original.kind(),
                original.owned(),
                original.watched(),
                original.observations(),
                original.performers(),
                original.finalizers(),
                original.gauges(),
                original.workers(),
                original.deadline(),
                original.reconciler());
    }
}

package compatibility.generated;

import static compatibility.generated.App.EMPTY;
import static compatibility.generated.Declarations.LOGIN;

import compatibility.generated.App.Call;
import compatibility.generated.App.Spec;
import compatibility.generated.App.Status;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.operatorlib.ClaimMark;
import io.operatorlib.CommandResult;
import io.operatorlib.Defaults;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The calls that the release 0.4.0 added. A comparison with an earlier release leaves this file out, by its name. */
final class Since_0_4_0 implements Consumer<Vocabulary> {
    record Account(int quota) {}

    record Printed(String output, String log) {}

    private static final ExternalKind<Account> ACCOUNT = ExternalKind.of("account", Account.class);

    @Override
    public void accept(Vocabulary words) {
        words.parts.put(
                "marked-job",
                seen -> applyClaim(seen)
                        .applyAndWait(Rollout.of(seen, Parts.job(seen))
                                .onceOn(
                                        readMark(seen, "import"),
                                        "" + seen.spec().version())));
        words.parts.put(
                "marked-action",
                seen -> applyClaim(seen)
                        .runOnceOn(readMark(seen, "index"), "" + seen.spec().version(), new Call("index", true)));
        Consumer<ProgramRun> ownClaims = run -> run.controller = run.controller.owns(V1PersistentVolumeClaim.class);
        words.prerequisites.put("marked-job", ownClaims);
        words.prerequisites.put("marked-action", ownClaims);
        words.parts.put("accounts", Since_0_4_0::applyAccounts);
        words.prerequisites.put("accounts", run -> run.controller = run.controller.manages(buildSystem(run)));

        words.declarations.put("+manages", Since_0_4_0::manageWithSecrets);
        words.declarations.put("+polls-pods", Since_0_4_0::pollPod);
        words.declarations.put("+needs-secret", Since_0_4_0::needSecret);
        words.declarations.put("+expects-failed-polls", run -> run.options = run.options.expectsFailedPolls());
        words.needDefaults.addAll(List.of("marked-job", "marked-action", "accounts", "+manages"));

        words.defaults.put("@V0_4", run -> {
            run.operator = run.operator.defaults(Defaults.V0_4);
            Since_0_3_0.declareCleanup(run);
        });
        words.histories.put("history @V0_4 ", "seededWithVolumes");
        Since_0_3_0_Versions.addNarrowing(words, "accepted-narrowing", crd -> crd.acceptNarrowing(3));
    }

    private static Plan<Status> applyClaim(Observed<Spec, Status> seen) {
        return EMPTY.apply(Resources.persistentVolumeClaim(seen.childMeta("data"), "1Gi", null));
    }

    private static ClaimMark readMark(Observed<Spec, Status> seen, String key) {
        return ClaimMark.of(seen, App.KEY_PREFIX + key, seen.meta().name() + "-data");
    }

    /** The edit updates one account, and replaces another. */
    private static Plan<Status> applyAccounts(Observed<Spec, Status> seen) {
        int version = seen.spec().version();
        return EMPTY.apply(ACCOUNT, "main", new Account(version))
                .apply(ACCOUNT, "guest-" + version, new Account(0))
                .prune(ACCOUNT);
    }

    private static ExternalSystem<Spec, Status> buildSystem(ProgramRun run) {
        return ExternalSystem.of(
                        App.KIND, "example.com/accounts", app -> app.key().toString())
                .kind(ACCOUNT, new Accounts(run.state));
    }

    private static void manageWithSecrets(ProgramRun run) {
        Declarations.supplyLogin(run);
        run.controller = run.controller.manages(buildSystem(run).credentials(app -> LOGIN));
        run.show("account", seen -> ACCOUNT.find(seen, "main"));
        run.append(seen -> seen.deleting()
                ? EMPTY
                : EMPTY.generate(Parts.password(seen))
                        .applyWithPassword(
                                ACCOUNT,
                                "main",
                                new Account(seen.spec().version()),
                                seen.meta().name() + "-secret",
                                "password"));
    }

    /** A running pod whose commands print their input. */
    static ResourceKey supplyPod(ProgramRun run) {
        if (run.cluster.get(ProgramRun.CORE + "pods/server").isEmpty()) {
            run.create(
                    ProgramRun.CORE + "pods",
                    "{'metadata':{'name':'server'},'spec':{'nodeName':'node','containers':[{'name':'main','image':'app'}]}}");
            run.cluster.patch(ProgramRun.CORE + "pods/server/status", """
                {"status":{"phase":"Running","containerStatuses":[{"name":"main","state":{"running":{}}}]}}""");
            run.cluster.onExec((any, command) -> Optional.of(new CommandResult(0, command.input(), "")));
            run.cluster.onLog((any, container) -> container + " has started");
            run.options = run.options.podClientMay("exec", "log");
        }
        return new ResourceKey("default", "server");
    }

    private static void pollPod(ProgramRun run) {
        ResourceKey pod = supplyPod(run);
        run.controller =
                run.controller.pollsPods(Printed.class, Declarations.INTERVAL, Duration.ofSeconds(5), (seen, pods) -> {
                    var command = PodCommand.of(pod, "main", "cat")
                            .input("" + seen.spec().version());
                    return new Printed(pods.exec(command).stdout(), pods.log(pod, "main", 1));
                });
        run.showState("printed", Printed.class);
    }

    private static void needSecret(ProgramRun run) {
        String finalizer = "example.com/logout";
        Declarations.supplyLogin(run);
        Since_0_3_0.declareCleanup(run);
        run.controller = run.controller
                .cleanup(finalizer, seen -> EMPTY.run(new Call("logout", true)))
                .cleanupNeedsSecrets(finalizer, app -> Set.of(LOGIN));
    }

    /** An external system whose writes are part of the compared state. */
    private static final class Accounts implements ExternalClient<Account> {
        private final Map<String, Map<String, Account>> byOwner = new TreeMap<>();
        private final ClusterState state;

        Accounts(ClusterState state) {
            this.state = state;
        }

        @Override
        public Map<String, Account> list(ExternalCall call) {
            return new TreeMap<>(findOwned(call));
        }

        @Override
        public void create(ExternalCall call, String name, Account wanted) {
            record(call, "create " + name + " as " + wanted);
            findOwned(call).put(name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Account wanted) {
            record(call, "update " + name + " to " + wanted);
            findOwned(call).put(name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            record(call, "delete " + name);
            findOwned(call).remove(name);
        }

        @Override
        public void setPassword(ExternalCall call, String name) {
            record(call, "set the password of " + name + " with the login " + call.credential("password"));
        }

        private Map<String, Account> findOwned(ExternalCall call) {
            return byOwner.computeIfAbsent(call.owner(), any -> new TreeMap<>());
        }

        private void record(ExternalCall call, String write) {
            state.recordCall(write + " for " + call.owner());
        }
    }
}

package io.operatorlib.enginetests.formats;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimSpec;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeResourceRequirements;
import io.operatorlib.ClaimMark;
import io.operatorlib.Controller;
import io.operatorlib.ExternalAction;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import io.operatorlib.Rollout;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.Maximum;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The operator that wrote {@code stored/0.4.0/archives.yaml}. It uses each record that the release 0.4.0 added. */
final class ArchiveOperator {
    record Spec(String source, @Maximum(10) int quota, boolean hold) {}

    record Status(boolean imported) {}

    record Tell(String what) implements ExternalAction {}

    record Account(int quota) {}

    private static final Kind<Spec, Status> ARCHIVE = Kind.of("example.com", "v1", "Archive", Spec.class, Status.class);
    private static final ExternalKind<Account> ACCOUNT =
            ExternalKind.of("account", Account.class).holdsNoData();
    private static final List<String> IDLE =
            List.of("etcd", "gateway", "start", "--listen-addr=127.0.0.1:0", "--endpoints=127.0.0.1:2379");

    private ArchiveOperator() {}

    /** @param accounts the external system: the accounts of each owner */
    static Operator create(Map<String, Map<String, Account>> accounts, Consumer<String> actions) {
        var system = ExternalSystem.withUniqueKeys(
                        ARCHIVE, "example.com/accounts", meta -> "test/archives/" + meta.key())
                .credentials(_ -> "admin")
                .kind(ACCOUNT, new Accounts(accounts, actions));
        return Operator.named("archive-operator")
                .namespaces(List.of("archives"))
                .crd(Crd.hub(ARCHIVE).revision(2).acceptNarrowing(2))
                .controller(Controller.of(ARCHIVE)
                        .owns(V1PersistentVolumeClaim.class)
                        .owns(V1Job.class)
                        .owns(V1Deployment.class)
                        .referencesLocal(V1Secret.class, _ -> Set.of("login"))
                        .manages(system)
                        .handles(
                                Tell.class,
                                (tell, seen, _) -> actions.accept(seen.meta().name() + ": " + tell.what()))
                        .cleanup("example.com/archive", ArchiveOperator::close)
                        .reconcile(ArchiveOperator::reconcile));
    }

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        String name = seen.meta().name();
        String source = seen.spec().source();
        var size = new V1VolumeResourceRequirements().putRequestsItem("storage", new Quantity("1Gi"));
        var claim = new V1PersistentVolumeClaim()
                .metadata(seen.childMeta("data"))
                .spec(new V1PersistentVolumeClaimSpec()
                        .addAccessModesItem("ReadWriteOnce")
                        .resources(size));
        var pod = pod(source.equals("endless") ? IDLE : List.of("etcd", "--version"))
                .restartPolicy("Never")
                .addVolumesItem(new V1Volume()
                        .name("data")
                        .persistentVolumeClaim(new V1PersistentVolumeClaimVolumeSource().claimName(name + "-data")));
        var job = new V1Job()
                .metadata(seen.childMeta("import"))
                .spec(new V1JobSpec().template(new V1PodTemplateSpec().spec(pod)));
        var load = Rollout.of(seen, job).onceOn(ClaimMark.of(seen, "import", name + "-data"), source);
        var web = Rollout.of(
                seen,
                Resources.deployment(
                        seen.childMeta("web"), Map.of("archive", name), 1, new V1PodTemplateSpec().spec(pod(IDLE))));
        return Plan.of(new Status(load.complete()))
                .apply(claim)
                .applyAndWait(load)
                .runOnceOn(ClaimMark.of(seen, "indexed", name + "-data"), source, new Tell("index " + source))
                .runOnce("announced", "yes", new Tell("announce"))
                .applyWithPassword(ACCOUNT, name, new Account(seen.spec().quota()), "login", "password")
                .apply(web)
                .prune(ACCOUNT)
                .prune()
                .condition(Rollout.allReady(load, web));
    }

    private static Plan<Status> close(Observed<Spec, Status> seen) {
        return Plan.<Status>withoutStatus()
                .runOnce("announced", "yes", new Tell("announce"))
                .waitUntil(!seen.spec().hold(), "spec.hold is false");
    }

    private static V1PodSpec pod(List<String> command) {
        return new V1PodSpec()
                .addContainersItem(new V1Container()
                        .name("work")
                        .image("localhost/etcd:v3.6.16")
                        .command(command));
    }

    private record Accounts(Map<String, Map<String, Account>> byOwner, Consumer<String> actions)
            implements ExternalClient<Account> {
        @Override
        public Map<String, Account> list(ExternalCall call) {
            return Map.copyOf(findOwned(call));
        }

        @Override
        public void create(ExternalCall call, String name, Account wanted) {
            update(call, name, wanted);
        }

        @Override
        public void update(ExternalCall call, String name, Account wanted) {
            actions.accept(name + ": write the account");
            findOwned(call).put(name, wanted);
        }

        @Override
        public void delete(ExternalCall call, String name) {
            actions.accept(name + ": delete the account");
            findOwned(call).remove(name);
        }

        @Override
        public void setPassword(ExternalCall call, String name) {
            actions.accept(name + ": set the password");
        }

        private Map<String, Account> findOwned(ExternalCall call) {
            return byOwner.computeIfAbsent(call.owner(), _ -> new HashMap<>());
        }
    }
}

package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.Wait;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects that a migration creates. Their names are fixed, so that the next run finds them. An object is deleted only if it has
 * the migration's label.
 *
 * @param name that of the new EtcdCluster
 */
record MigrationObjects(Kubectl kubectl, SourceStatefulSet source, String name) {
    private static final String LABEL = Resources.GROUP + "/migration";

    /** On the EtcdCluster: the StatefulSet's name, its state in the snapshot, and whether the run is a rehearsal and complete, as JSON. */
    private static final String ORIGIN = Resources.GROUP + "/migrated-from";

    private static final String CLAIMS = "persistentvolumeclaims";

    /** Names the snapshot's folder on the volume. */
    private static final String FOLDER = "migration-source";

    /** That of the EtcdBackup and of its claim. */
    String temporaryName() {
        return name + "-migration";
    }

    /** The Secrets, the claim and the EtcdBackup, in the order of their creation. */
    List<Doc> buildPreparations(MigrationPlan plan, SourceAccess access, List<String> endpoints) {
        var objects = new ArrayList<Doc>();
        plan.secrets()
                .forEach((secret, data) ->
                        objects.add(buildCore("Secret", secret).with("data", data)));
        var spec = plan.spec();
        var storage = spec.at("storage.persistent");
        if (!storage.has("size") || spec.has("restoreFrom")) {
            throw new Failure("--spec must neither remove storage.persistent nor set restoreFrom");
        }
        objects.add(buildCore("PersistentVolumeClaim", temporaryName())
                .with(
                        "spec",
                        storage.only("storageClassName")
                                .with("accessModes", List.of("ReadWriteOnce"))
                                .with("resources.requests.storage", storage.at("size"))));
        var pod = spec.at("pod")
                .only("labels", "annotations", "imagePullSecrets", "ids")
                .merge(Doc.NONE.with("labels", source.clientLabels()));
        pod = new OperatorRules(spec)
                .findSnapshotResources()
                .map(own -> Doc.NONE.with("resources", own))
                .map(pod::merge)
                .orElse(pod);
        var placement = spec.at("scheduling").only("nodeSelector", "tolerations");
        var backup = spec.only("userSecret")
                .with("cluster", FOLDER)
                .with("endpoints", endpoints)
                .with("volume.claimName", temporaryName())
                .with("pod", placement.fields().isEmpty() ? pod : pod.with("template.spec", placement));
        objects.add(Resources.manifest(
                "EtcdBackup",
                source.object(),
                temporaryName(),
                access.tlsSecret.isEmpty() ? backup : backup.with("clientTlsSecret", access.tlsSecret)));
        return objects.stream()
                .map(object -> object.with("metadata.labels", Map.of(LABEL, name)))
                .toList();
    }

    Doc buildCore(String kind, String objectName) {
        return Doc.NONE
                .with("apiVersion", "v1")
                .with("kind", kind)
                .with("metadata.name", objectName)
                .with("metadata.namespace", kubectl.namespace());
    }

    Doc buildCluster(Doc spec, String snapshot) {
        return Resources.manifest("EtcdCluster", source.object(), name, spec)
                .with(
                        "spec.restoreFrom",
                        Doc.NONE
                                .with("cluster", FOLDER)
                                .with("snapshot", snapshot)
                                .with("volume.claimName", temporaryName()));
    }

    static Doc withOrigin(Doc cluster, Doc origin) {
        return cluster.with("metadata.annotations", Map.of(ORIGIN, origin.toString()));
    }

    static Doc readOrigin(Doc cluster) {
        return Doc.parse(cluster.at("metadata.annotations").field(ORIGIN).text());
    }

    /** Refuses a name that is taken. */
    void requireFreeNames(List<Doc> preparations) {
        for (var object : preparations) {
            var present = kubectl.get(findResource(object), object.name());
            if (present.exists() && !isOwn(present)) {
                throw nameTaken(object.text("kind"), object.name());
            }
        }
        for (String service : List.of(name, name + "-client")) {
            var present = kubectl.get("services", service);
            if (present.exists() && !present.is("metadata.labels.etcd_cluster", name)) {
                throw nameTaken("Service", service);
            }
        }
    }

    /** Why {@link #awaitEarlierCluster} would refuse now; empty if it would not. */
    Optional<String> findKeptLeftovers() {
        return listLeftovers().stream().anyMatch(MigrationObjects::isKept)
                ? Optional.of(describeLeftovers())
                : Optional.empty();
    }

    private static Failure nameTaken(String kind, String taken) {
        return new Failure("the " + kind + " " + taken
                + " exists, and the migration needs its name. Choose another name with --to");
    }

    /** A new EtcdCluster would adopt the pods and volumes of an earlier one, instead of restoring the snapshot. */
    void awaitEarlierCluster(Wait wait) {
        wait.until(() -> Doc.of(listLeftovers()), found -> {
            var left = found.items();
            if (left.stream().anyMatch(MigrationObjects::isKept) || wait.lasts("earlier", !left.isEmpty())) {
                throw new Failure(describeLeftovers());
            }
            if (!left.isEmpty()) {
                wait.show("Waiting until the earlier EtcdCluster " + name + " is gone");
            }
            return left.isEmpty();
        });
    }

    private List<Doc> listLeftovers() {
        return Stream.of("pods", CLAIMS, "configmaps")
                .flatMap(resource -> kubectl.list(resource, "--selector=etcd_cluster=" + name).stream())
                .toList();
    }

    private static boolean isKept(Doc leftover) {
        return leftover.list("metadata.ownerReferences").isEmpty() && !leftover.has("metadata.deletionTimestamp");
    }

    private String describeLeftovers() {
        return "an earlier EtcdCluster " + name
                + " has left objects that the new one would adopt. Choose another name with --to, or delete them. To list them: "
                + kubectl.suggest("get", "pods,pvc,configmaps", "-l", "etcd_cluster=" + name);
    }

    /** Replaces those of an earlier run, whose password or snapshot may be out of date. */
    void create(List<Doc> preparations, Wait wait) {
        preparations.forEach(object -> deleteOwn(findResource(object), object.name()));
        for (var object : preparations) {
            wait.until(() -> kubectl.get(findResource(object), object.name()), present -> {
                if (present.exists()) {
                    wait.show("Waiting until the " + object.text("kind") + " " + object.name()
                            + " of an earlier run is gone");
                }
                return !present.exists();
            });
            kubectl.create(object);
        }
    }

    /** The operator restarts the member that has restored the snapshot, to unmount the claim. */
    boolean isClaimMounted(Doc cluster) {
        return Resources.memberPods(kubectl, cluster).stream()
                .anyMatch(pod -> pod.find("spec.volumes", "persistentVolumeClaim.claimName", temporaryName())
                        .exists());
    }

    boolean isUnfinished(Doc cluster) {
        return !readOrigin(cluster).is("complete", "true");
    }

    /** Asks the operator's bootstrap record, because the user may have edited {@code restoreFrom} before a member started. */
    boolean isRestored() {
        return Doc.parse(kubectl.get("configmaps", name + "-latch").text("data.restore"))
                .is("source.volume.claimName", temporaryName());
    }

    /** Records the completion, and returns the spec. A {@code restoreFrom} that the user has set since stays. */
    Doc complete(Doc cluster) {
        var patch = withOrigin(Doc.NONE, readOrigin(cluster).with("complete", true));
        if (cluster.is("spec.restoreFrom.volume.claimName", temporaryName())) {
            patch = patch.with("spec.restoreFrom", Doc.NONE);
        }
        kubectl.patch(Resources.CLUSTERS, name, patch);
        return cluster.merge(patch).at("spec");
    }

    void deleteTemporary() {
        deleteOwn(Resources.BACKUPS, temporaryName());
        deleteOwn(CLAIMS, temporaryName());
    }

    String suggestCleanup() {
        return kubectl.suggest("delete", "etcdbackups,pvc,secrets", "-l", LABEL + "=" + name);
    }

    private void deleteOwn(String resource, String objectName) {
        if (isOwn(kubectl.get(resource, objectName))) {
            kubectl.delete(resource, objectName);
        }
    }

    private boolean isOwn(Doc object) {
        return object.at("metadata.labels").field(LABEL).text().equals(name);
    }

    private static String findResource(Doc object) {
        return object.is("kind", "EtcdBackup")
                ? Resources.BACKUPS
                : object.text("kind").toLowerCase(Locale.ROOT) + "s";
    }
}

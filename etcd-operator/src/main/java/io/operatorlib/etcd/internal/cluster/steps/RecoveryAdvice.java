package io.operatorlib.etcd.internal.cluster.steps;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.naming.Addresses;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The EtcdRestore with which a cluster without a quorum can go on, as a field of the status and as a message.
 *
 * @param answering the members that can hand out their data; the one that knows most is the first
 * @param withVolume a member whose data is on a volume
 */
record RecoveryAdvice(
        Meta cluster, BootstrapRecord record, List<Etcd.Survivor> answering, Optional<String> withVolume) {
    private static final String API_VERSION = EtcdCluster.GROUP + "/v1";

    /** The names that YAML would read as a number, a boolean or null. */
    private static final Pattern NO_TEXT = Pattern.compile("[0-9].*|y|n|yes|no|on|off|true|false|null");

    /** Empty if no member's data can be used. */
    Optional<ClusterStatus.Recovery> status() {
        return findMember()
                .map(member -> new ClusterStatus.Recovery(
                        member,
                        answering.isEmpty()
                                ? "the last writes, if no volume that can be read has them in its database"
                                : "writes after revision " + answering.get(0).revision()
                                        + ", if only lost members had them",
                        buildRecovery(member).toString()));
    }

    /** It ends with a manifest, which a user can copy. */
    String describe() {
        if (answering.isEmpty()) {
            return "No member answers: after a restart, and for a login, a member needs a quorum. "
                    + withVolume
                            .map(member ->
                                    "To go on with the newest data on the volumes of the members, without the last"
                                            + " writes if no volume that can be read has them, create: "
                                            + writeYaml(buildRecovery(member)))
                            .orElseGet(() -> "If none answers soon, restore a backup. " + describeBackup());
        }
        // without the term: in etcd 3.4 each attempt at an election raises it, and the condition would change with it
        String known = answering.stream()
                .map(member -> name(member) + " (index " + member.index() + ", revision " + member.revision() + ")")
                .collect(Collectors.joining(", "));
        String first = name(answering.get(0));
        return (answering.size() == 1
                        ? "This member answers: "
                        : "These members answer, the one that knows most first: ")
                + known + ". kubectl get etcdbackups shows the last verified backup. To go on with the data of " + first
                + ", without the last writes if only lost members had them, create: "
                + writeYaml(buildRecovery(first));
    }

    /** The EtcdBackup has the store and the keys, and {@code latest} suits a backup of any kind. It ends with the manifest. */
    String describeBackup() {
        var manifest = buildManifest(record.formed().get(0));
        var to = new JsonObject();
        to.addProperty("latest", true);
        manifest.getAsJsonObject("spec").addProperty("backup", "NAME");
        manifest.getAsJsonObject("spec").add("to", to);
        return "To restore the latest state of the EtcdBackup NAME, create: " + writeYaml(manifest);
    }

    private Optional<String> findMember() {
        return answering.stream().findFirst().map(this::name).or(() -> withVolume);
    }

    private JsonObject buildRecovery(String member) {
        var manifest = buildManifest(member);
        if (answering.isEmpty()) {
            manifest.getAsJsonObject("spec").addProperty("bestVolume", true);
        } else {
            manifest.getAsJsonObject("spec").addProperty("member", member);
        }
        return manifest;
    }

    /** A manifest without a source. It is named after a member, so that the next recovery has another name. */
    private JsonObject buildManifest(String member) {
        var metadata = new JsonObject();
        metadata.addProperty("name", "recover-" + member);
        metadata.addProperty("namespace", cluster.namespace());
        var spec = new JsonObject();
        spec.addProperty("cluster", cluster.name());
        spec.addProperty("clusterId", Long.toHexString(record.clusterId()));
        var manifest = new JsonObject();
        manifest.addProperty("apiVersion", API_VERSION);
        manifest.addProperty("kind", "EtcdRestore");
        manifest.add("metadata", metadata);
        manifest.add("spec", spec);
        return manifest;
    }

    private static String writeYaml(JsonObject object) {
        return object.entrySet().stream()
                .map(field -> field.getKey() + ": " + writeYaml(field.getKey(), field.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String writeYaml(String key, JsonElement value) {
        if (value instanceof JsonObject object) {
            return writeYaml(object);
        }
        return key.equals("clusterId") || NO_TEXT.matcher(value.getAsString()).matches()
                ? value.toString()
                : value.getAsString();
    }

    private String name(Etcd.Survivor member) {
        return Addresses.memberName(cluster, member.peerUrl());
    }
}

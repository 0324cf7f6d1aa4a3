package io.operatorlib.kubectl.internal.base;

import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** The names by which the operator's resources are found. They are stored in users' clusters, so they never change. */
public final class Resources {
    public static final String GROUP = "etcd.database.coreos.com";
    public static final String CLUSTERS = "etcdclusters.v1." + GROUP;
    public static final String BACKUPS = "etcdbackups.v1." + GROUP;
    public static final String RESTORES = "etcdrestores.v1." + GROUP;

    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private Resources() {}

    /** Refuses an argument that cannot be the name of an object. */
    public static final class Name implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String text) {
            if (!isName(text)) {
                throw new TypeConversionException(text + " is not a name: use lower-case letters, digits, - and .");
            }
            return text;
        }
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    public static String newName(Doc cluster, String purpose, Instant now) {
        return cluster.name() + "-" + purpose + "-" + STAMP.format(now);
    }

    public static Doc manifest(String kind, Doc cluster, String name, Doc spec) {
        return Doc.NONE
                .with("apiVersion", GROUP + "/v1")
                .with("kind", kind)
                .with("metadata.name", name)
                .with("metadata.namespace", cluster.text("metadata.namespace"))
                .with("spec", spec);
    }

    /** The EtcdBackups or EtcdRestores of a cluster, the oldest first. */
    public static List<Doc> listFor(Kubectl kubectl, String resource, Doc cluster) {
        return kubectl.list(resource).stream()
                .filter(any -> any.is("spec.cluster", cluster.name()))
                .toList();
    }

    public static List<Doc> memberPods(Kubectl kubectl, Doc cluster) {
        return kubectl.list("pods", "--selector=app=etcd,etcd_cluster=" + cluster.name());
    }

    public static boolean isReady(Doc pod) {
        return pod.condition("Ready").is("status", "True") && !pod.has("metadata.deletionTimestamp");
    }

    /** What Kubernetes tells of a pod that cannot start; empty if nothing. */
    public static String describeObstacle(Doc pod) {
        return Stream.concat(
                        Stream.of(pod.condition("PodScheduled")).filter(any -> any.is("status", "False")),
                        pod.list("status.containerStatuses").stream().map(any -> any.at("state.waiting")))
                .filter(any -> any.has("message"))
                .map(Resources::describe)
                .findFirst()
                .orElse("");
    }

    public static String describe(Doc condition) {
        return condition.text("reason") + ": " + condition.text("message");
    }

    public static String names(List<Doc> objects) {
        return objects.stream().map(Doc::name).collect(Collectors.joining(", "));
    }

    /** Without a quorum, these are the members whose role is unknown. */
    public static List<String> listVoters(Doc cluster) {
        return cluster.list("status.members").stream()
                .filter(any -> !any.is("role", "None") && !any.is("role", "Learner"))
                .map(any -> any.text("name"))
                .toList();
    }

    /** Refuses a name that is not that of a voting member, as far as the status tells. */
    public static void requireMember(Doc cluster, String member) {
        var names = listVoters(cluster);
        if (!names.contains(member)) {
            throw new Failure(cluster.name() + " has no voting member " + member + ". It has: "
                    + Text.or(String.join(", ", names), "none"));
        }
    }
}

package io.operatorlib.kubectl.internal.commands;

import io.operatorlib.kubectl.internal.base.ClientPod;
import io.operatorlib.kubectl.internal.base.Plugin;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.base.TemporaryJob;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Interruption;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.PrivateFiles;
import io.operatorlib.kubectl.internal.io.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs etcdctl against one member.
 *
 * <p>A password cannot be passed to etcdctl in a member's pod. The arguments of an exec are in audit logs, an exec sets no variables,
 * and etcdctl's prompt needs {@code stty}, which etcd's image lacks. With a user, etcdctl therefore runs in a temporary pod whose
 * variables refer to the Secret.
 */
@Command(
        name = "ctl",
        customSynopsis = "kubectl etcd ctl [OPTIONS] [CLUSTER] -- ETCDCTL_ARGUMENT...",
        description = "Run etcdctl with the cluster's certificates and user.")
final class CtlCommand extends ClusterCommand {
    private static final String CONTAINER = "etcd";
    private static final String CERTIFICATES = "server-tls";

    /** After this time the temporary pod ends, even if the plugin was killed. */
    private static final Duration LONGEST_SESSION = Duration.ofHours(1);

    private static final Pattern FORWARDED = Pattern.compile("127\\.0\\.0\\.1:\\d+(?= -> )");

    @Option(
            names = "--member",
            paramLabel = "MEMBER",
            converter = Resources.Name.class,
            description = "Default: a healthy one, preferably the leader.")
    String member = "";

    @Option(
            names = "--user-secret",
            paramLabel = "NAME",
            converter = Resources.Name.class,
            description =
                    "The Secret of a declared user, or one with the keys username and password. Default: spec.userSecret.")
    String userSecret = "";

    @Option(names = "--local", description = "Run this machine's etcdctl through a port-forward.")
    boolean local;

    private final List<String> arguments;

    CtlCommand(Plugin plugin, List<String> arguments) {
        super(plugin);
        this.arguments = arguments;
    }

    @Override
    int run(Kubectl kubectl, Doc cluster) {
        checkArguments(kubectl, cluster);
        var pod = choosePod(kubectl, cluster);
        String user = Text.or(userSecret, cluster.text("spec.userSecret"));
        if (local) {
            return runLocally(kubectl, pod, cluster, user);
        }
        if (user.isEmpty()) {
            return exec(kubectl, pod);
        }
        try (var job = new TemporaryJob(kubectl, cluster, "ctl")) {
            return exec(kubectl, job.run(clientOf(pod, cluster, user), CONTAINER, "running", LONGEST_SESSION));
        }
    }

    private void checkArguments(Kubectl kubectl, Doc cluster) {
        if (arguments.isEmpty()) {
            throw new Failure("give etcdctl's arguments after --, as in: "
                    + kubectl.suggest("etcd", "ctl", cluster.name(), "--", "member", "list"));
        }
        if (arguments.stream()
                .takeWhile(any -> !any.equals("--"))
                .anyMatch(any -> any.matches("(?s)--(user|password|auth-jwt-token)(=.*)?"))) {
            throw new Failure(
                    "arguments show in audit logs and lists of processes: give the user with --user-secret, before --");
        }
        var words = arguments.stream().filter(any -> !any.startsWith("-")).toList();
        int userAdd = Collections.indexOfSubList(words, List.of("user", "add"));
        if (arguments.stream().anyMatch(any -> any.startsWith("--new-user-password"))
                || (userAdd >= 0
                        && !arguments.contains("--no-password")
                        && words.stream().skip(userAdd).anyMatch(any -> any.contains(":")))) {
            throw new Failure(
                    "arguments show in audit logs and lists of processes: pipe the password into user add NAME --interactive=false");
        }
        if (arguments.stream().anyMatch(any -> any.contains("\uFFFD"))) {
            throw new Failure("an argument is not text in this locale: set LC_ALL=C.UTF-8, or pipe a binary value in");
        }
    }

    /** With an alarm no pod may be ready, and that is when keys have to be deleted. */
    private Doc choosePod(Kubectl kubectl, Doc cluster) {
        var running = Resources.memberPods(kubectl, cluster).stream()
                .filter(pod ->
                        pod.find("status.containerStatuses", "name", CONTAINER).has("state.running"))
                .toList();
        Predicate<Doc> serves =
                pod -> cluster.find("status.members", "name", pod.name()).is("health", "Serving");
        return running.stream()
                .filter(pod -> member.isEmpty()
                        ? (Resources.isReady(pod) || serves.test(pod))
                                && pod.at("metadata.labels")
                                        .field(Resources.GROUP + "/role")
                                        .text()
                                        .endsWith("voter")
                                && !cluster.texts("status.corruptMembers").contains(pod.name())
                        : pod.name().equals(member))
                .max(Comparator.comparing(Resources::isReady)
                        .thenComparing(serves::test)
                        .thenComparing(pod -> cluster.is("status.leader", pod.name())))
                .orElseThrow(
                        () -> new Failure((member.isEmpty() ? "no member is healthy" : member + " is no running member")
                                + ". Running members, for --member: " + Text.or(Resources.names(running), "none")));
    }

    private List<String> etcdctl() {
        var command = new ArrayList<>(printsJson() ? List.of("etcdctl", "--write-out=json") : List.of("etcdctl"));
        command.addAll(arguments);
        return command;
    }

    private int attach(List<String> command, Consumer<Map<String, String>> editEnvironment) {
        try {
            return host.attach(command, editEnvironment);
        } catch (Interruption e) {
            aftermath = "What etcdctl has sent stays in effect.";
            throw e;
        }
    }

    private int exec(Kubectl kubectl, Doc pod) {
        var command = new ArrayList<>(List.of("exec", "--stdin", pod.name(), "--container=" + CONTAINER, "--"));
        command.addAll(etcdctl());
        return attach(kubectl.command(command), _ -> {});
    }

    /** A pod with the image, the certificate and the security settings of a member, and without its data. */
    private static Doc clientOf(Doc pod, Doc cluster, String user) {
        var etcd = pod.find("spec.containers", "name", CONTAINER);
        var variables = new ArrayList<>(etcd.list("env"));
        variables.removeIf(any -> !any.text("name").matches("ETCDCTL_(CACERT|CERT|KEY)"));
        String address = String.join(".", pod.name(), cluster.name(), cluster.text("metadata.namespace"), "svc:2379");
        variables.add(Doc.NONE
                .with("name", "ETCDCTL_ENDPOINTS")
                .with("value", (variables.isEmpty() ? "http://" : "https://") + address));
        variables.add(findDeclaredName(cluster, user)
                .map(name -> Doc.NONE.with("value", name))
                .orElseGet(() -> Doc.NONE.with("valueFrom.secretKeyRef", Map.of("name", user, "key", "username")))
                .with("name", "ETCDCTL_USER"));
        variables.add(Doc.NONE
                .with("name", "ETCDCTL_PASSWORD")
                .with("valueFrom.secretKeyRef", Map.of("name", user, "key", "password")));
        return Doc.NONE
                .with("metadata.labels", pod.at("metadata.labels"))
                .with("metadata.annotations", cluster.at("spec.pod.annotations"))
                .with(
                        "spec",
                        ClientPod.buildSpec(
                                pod,
                                etcd.with("env", variables)
                                        .with("volumeMounts", certificatesAmong(etcd.list("volumeMounts"))),
                                certificatesAmong(pod.list("spec.volumes"))));
    }

    /** The Secret of a declared user needs only a password. */
    private static Optional<String> findDeclaredName(Doc cluster, String secret) {
        return Optional.of(cluster.find("spec.authentication.users", "secret", secret)
                        .text("name"))
                .filter(name -> !name.isEmpty() && !cluster.is("spec.userSecret", secret));
    }

    private static List<Doc> certificatesAmong(List<Doc> volumes) {
        return volumes.stream().filter(any -> any.is("name", CERTIFICATES)).toList();
    }

    private int runLocally(Kubectl kubectl, Doc pod, Doc cluster, String user) {
        var variables = new HashMap<String, String>();
        if (!user.isEmpty()) {
            var secret = kubectl.get("secrets", user).at("data");
            variables.put(
                    "ETCDCTL_USER", findDeclaredName(cluster, user).orElseGet(() -> readKey(secret, user, "username")));
            variables.put("ETCDCTL_PASSWORD", readKey(secret, user, "password"));
        }
        try (var files = new PrivateFiles()) {
            var etcd = pod.find("spec.containers", "name", CONTAINER);
            boolean encrypted = etcd.find("env", "name", "ETCDCTL_CACERT").exists();
            var mounted = encrypted ? readVolume(kubectl, pod.find("spec.volumes", "name", CERTIFICATES)) : Doc.NONE;
            for (var variable : etcd.list("env")) {
                String name = variable.text("name");
                if (name.matches("ETCDCTL_(CACERT|CERT|KEY)")) {
                    variables.put(
                            name,
                            files.write(readKey(
                                    mounted,
                                    "of the member " + pod.name(),
                                    variable.text("value").replaceFirst(".*/", ""))));
                } else if (name.equals("ETCDCTL_INSECURE_SKIP_TLS_VERIFY")) {
                    // a user's own certificate need not be valid for loopback; the API server vouches for the pod
                    variables.put(name, variable.text("value"));
                }
            }
            return runForwarded(kubectl, pod, encrypted ? "https://" : "http://", variables);
        }
    }

    private int runForwarded(Kubectl kubectl, Doc pod, String scheme, Map<String, String> variables) {
        var forward = host.start(
                kubectl.command(List.of("port-forward", "--address=127.0.0.1", "pod/" + pod.name(), ":2379")));
        try {
            String address = FORWARDED
                    .matcher(forward.firstLine())
                    .results()
                    .findFirst()
                    .orElseThrow(() -> new Failure("the port-forward has failed: " + forward.firstLine()))
                    .group();
            return attach(etcdctl(), environment -> {
                environment.keySet().removeIf(name -> name.startsWith("ETCDCTL_")); // they are for another cluster
                environment.putAll(variables);
                environment.put("ETCDCTL_ENDPOINTS", scheme + address);
            });
        } finally {
            forward.stop().run();
        }
    }

    /** The files of a volume with one or several Secrets. As for the kubelet, a later one hides the files of an earlier one. */
    private static Doc readVolume(Kubectl kubectl, Doc volume) {
        var files = Doc.NONE;
        for (var source : volume.has("secret") ? List.of(volume) : volume.list("projected.sources")) {
            var data = kubectl.get("secrets", Text.or(source.text("secret.secretName"), source.text("secret.name")))
                    .at("data");
            for (var entry : data.fields().entrySet()) {
                var item = source.find("secret.items", "key", entry.getKey());
                if (item.exists() || !source.has("secret.items")) {
                    files = files.withField(Text.or(item.text("path"), entry.getKey()), entry.getValue());
                }
            }
        }
        return files;
    }

    private static String readKey(Doc data, String name, String key) {
        var value = data.field(key);
        if (!value.exists()) {
            throw new Failure("there is no Secret " + name + " with the key " + key);
        }
        return value.decode();
    }
}

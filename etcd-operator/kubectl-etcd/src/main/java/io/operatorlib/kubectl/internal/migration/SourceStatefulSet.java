package io.operatorlib.kubectl.internal.migration;

import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import io.operatorlib.kubectl.internal.io.Failure;
import io.operatorlib.kubectl.internal.io.Kubectl;
import io.operatorlib.kubectl.internal.io.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The StatefulSet from which a migration reads.
 *
 * @param pods the ready members, or else those that run
 * @param container etcd's container in {@link #pod}
 */
record SourceStatefulSet(Kubectl kubectl, Doc object, List<Doc> pods, Doc container, SourceSettings settings) {
    static SourceStatefulSet read(Kubectl given, String name) {
        var object = given.get("statefulsets", name);
        if (!object.exists()) {
            throw new Failure("there is no StatefulSet " + name + " in the namespace "
                    + Text.or(given.namespace(), "of the context") + ". To list all: "
                    + given.in("").suggest("get", "statefulsets", "-A"));
        }
        var kubectl = given.in(object.text("metadata.namespace"));
        var declared = object.list("spec.template.spec.containers");
        String etcd = declared.size() == 1 ? declared.get(0).text("name") : "etcd";
        var pods = listMembers(kubectl, object, etcd);
        if (pods.isEmpty()) {
            throw new Failure("the StatefulSet " + name
                    + " has no pod in which etcd runs. Stop only the applications: etcd must keep running");
        }
        var container = pods.get(0).find("spec.containers", "name", etcd);
        if (!container.exists()) {
            throw new Failure("the StatefulSet " + name
                    + " has several containers, and none is named etcd. Check its name, or migrate with manifests");
        }
        return new SourceStatefulSet(
                kubectl, object, pods, container, SourceSettings.read(kubectl, pods.get(0), container));
    }

    /** A full database fails the probes of all pods, but still serves reads and snapshots. */
    private static List<Doc> listMembers(Kubectl kubectl, Doc object, String container) {
        var own = kubectl.list("pods").stream()
                .filter(pod -> pod.find("metadata.ownerReferences", "uid", object.text("metadata.uid"))
                        .exists())
                .sorted(Comparator.comparing(Doc::name))
                .toList();
        var ready = own.stream().filter(Resources::isReady).toList();
        return !ready.isEmpty()
                ? ready
                : own.stream()
                        .filter(pod -> pod.find("status.containerStatuses", "name", container)
                                .has("state.running"))
                        .toList();
    }

    /** The member whose settings count. The template may have edits that were never rolled out. */
    Doc pod() {
        return pods.get(0);
    }

    String name() {
        return object.name();
    }

    /** The member's own DNS name if it advertises one, because its certificate is valid for that. Otherwise the pod's address. */
    String findEndpoint(Doc member) {
        return listUrls("advertise-client-urls")
                .filter(url -> url.contains("://" + pod().name() + "."))
                .map(url -> url.replace("://" + pod().name() + ".", "://" + member.name() + "."))
                .findFirst()
                .orElse(findAddress(member));
    }

    /** The URL with the pod's IP address. */
    String findAddress(Doc member) {
        String address = member.text("status.podIP");
        return listUrls("listen-client-urls")
                .filter(url -> url.matches("https?://(?!localhost:|127\\.0\\.0\\.1:).*:\\d+"))
                .findFirst()
                .orElse("http://:2379")
                .replaceFirst("//.*:", "//" + (address.contains(":") ? "[" + address + "]" : address) + ":");
    }

    private Stream<String> listUrls(String setting) {
        return Stream.of(settings.get(setting).split(","));
    }

    /** The network policy of Bitnami's chart admits pods with this label. */
    Map<String, String> clientLabels() {
        return Map.of(name() + "-client", "true");
    }

    /** The source of root's password, in the form of a container's variable; {@link Doc#NONE} if the pod has none. */
    Doc findPassword() {
        String file = settings.get("root-password-file");
        var secret = file.isEmpty() ? settings.secrets().getOrDefault("root-password", Doc.NONE) : findSecretKey(file);
        if (secret.exists()) {
            return Doc.NONE.with("valueFrom.secretKeyRef", secret);
        }
        String literal = settings.get("root-password");
        return literal.isEmpty() ? Doc.NONE : Doc.NONE.with("value", literal.replace("$", "$$"));
    }

    /** Root's password, if its file ends with newlines. Bitnami's image reads that file with a shell, which drops them. */
    Optional<String> findTrimmedPassword() {
        var secret = findPassword().at("valueFrom.secretKeyRef");
        if (settings.get("root-password-file").isEmpty() || !secret.exists()) {
            return Optional.empty();
        }
        return Optional.of(SourceSettings.readKey(kubectl, "secrets", secret).decode())
                .filter(text -> text.endsWith("\n"))
                .map(text -> text.replaceFirst("\n+\\z", ""));
    }

    /** The name and the key of the Secret that is mounted as a file; {@link Doc#NONE} if the file comes from elsewhere. */
    Doc findSecretKey(String file) {
        var mount = findMount(file);
        var volume = pod().find("spec.volumes", "name", mount.text("name"));
        String path = (mount.text("subPath") + file.substring(readFolder(mount).length())).replaceFirst("^/+", "");
        var found = Doc.NONE;
        for (var source : volume.has("secret") ? List.of(volume) : volume.list("projected.sources")) {
            String name = Text.or(source.text("secret.secretName"), source.text("secret.name"));
            String key = source.has("secret.items")
                    ? source.find("secret.items", "path", path).text("key")
                    : path;
            if (!name.isEmpty()
                    && kubectl.get("secrets", name).at("data").field(key).exists()) {
                found = Doc.NONE.with("name", name).with("key", key);
            }
        }
        return found;
    }

    /** The claim with the data, which may have grown beyond its template; {@link Doc#NONE} if there is none. */
    Doc findClaim() {
        var templates = object.list("spec.volumeClaimTemplates");
        String volume = templates.size() == 1
                ? templates.get(0).name()
                : findMount(settings.get("data-dir")).text("name");
        String claim = pod().find("spec.volumes", "name", volume).text("persistentVolumeClaim.claimName");
        return claim.isEmpty() ? Doc.NONE : kubectl.get("persistentvolumeclaims", claim);
    }

    private Doc findMount(String path) {
        return container.list("volumeMounts").stream()
                .filter(mount -> (path + "/").startsWith(readFolder(mount) + "/"))
                .max(Comparator.comparing(mount -> readFolder(mount).length()))
                .orElse(Doc.NONE);
    }

    private static String readFolder(Doc mount) {
        return mount.text("mountPath").replaceFirst("/+$", "");
    }

    /** The Services that lead to the member. */
    List<Doc> listServices() {
        return kubectl.list("services").stream()
                .filter(any -> selects(any.at("spec.selector"), pod().at("metadata.labels")))
                .toList();
    }

    /** Those of the Services that are not headless. */
    List<Doc> listClientServices() {
        return listServices().stream()
                .filter(service -> !service.is("spec.clusterIP", "None"))
                .toList();
    }

    /** The names of the claims from the StatefulSet's templates, also of replicas that it had earlier. */
    List<String> listClaims() {
        return kubectl.list("persistentvolumeclaims").stream()
                .filter(claim -> !claim.has("metadata.labels.etcd_node"))
                .map(Doc::name)
                .filter(claim -> object.list("spec.volumeClaimTemplates").stream()
                        .anyMatch(template -> claim.matches(Pattern.quote(template.name() + "-" + name()) + "-\\d+")))
                .sorted()
                .toList();
    }

    static boolean selects(Doc selector, Doc labels) {
        return !selector.fields().isEmpty()
                && labels.fields().entrySet().containsAll(selector.fields().entrySet());
    }
}

package io.operatorlib.internal.kube.config;

import com.google.gson.JsonObject;
import io.operatorlib.internal.yaml.YamlReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/**
 * Reads a kubeconfig that a user has supplied.
 *
 * <p><b>Guarantees.</b> Only the <em>allowed</em> fields of the current context's cluster and user reach {@link ClusterSettings}, so a
 * field that it learns later is safe here too. The <em>refused</em> fields are listed only to tell the user what to change. No message
 * quotes the text, not even a name: after a typo, any part of the text may be a secret.
 */
final class UntrustedKubeconfig {
    /** Ten times a kubeconfig of kubeadm, in characters. */
    static final int LONGEST = 64 * 1024;

    /** Aliases must not turn a short text into one that fills the heap. */
    private static final int MOST_ALIASED_MIB = 1;

    private static final String PLACE = "the kubeconfig cannot be used: ";
    private static final Pattern LINE = Pattern.compile("^line \\d+: ");

    private static final List<String> ALLOWED_IN_CLUSTER =
            List.of("server", "certificate-authority-data", "tls-server-name", "disable-compression");
    private static final List<String> ALLOWED_IN_USER = List.of("token", "client-certificate-data", "client-key-data");

    private static final String USE_A_TOKEN = "use token, or client-certificate-data and client-key-data";
    private static final String EMBED = "reads a file; embed the file with kubectl config view --flatten --minify";

    private static final List<Refusal> REFUSED_IN_CLUSTER = List.of(
            new Refusal(EMBED, "certificate-authority"),
            new Refusal("is not allowed; use certificate-authority-data", "insecure-skip-tls-verify"),
            new Refusal("is not allowed; remove it", "proxy-url"));
    private static final List<Refusal> REFUSED_IN_USER = List.of(
            new Refusal("runs a program; " + USE_A_TOKEN, "exec"),
            new Refusal("reads a file; put the token into the field token", "tokenFile"),
            new Refusal(EMBED, "client-certificate", "client-key"),
            new Refusal("is not allowed; " + USE_A_TOKEN, "auth-provider", "username", "password"),
            // without these, the requests would have more permissions than the user expects
            new Refusal(
                    "is not allowed; use that user's own credentials", "as", "as-uid", "as-groups", "as-user-extra"));

    /** Some tools write the fields that they do not use, with these values. */
    private static final List<Object> UNSET = List.of("", false, List.of(), Map.of());

    private record Refusal(String why, List<String> fields) {
        Refusal(String why, String... fields) {
            this(why, List.of(fields));
        }
    }

    private UntrustedKubeconfig() {}

    /**
     * The cluster and the user of the current context.
     *
     * @throws IllegalStateException if they cannot be used; the message names the field
     */
    static ClusterSettings read(String text) {
        Fields config = wrap("", parse(text));
        Fields context = follow(config, "current-context", config, "context");
        Fields cluster =
                keepAllowed(follow(context, "cluster", config, "cluster"), ALLOWED_IN_CLUSTER, REFUSED_IN_CLUSTER);
        Fields user = keepAllowed(follow(context, "user", config, "user"), ALLOWED_IN_USER, REFUSED_IN_USER);
        HttpUrl server = HttpUrl.parse(cluster.text("server"));
        if (server == null || !server.isHttps()) {
            throw cluster.refused("server", "has to begin with https://, and a host has to follow");
        }
        if (user.text("token").isEmpty() && !user.material("client-certificate").given()) {
            throw user.refused("token", "is missing; " + USE_A_TOKEN);
        }
        return ClusterSettings.of(cluster, user);
    }

    private static Map<String, Object> parse(String text) {
        if (text.length() > LONGEST) {
            throw new IllegalStateException(PLACE + "it has more than " + LONGEST
                    + " characters; keep one context with kubectl config view --flatten --minify");
        }
        try {
            if (YamlReader.KUBECTL.first(text, MOST_ALIASED_MIB).orElse(null) instanceof JsonObject object) {
                return YamlReader.plain(object);
            }
        } catch (IllegalArgumentException e) {
            // the parser's message may quote a tag or a character, so only its line is repeated
            var line = LINE.matcher(String.valueOf(e.getMessage()));
            throw new IllegalStateException(PLACE + (line.find() ? line.group() : "")
                    + "it is not valid YAML, or has too many levels or aliases");
        }
        throw new IllegalStateException(PLACE + "it is not a YAML object; if it is in base64, decode it");
    }

    /** The cluster, user or context that a field names. */
    private static Fields follow(Fields from, String field, Fields config, String kind) {
        String name = from.text(field);
        if (name.isEmpty()) {
            throw from.refused(field, "is missing");
        }
        List<?> entries = config.values().get(kind + "s") instanceof List<?> list ? list : List.of();
        List<Fields> named = entries.stream()
                .filter(entry -> entry instanceof Map<?, ?> values && name.equals(values.get("name")))
                .map(entry -> wrap("", (Map<?, ?>) entry))
                .toList();
        if (named.size() != 1) {
            throw from.refused(field, "has to name one entry of " + kind + "s, but names " + named.size());
        }
        return named.get(0).object(kind).orElse(wrap(kind + ".", Map.of()));
    }

    private static Fields keepAllowed(Fields all, List<String> allowed, List<Refusal> refusals) {
        for (Refusal refusal : refusals) {
            for (String field : refusal.fields()) {
                if (all.has(field) && !UNSET.contains(all.values().get(field))) {
                    throw all.refused(field, refusal.why());
                }
            }
        }
        var kept = new HashMap<Object, Object>(all.values());
        kept.keySet().retainAll(allowed);
        return new Fields(all.place(), all.folder(), kept);
    }

    /** No allowed field is a path, so the folder is never used. */
    private static Fields wrap(String place, Map<?, ?> values) {
        return new Fields(PLACE + place, Path.of(""), values);
    }
}

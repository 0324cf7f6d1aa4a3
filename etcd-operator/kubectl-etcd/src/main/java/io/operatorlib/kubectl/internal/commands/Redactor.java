package io.operatorlib.kubectl.internal.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonPrimitive;
import io.operatorlib.kubectl.internal.base.Resources;
import io.operatorlib.kubectl.internal.io.Doc;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps secrets out of a report.
 *
 * <p><b>Flow.</b> {@link #blank} empties the fields in which users can write anything, and learns their values. {@link #learnSecret}
 * learns those of Secrets. {@link #scrub} then removes from any text what was learned, and what looks like a credential.
 *
 * <p><b>Limits.</b> A secret that the cluster no longer has, and that a log quotes without a telling word, is not recognized.
 */
final class Redactor {
    private static final String MARK = "[redacted]";

    /** Shorter parts of values, such as true or 2379, would match all over the report. */
    private static final int SHORTEST_PART = 6;

    private static final Set<String> FREE_FORM =
            Set.of("args", "command", "httpHeaders", "volumeAttributes", "flexVolume", "flags");

    /** The variables that the operator and its manifest set. */
    private static final Pattern OWN_VARIABLE = Pattern.compile(
            "ETCDCTL_(ENDPOINTS|CACERT|CERT|KEY|INSECURE_SKIP_TLS_VERIFY)|LC_CTYPE|NETWORK_WAIT_SECONDS|STORE_SECRET_DIR|OPERATOR_IMAGE|WATCH_NAMESPACE|OPERATORLIB_NAMESPACES");

    /** The annotations in which the operator and Kubernetes record names, IDs and times. */
    private static final Pattern OWN_ANNOTATION = Pattern.compile(
            Pattern.quote(Resources.GROUP)
                    + "/(cluster-id|initial-cluster|join-state|join-members|namespace|peer-port|restore|replaced-by|keep-until"
                    + "|armed|formed|cluster-version|corrupt-members|defragmentation|relocation|hibernating|finished-restores"
                    + "|backup|backup-uid|copy-of|command|requests)"
                    + "|child\\.operatorlib\\.io/.*|kubectl\\.kubernetes\\.io/default-container|(pv|volume|volume\\.beta|batch)\\.kubernetes\\.io/.*|meta\\.helm\\.sh/.*");

    /** The containers whose arguments the operator writes. */
    static final Set<String> OWN_CONTAINERS =
            Set.of("etcd", "snapshot", "fetch-snapshot", "restore-snapshot", "finish-restore", "etcd-operator");

    /** The first group of each stays. */
    private static final List<Pattern> CREDENTIALS = Stream.of(
                    "(?s)()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z)",
                    "(://)[^/\\s\"]+(?=@)",
                    "(://[^\\s\"?]{1,500}\\?)[^\\s\"]+",
                    "(?i)(\\b(?:bearer|basic) )[\\w.~+/=-]{8,}",
                    "()\\$2[aby]\\$\\d\\d\\$[\\w./]+",
                    "()\\beyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*",
                    "(?i)()AGE-SECRET-KEY-[0-9A-Z-]{20,}",
                    // etcd logs the keys of slow requests
                    "(\\b(?:key|range_end|range_begin|value):(?! )).*",
                    "(?i)((?:passw(?:or)?d|token|secret|credentials?|signature|(?:access|account|api|private)[-_]?key(?:[-_]?id)?)\\\\?\"?[=:] ?)"
                            + "(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\\S+)")
            .map(Pattern::compile)
            .toList();

    private final Set<String> learned = new TreeSet<>();

    void learnSecret(Doc secret) {
        secret.at("data").without("username").fields().forEach((_, encoded) -> {
            String value = new String(Base64.getDecoder().decode(encoded.text()), UTF_8);
            learn(encoded.text());
            learn(value.strip());
            // the lines of a key, and the values in a file of settings
            Stream.of(value.split("[\\n;&,]|\\\\n"))
                    .map(line -> line.replaceFirst("^\\s*\"?\\w+\"?\\s*[=:](?=.*\\w)", "")
                            .replace('"', ' '))
                    .filter(part -> !part.startsWith("-----"))
                    .forEach(this::learnPart);
        });
    }

    private void learnPart(String part) {
        if (part.strip().length() >= SHORTEST_PART) {
            learn(part.strip());
        }
    }

    private void learn(String value) {
        if (!value.isEmpty()) {
            String quoted = Doc.of(value).toString();
            String inJson = quoted.substring(1, quoted.length() - 1);
            Collections.addAll(
                    learned,
                    value,
                    inJson,
                    URLEncoder.encode(value, UTF_8),
                    Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        }
    }

    Doc blank(Doc value) {
        if (value.json().isJsonArray()) {
            return Doc.of(value.items().stream().map(this::blank).toList());
        }
        var result = value;
        for (var field : value.fields().entrySet()) {
            result = result.withField(field.getKey(), blankField(value, field.getKey(), field.getValue()));
        }
        return result;
    }

    private Doc blankField(Doc parent, String name, Doc value) {
        if (name.equals("annotations")) {
            var result = value;
            for (var annotation : value.filter(OWN_ANNOTATION.asMatchPredicate().negate())
                    .fields()
                    .entrySet()) {
                blank(Doc.parse(annotation.getValue().text())); // a copy of a manifest may have earlier values
                result = result.withField(annotation.getKey(), hide(annotation.getValue()));
            }
            return result;
        }
        if (name.equals("value") && parent.has("name")) { // a variable, or a header
            return OWN_VARIABLE.matcher(parent.text("name")).matches() ? value : hide(value);
        }
        // the status of a sidecar can have the end of its log
        if (value.has("terminated.message") && !OWN_CONTAINERS.contains(parent.text("name"))) {
            value.text("terminated.message").lines().forEach(this::learnPart);
            return value.with("terminated.message", MARK);
        }
        return FREE_FORM.contains(name) && !OWN_CONTAINERS.contains(parent.text("name")) ? hide(value) : blank(value);
    }

    private Doc hide(Doc value) {
        return mapTexts(value, text -> {
            learnPart(text);
            learnPart(text.replaceFirst("^-[\\w.-]+=", ""));
            return MARK;
        });
    }

    Doc scrub(Doc value) {
        return mapTexts(value, this::scrub);
    }

    String scrub(String text) {
        // all matches are found in the original: a replacement must not break up another secret
        var hidden = new BitSet();
        for (String value : learned) {
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1)) {
                hidden.set(at, at + value.length());
            }
        }
        CREDENTIALS.forEach(
                pattern -> pattern.matcher(text).results().forEach(found -> hidden.set(found.end(1), found.end())));
        var result = new StringBuilder();
        int done = 0;
        for (int at = hidden.nextSetBit(0); at >= 0; at = hidden.nextSetBit(done)) {
            result.append(text, done, at).append(MARK);
            done = hidden.nextClearBit(at);
        }
        return result.append(text, done, text.length()).toString();
    }

    private static Doc mapTexts(Doc value, UnaryOperator<String> change) {
        if (value.json() instanceof JsonPrimitive plain && plain.isString()) {
            return Doc.of(change.apply(value.text()));
        }
        if (value.json().isJsonArray()) {
            return Doc.of(
                    value.items().stream().map(item -> mapTexts(item, change)).toList());
        }
        var result = value;
        for (var field : value.fields().entrySet()) {
            result = result.withField(field.getKey(), mapTexts(field.getValue(), change));
        }
        return result;
    }
}

package io.operatorlib.internal.secrets;

import com.google.gson.JsonObject;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The texts of one Secret that no message may show. If each value counted, a port or a user name would make messages unreadable.
 *
 * <ol>
 *   <li>A value counts from 4 characters on if it is generated, or if its key names a password, as {@code PGPASSWORD} does.
 *   <li>Otherwise it does not count if the last word of its key names something public, as in {@code DB_HOST}, unless it has a login or a path, as a connection string does.
 *   <li>Any other value counts from 8 characters on.
 * </ol>
 *
 * <p>Errors also quote parts of a value. So a password inside a URL or a configuration file counts by itself, and so does each
 * {@linkplain SharedRuns longer run} of a value's characters.
 */
public final class SecretValues {
    /** A shorter text would be found in most messages. */
    private static final int SHORTEST_PASSWORD = 4;

    /** A shorter text is often a setting, or a part of an unrelated word. */
    private static final int SHORTEST_VALUE = 8;

    private static final Set<String> FLAGS = Set.of("true", "false", "null", "none");
    private static final Pattern PASSWORD_KEY =
            Pattern.compile("(?i:pass|pwd|secret|token|credential)|[Kk]eys?(?![a-z])|KEYS?(?![A-Z])");
    private static final Pattern PUBLIC_KEY = Pattern.compile(
            "(^|[-_.]|(?<=[a-z])(?=[A-Z]))"
                    + "(?i:(user|host|db)?name|user|host|port|database|namespace|region|bucket|endpoint|type|provider|environment|crt)$");

    /** A login, or a URL with a path or a query. */
    private static final Pattern CONNECTION = Pattern.compile(":[^@:\\s]++@|://[^/?\\s]*+[/?]\\S");

    /** The first group of each is a confidential part of a value. */
    private static final List<Pattern> PARTS = List.of(
            // the password of a URL, and its beginning up to a character that ends the host for a parser
            Pattern.compile("://[^/:@\\s]*+:([^\\s\"]{1,256})@"),
            Pattern.compile("://[^/:@\\s]*+:([^/?#@\\s]++)(?=[^\\s\",]{0,256}@)"),
            // a login without a scheme, as Go's MySQL driver takes it
            Pattern.compile("(?m)^[^/:@\\s]++:(?!//)([^\\s\"]{1,256})@"),
            Pattern.compile(
                    "(?i)(?:password|passwd|pwd|secret|token|[a-z_-]key)[\"']?+ *+[=:] *+[\"']?+([^\\s\"'&;,]++)"));

    private final Set<String> texts;
    private final long size;

    /** Initialized lazily, for the first message. The race is benign: two threads would build equal indexes. */
    private volatile @Nullable SharedRuns runs;

    public SecretValues(Set<String> texts) {
        this.texts = Set.copyOf(texts);
        this.size = texts.stream().mapToLong(String::length).sum();
    }

    /** The values in the {@code data} and the {@code stringData} of a Secret, or of a patch for one. */
    public static SecretValues of(JsonObject secret) {
        List<String> generated = List.of(Json.text(secret, "metadata", "annotations", FieldTakeover.GENERATED_KEYS)
                .split(",", -1));
        var texts = new HashSet<String>();
        for (String key : Json.object(secret, "data").keySet()) {
            collect(key, decode(Json.text(secret, "data", key)), generated.contains(key), texts);
        }
        for (String key : Json.object(secret, "stringData").keySet()) {
            collect(key, Json.text(secret, "stringData", key), generated.contains(key), texts);
        }
        return new SecretValues(texts);
    }

    /** The values of several Secrets together. */
    public static SecretValues ofAll(List<JsonObject> secrets) {
        var texts = new HashSet<String>();
        secrets.forEach(secret -> texts.addAll(of(secret).texts()));
        return new SecretValues(texts);
    }

    /** A value that is known to be a password, whatever its key. */
    public static SecretValues ofPassword(String password) {
        var texts = new HashSet<String>();
        collect("", password, /* isPassword= */ true, texts);
        return new SecretValues(texts);
    }

    /** A message can show binary data only in Base64, so such data stays encoded. */
    private static String decode(String base64) {
        try {
            String text = new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
            return text.indexOf('\uFFFD') < 0 ? text : base64;
        } catch (IllegalArgumentException _) {
            return base64; // a plan has put plain text there, which the API server will refuse
        }
    }

    private static void collect(String key, String value, boolean isPassword, Set<String> texts) {
        // a value from a file may have a byte order mark and a line break, which its reader removes
        String bare = value.replace("\uFEFF", "").strip();
        boolean confidential = isPassword || PASSWORD_KEY.matcher(key).find();
        if (confidential
                || (bare.length() >= SHORTEST_VALUE
                        && (!PUBLIC_KEY.matcher(key).find()
                                || CONNECTION.matcher(bare).find()))) {
            add(bare, texts);
        }
        if (!key.endsWith(".crt")) {
            findParts(bare).forEach(part -> add(part, texts));
        }
    }

    /** The passwords inside a URL, a connection string, an option or a configuration file. */
    public static List<String> findParts(String value) {
        return PARTS.stream()
                .flatMap(part -> part.matcher(value).results())
                .map(found -> found.group(1))
                .toList();
    }

    private static void add(String text, Set<String> texts) {
        if (text.length() >= SHORTEST_PASSWORD && !FLAGS.contains(text)) {
            texts.add(text);
        }
    }

    public Set<String> texts() {
        return texts;
    }

    /** The number of characters in all texts. */
    public long size() {
        return size;
    }

    /** Only the texts up to a length. */
    public SecretValues keepUpTo(int length) {
        return new SecretValues(
                texts.stream().filter(text -> text.length() <= length).collect(Collectors.toSet()));
    }

    /** The texts that another text contains, in any encoding that is concealed, and the parts of texts that it contains. */
    public Set<String> findIn(String other) {
        var found = new HashSet<String>();
        for (String text : texts) {
            var marked = new MarkedMessage(other);
            marked.mark(text);
            if (marked.hasMarks()) {
                found.add(text);
            }
        }
        var marked = new MarkedMessage(other);
        marked.mark(indexRuns());
        found.addAll(marked.listMarked());
        return Set.copyOf(found);
    }

    /** The message with {@code ***} in place of each of these texts. */
    public String conceal(String message) {
        var marked = new MarkedMessage(message);
        markIn(marked);
        return marked.mask();
    }

    /** Marks each of these texts, and each longer part of one. */
    public void markIn(MarkedMessage message) {
        texts.forEach(message::mark);
        message.mark(indexRuns());
    }

    private SharedRuns indexRuns() {
        SharedRuns indexed = runs;
        if (indexed == null) {
            indexed = new SharedRuns(texts);
            runs = indexed;
        }
        return indexed;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SecretValues that && texts.equals(that.texts);
    }

    @Override
    public int hashCode() {
        return texts.hashCode();
    }
}

package io.operatorlib.internal.secrets;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of one Secret that no message may show. If each value counted, a port or a user name would make messages unreadable.
 *
 * <ol>
 *   <li>A value counts from 4 characters on if it is generated, or if its key names a password, as {@code PGPASSWORD} does.
 *   <li>Otherwise it does not count if the last word of its key names something public, as in {@code DB_HOST}, unless it has a login or a path, as a connection string does.
 *   <li>Any other value counts from 8 characters on.
 * </ol>
 *
 * <p>Errors also quote parts of a value. So a password inside a URL or a configuration file counts by itself, and so does each line
 * of a private key.
 */
public record SecretValues(Set<String> texts) {
    private static final String MASK = "***";

    /** A shorter text would be found in most messages. */
    private static final int SHORTEST_PASSWORD = 4;

    /** A shorter text is often a setting, or a part of an unrelated word. */
    private static final int SHORTEST_VALUE = 8;

    private static final Set<String> FLAGS = Set.of("true", "false", "null", "none");
    private static final Pattern PASSWORD_KEY = Pattern.compile("(?i)pass|pwd|secret|token|key|credential");
    private static final Pattern PUBLIC_KEY = Pattern.compile("(^|[-_.]|(?<=[a-z])(?=[A-Z]))"
            + "(?i:(user|host|db)?name|user|host|port|database|namespace|region|bucket|endpoint|type|provider|crt)$");

    /** A login, or a URL with a path or a query. */
    private static final Pattern CONNECTION = Pattern.compile(":[^@:\\s]++@|://[^/?\\s]*+[/?]\\S");

    /** Escapes the characters of HTML, as Gson does by default. */
    private static final Gson ESCAPING = new Gson();

    /** The first group of each is a confidential part of a value. */
    private static final List<Pattern> PARTS = List.of(
            Pattern.compile("://[^/:@\\s]*+:([^/@\\s]++)@"),
            Pattern.compile(
                    "(?i)(?:password|passwd|pwd|secret|token|[a-z_-]key)[\"']?+ *+[=:] *+[\"']?+([^\\s\"'&;,]++)"),
            Pattern.compile("(?m)^([A-Za-z0-9+/=]{32,}+)$"));

    public SecretValues {
        texts = Set.copyOf(texts);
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
            PARTS.forEach(part -> part.matcher(bare).results().forEach(found -> add(found.group(1), texts)));
        }
    }

    private static void add(String text, Set<String> texts) {
        if (text.length() >= SHORTEST_PASSWORD && !FLAGS.contains(text)) {
            texts.add(text);
        }
    }

    /** The texts that another text contains, in any encoding that is concealed. */
    public Set<String> findIn(String other) {
        return texts.stream()
                .filter(text -> {
                    var found = new BitSet();
                    mark(text, other, found);
                    return !found.isEmpty();
                })
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The message with {@code ***} in place of each of these texts. */
    public String conceal(String message) {
        var found = new BitSet();
        texts.forEach(text -> mark(text, message, found));
        return mask(message, found);
    }

    /** Marks where a message has a text, also as a request would have encoded it: in a URL, in JSON, in SQL or in Base64. */
    public static void mark(String text, String message, BitSet found) {
        if (text.length() > message.length()) {
            return; // no encoding makes it shorter
        }
        markExactly(text, message, found);
        markInBase64(text, message, found);
        if (!text.chars().allMatch(each -> each < 0x80 && Character.isLetterOrDigit(each))) {
            String inForm = URLEncoder.encode(text, StandardCharsets.UTF_8);
            String inJson = new JsonPrimitive(text).toString();
            String escaped = ESCAPING.toJson(text);
            Stream.of(
                            inForm,
                            inForm.replace("+", "%20"),
                            inJson.substring(1, inJson.length() - 1),
                            escaped.substring(1, escaped.length() - 1),
                            text.replace("'", "''"))
                    .forEach(encoded -> markExactly(encoded, message, found));
        }
    }

    /**
     * Marks each word of Base64 that encodes the text, alone or within a longer text such as {@code user:password}. Base64 encodes three
     * bytes at a time, so the text has three forms, depending on the number of bytes before it. The characters at both ends of a form also
     * have bits of the neighbouring bytes, so they are left out of the search.
     */
    private static void markInBase64(String text, String message, BitSet found) {
        if (findLongestBase64(message) < text.length()) {
            return; // as for most messages, which consist of short words
        }
        for (int before = 0; before < 3; before++) {
            byte[] shifted = (" ".repeat(before) + text).getBytes(StandardCharsets.UTF_8);
            String form =
                    Base64.getEncoder().encodeToString(shifted).substring((before * 8 + 5) / 6, shifted.length * 8 / 6);
            markWordsWith(form, message, found);
            markWordsWith(form.replace('+', '-').replace('/', '_'), message, found); // the alphabet for URLs
        }
    }

    private static int findLongestBase64(String message) {
        int longest = 0;
        int length = 0;
        for (int at = 0; at < message.length(); at++) {
            length = isBase64(message, at) ? length + 1 : 0;
            longest = Math.max(longest, length);
        }
        return longest;
    }

    private static void markWordsWith(String form, String message, BitSet found) {
        int start = message.indexOf(form);
        while (start >= 0) {
            int end = start + form.length();
            while (isBase64(message, start - 1)) {
                start--;
            }
            while (isBase64(message, end)) {
                end++;
            }
            while (message.startsWith("=", end)) {
                end++;
            }
            found.set(start, end);
            start = message.indexOf(form, end);
        }
    }

    private static boolean isBase64(String message, int index) {
        if (index < 0 || index >= message.length()) {
            return false;
        }
        char each = message.charAt(index);
        return each < 0x80 && (Character.isLetterOrDigit(each) || "+/-_".indexOf(each) >= 0);
    }

    /** A short text counts only as a whole word, so the password {@code admin} leaves "administrator" readable. */
    private static void markExactly(String text, String message, BitSet found) {
        for (int at = message.indexOf(text); at >= 0; at = message.indexOf(text, at + text.length())) {
            int end = at + text.length();
            if (text.length() >= SHORTEST_VALUE || !(isLetter(message, at - 1) || isLetter(message, end))) {
                found.set(at, end);
            }
        }
    }

    private static boolean isLetter(String message, int index) {
        return index >= 0 && index < message.length() && Character.isLetter(message.charAt(index));
    }

    /** All places are marked before any is replaced, so the result does not depend on the order of values that overlap. */
    public static String mask(String message, BitSet found) {
        if (found.isEmpty()) {
            return message;
        }
        var masked = new StringBuilder();
        int end = 0;
        for (int start = found.nextSetBit(0); start >= 0; start = found.nextSetBit(end)) {
            masked.append(message, /* start= */ end, /* end= */ start).append(MASK);
            end = found.nextClearBit(start);
        }
        return masked.append(message, end, message.length()).toString();
    }
}

package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonPrimitive;
import io.operatorlib.internal.secrets.SecretValues;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds values in a text: plain, escaped for JSON or a URL, in base64, line by line, and cut off by an ellipsis. The time
 * for a text hardly depends on the number of values. Not thread-safe.
 */
final class SecretForms {
    /** A shorter value, such as a port, would be found in texts that have nothing to do with it. */
    private static final int MIN_LENGTH = 6;

    private static final Pattern PASSWORD_IN_URL = Pattern.compile("://[^:/@\\s]*+:(\\S+)@");
    private static final List<String> ELLIPSES = List.of("...", "…");

    private record Form(String text, String label) {}

    private record Match(int from, int to, Form form) {}

    private final Set<String> values = new HashSet<>();
    private final Map<String, List<Form>> byStart = new HashMap<>();
    private final Map<String, List<Form>> byEnd = new HashMap<>();

    void add(String value, String label) {
        if (value.length() < MIN_LENGTH || !values.add(value)) {
            return;
        }
        Stream<String> passwords = Stream.concat(
                PASSWORD_IN_URL.matcher(value).results().map(url -> url.group(1)),
                SecretValues.findParts(value).stream());
        Stream<String> encoded =
                Stream.concat(Stream.of(value, value.strip()), passwords).flatMap(SecretForms::encode);
        Stream.concat(encoded, value.lines().map(String::strip))
                .filter(text -> text.length() >= MIN_LENGTH)
                .distinct()
                .forEach(text -> {
                    var form = new Form(text, label);
                    byStart.computeIfAbsent(text.substring(0, MIN_LENGTH), _ -> new ArrayList<>())
                            .add(form);
                    byEnd.computeIfAbsent(text.substring(text.length() - MIN_LENGTH), _ -> new ArrayList<>())
                            .add(form);
                });
    }

    private static Stream<String> encode(String value) {
        String json = new JsonPrimitive(value).toString();
        String url = URLEncoder.encode(value, StandardCharsets.UTF_8);
        return Stream.of(
                value,
                json.substring(1, json.length() - 1),
                url,
                url.replace("+", "%20"),
                Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)),
                encodeAfter(0, value),
                encodeAfter(1, value),
                encodeAfter(2, value));
    }

    /** The characters that only the value decides in the base64 of a longer text, such as {@code user:password}. */
    private static String encodeAfter(int bytesBefore, String value) {
        byte[] bytes = (" ".repeat(bytesBefore) + value).getBytes(StandardCharsets.UTF_8);
        int from = Math.ceilDiv(bytesBefore * 4, 3);
        return Base64.getEncoder().encodeToString(bytes).substring(from, Math.max(from, bytes.length * 4 / 3));
    }

    /**
     * @param harmless tells the forms that stay
     * @param replacement gets the label of the value
     */
    String replace(String text, Predicate<String> harmless, UnaryOperator<String> replacement) {
        var out = new StringBuilder();
        int done = 0;
        for (Match match : find(text)) {
            if (match.to() > done && !harmless.test(match.form().text())) {
                if (match.from() >= done) {
                    out.append(text, done, match.from())
                            .append(replacement.apply(match.form().label()));
                }
                done = match.to();
            }
        }
        return out.append(text, done, text.length()).toString();
    }

    private List<Match> find(String text) {
        var matches = new ArrayList<Match>();
        for (int at = 0; at + MIN_LENGTH <= text.length(); at++) {
            String key = text.substring(at, at + MIN_LENGTH);
            for (Form form : byStart.getOrDefault(key, List.of())) {
                int to = at + countEqual(text, at, form.text(), 0, 1);
                if (to - at == form.text().length() || isCutAfter(text, to)) {
                    matches.add(new Match(at, to, form));
                }
            }
            for (Form form : byEnd.getOrDefault(key, List.of())) {
                int to = at + MIN_LENGTH;
                int from =
                        to - countEqual(text, to - 1, form.text(), form.text().length() - 1, -1);
                if (isCutBefore(text, from)) {
                    matches.add(new Match(from, to, form));
                }
            }
        }
        matches.sort(Comparator.comparingInt(Match::from).thenComparingInt(match -> -match.to()));
        return matches;
    }

    private static int countEqual(String text, int inText, String form, int inForm, int direction) {
        int count = 0;
        for (int t = inText, f = inForm;
                Math.min(t, f) >= 0 && t < text.length() && f < form.length() && text.charAt(t) == form.charAt(f);
                t += direction, f += direction) {
            count++;
        }
        return count;
    }

    /** The value may itself have a dot where it was cut. */
    private static boolean isCutAfter(String text, int end) {
        return text.startsWith("...", end - 1) || ELLIPSES.stream().anyMatch(mark -> text.startsWith(mark, end));
    }

    private static boolean isCutBefore(String text, int start) {
        return text.startsWith("...", start - 2)
                || ELLIPSES.stream().anyMatch(mark -> text.startsWith(mark, start - mark.length()));
    }
}

package io.operatorlib.internal.schema;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release of an operator, in the order of semantic versioning: {@code 1.9.0} before {@code 1.10.0-rc.1} before
 * {@code 1.10.0}. What follows a plus sign does not count.
 */
public record Release(String text, List<Long> numbers, List<String> preview) implements Comparable<Release> {
    /** The annotation with the release of the operator that wrote the CRD. */
    public static final String ANNOTATION = "operatorlib.io/release";

    private static final Pattern FORM =
            Pattern.compile("v?(\\d{1,18}(?:\\.\\d{1,18})*)(?:-([0-9A-Za-z.-]+))?(?:\\+[0-9A-Za-z.-]+)?");

    /** Parses a release. */
    public static Release of(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("not a release such as 1.4.0: \"" + text + "\"");
        }
        String preview = matcher.group(2);
        return new Release(
                text,
                Arrays.stream(matcher.group(1).split("\\.")).map(Long::valueOf).toList(),
                preview == null ? List.of() : List.of(preview.split("\\.")));
    }

    /** The release that wrote a CRD; empty if the annotation is missing or cannot be parsed. */
    public static Optional<Release> in(JsonObject crd) {
        String text = Json.text(crd, "metadata", "annotations", ANNOTATION);
        return readable(text) ? Optional.of(of(text)) : Optional.empty();
    }

    static boolean readable(String text) {
        return FORM.matcher(text).matches();
    }

    @Override
    public int compareTo(Release other) {
        for (int i = 0; i < Math.max(numbers.size(), other.numbers.size()); i++) {
            int order = Long.compare(number(i), other.number(i));
            if (order != 0) {
                return order;
            }
        }
        if (preview.isEmpty() || other.preview.isEmpty()) {
            return Boolean.compare(preview.isEmpty(), other.preview.isEmpty());
        }
        for (int i = 0; i < Math.min(preview.size(), other.preview.size()); i++) {
            int order = compareIdentifiers(preview.get(i), other.preview.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(preview.size(), other.preview.size());
    }

    private long number(int i) {
        return i < numbers.size() ? numbers.get(i) : 0;
    }

    // numeric identifiers are compared by value, and come before all others
    private static int compareIdentifiers(String a, String b) {
        boolean first = a.matches("\\d{1,18}");
        boolean second = b.matches("\\d{1,18}");
        if (first && second) {
            return Long.compare(Long.parseLong(a), Long.parseLong(b));
        }
        return first == second ? a.compareTo(b) : Boolean.compare(second, first);
    }

    @Override
    public String toString() {
        return text;
    }
}

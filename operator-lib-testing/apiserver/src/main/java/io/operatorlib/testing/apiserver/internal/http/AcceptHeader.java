package io.operatorlib.testing.apiserver.internal.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The reply formats that a client accepts, in its order of preference.
 *
 * @param ranges the media ranges of the {@code Accept} headers
 */
record AcceptHeader(List<Range> ranges) {

    /**
     * One media range.
     *
     * @param type in lower case
     * @param parameters such as {@code as}, {@code g} and {@code v}
     */
    record Range(String type, Map<String, String> parameters) {
        String as() {
            return parameters.getOrDefault("as", "");
        }

        private boolean takesJson() {
            return type.equals("application/json") || type.equals("application/*") || type.equals("*/*");
        }
    }

    /** The format of a reply. */
    enum Form {
        /** The object or list itself. */
        PLAIN,
        /** A {@code Table} of {@code meta.k8s.io}. */
        TABLE,
        /** The metadata only. */
        METADATA
    }

    static AcceptHeader of(List<String> headers) {
        List<Range> ranges = new ArrayList<>();
        for (String header : headers) {
            for (String range : header.split(",")) {
                String[] parts = range.strip().split(";");
                Map<String, String> parameters = new TreeMap<>();
                for (int i = 1; i < parts.length; i++) {
                    String[] pair = parts[i].strip().split("=", 2);
                    parameters.put(pair[0].toLowerCase(Locale.ROOT), pair.length > 1 ? pair[1] : "");
                }
                ranges.add(new Range(parts[0].strip().toLowerCase(Locale.ROOT), parameters));
            }
        }
        return new AcceptHeader(List.copyOf(ranges));
    }

    /** The first format that this server supports; empty if the client accepts none of them. */
    Optional<Form> form() {
        if (ranges.isEmpty()) {
            return Optional.of(Form.PLAIN);
        }
        for (Range range : ranges) {
            if (range.takesJson()) {
                boolean ofMeta =
                        range.parameters().getOrDefault("g", "meta.k8s.io").equals("meta.k8s.io")
                                && range.parameters().getOrDefault("v", "v1").equals("v1");
                if (range.as().isEmpty()) {
                    return Optional.of(Form.PLAIN);
                }
                if (ofMeta && range.as().equals("Table")) {
                    return Optional.of(Form.TABLE);
                }
                if (ofMeta && range.as().startsWith("PartialObjectMetadata")) {
                    return Optional.of(Form.METADATA);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the client prefers JSON of this kind, group and version to plain JSON. */
    boolean prefers(String as, String group, String version) {
        for (Range range : ranges) {
            if (range.takesJson()) {
                return range.as().equals(as)
                        && range.parameters().getOrDefault("g", "").equals(group)
                        && range.parameters().getOrDefault("v", "").equals(version);
            }
        }
        return false;
    }

    /** Whether the client accepts this media type, by name or by a wildcard. */
    boolean takes(String type) {
        String family = type.substring(0, type.indexOf('/')) + "/*";
        return ranges.isEmpty()
                || ranges.stream()
                        .anyMatch(range -> range.type().equals(type)
                                || range.type().equals(family)
                                || range.type().equals("*/*"));
    }
}

package io.operatorlib.testing.apiserver.internal.verbs;

import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.apiserver.internal.errors.ApiError;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The options of a write, from its query parameters.
 *
 * @param dryRun whether to store nothing
 * @param fieldManager the field manager
 * @param fieldValidation {@code Ignore}, {@code Warn} or {@code Strict}
 * @param force whether an apply takes fields from other managers
 */
record Options(boolean dryRun, String fieldManager, String fieldValidation, boolean force) {
    static final String APPLY_PATCH = "application/apply-patch+yaml";

    private static final int LONGEST_MANAGER = 128;

    /**
     * Parses the options.
     *
     * @param type the type that error messages name, for example {@code CreateOptions}
     */
    static Options of(Call call, String type) {
        var causes = new ArrayList<Cause>();
        boolean dryRun = call.request().query().containsKey("dryRun");
        if (dryRun && !call.query("dryRun").equals("All")) {
            causes.add(new Cause(
                    "FieldValueNotSupported",
                    "Unsupported value: [\"" + call.query("dryRun") + "\"]: supported values: \"All\"",
                    "dryRun"));
        }
        String validation = call.query("fieldValidation");
        if (!List.of("", "Ignore", "Warn", "Strict").contains(validation)) {
            causes.add(new Cause(
                    "FieldValueNotSupported",
                    "Unsupported value: \"" + validation
                            + "\": supported values: \"\", \"Ignore\", \"Strict\", \"Warn\"",
                    "fieldValidation"));
        }
        boolean apply = isApply(call.request().contentType());
        String manager = call.query("fieldManager");
        if (apply && manager.isEmpty()) {
            causes.add(Cause.required("fieldManager", "is required for apply patch"));
        }
        if (manager.getBytes(StandardCharsets.UTF_8).length > LONGEST_MANAGER) {
            causes.add(new Cause(
                    "FieldValueTooLong",
                    "Too long: may not be more than " + LONGEST_MANAGER + " bytes",
                    "fieldManager"));
        }
        boolean forced = call.request().query().containsKey("force");
        if (forced && !apply && type.equals("PatchOptions")) {
            causes.add(Cause.forbidden("force", "may not be specified for non-apply patch"));
        }
        if (!causes.isEmpty()) {
            throw ApiError.invalid("meta.k8s.io", type, "", causes);
        }
        return new Options(
                dryRun,
                manager.isEmpty() ? "unknown" : manager,
                validation.isEmpty() ? "Warn" : validation,
                call.flag("force"));
    }

    static boolean isApply(String contentType) {
        return mediaType(contentType).equals(APPLY_PATCH);
    }

    /** A media type without its parameters. */
    static String mediaType(String contentType) {
        int end = contentType.indexOf(';');
        return (end < 0 ? contentType : contentType.substring(0, end)).strip().toLowerCase(Locale.ROOT);
    }
}

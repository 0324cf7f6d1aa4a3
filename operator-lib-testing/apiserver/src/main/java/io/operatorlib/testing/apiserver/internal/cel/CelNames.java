package io.operatorlib.testing.apiserver.internal.cel;

import io.operatorlib.testing.apiserver.internal.schema.Names;
import java.util.Set;

/** Escapes field names that are not valid CEL identifiers. */
final class CelNames {
    private static final Set<String> RESERVED = Set.of(
            "true",
            "false",
            "null",
            "in",
            "as",
            "break",
            "const",
            "continue",
            "else",
            "for",
            "function",
            "if",
            "import",
            "let",
            "loop",
            "package",
            "namespace",
            "return",
            "var",
            "void",
            "while");

    private CelNames() {}

    /** The escaped name; empty if it cannot be escaped. */
    static String escaped(String name) {
        if (RESERVED.contains(name)) {
            return "__" + name + "__";
        }
        String escaped = name.replace("__", "__underscores__")
                .replace(".", "__dot__")
                .replace("-", "__dash__")
                .replace("/", "__slash__");
        return Names.isCIdentifier(escaped) ? escaped : "";
    }
}

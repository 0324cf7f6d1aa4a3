package io.operatorlib.internal.secrets;

import io.operatorlib.internal.fields.FieldTakeover;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells from a value of a Secret whether a plain hash of it would let a reader confirm a guess.
 *
 * <p>Pod templates have hashes that depend on these rules, so a change of a rule restarts pods.
 */
public final class GuessableValues {
    /** Twelve letters and digits have 71 bits. All shorter ones can be tried against a fast hash. */
    private static final int SHORTEST_RANDOM = 12;

    private static final Pattern LETTERS_AND_DIGITS = Pattern.compile("(?=.*[a-z])(?=.*[A-Z])[A-Za-z0-9]++");

    /** Such as {@code MyCompany2027}. About one random value of twelve characters in a hundred looks like this too. */
    private static final Pattern FEW_WORDS = Pattern.compile("(?=.{0,19}$)(?=.*[a-z]{4})(?:[A-Z]?[a-z]++|[0-9]++)++");

    /** As from {@code openssl rand -hex}, and as in the values that an upgrade test records in place of generated ones. */
    private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-f]{24}");

    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0e-\\x1f\\uFFFD]");
    private static final Pattern PEM_OR_COMMENT =
            Pattern.compile("(?m)-----BEGIN [A-Z0-9 ]++-----[^-]*+-----END [A-Z0-9 ]++-----|^#.*+");

    /** How DER and PKCS #12, JKS and JCEKS begin. */
    private static final List<String> KEY_STORES =
            List.of("0\u0082", "0\u0083", "0\u0080", "\u00fe\u00ed\u00fe\u00ed", "\u00ce\u00ce\u00ce\u00ce");

    private GuessableValues() {}

    /** Tells whether the library has generated a value. A user may overwrite it, so it must still look random. */
    public static boolean isGenerated(Map<String, String> annotations, String key, byte[] value) {
        String generated = annotations.getOrDefault(FieldTakeover.GENERATED_KEYS, "");
        if (value.length < SHORTEST_RANDOM || !List.of(generated.split(",", -1)).contains(key)) {
            return false;
        }
        String text = new String(value, StandardCharsets.UTF_8);
        return (LETTERS_AND_DIGITS.matcher(text).matches()
                        && !FEW_WORDS.matcher(text).matches())
                || HEXADECIMAL.matcher(text).find()
                || BINARY.matcher(text).find();
    }

    /** Tells whether a value has a private key. Like a generated value, it also protects whatever is hashed together with it. */
    public static boolean hasPrivateKey(byte[] value) {
        return new String(value, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY-----");
    }

    /** Tells whether a value is empty, or has only certificates. It needs no protection, and gives none, because it may be public. */
    public static boolean isHarmless(String key, byte[] value) {
        String text = new String(value, StandardCharsets.ISO_8859_1);
        return key.endsWith(".crt")
                || KEY_STORES.stream().anyMatch(text::startsWith)
                || (text.contains("-----BEGIN ") ? PEM_OR_COMMENT.matcher(text).replaceAll("") : text).isBlank();
    }
}

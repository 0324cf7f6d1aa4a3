package io.operatorlib.internal.yaml;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The types of unquoted values, as kubectl's parser (go-yaml v2) resolves them. Unlike in YAML 1.1, {@code 12:30} and
 * {@code 2024-01-01} are texts, and {@code 1e3} and {@code 0o17} are numbers.
 */
final class Scalars {
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

    // the lengths are those of 64 bits
    private static final Pattern INTEGER = Pattern.compile(
            "([-+]?)(?:0[xX]0*([0-9a-fA-F]{1,16})|0[oO]?0*([0-7]{1,22})|0[bB]0*([01]{1,64})|(0|[1-9][0-9]{0,19}))");
    private static final int[] RADIXES = {16, 8, 2, 10};
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

    private Scalars() {}

    static boolean isNull(String text) {
        return NULL.contains(text);
    }

    /**
     * The value of an unquoted scalar.
     *
     * @throws IllegalArgumentException if it is a number that JSON does not have
     */
    static JsonElement resolve(String text) {
        if (isNull(text)) {
            return JsonNull.INSTANCE;
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return new JsonPrimitive(TRUE.contains(text));
        }
        if ("+-.0123456789".indexOf(text.charAt(0)) < 0) {
            return new JsonPrimitive(text);
        }
        if (NOT_FINITE.matcher(text).matches()) {
            throw new IllegalArgumentException("JSON has no number " + text + ": put it into quotes");
        }
        // after a leading point, an underscore must stand between digits
        String digits = text.charAt(0) == '.' ? text.replaceAll("(?<=\\d)_(?=\\d)", "") : text.replace("_", "");
        Matcher integer = INTEGER.matcher(digits);
        boolean whole = integer.matches();
        for (int i = 0; whole && i < RADIXES.length; i++) {
            if (integer.group(i + 2) != null) {
                var number = new BigInteger(integer.group(1) + integer.group(i + 2), RADIXES[i]);
                if (number.bitLength() < Long.SIZE) {
                    return new JsonPrimitive(number.longValue());
                }
                if (integer.group(1).isEmpty() && number.bitLength() == Long.SIZE) {
                    return new JsonPrimitive(number.doubleValue());
                }
            }
        }
        double number = DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        return Double.isFinite(number) ? number(number) : new JsonPrimitive(text);
    }

    // Go writes 1.0 as 1
    private static JsonPrimitive number(double number) {
        return number == Math.rint(number) && Math.abs(number) < 0x1p63
                ? new JsonPrimitive(BigDecimal.valueOf(number).longValue())
                : new JsonPrimitive(number);
    }
}

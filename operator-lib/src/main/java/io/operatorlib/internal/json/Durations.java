package io.operatorlib.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/** Durations as Kubernetes writes them: {@code 1h30m}, {@code 1.5s}, {@code 250ms}. */
public final class Durations {
    /** The Kubernetes format that {@link #parse} accepts; also the pattern of a duration in a schema. */
    public static final String PATTERN = "^([0-9]+(\\.[0-9]+)?(ns|us|µs|ms|s|m|h))+$";

    private static final Pattern WHOLE = Pattern.compile(PATTERN);
    private static final Pattern PART = Pattern.compile("([0-9.]+)(ns|us|µs|ms|s|m|h)");

    private Durations() {}

    /**
     * Reads the Kubernetes format, also with a minus sign, {@code 0}, or ISO 8601.
     *
     * @throws IllegalArgumentException if the text is no duration
     */
    public static Duration parse(String text) {
        if (text.equals("0")) {
            return Duration.ZERO;
        }
        boolean negative = text.startsWith("-");
        if (!WHOLE.matcher(negative ? text.substring(1) : text).matches()) {
            try {
                return Duration.parse(text);
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException("not a duration such as 30s or 1h30m: " + text, e);
            }
        }
        var parts = PART.matcher(text);
        var nanos = BigDecimal.ZERO;
        while (parts.find()) {
            nanos = nanos.add(new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(unit(parts.group(2)))));
        }
        BigInteger[] seconds = nanos.toBigInteger().divideAndRemainder(BigInteger.valueOf(unit("s")));
        if (seconds[0].bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("too long for a duration: " + text);
        }
        var time = Duration.ofSeconds(seconds[0].longValue(), seconds[1].longValue());
        return negative ? time.negated() : time;
    }

    /** Writes the Kubernetes format, with the largest units first. */
    public static String format(Duration time) {
        if (time.isZero()) {
            return "0s";
        }
        if (time.isNegative()) {
            return "-" + format(time.negated());
        }
        var text = new StringBuilder();
        append(text, time.toHours(), "h");
        append(text, time.toMinutesPart(), "m");
        append(text, time.toSecondsPart(), "s");
        append(text, time.toNanosPart() / 1_000_000, "ms");
        append(text, time.toNanosPart() / 1_000 % 1_000, "us");
        append(text, time.toNanosPart() % 1_000, "ns");
        return text.toString();
    }

    private static void append(StringBuilder text, long count, String unit) {
        if (count != 0) {
            text.append(count).append(unit);
        }
    }

    private static long unit(String name) {
        return switch (name) {
            case "ns" -> 1L;
            case "us", "µs" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            default -> 3_600_000_000_000L;
        };
    }
}

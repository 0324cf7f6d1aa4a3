package io.operatorlib.internal.json;

import io.kubernetes.client.custom.Quantity;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;

/** Quantities of any size. client-java rounds them to 16 digits, and then cannot write one such as {@code 1Ei}. */
final class Quantities {
    private static final String BINARY_PREFIXES = "KMGTPE";
    private static final BigDecimal TEBI = new BigDecimal(BigInteger.ONE.shiftLeft(40));

    private Quantities() {}

    static Quantity parse(String text) {
        Quantity rounded = Quantity.fromString(text);
        if (!text.endsWith("i")) {
            return rounded;
        }
        int power = 10 * (BINARY_PREFIXES.indexOf(text.charAt(text.length() - 2)) + 1);
        BigDecimal exact = new BigDecimal(text.substring(0, text.length() - 2))
                .multiply(new BigDecimal(BigInteger.ONE.shiftLeft(power)));
        return exact.compareTo(rounded.getNumber()) == 0 ? rounded : new Quantity(exact, rounded.getFormat());
    }

    static String format(Quantity quantity) {
        try {
            return quantity.toSuffixedString();
        } catch (IllegalArgumentException _) {
            BigDecimal number = quantity.getNumber();
            BigDecimal tebis = number.divide(TEBI, 0, RoundingMode.HALF_UP);
            boolean wasRounded = quantity.getFormat() == Quantity.Format.BINARY_SI
                    && tebis.multiply(TEBI).round(MathContext.DECIMAL64).compareTo(number) == 0;
            return wasRounded ? tebis.toPlainString() + "Ti" : number.toPlainString();
        }
    }
}

package io.operatorlib.testing.chaos;

import io.operatorlib.Kind;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.testing.contract.ConversionContract;
import java.util.LinkedHashMap;
import java.util.Set;

/**
 * Runs the {@link ConversionContract} for an author who has not asked for it.
 *
 * <p>One version may have more fields than the other, without a declaration. A function that drops or distorts a field
 * loses it in both directions, and that fails.
 */
record ConversionRuns(Conversion<?, ?> conversion, Set<String> inexpressible) implements ConversionContract {
    /** Enough for each optional field to be present and absent many times, in about a second. */
    private static final int SAMPLE = 200;

    @Override
    public int objects() {
        return Integer.getInteger("operatorlib.conversion.objects", SAMPLE);
    }

    /** Throws the first violation, or returns a summary. */
    String play() {
        var failures = new LinkedHashMap<String, Throwable>();
        everyVersionIsUnderstood().forEach(law -> {
            try {
                law.getExecutable().execute();
            } catch (Throwable e) {
                failures.put(law.getDisplayName(), e);
            }
        });
        String hub = conversion.hub().version();
        for (Kind<?, ?> kind : conversion.spokes()) {
            String spoke = kind.version();
            if (!failures.containsKey(spoke + " in " + hub)) {
                failures.remove(hub + " in " + spoke);
            } else if (!failures.containsKey(hub + " in " + spoke)) {
                failures.remove(spoke + " in " + hub);
                failures.remove("an edit through " + spoke); // this law needs the list of the fields that the hub lacks
            }
        }
        if (!failures.isEmpty()) {
            var first = failures.entrySet().iterator().next();
            throw new AssertionError(
                    "the conversion of " + conversion.hub().kind() + " fails for " + first.getKey() + ": "
                            + first.getValue().getMessage()
                            + "\nadvice: if each version has fields that the other lacks, declare those of one with ChaosScenario.inexpressible",
                    first.getValue());
        }
        return objects() + " objects of each version of " + conversion.hub().kind();
    }
}

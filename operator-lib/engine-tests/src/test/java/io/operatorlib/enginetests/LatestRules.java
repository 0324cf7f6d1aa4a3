package io.operatorlib.enginetests;

import io.operatorlib.Defaults;
import io.operatorlib.Operator;

/** The rules that a new operator selects. A test runs them, unless former rules are its subject. */
public final class LatestRules {
    /** Not computed from the enum: the tests of a release also run with later jars, and must keep their rules there. */
    public static final Defaults DEFAULTS = Defaults.V0_6;

    private LatestRules() {}

    public static Operator operator(String name) {
        return Operator.named(name).defaults(DEFAULTS);
    }
}

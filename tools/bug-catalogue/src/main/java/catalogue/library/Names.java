package catalogue.library;

import io.operatorlib.crd.Crd;

/** The rule for the names of resources. */
final class Names {
    static final int LONGEST_LABEL = 63;

    /** Leaves room for a suffix in the name of a Service. */
    static final int LONGEST = 50;

    private Names() {}

    static Crd limit(Crd crd, int length) {
        return crd.rule("size(self.metadata.name) <= " + length, "the name has more than " + length + " characters")
                .rule(
                        "self.metadata.name.matches('^[a-z][-a-z0-9]*$')",
                        "the name must begin with a letter, and have no dot");
    }
}

package io.operatorlib.enginetests.crd.generated;

/** A broken rule of the {@link Model} or of the {@link Trial}. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    final String rule;
    final String details;

    Violation(String rule, String details) {
        super(rule + ": " + details);
        this.rule = rule;
        this.details = details;
    }
}

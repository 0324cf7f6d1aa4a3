package io.operatorlib;

/** What a command in a pod has printed, and how it has ended. */
public record CommandResult(int exitCode, String stdout, String stderr) {
    /** The exit code. The output is left out, because it may contain secrets. */
    @Override
    public String toString() {
        return "exit code " + exitCode;
    }
}

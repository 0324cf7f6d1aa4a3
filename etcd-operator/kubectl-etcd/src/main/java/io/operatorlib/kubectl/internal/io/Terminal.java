package io.operatorlib.kubectl.internal.io;

/** Prints results to standard output, and progress and questions to standard error. No control character passes. */
public record Terminal(Host host) {
    private static final int NARROWEST = 80;
    private static final int WIDEST = 120;

    public int width() {
        return Math.clamp(host.columns(), NARROWEST, WIDEST);
    }

    /** One line of the result. */
    public void print(String line) {
        host.out().println(Text.clean(line));
    }

    /** With escapes, so that a program reads the same values. */
    public void printJson(Object value) {
        var escaped = new StringBuilder();
        for (char each : Doc.of(value).toIndentedJson().toCharArray()) {
            escaped.append(each > '~' ? "\\u%04x".formatted((int) each) : String.valueOf(each));
        }
        host.out().println(escaped);
    }

    /** Lines that are not part of the result. */
    public void tell(String lines) {
        lines.lines().map(Text::clean).forEach(host.err()::println);
    }
}

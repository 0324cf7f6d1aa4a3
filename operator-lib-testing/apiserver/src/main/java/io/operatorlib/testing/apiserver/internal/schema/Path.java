package io.operatorlib.testing.apiserver.internal.schema;

import org.jspecify.annotations.Nullable;

/** The path of a field; converted to text only for messages. */
public final class Path {
    public static final Path ROOT = new Path(null, "");

    private final @Nullable Path parent;
    private final String step;

    private Path(@Nullable Path parent, String step) {
        this.parent = parent;
        this.step = step;
    }

    public static Path of(String name) {
        return ROOT.child(name);
    }

    /** A field of an object. */
    public Path child(String name) {
        return new Path(this, parent == null ? name : "." + name);
    }

    /** A field within a field. */
    public Path child(String name, String... more) {
        Path path = child(name);
        for (String next : more) {
            path = path.child(next);
        }
        return path;
    }

    /** An element of a list. */
    public Path index(int i) {
        return new Path(this, "[" + i + "]");
    }

    /** A value of a map. */
    public Path key(String key) {
        return new Path(this, "[" + key + "]");
    }

    public boolean isRoot() {
        return parent == null;
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        append(text);
        return text.toString();
    }

    private void append(StringBuilder text) {
        if (parent != null) {
            parent.append(text);
        }
        text.append(step);
    }
}

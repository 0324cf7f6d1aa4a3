package io.operatorlib.testing.apiserver.internal.verbs;

import com.google.gson.JsonObject;
import io.operatorlib.internal.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * The default roles of Kubernetes that nothing is bound to at first, such as {@code edit}. Authorization knows them, but they are
 * not stored: so they cost a new server nothing, and a test can create a role of the same name, which then counts instead.
 */
public final class BuiltInRoles {
    private static final List<JsonObject> ALL = read();

    private BuiltInRoles() {}

    /** The roles, which must not be modified. */
    public static List<JsonObject> all() {
        return ALL;
    }

    private static List<JsonObject> read() {
        try (InputStream in = Objects.requireNonNull(BuiltInRoles.class.getResourceAsStream("default-roles.yaml"))) {
            return List.copyOf(YamlReader.STRICT.objects(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the default roles", e);
        }
    }
}

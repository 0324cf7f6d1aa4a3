package io.operatorlib.crd;

import io.operatorlib.internal.json.JavaNames;
import io.operatorlib.internal.schema.SchemaRule;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/** The configured values of a {@link CrdVersion}. */
@Value.Immutable(builder = false, singleton = true)
abstract class CrdVersionSettings {
    record Column(String name, String jsonPath, String type) {
        static final Column AGE = new Column("Age", ".metadata.creationTimestamp", "date");
    }

    record Scale(String specPath, String statusPath, String selectorPath) {}

    @Value.Default
    String description() {
        return "";
    }

    @Value.Default
    JavaNames names() {
        return JavaNames.DEFAULT;
    }

    abstract List<SchemaRule> rules();

    abstract List<Column> columns();

    abstract List<String> selectable();

    abstract Optional<Scale> scale();

    @Value.Default
    boolean preserving() {
        return false;
    }

    @Value.Default
    boolean strict() {
        return false;
    }

    /** Whether the version keeps the conditions of a hub as a spoke. */
    @Value.Default
    boolean formerHub() {
        return false;
    }

    @Value.Default
    boolean served() {
        return true;
    }

    @Value.Default
    boolean deprecated() {
        return false;
    }

    /** The deprecation warning; empty for the default text of Kubernetes. */
    @Value.Default
    String warning() {
        return "";
    }
}

package io.operatorlib.crd;

import io.operatorlib.internal.formats.SchemaRevision;
import io.operatorlib.internal.schema.Release;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.immutables.value.Value;

/** The configured values of a {@link Crd}. */
@Value.Immutable(builder = false, singleton = true)
abstract class CrdSettings {
    /** Empty if the manifest is generated from the types. */
    abstract Optional<GivenManifest> given();

    abstract List<CrdVersion> spokes();

    abstract List<String> shortNames();

    abstract List<String> categories();

    abstract List<String> dropped();

    abstract Optional<ConversionWebhook> conversion();

    abstract Optional<Release> release();

    /** The operator's own conversion of an object in JSON to the hub; empty unless the operator applies the CRD. */
    abstract Optional<UnaryOperator<String>> toHub();

    /** Whether an operator has this CRD. Only then does the registration read its resources before the storage version changes. */
    @Value.Default
    boolean operated() {
        return false;
    }

    @Value.Default
    int acceptedNarrowing() {
        return SchemaRevision.NONE;
    }

    @Value.Default
    int revision() {
        return SchemaRevision.NONE;
    }

    @Value.Default
    int oldestRevision() {
        return SchemaRevision.NONE;
    }

    @Value.Default
    boolean migrating() {
        return false;
    }

    @Value.Default
    boolean defaultStatus() {
        return true;
    }

    @Value.Default
    boolean adopting() {
        return false;
    }
}

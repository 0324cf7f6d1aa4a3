package io.operatorlib.internal.engine.crds;

import io.operatorlib.internal.schema.CrdManifest;
import java.util.Optional;

/**
 * What the operator knows of a CRD in the cluster.
 *
 * <p>An operator that may not read the CRD still runs. It then makes the assumptions by which no value is lost:
 *
 * <ul>
 *   <li>The CRD {@linkplain #mayBeNewerThan may be newer}, so every unknown field of a spec holds its resource back.
 *   <li>The CRD {@linkplain #mayStore may store} any version, so preserved values are checked in each spoke, and are moved to the hub.
 *   <li>The CRD {@linkplain #findIfChanged has not changed}, so it has retired no version, and stays complete.
 *   <li>It has no {@linkplain #find manifest}, so {@link SchemaCheck} takes the schema from the OpenAPI document.
 * </ul>
 */
public sealed interface InstalledCrd {
    /** The reasons why there is no manifest. */
    enum Unknown implements InstalledCrd {
        UNREAD,
        FORBIDDEN,
        MISSING
    }

    record Present(CrdManifest manifest) implements InstalledCrd {}

    default Optional<CrdManifest> find() {
        return this instanceof Present present ? Optional.of(present.manifest()) : Optional.empty();
    }

    /** The manifest, if its spec has changed since the CRD was created. */
    default Optional<CrdManifest> findIfChanged() {
        return find().filter(manifest -> manifest.generation() > 1);
    }

    default boolean mayBeNewerThan(long revision) {
        return find().map(manifest -> manifest.revision() > revision).orElse(true);
    }

    /** Tells whether the API server may write objects in this version. After a rollback, it may write a newer one than the hub. */
    default boolean mayStore(String version) {
        return find().map(manifest -> manifest.storage().equals(version)).orElse(true);
    }
}

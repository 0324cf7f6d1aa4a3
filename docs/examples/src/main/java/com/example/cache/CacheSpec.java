// region immutables-spec
package com.example.cache;

import io.kubernetes.client.custom.Quantity;
import io.operatorlib.crd.Default;
import io.operatorlib.crd.Maximum;
import io.operatorlib.crd.Minimum;
import java.util.Optional;
import org.immutables.gson.Gson;
import org.immutables.value.Value;

@Value.Immutable
@Gson.TypeAdapters
interface CacheSpec {
    @Minimum(1)
    @Maximum(9)
    int servers();

    @Default("64Mi")
    Quantity memory();

    @Value.Default
    default String image() {
        return "memcached:1.6";
    }

    Optional<Storage> storage();

    /** Where a cache survives a restart: exactly one of {@code disk} and {@code volumeClaim}. */
    sealed interface Storage {
        record Disk(String path) implements Storage {}

        record VolumeClaim(String name) implements Storage {}
    }

    /** Computed, so it is not in the CRD. */
    default boolean replicated() {
        return servers() > 1;
    }
}
// endregion

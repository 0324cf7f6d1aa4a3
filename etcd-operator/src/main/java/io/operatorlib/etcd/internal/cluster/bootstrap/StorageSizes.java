package io.operatorlib.etcd.internal.cluster.bootstrap;

import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.custom.QuantityFormatException;
import io.operatorlib.etcd.Storage;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares the sizes of storage. */
public final class StorageSizes {
    private StorageSizes() {}

    /** The bytes of a quantity; 0 if it is none, which the schema of the spec prevents. */
    public static BigDecimal bytes(String quantity) {
        try {
            return Quantity.fromString(quantity).getNumber();
        } catch (QuantityFormatException _) {
            return BigDecimal.ZERO;
        }
    }

    public static boolean isLess(String one, String other) {
        return !one.equals(other) && bytes(one).compareTo(bytes(other)) < 0;
    }

    /** Tells whether a member's volume only has to be expanded: it has the class, and is smaller. */
    public static boolean grows(Storage.@Nullable Persistent has, Storage.@Nullable Persistent wants) {
        return has != null
                && wants != null
                && Objects.equals(has.storageClassName(), wants.storageClassName())
                && isLess(has.size(), wants.size());
    }

    /** The size of a volume, or the limit of an emptyDir; empty if there is no limit. */
    public static Optional<String> capacity(@Nullable Storage storage) {
        if (storage != null && storage.persistent() != null) {
            return Optional.of(storage.persistent().size());
        }
        return Optional.ofNullable(storage).map(Storage::emptyDir).map(Storage.EmptyDir::sizeLimit);
    }
}

package io.operatorlib.etcd;

import com.google.gson.annotations.SerializedName;
import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import io.operatorlib.crd.Rule;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import org.jspecify.annotations.Nullable;

/**
 * Where members keep their data: in their pods, or on a volume each. A member that loses its pod loses the data in it,
 * and is replaced by a new member; a member with a volume gets a new pod and continues.
 */
public record Storage(@Nullable EmptyDir emptyDir, @Nullable Persistent persistent) {

    /**
     * Storage in the pod.
     *
     * @param sizeLimit for example {@code 1Gi}; by default there is no limit
     */
    public record EmptyDir(
            @Description(
                    "Maximum size of the data, for example 1Gi; a pod that exceeds it is evicted. Default: no limit.")
            @MaxLength(32)
            @Rule(
                    value = "self == '' || (self.matches('" + SpecCheck.QUANTITY + "'))",
                    message = SpecCheck.QUANTITY_ADVICE)
            @Nullable
            String sizeLimit) {}

    /**
     * A volume for each member.
     *
     * @param size for example {@code 8Gi}
     * @param storageClassName by default the default class of the Kubernetes cluster
     * @param retention what happens to a volume when its member is removed, and when the cluster is deleted.
     *     Without one, it is deleted in the first case, and kept in the second
     */
    public record Persistent(
            String size,
            @Nullable String storageClassName,
            @Nullable Retention retention) {

        public boolean retained() {
            return retention == Retention.RETAIN;
        }
    }

    /** What happens to the volume of a former member. */
    public enum Retention {
        /** It is deleted. */
        @SerializedName("Delete")
        DELETE,
        /** It is kept. That of a removed member is labelled as retired, and no member ever uses it again. */
        @SerializedName("Retain")
        RETAIN
    }
}

package io.operatorlib.etcd.internal.maintenance;

import com.google.gson.Gson;
import io.operatorlib.Observed;
import io.operatorlib.etcd.EtcdCluster;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last request of each kind that the operator has accepted, and what is left to do for it. It is stored as JSON in an
 * annotation of the bootstrap record before anything is done for a request. The kubectl plugin reads it too.
 *
 * @param accepted by the name of the field in {@code spec.maintenance.requests}
 * @param refused the values in the spec that are refused or have no effect, as written, by the same names; null if there are none
 */
record RequestRecord(
        Map<String, Accepted> accepted, @Nullable Map<String, String> refused) {
    static final String ANNOTATION = EtcdCluster.GROUP + "/requests";

    private static final Gson GSON = new Gson();

    /**
     * @param value of the field; a time is in UTC
     * @param subjects the names of the members that it concerns, or the UIDs of their pods; empty once it has ended
     */
    record Accepted(String value, List<String> subjects) {}

    static RequestRecord of(Observed<?, ?> seen) {
        return DefragmentationRecord.annotation(seen, ANNOTATION)
                .map(json -> GSON.fromJson(json, RequestRecord.class))
                .orElseGet(() -> new RequestRecord(Map.of(), null));
    }

    Optional<Accepted> last(Request request) {
        return Optional.ofNullable(accepted.get(request.field()));
    }

    /** The request, if it has not ended and is still in the spec: removing it cancels the rest. */
    Optional<Accepted> open(Request request, ClusterSpec spec) {
        return last(request)
                .filter(last ->
                        !last.subjects().isEmpty() && request.value(spec).equals(Optional.of(last.value())));
    }

    boolean refuses(Request request, String text) {
        return refused != null && text.equals(refused.get(request.field()));
    }

    RequestRecord with(Request request, String value, List<String> subjects) {
        var all = new TreeMap<>(accepted);
        all.put(request.field(), new Accepted(value, subjects));
        return new RequestRecord(all, refused);
    }

    RequestRecord withRefused(Map<String, String> values) {
        return new RequestRecord(accepted, values.isEmpty() ? null : values);
    }

    /** A merge patch that stores it. */
    Map<String, ?> stored() {
        return BootstrapRecord.annotate(ANNOTATION, GSON.toJson(this));
    }
}

package io.operatorlib.enginetests.crd.migration;

import com.google.gson.JsonObject;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Plan;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.internal.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A kind whose field {@code message} is called {@code text} in v2, and the CRDs of its releases. */
record Notes(String group) {
    record OldSpec(@Nullable String message, @Nullable Integer size) {}

    record Spec(@Nullable String text, @Nullable Integer size) {}

    record OwnCondition(String type, String status, String severity) {}

    record Status(
            String writtenIn,
            List<OwnCondition> conditions,
            @Nullable Integer observedGeneration) {}

    <S> Kind<S, Status> kind(String version, Class<S> spec) {
        return Kind.of(group, version, "Note", spec, Status.class);
    }

    Kind<OldSpec, Status> v1() {
        return kind("v1", OldSpec.class);
    }

    Kind<Spec, Status> v2() {
        return kind("v2", Spec.class);
    }

    Crd first() {
        return Crd.hub(v1()).revision(1);
    }

    Crd added() {
        return first().spoke(CrdVersion.of(v2())).revision(2);
    }

    Crd prepared() {
        return added().serving(_ -> false);
    }

    Crd promoted() {
        return Crd.hub(v2()).spoke(CrdVersion.of(v1()).deprecated("use v2")).revision(3);
    }

    Crd unserved() {
        return promoted().serving(_ -> false).revision(4);
    }

    Crd removed() {
        return Crd.hub(v2()).revision(5);
    }

    Conversion<?, ?> conversionFor(Crd crd) {
        return crd.kind().version().equals("v1")
                ? Conversion.hub(v1()).spoke(v2(), Notes::toV1, Notes::toV2)
                : Conversion.hub(v2()).spoke(v1(), Notes::toV2, Notes::toV1);
    }

    private static Spec toV2(OldSpec old) {
        if (old.size() != null && old.size() < 0) {
            throw new IllegalArgumentException("the size is negative");
        }
        return new Spec(old.message(), old.size());
    }

    private static OldSpec toV1(Spec spec) {
        return new OldSpec(spec.text(), spec.size());
    }

    /** Writes its version into the status, so a new hub writes every resource. */
    static <S> Controller<S, Status> controller(Kind<S, Status> kind) {
        return Controller.of(kind).reconcile(_ -> Plan.of(new Status(kind.version(), List.of(), null)));
    }

    /** A generated CRD as a file without a revision. */
    static Crd withoutRevision(Crd crd) {
        JsonObject file = Json.parse(crd.json());
        Json.object(file, "metadata").remove("annotations");
        return Crd.fromManifest(file.toString(), crd.kind());
    }
}

package io.operatorlib.crd;

import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.Advice;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the engine and the test kit need of a {@link Crd}, beyond its public methods. Manifests are in JSON.
 *
 * @hidden
 */
@InternalApi(stable = false)
public record CrdInternals(Crd crd) {
    /** What the author can do about the changes for which the start would refuse to replace an installed CRD. */
    public String advise(String installed) {
        var live = new LiveCrd(Json.parse(installed));
        return new Advice(live.manifest(), crd.manifest(), live.findChangesTo(crd)).forAuthor();
    }

    /** The fields of the spec that each write under an installed CRD would remove. */
    public List<String> findSpecFieldsMissingIn(String installed) {
        var live = new LiveCrd(Json.parse(installed));
        return live.findMissingSpecFields(crd.withNamesOf(live));
    }

    /** The CRD with what only its operator knows: see {@link CrdSettings}. */
    public Crd withUse(boolean computedStatus, Optional<UnaryOperator<String>> toHub) {
        return crd.withUse(computedStatus, toHub);
    }

    public boolean hasComputedStatus() {
        return crd.settings().computedStatus();
    }

    /** The revision of {@link Crd#acceptNarrowing}; 0 without one. */
    public long acceptedNarrowing() {
        return AcceptedNarrowing.in(crd.manifest());
    }

    /** Tells whether an operator that converts this CRD also applies it, which takes both the policy and the permission. */
    public boolean isAppliedBy(KubeApi operator, String fieldManager) {
        return crd.settings().toHub().isPresent() && new CrdClient(operator, fieldManager).mayWrite(crd);
    }

    /** Tells whether the operator converts resources before it changes the storage version. */
    public boolean checksPromotion() {
        return crd.settings().toHub().isPresent();
    }
}

package io.operatorlib.crd;

import com.google.gson.JsonObject;
import io.operatorlib.internal.InternalApi;
import io.operatorlib.internal.crd.CrdClient;
import io.operatorlib.internal.crd.LiveCrd;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.schema.AcceptedNarrowing;
import io.operatorlib.internal.schema.Advice;
import io.operatorlib.internal.schema.CrdManifest;
import io.operatorlib.internal.schema.Release;
import io.operatorlib.internal.schema.SchemaChange;
import io.operatorlib.spi.KubeApi;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What the engine and the test kit need of a {@link Crd}, beyond its public methods. Manifests in a string are in JSON.
 *
 * @hidden
 */
@InternalApi
public record CrdInternals(Crd crd) {
    /** What the author can do about the changes for which the start would refuse to replace an installed CRD. */
    public String advise(String installed) {
        var live = new LiveCrd(Json.parse(installed));
        return new Advice(live.manifest(), crd.manifest(), live.findChangesTo(crd)).forAuthor();
    }

    /** The fields of the spec that each write under an installed CRD would remove. */
    public List<String> findSpecFieldsMissingIn(String installed) {
        var live = new LiveCrd(Json.parse(installed));
        return live.findMissingSpecFields(crd.withNamesOf(live.manifest()));
    }

    /** The CRD with what only its operator knows: see {@link CrdSettings}. */
    public Crd withUse(Optional<UnaryOperator<String>> toHub) {
        return crd.withUse(toHub);
    }

    /** The CRD for an operator that never reports a generation in its status. */
    public Crd withoutDefaultStatus() {
        return crd.withoutDefaultStatus();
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

    /** The manifest, which the caller must not change. */
    public CrdManifest manifest() {
        return crd.manifest();
    }

    /** A copy of the manifest. */
    public JsonObject tree() {
        return crd.tree();
    }

    /** Tells whether {@link Crd#adoptExisting} was called. */
    public boolean adopts() {
        return crd.settings().adopting();
    }

    /** The {@link Crd#revision}; 0 without one. */
    public int revision() {
        return crd.settings().revision();
    }

    public Optional<Release> release() {
        return crd.settings().release();
    }

    /** Tells whether an operator has this CRD. */
    public boolean isOperated() {
        return crd.settings().operated();
    }

    /** The operator's own conversion of an object in JSON to the hub; empty unless the operator applies the CRD. */
    public Optional<UnaryOperator<String>> toHub() {
        return crd.settings().toHub();
    }

    /** The CRD with the Java names that an installed one has in place of Jackson's. */
    public Crd withNamesOf(CrdManifest installed) {
        return crd.withNamesOf(installed);
    }

    /** The CRD with the conditions of a hub in each spoke that has them in an installed one. */
    public Crd withConditionsOf(CrdManifest installed) {
        return crd.withConditionsOf(installed);
    }

    /** The CRD with all that it must keep of an installed one: its names and its conditions. */
    public Crd adaptTo(CrdManifest installed) {
        return crd.withNamesOf(installed).withConditionsOf(installed);
    }

    /** The changes by which the CRD differs from another manifest. */
    public List<SchemaChange> findChangesSince(JsonObject before) {
        return CrdCompatibility.findChanges(before, crd);
    }
}

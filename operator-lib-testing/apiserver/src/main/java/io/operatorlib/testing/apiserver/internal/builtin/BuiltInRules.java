package io.operatorlib.testing.apiserver.internal.builtin;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.apiserver.internal.JsonValues;
import io.operatorlib.testing.apiserver.internal.schema.Cause;
import io.operatorlib.testing.apiserver.internal.schema.Decoded;
import io.operatorlib.testing.apiserver.internal.schema.Defaults;
import io.operatorlib.testing.apiserver.internal.schema.FieldSchema;
import io.operatorlib.testing.apiserver.internal.schema.KindRules;
import io.operatorlib.testing.apiserver.internal.schema.MetadataRules;
import io.operatorlib.testing.apiserver.internal.schema.ModelDecoder;
import io.operatorlib.testing.apiserver.internal.schema.ModelSchemas;
import io.operatorlib.testing.apiserver.internal.schema.Names;
import io.operatorlib.testing.apiserver.internal.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Defaults and validation of a built-in kind. */
public final class BuiltInRules implements KindRules {
    private static final Set<String> CLUSTER_SCOPED = Set.of(
            "Namespace",
            "Node",
            "PersistentVolume",
            "StorageClass",
            "PriorityClass",
            "RuntimeClass",
            "IngressClass",
            "CSIDriver",
            "CSINode",
            "VolumeAttachment",
            "ClusterRole",
            "ClusterRoleBinding",
            "CustomResourceDefinition",
            "APIService",
            "CertificateSigningRequest",
            "MutatingWebhookConfiguration",
            "ValidatingWebhookConfiguration",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionPolicyBinding",
            "StorageVersionMigration",
            "ClusterTrustBundle",
            "DeviceTaintRule",
            "FlowSchema",
            "PriorityLevelConfiguration",
            "ComponentStatus",
            "IPAddress",
            "ServiceCIDR",
            "DeviceClass",
            "ResourceSlice",
            "VolumeAttributesClass");

    /** Requests in the form of objects: they are not stored and need no name. */
    private static final Set<String> NAMELESS = Set.of(
            "SelfSubjectAccessReview",
            "SelfSubjectRulesReview",
            "SubjectAccessReview",
            "LocalSubjectAccessReview",
            "TokenReview",
            "SelfSubjectReview",
            "TokenRequest");

    private final String group;
    private final String version;
    private final String kind;
    private final Schema schema;
    private final MetadataRules metadata;

    private BuiltInRules(String group, String version, String kind, Schema schema) {
        this.group = group;
        this.version = version;
        this.kind = kind;
        this.schema = schema;
        this.metadata = new MetadataRules(nameForm(group, kind), !CLUSTER_SCOPED.contains(kind));
    }

    /**
     * Finds the rules of a kind.
     *
     * @throws IllegalArgumentException if client-java has no model class for it
     */
    public static BuiltInRules of(String group, String version, String kind, ModelSchemas models) {
        Class<?> model = ModelSchemas.model(group, version, kind)
                .orElseThrow(() -> new IllegalArgumentException("no model class for " + kind + " of " + group));
        return new BuiltInRules(group, version, kind, models.of(model));
    }

    private static Names.Form nameForm(String group, String kind) {
        if (group.equals("rbac.authorization.k8s.io")) {
            return Names.Form.PATH_SEGMENT;
        }
        return switch (kind) {
            case "Namespace" -> Names.Form.LABEL;
            case "PodDisruptionBudget" -> Names.Form.PATH_SEGMENT;
            case "Event" -> group.isEmpty() ? Names.Form.PATH_SEGMENT : Names.Form.SUBDOMAIN;
            // the name of a signer's bundle has colons
            case "ClusterTrustBundle" -> Names.Form.PATH_SEGMENT;
            // Kubernetes 1.37 also allows a digit at the start, which older supported versions refuse
            case "Service" -> Names.Form.LABEL_1035;
            default -> Names.Form.SUBDOMAIN;
        };
    }

    @Override
    public Decoded decode(JsonObject sent) {
        return switch (ModelDecoder.decode(schema, sent, ModelDecoder.context(kind, version))) {
            case Decoded.Read(var object, var unknown) ->
                new Decoded.Read(
                        object,
                        unknown.stream()
                                .map(path -> "unknown field \"" + path + "\"")
                                .toList());
            case Decoded.Refused refused -> refused;
        };
    }

    @Override
    public JsonObject defaulted(JsonObject object) {
        JsonObject complete = object.deepCopy();
        Defaults.apply(schema, complete);
        BuiltInDefaults.apply(kind, complete);
        return complete;
    }

    @Override
    public JsonObject begun(JsonObject object) {
        JsonObject begun = object.deepCopy();
        BuiltInDefaults.begin(kind, begun);
        return begun;
    }

    @Override
    public List<Cause> create(JsonObject object) {
        if (NAMELESS.contains(kind)) {
            return new ArrayList<>();
        }
        List<Cause> causes = new ArrayList<>(metadata.create(Json.object(object, "metadata")));
        finalizers(causes, Json.object(object, "metadata"));
        causes.addAll(BuiltInValidation.create(kind, object));
        return causes;
    }

    @Override
    public List<Cause> update(JsonObject object, JsonObject old) {
        List<Cause> causes =
                new ArrayList<>(metadata.update(Json.object(object, "metadata"), Json.object(old, "metadata")));
        causes.addAll(BuiltInValidation.update(kind, object, old));
        return causes;
    }

    @Override
    public List<Cause> updateStatus(JsonObject object, JsonObject old) {
        List<Cause> causes =
                new ArrayList<>(metadata.update(Json.object(object, "metadata"), Json.object(old, "metadata")));
        causes.addAll(BuiltInValidation.status(kind, object));
        return causes;
    }

    /** Kinds of the core group accept only standard or fully qualified finalizers. */
    private void finalizers(List<Cause> causes, JsonObject object) {
        List<String> finalizers = JsonValues.strings(object, "finalizers");
        for (int i = 0; i < finalizers.size() && group.isEmpty(); i++) {
            String finalizer = finalizers.get(i);
            boolean standard =
                    Set.of("orphan", "foregroundDeletion", "kubernetes").contains(finalizer);
            if (!finalizer.contains("/") && !standard) {
                causes.add(Cause.invalid(
                        "metadata.finalizers[" + i + "]",
                        finalizer,
                        "name is neither a standard finalizer name nor is it fully qualified"));
            }
        }
    }

    @Override
    public FieldSchema fields() {
        return schema;
    }
}

package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1DaemonSetSpec;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1DeploymentSpec;
import io.kubernetes.client.openapi.models.V1EnvVarSource;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1JobSpec;
import io.kubernetes.client.openapi.models.V1LabelSelector;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1SecretEnvSource;
import io.kubernetes.client.openapi.models.V1SecretKeySelector;
import io.kubernetes.client.openapi.models.V1SecretProjection;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetOrdinals;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.RequiredPermission;
import io.operatorlib.internal.engine.attempt.ReconcileAttempt;
import io.operatorlib.internal.engine.attempt.StaleObservationException;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.engine.caches.Caches;
import io.operatorlib.internal.engine.objects.StepTargets;
import io.operatorlib.internal.engine.observe.Snapshot;
import io.operatorlib.internal.engine.write.Owners;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.fields.FieldTakeover;
import io.operatorlib.internal.fields.ManagedFields;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.internal.steps.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps new random values away from the volumes that an earlier resource of the same name has left.
 *
 * <p><b>Flow.</b> Before a Secret is generated, and before a resource first writes a workload that refers to one: find the claims
 * that the workload mounts → refuse if one of them is older than the resource, unless a user has supplied it, and it has no volume yet or
 * the workload is a Job.
 *
 * <p><b>Limits.</b> The permission to get claims is optional. Without it, there is only a warning in the log.
 */
final class EarlierVolumes {
    /** On a Secret: the UID of the resource for which its values were drawn. */
    static final String GENERATED_FOR = "operatorlib.io/generated-for";
    /** On such a Secret: the claims that its values have been admitted to, by any resource. */
    private static final String ADMITTED = "operatorlib.io/used-with";

    /** On the resource. Its value is the UID, so that a manifest cannot accept the next loss, too. */
    private static final String ACCEPT = "operatorlib.io/accept-volumes";
    /** One request for each; a StatefulSet that has left claims has left those of its first pods. */
    private static final int MOST_ORDINALS = 10;

    /** Keeps the annotation far below the size that the API server allows. */
    private static final int MOST_ADMITTED = 200;

    private static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);
    private static final Logger LOG = Loggers.get(EarlierVolumes.class);

    private final Caches caches;
    private final Writer writer;

    EarlierVolumes(Caches caches, Writer writer) {
        this.caches = caches;
        this.writer = writer;
    }

    /** An object of a plan that runs pods. */
    record Workload(KubernetesObject object, ResourceKey key, V1PodSpec pod) {
        static Optional<Workload> of(Step step, Meta resource) {
            return StepTargets.object(step)
                    .filter(object -> BuiltInKinds.find(object.getClass()).isPresent())
                    .flatMap(object -> podOf(object)
                            .map(pod -> new Workload(
                                    object,
                                    StepTargets.key(object, BuiltInKinds.of(object.getClass()), resource),
                                    pod)));
        }

        private static Optional<V1PodSpec> podOf(KubernetesObject object) {
            Optional<V1PodTemplateSpec> template = Optional.empty();
            if (object instanceof V1Pod pod) {
                return Optional.ofNullable(pod.getSpec());
            } else if (object instanceof V1StatefulSet set) {
                template = Optional.ofNullable(set.getSpec()).map(V1StatefulSetSpec::getTemplate);
            } else if (object instanceof V1Deployment deployment) {
                template = Optional.ofNullable(deployment.getSpec()).map(V1DeploymentSpec::getTemplate);
            } else if (object instanceof V1DaemonSet set) {
                template = Optional.ofNullable(set.getSpec()).map(V1DaemonSetSpec::getTemplate);
            } else if (object instanceof V1Job job) {
                template = Optional.ofNullable(job.getSpec()).map(V1JobSpec::getTemplate);
            }
            return template.map(V1PodTemplateSpec::getSpec);
        }

        /** The Secrets in its variables and volumes. */
        Set<ResourceKey> secrets() {
            var names = new ArrayList<Optional<String>>();
            Stream.concat(each(pod.getInitContainers()), each(pod.getContainers()))
                    .forEach(container -> {
                        each(container.getEnvFrom())
                                .forEach(from -> names.add(
                                        Optional.ofNullable(from.getSecretRef()).map(V1SecretEnvSource::getName)));
                        each(container.getEnv())
                                .forEach(variable -> names.add(Optional.ofNullable(variable.getValueFrom())
                                        .map(V1EnvVarSource::getSecretKeyRef)
                                        .map(V1SecretKeySelector::getName)));
                    });
            each(pod.getVolumes()).forEach(volume -> {
                names.add(Optional.ofNullable(volume.getSecret()).map(V1SecretVolumeSource::getSecretName));
                Optional.ofNullable(volume.getProjected()).stream()
                        .flatMap(projected -> each(projected.getSources()))
                        .forEach(source -> names.add(
                                Optional.ofNullable(source.getSecret()).map(V1SecretProjection::getName)));
            });
            return names.stream()
                    .flatMap(Optional::stream)
                    .map(name -> new ResourceKey(key.namespace(), name))
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** The Secrets that the existing workload uses with one of these claims, and that give way to a new one. */
        Stream<ResourceKey> findReplacedBy(ResourceKey successor, JsonObject live) {
            KubernetesObject present = Codec.SHARED.decode(object.getClass(), live);
            return podOf(present)
                    .map(spec -> new Workload(present, key, spec))
                    .filter(former ->
                            !former.secrets().contains(successor) && !Collections.disjoint(former.claims(), claims()))
                    .stream()
                    .flatMap(former -> former.secrets().stream())
                    .filter(secret -> !secrets().contains(secret));
        }

        boolean mountsClaims() {
            return !namedClaims().isEmpty() || !templateClaims().isEmpty();
        }

        List<String> claims() {
            return Stream.concat(templateClaims().stream(), namedClaims().stream())
                    .toList();
        }

        List<String> namedClaims() {
            return each(pod.getVolumes())
                    .flatMap(volume -> Optional.ofNullable(volume.getPersistentVolumeClaim())
                            .map(V1PersistentVolumeClaimVolumeSource::getClaimName)
                            .stream())
                    .toList();
        }

        List<String> templateClaims() {
            V1StatefulSetSpec spec = statefulSpec();
            int first = Optional.ofNullable(spec.getOrdinals())
                    .map(V1StatefulSetOrdinals::getStart)
                    .orElse(0);
            int count = Math.clamp(Objects.requireNonNullElse(spec.getReplicas(), 1), 1, MOST_ORDINALS);
            return each(spec.getVolumeClaimTemplates())
                    .flatMap(claim -> Optional.ofNullable(claim.getMetadata()).map(V1ObjectMeta::getName).stream())
                    .flatMap(name ->
                            IntStream.range(first, first + count).mapToObj(i -> name + "-" + key.name() + "-" + i))
                    .toList();
        }

        /** Tells whether it is a StatefulSet whose claims outlive it. */
        boolean leavesClaims() {
            return !templateClaims().isEmpty()
                    && Optional.ofNullable(statefulSpec().getPersistentVolumeClaimRetentionPolicy())
                            .filter(policy -> "Delete".equals(policy.getWhenDeleted()))
                            .isEmpty();
        }

        /** The StatefulSet controller puts the labels of the selector on the claims that it creates. */
        private boolean hasLabelled(JsonObject claim) {
            return Optional.ofNullable(statefulSpec().getSelector())
                    .map(V1LabelSelector::getMatchLabels)
                    .orElse(Map.of())
                    .keySet()
                    .stream()
                    .allMatch(Json.object(claim, "metadata", "labels")::has);
        }

        private V1StatefulSetSpec statefulSpec() {
            return object instanceof V1StatefulSet set && set.getSpec() != null
                    ? set.getSpec()
                    : new V1StatefulSetSpec();
        }

        private static <E> Stream<E> each(@Nullable List<E> list) {
            return list == null ? Stream.empty() : list.stream();
        }
    }

    /** Tells whether a workload mounts claims, and the caches do not show it as a child yet. It sends no request. */
    boolean mayBeNew(Workload workload, Meta resource) {
        return workload.mountsClaims()
                && caches.holding(kindOf(workload)).stream()
                        .flatMap(cache -> cache.get(workload.key()).stream())
                        .noneMatch(cached -> cached.owners().contains(resource.uid()));
    }

    /** Tells whether a workload names a claim that neither the plan nor a cache shows to go with the resource. */
    boolean mountsLastingClaim(Workload workload, List<Step> plan, Meta resource) {
        return workload.namedClaims().stream()
                .map(name -> new ResourceKey(workload.key().namespace(), name))
                .anyMatch(claim -> caches.holding(CLAIMS).stream()
                                .flatMap(cache -> cache.get(claim).stream())
                                .noneMatch(cached -> cached.owners().contains(resource.uid()))
                        && plan.stream().noneMatch(step -> makesOwned(step, claim, resource)));
    }

    private static boolean makesOwned(Step step, ResourceKey claim, Meta resource) {
        if (StepTargets.object(step).orElse(null) instanceof V1PersistentVolumeClaim planned) {
            return StepTargets.key(planned, CLAIMS, resource).equals(claim)
                    && Owners.include(Codec.SHARED.encodeObject(planned), resource.uid());
        }
        return Workload.of(step, resource)
                .filter(set -> set.templateClaims().contains(claim.name()) && !set.leavesClaims())
                .isPresent();
    }

    static KindRef kindOf(Workload workload) {
        return BuiltInKinds.of(workload.object().getClass());
    }

    /** Records on a new Secret which workloads have been checked. */
    static void mark(JsonObject secret, String uid, List<Workload> checked) {
        SecretDocument.put(secret, "annotations", GENERATED_FOR, uid);
        String claims = checked.stream()
                .flatMap(workload -> workload.claims().stream())
                .distinct()
                .limit(MOST_ADMITTED)
                .collect(Collectors.joining(","));
        if (!claims.isEmpty()) {
            SecretDocument.put(secret, "annotations", ADMITTED, claims);
        }
    }

    /** Checks a workload that was not planned when its Secret was generated, perhaps for an earlier resource, and records the result. */
    void checkFirstUse(
            ReconcileAttempt attempt, ObjectRef secret, JsonObject live, Workload workload, Snapshot<?, ?> from) {
        String generatedFor = Json.text(live, "metadata", "annotations", GENERATED_FOR);
        Set<String> admitted = SecretDocument.split(Json.text(live, "metadata", "annotations", ADMITTED));
        List<String> claims = workload.claims();
        // a StatefulSet may have grown since, so its first claim stands for the others
        if (generatedFor.isEmpty()
                || (admitted.contains(claims.get(0)) && admitted.containsAll(workload.namedClaims()))) {
            return;
        }
        if (!hasSuppliedValues(secret)) {
            check(secret, workload, from, generatedFor.equals(from.meta().uid()) ? from.object() : live);
        }
        admitted.addAll(claims);
        if (admitted.size() > MOST_ADMITTED) {
            return;
        }
        JsonObject patch = Json.with(new JsonObject(), "metadata", new JsonObject());
        Json.object(patch, "metadata").addProperty("resourceVersion", Json.resourceVersion(live));
        SecretDocument.put(patch, "annotations", ADMITTED, String.join(",", admitted));
        try {
            writer.mergePatch(attempt, secret, patch);
        } catch (ApiException e) {
            if (e.conflict() || e.notFound()) {
                writer.unknown(attempt, secret);
                throw new StaleObservationException(e.status());
            }
            if (e.code() != 403) { // without the permission, the age of the claims decides the next time too
                throw e;
            }
        }
    }

    /** Tells whether the operator has drawn a Secret's values, and has admitted them to none of a workload's claims. */
    boolean isNewTo(Workload workload, ObjectRef secret, JsonObject live) {
        Set<String> admitted = SecretDocument.split(Json.text(live, "metadata", "annotations", ADMITTED));
        return !Json.text(live, "metadata", "annotations", GENERATED_FOR).isEmpty()
                && workload.claims().stream().noneMatch(admitted::contains)
                && !hasSuppliedValues(secret);
    }

    /** Tells whether a user has overwritten all values that the operator has drawn. A cache lacks some managed fields. */
    private boolean hasSuppliedValues(ObjectRef secret) {
        JsonObject live = writer.client().find(secret.kind(), secret.key()).orElseGet(JsonObject::new);
        List<JsonObject> own = ManagedFields.entries(live).stream()
                .filter(entry -> writer.managers().ours(Json.text(entry, "manager")))
                .map(ManagedFields::fields)
                .toList();
        return own.stream()
                        .anyMatch(fields ->
                                Json.at(fields, "f:metadata", "f:annotations", "f:" + FieldTakeover.GENERATED_KEYS)
                                        != null)
                && SecretDocument.generatedKeys(live).stream()
                        .allMatch(key ->
                                own.stream().allMatch(fields -> Json.at(fields, "f:data", "f:" + key) == null));
    }

    /** Throws {@link StepRefusedException} if the workload would start with new values of the Secret on an earlier volume. */
    void check(ObjectRef secret, Workload workload, Snapshot<?, ?> from) {
        check(secret, workload, from, from.object());
    }

    /** @param since the object before whose creation a claim counts as earlier */
    private void check(ObjectRef secret, Workload workload, Snapshot<?, ?> from, JsonObject since) {
        Meta resource = from.meta();
        if (!mayBeNew(workload, resource)
                || Json.text(from.object(), "metadata", "annotations", ACCEPT).equals(resource.uid())) {
            return;
        }
        try {
            if (writer.client()
                    .find(kindOf(workload), workload.key())
                    .filter(live -> Owners.include(live, resource.uid()))
                    .isPresent()) {
                return;
            }
            String namespace = workload.key().namespace();
            boolean mayGetAll = mayGetClaim(namespace, "");
            for (String name : workload.claims()) {
                if (!mayGetAll && !mayGetClaim(namespace, name)) {
                    warnUnchecked(secret, workload);
                    return;
                }
                checkClaim(secret, workload, name, from, since);
            }
        } catch (ApiException e) {
            if (e.code() != 403) {
                throw e;
            }
            warnUnchecked(secret, workload);
        }
    }

    /** Asks first, because a refused request fails users' tests of their roles. An empty name stands for all claims. */
    private boolean mayGetClaim(String namespace, String name) {
        var permission =
                new RequiredPermission("", CLAIMS.plural(), name, "get", namespace, RequiredPermission.Need.IF_PLANNED);
        return AccessCheck.isGranted(writer.client(), permission, namespace);
    }

    private void checkClaim(ObjectRef secret, Workload workload, String name, Snapshot<?, ?> from, JsonObject since) {
        JsonObject claim = writer.client()
                .find(CLAIMS, new ResourceKey(workload.key().namespace(), name))
                .orElse(null);
        if (claim == null) {
            return;
        }
        int order = Json.text(claim, "metadata", "creationTimestamp")
                .compareTo(Json.text(since, "metadata", "creationTimestamp"));
        // timestamps have whole seconds. Within one, a plan can have written a claim, but its StatefulSet has not
        boolean ofSet = workload.templateClaims().contains(name) && workload.hasLabelled(claim);
        if (order > 0 || (order == 0 && !ofSet)) {
            return;
        }
        boolean supplied = !ofSet
                && ManagedFields.entries(claim).stream()
                        .noneMatch(entry -> writer.managers().ours(Json.text(entry, "manager")));
        // a Job is a client, such as a backup: the data in a user's claim does not expect its password
        if (supplied && (isEmpty(claim) || workload.object() instanceof V1Job)) {
            return;
        }
        throw new StepRefusedException(
                StepRefusedException.SECRET_LOST,
                "the PersistentVolumeClaim " + name
                        + " is older than this resource, and its data may need the former values of " + secret
                        + (supplied
                                ? ": put them into that Secret, or if no data needs them, accept"
                                : ": restore that Secret, delete the claim, or accept")
                        + " new values by annotating this resource with " + ACCEPT + "="
                        + from.meta().uid());
    }

    /** Tells whether a claim has no volume yet, and asks for none with data. */
    private static boolean isEmpty(JsonObject claim) {
        return Json.text(claim, "spec", "volumeName").isEmpty()
                && Stream.of("dataSource", "dataSourceRef", "selector")
                        .allMatch(field -> Json.at(claim, "spec", field) == null);
    }

    private static void warnUnchecked(ObjectRef secret, Workload workload) {
        LOG.warn(
                "new values may not match existing data object={} problem=\"the operator may not check whether {} has earlier volumes\"",
                secret,
                workload.key().name());
    }
}

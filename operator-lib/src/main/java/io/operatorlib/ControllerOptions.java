package io.operatorlib;

import com.google.common.collect.Sets;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.access.RequiredPermission.Need;
import io.operatorlib.internal.access.RequiredPermissions;
import io.operatorlib.internal.declarations.KindOptions;
import io.operatorlib.internal.fields.Adoption;
import io.operatorlib.internal.formats.Remembered;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.queue.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Further settings for the controllers of one kind. An immutable value: each method returns a new one.
 *
 * <pre>{@code
 * operator.options(ControllerOptions.of(SITE)
 *         .retryDelays(Duration.ofSeconds(5), Duration.ofMinutes(10))
 *         .actionsMay(V1Secret.class, "get"))
 * }</pre>
 */
public final class ControllerOptions {
    /** With a shorter delay, a resource that always fails would keep a worker busy. */
    private static final Duration SHORTEST_DELAY = Duration.ofMillis(1);

    /** A longer delay amounts to giving up, and is probably a mistake in the unit. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(1);

    private static final List<String> VERBS = List.of("get", "list", "create", "patch", "delete");

    private final KindRef kind;
    private final KindOptions loop;
    private final List<Access> accesses;
    private final Set<KindOptions.Flag> flags;

    private record Access(KindRef kind, String subresource, List<String> verbs, Need need) {
        Access(KindRef kind, List<String> verbs, Need need) {
            this(kind, "", verbs, need);
        }
    }

    private ControllerOptions(KindRef kind, KindOptions loop, List<Access> accesses, Set<KindOptions.Flag> flags) {
        this.kind = kind;
        this.loop = loop;
        this.accesses = accesses;
        this.flags = flags;
    }

    /** The default options for the controllers of this kind. */
    public static ControllerOptions of(Kind<?, ?> kind) {
        return new ControllerOptions(KindRef.of(kind), KindOptions.DEFAULT, List.of(), Set.of());
    }

    /**
     * Sets the delay after a failed reconcile. It doubles with each failure of a resource in a row; by default from 50 ms
     * to one minute. A change of something observed starts the next attempt earlier.
     *
     * @throws IllegalArgumentException unless 1 ms ≤ first ≤ longest ≤ 1 day
     */
    public ControllerOptions retryDelays(Duration first, Duration longest) {
        if (first.compareTo(SHORTEST_DELAY) < 0
                || first.compareTo(longest) > 0
                || longest.compareTo(LONGEST_DELAY) > 0) {
            throw new IllegalArgumentException(
                    "retry delays must be 1 ms <= first <= longest <= 1 day, not " + first + " and " + longest);
        }
        return with(new KindOptions(
                new Backoff(first, longest), loop.sources(), loop.adoption(), loop.readyDespite(), loop.keptKeys()));
    }

    /**
     * Adds a source of events from outside Kubernetes. It runs while this replica leads, if the operator is
     * {@link Operator#run run} or {@link Operator#serve served}.
     */
    public ControllerOptions eventSource(EventSource source) {
        var sources = Stream.concat(loop.sources().stream(), Stream.of(source)).toList();
        return with(new KindOptions(loop.backoff(), sources, loop.adoption(), loop.readyDespite(), loop.keptKeys()));
    }

    /**
     * Stores the status as the plan gives it, for an API that has its own format of conditions, or none. The library then adds neither
     * its conditions nor {@code observedGeneration}, and reports failures as Warning Events.
     *
     * <p>It still makes two corrections. An unchanged condition keeps its stored {@code lastTransitionTime}, and {@code Ready=True}
     * becomes {@code Unknown} if a step fails, or the plan stops to wait.
     *
     * <p>Without a condition {@code Ready}, nothing would tell a reader that a step has failed. So the stored status then stays, unless the
     * reconciler has read the failure from {@link Observed#lastOutcome}, and can report it.
     *
     * <p>If such an API lacks this option, one of three things happens:
     *
     * <ul>
     *   <li>If the CRD refuses {@code Reconciled}, because it has an enum of types or requires a further field, the operator logs a warning and
     *       treats the status as plain until it restarts.
     *   <li>If the CRD lacks the conditions or some of their fields, the API server drops them. After each start, the operator then writes the
     *       status of each resource once, without any effect.
     *   <li>If a plan has two conditions of one type, only the last is stored, and the resource gets the Warning Event {@code ConditionRepeated}.
     * </ul>
     */
    public ControllerOptions plainStatus() {
        return with(KindOptions.Flag.PLAIN_STATUS);
    }

    /**
     * Declares that a poll without an answer is an ordinary state, which the reconciler reports itself. Use it if you poll the health of
     * your own pods. Such a poll then keeps its interval, leaves {@code Reconciled} alone, and causes no warning and no alert. Its
     * failure counts as an answer, so it holds back neither {@link Plan#prune()} nor the end of a cleanup. While a poll is pending, only
     * the steps wait that could lose data or repeat work. A failed listing of external objects never counts as an answer.
     */
    public ControllerOptions expectsFailedPolls() {
        return with(KindOptions.Flag.EXPECTS_FAILED_POLLS);
    }

    /**
     * Declares that no mapper or predicate connects a resource with an object in another namespace. A namespace that the operator
     * {@linkplain Operator#namespaces may not watch} then leaves nothing {@linkplain Observed#unknown unknown} in the others.
     */
    public ControllerOptions watchesWithinNamespace() {
        return with(KindOptions.Flag.WITHIN_NAMESPACE);
    }

    /**
     * Keeps a plan's {@code Ready=True} if its only failure passes this test. By default a failed step turns that condition into
     * {@code Unknown}. The condition {@code Reconciled} still reports the failure, and the step is retried.
     *
     * <pre>{@code
     * ControllerOptions.of(SITE).readyDespite(failed -> failed.concerns("ConfigMap", "dashboard"))
     * }</pre>
     *
     * <p>Plan such a step {@linkplain Plan#independently independently}, because a failure ends the steps after it. A Job that has failed is
     * tested too, with the reason {@code JobFailed}.
     *
     * <p>The predicate does not get the resource, so it cannot know the name of a child from {@link Observed#childMeta}. For such a child, test
     * the end of {@link Outcome.Failed#step()}, which is a string such as "Apply ConfigMap hello-dashboard".
     *
     * @param harmless a pure function. After several calls, a failure has to pass one of the tests
     */
    public ControllerOptions readyDespite(Predicate<Outcome.Failed> harmless) {
        return with(new KindOptions(
                loop.backoff(),
                loop.sources(),
                loop.adoption(),
                loop.readyDespite().or(harmless),
                loop.keptKeys()));
    }

    /**
     * Declares that a {@linkplain Plan#remember remembered} value also holds for a resource that is created again from an export, with
     * or without its data. The library otherwise asks the user about the value before it runs a plan.
     *
     * <pre>{@code
     * ControllerOptions.of(SITE).keepsWhenRecreated("first-image")
     * }</pre>
     *
     * <p>Use this for a setting, and not for the record of work that has been done. A copy under another name does not get the value.
     *
     * @throws IllegalArgumentException if no value can have this key
     */
    public ControllerOptions keepsWhenRecreated(String key) {
        Remembered.check(key, null);
        var keys = Set.copyOf(Sets.union(loop.keptKeys(), Set.of(key)));
        return with(new KindOptions(loop.backoff(), loop.sources(), loop.adoption(), loop.readyDespite(), keys));
    }

    /**
     * Lets {@link Plan#apply} adopt existing objects of a built-in kind that have no owner. By default such a step fails. An
     * adopted object is deleted with its resource, so a user who can choose the name of a child can overwrite and delete any
     * ownerless object of this kind where the children are.
     *
     * <p>Without this call, an apply treats an existing object that is not the resource's child as follows:
     *
     * <ul>
     *   <li>If it has no owner, the apply adopts it only if your operator has applied it before, as with a restored child. If your desired object
     *       has no owner either, the apply updates it. If another of your resources has applied it and still plans it, the apply succeeds only if
     *       both want the same content.
     *   <li>If it belongs to another resource of the same kind, or to a deleted resource of the same name, the apply fails.
     *   <li>If it belongs to a resource of another kind that your operator reconciles, the apply updates it, unless you name a different
     *       controlling owner.
     *   <li>If anything else controls it, the apply updates it if you set no owner reference, and fails otherwise.
     *   <li>If it is the resource itself, the apply updates it.
     * </ul>
     */
    public ControllerOptions adoptOwnerless(Class<? extends KubernetesObject> type) {
        return with(new Adoption(Set.of(BuiltInKinds.of(type)), Set.of()));
    }

    /** As {@link #adoptOwnerless(Class)}, for any kind. */
    public ControllerOptions adoptOwnerless(ObjectKind<?> type) {
        return with(new Adoption(Set.of(KindRef.of(type)), Set.of()));
    }

    /**
     * Takes over the fields of a program that this controller replaces, in the children that plans apply and in the status of
     * its resources. A field that the plan does not have is then removed. Stop that program first.
     *
     * <pre>{@code
     * ControllerOptions.of(SITE).adoptFieldsOf("sitereconciler", "fabric8-kubernetes-client")
     * }</pre>
     *
     * <p>The takeover costs one write of {@code metadata.managedFields} for each object, and survives a crash. In an ownerless object that the
     * plan applies without an owner reference, only applied fields are removed, because the plan may describe only a part of the object. These
     * stay although the plan lacks them:
     *
     * <ul>
     *   <li>a field that a third manager also owns;
     *   <li>the spec, labels and annotations of the resource itself, which a patch removes;
     *   <li>the {@code replicas} of a workload, so that it is not scaled down;
     *   <li>finalizers. Declare those of the resource with {@link Controller#cleanup}, or the operator logs a warning;
     *   <li>an object that the plan does not apply. It is not pruned either.
     * </ul>
     *
     * @param fieldManagers its names in {@code metadata.managedFields}
     * @throws IllegalArgumentException if there is no name, or a blank one
     */
    public ControllerOptions adoptFieldsOf(String... fieldManagers) {
        List<String> names = List.of(fieldManagers);
        if (names.isEmpty() || names.stream().anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("name one or more field managers, as kubectl get -o yaml"
                    + " --show-managed-fields prints them, not " + names);
        }
        return with(new Adoption(Set.of(), Set.copyOf(names))).with(new Access(kind, List.of("patch"), Need.ALWAYS));
    }

    /**
     * Declares what actions do with a built-in kind through their {@link ActionClient}, for the RBAC manifests and the
     * check of permissions at startup.
     *
     * @param verbs names of the client's methods, which are also the verbs of RBAC
     */
    public ControllerOptions actionsMay(Class<? extends KubernetesObject> type, String... verbs) {
        return with(new Access(BuiltInKinds.of(type), List.of(verbs), Need.ALWAYS));
    }

    /** As {@link #actionsMay(Class, String...)}, for any kind. */
    public ControllerOptions actionsMay(ObjectKind<?> type, String... verbs) {
        return with(new Access(KindRef.of(type), List.of(verbs), Need.ALWAYS));
    }

    /**
     * Declares what plans do with a built-in kind that the controller does not own, for the RBAC manifests.
     *
     * <pre>{@code
     * ControllerOptions.of(SITE).plansMay(V1PersistentVolumeClaim.class, "create", "patch")
     * }</pre>
     *
     * @param verbs verbs of RBAC. {@link Plan#apply} needs {@code get}, {@code create} and {@code patch}
     */
    public ControllerOptions plansMay(Class<? extends KubernetesObject> type, String... verbs) {
        return with(new Access(BuiltInKinds.of(type), List.of(verbs), Need.IF_PLANNED));
    }

    /** As {@link #plansMay(Class, String...)}, for any kind. */
    public ControllerOptions plansMay(ObjectKind<?> type, String... verbs) {
        return with(new Access(KindRef.of(type), List.of(verbs), Need.IF_PLANNED));
    }

    /**
     * Declares what polls and actions do through their {@link PodClient}, for the RBAC manifests and the check of permissions at startup. The
     * permission covers every pod in the operator's namespaces.
     *
     * @param methods {@code "exec"}, {@code "log"}, or both
     */
    public ControllerOptions podClientMay(String... methods) {
        List<String> names = List.of(methods);
        if (names.isEmpty() || !List.of("exec", "log").containsAll(names)) {
            throw new IllegalArgumentException("name exec, log or both, not " + names);
        }
        ControllerOptions options = this;
        for (String name : names) {
            String verb = name.equals("exec") ? "create" : "get";
            options = options.with(new Access(BuiltInKinds.of(V1Pod.class), "/" + name, List.of(verb), Need.ALWAYS));
        }
        return options;
    }

    private ControllerOptions with(Adoption more) {
        Adoption all = loop.adoption().and(more);
        return with(new KindOptions(loop.backoff(), loop.sources(), all, loop.readyDespite(), loop.keptKeys()));
    }

    private ControllerOptions with(KindOptions changed) {
        return new ControllerOptions(kind, changed, accesses, flags);
    }

    private ControllerOptions with(Access access) {
        if (access.verbs().isEmpty() || !VERBS.containsAll(access.verbs())) {
            throw new IllegalArgumentException("name one or more of the verbs " + VERBS + ", not " + access.verbs());
        }
        return new ControllerOptions(
                kind, loop, Stream.concat(accesses.stream(), Stream.of(access)).toList(), flags);
    }

    ControllerOptions with(KindOptions.Flag flag) {
        return new ControllerOptions(kind, loop, accesses, Set.copyOf(Sets.union(flags, Set.of(flag))));
    }

    Set<KindOptions.Flag> flags() {
        return flags;
    }

    KindRef kind() {
        return kind;
    }

    KindOptions loop() {
        return loop;
    }

    void addPermissions(RequiredPermissions permissions) {
        accesses.forEach(
                access -> permissions.declare(access.kind(), access.subresource(), access.need(), access.verbs()));
    }
}

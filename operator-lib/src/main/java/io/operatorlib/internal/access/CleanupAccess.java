package io.operatorlib.internal.access;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.Change;
import io.operatorlib.internal.cache.Informer;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.declarations.Declarations;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;

/**
 * Keeps the operator's permissions in a watched namespace that is being deleted, until its resources there are cleaned up.
 *
 * <p><b>Flow.</b> A namespace begins to terminate → the RoleBinding with the label {@link #NAME} gets the finalizer of that name →
 * Kubernetes deletes the namespace's content, five seconds later → the operator's last finalizer leaves a resource or a Secret → the binding is
 * released. It refers to a ClusterRole, so one write ends all permissions, including that for this write.
 *
 * <p><b>Guarantees.</b> The binding has no finalizer at other times, nor if the operator's own namespace is terminating, so an
 * uninstallation does not wait for it. Each replica does this, because an election can take longer than five seconds.
 *
 * <p><b>Limits.</b> If no replica runs in those seconds, the binding is lost. Without the permission to watch a namespace, nothing
 * is done for it.
 */
public final class CleanupAccess {
    private static final KindRef NAMESPACES = BuiltInKinds.of(V1Namespace.class);

    /** The finalizer, and the label whose value is the installation's name. */
    public static final String NAME = "operatorlib.io/cleanup";

    private static final Logger LOG = Loggers.get(CleanupAccess.class);
    private static final KindRef BINDINGS =
            new KindRef("rbac.authorization.k8s.io", "v1", "RoleBinding", "rolebindings", true);

    /** Leaves time for three attempts before Kubernetes deletes the binding. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** Only an event ends this wait. */
    private static final Duration IDLE = Duration.ofHours(1);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final Settings settings;
    private final Scheduler.Gate gate;
    private final Set<String> terminating = new ConcurrentSkipListSet<>();
    private String problem = "";

    /**
     * What an installation has to clean up.
     *
     * @param controllers those of namespaced kinds that have finalizers
     */
    public record Settings(String installation, List<String> namespaces, List<Declarations<?, ?>> controllers) {}

    private CleanupAccess(KubeApi kube, Scheduler scheduler, Settings settings) {
        this.client = new KubeClient(kube);
        this.scheduler = scheduler;
        this.settings = settings;
        this.gate = scheduler.gate();
    }

    /** Starts a thread, which an interrupt ends; none if the operator watches all namespaces, or has no finalizers. */
    public static Optional<Scheduler.Task> start(KubeApi kube, Scheduler scheduler, Settings settings) {
        return settings.namespaces().isEmpty() || settings.controllers().isEmpty()
                ? Optional.empty()
                : Optional.of(scheduler.fork("cleanup-access", new CleanupAccess(kube, scheduler, settings)::run));
    }

    private void run() {
        var informers = new ArrayList<Informer>();
        try {
            watchNamespaces(informers);
            while (true) {
                long ticket = gate.ticket();
                terminating.forEach(this::update);
                gate.await(ticket, terminating.isEmpty() ? IDLE : AGAIN);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            informers.forEach(Informer::stop);
        }
    }

    private void watchNamespaces(List<Informer> informers) throws InterruptedException {
        var unwatched = new ArrayList<String>();
        for (String namespace : settings.namespaces()) {
            if (mayWatch(namespace)) {
                var query = ListQuery.all(NAMESPACES).where("metadata.name=" + namespace);
                var informer = new Informer(client, scheduler, query, List.of(this::changed));
                informers.add(informer);
                informer.start();
            } else {
                unwatched.add(namespace);
            }
        }
        if (!unwatched.isEmpty()) {
            LOG.warn(
                    "deleting one of these namespaces can remove the operator's Role before its finalizers, install the roles of"
                            + " the current manifest or chart namespaces={}",
                    unwatched);
        }
    }

    private boolean mayWatch(String namespace) throws InterruptedException {
        var permission =
                new RequiredPermission("", "namespaces", namespace, "watch", "", RequiredPermission.Need.AT_TIMES);
        try {
            return AccessCheck.awaitAnswer(client, scheduler, permission, "");
        } catch (ApiException _) {
            return false;
        }
    }

    private void changed(Change change) {
        StoredObject after = change.after();
        if (after != null && after.deleting()) {
            terminating.add(change.key().name());
            gate.open();
        } else {
            terminating.remove(change.key().name());
        }
    }

    private void update(String namespace) {
        try {
            List<JsonObject> bindings = listBindings(namespace);
            if (bindings.isEmpty()) {
                terminating.remove(namespace);
            }
            for (JsonObject binding : bindings) {
                setFinalizer(
                        binding,
                        operatorStays(binding)
                                && settings.controllers().stream()
                                        .anyMatch(controller -> awaitsCleanup(controller, namespace)));
            }
        } catch (ApiException | KubeApi.NoReplyException e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(problem) && !(e instanceof ApiException refusal && refusal.conflict())) {
                LOG.warn(
                        "the RoleBinding for cleanups was not updated and will be retried namespace={} problem=\"{}\"",
                        namespace,
                        why);
            }
            problem = why;
        }
    }

    private List<JsonObject> listBindings(String namespace) {
        var bindings = new ArrayList<JsonObject>();
        try {
            client.list(
                    ListQuery.all(BINDINGS).in(namespace).labelled(NAME + "=" + settings.installation()),
                    bindings::add);
        } catch (ApiException e) {
            if (e.code() != 403) { // the permission has gone with the binding
                throw e;
            }
        }
        return bindings;
    }

    private boolean operatorStays(JsonObject binding) {
        return Json.objects(binding, "subjects").stream()
                .map(subject -> Json.text(subject, "namespace"))
                .filter(own -> !own.isEmpty())
                .flatMap(own -> client.find(NAMESPACES, new ResourceKey("", own)).stream())
                .anyMatch(own -> !Json.deleting(own));
    }

    private boolean awaitsCleanup(Declarations<?, ?> controller, String namespace) {
        List<String> onSecrets = controller.secretFinalizers();
        return hasFinalizer(KindRef.of(controller.kind()), namespace, controller.finalizers())
                || (!onSecrets.isEmpty() && hasFinalizer(BuiltInKinds.of(V1Secret.class), namespace, onSecrets));
    }

    private boolean hasFinalizer(KindRef kind, String namespace, List<String> finalizers) {
        var present = new HashSet<String>();
        try {
            client.list(
                    ListQuery.all(kind).in(namespace).onlyMetadata(),
                    resource -> present.addAll(finalizersOf(resource)));
        } catch (ApiException e) {
            if (!e.kindNotServed()) {
                throw e;
            }
        }
        return !Collections.disjoint(present, finalizers);
    }

    private static List<String> finalizersOf(JsonObject object) {
        return Json.list(object, "metadata", "finalizers").stream()
                .map(JsonElement::getAsString)
                .toList();
    }

    private void setFinalizer(JsonObject binding, boolean wanted) {
        var finalizers = new LinkedHashSet<>(finalizersOf(binding));
        if (wanted ? !Json.deleting(binding) && finalizers.add(NAME) : finalizers.remove(NAME)) {
            JsonObject metadata = Json.with(new JsonObject(), "finalizers", Json.array(finalizers));
            metadata.addProperty("resourceVersion", Json.resourceVersion(binding));
            client.mergePatch(
                    BINDINGS,
                    Json.key(binding),
                    Json.with(new JsonObject(), "metadata", metadata),
                    settings.installation());
            LOG.info("a watched namespace is being deleted binding={} kept={}", Json.key(binding), wanted);
        }
    }
}

package io.operatorlib.internal.pods;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.access.AccessCheck;
import io.operatorlib.internal.access.RequiredPermission;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Reads the pods and claims of a workload, where the operator's roles allow that. It asks first, so that an operator without
 * these optional permissions sends no forbidden request.
 */
public final class PodAccess {
    public static final KindRef PODS = BuiltInKinds.of(V1Pod.class);
    public static final KindRef CLAIMS = BuiltInKinds.of(V1PersistentVolumeClaim.class);

    /** Roles seldom change. */
    private static final Duration ASK_AGAIN = Duration.ofMinutes(5);

    private static final int FORBIDDEN = 403;
    private static final Logger LOG = Loggers.get(PodAccess.class);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final Map<RequiredPermission, Answer> answers = new ConcurrentHashMap<>();
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    private record Answer(boolean granted, long at) {}

    public PodAccess(KubeClient client, Scheduler scheduler) {
        this.client = client;
        this.scheduler = scheduler;
    }

    /** The pods with the labels of a workload's selector; empty if they are unknown. */
    public Optional<List<JsonObject>> list(JsonObject workload) {
        String namespace = Json.key(workload).namespace();
        JsonObject labels = Json.object(workload, "spec", "selector", "matchLabels");
        String selector = labels.keySet().stream()
                .map(key -> key + "=" + Json.text(labels, key))
                .collect(Collectors.joining(","));
        return ifAllowed("list", PODS, namespace, () -> {
            var pods = new ArrayList<JsonObject>();
            client.list(ListQuery.all(PODS).in(namespace).labelled(selector), pods::add);
            return pods;
        });
    }

    /** The result of requests that need a permission; empty without it. */
    public <R> Optional<R> ifAllowed(String verb, KindRef kind, String namespace, Supplier<R> requests) {
        var permission =
                new RequiredPermission("", kind.plural(), "", verb, namespace, RequiredPermission.Need.IF_PLANNED);
        long now = scheduler.nanoTime();
        answers.values().removeIf(answer -> now - answer.at() > ASK_AGAIN.toNanos());
        try {
            Answer answer = answers.get(permission);
            if (answer == null) {
                answer = new Answer(AccessCheck.isGranted(client, permission, namespace), now);
                answers.put(permission, answer);
            }
            if (answer.granted()) {
                return Optional.of(requests.get());
            }
        } catch (ApiException e) {
            if (e.code() != FORBIDDEN) {
                throw e;
            }
            answers.put(permission, new Answer(false, now));
        }
        if (warned.add(permission.toString())) {
            LOG.warn(
                    "rollouts lack an optional permission, declare it with ControllerOptions.plansMay and install the roles again permission=\"{}\" namespace={}",
                    permission,
                    namespace);
        }
        return Optional.empty();
    }
}

package io.operatorlib.internal.access;

import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/**
 * Checks at the start whether the operator has the permissions that it always needs, and logs the missing ones.
 *
 * <p><b>Flow.</b> Each permission is checked by a SelfSubjectAccessReview. While one is missing, all are checked again
 * every {@link #AGAIN}; once none is missing, the check ends. A permission that only some of the watched namespaces lack is named once,
 * and does not count as missing, because the operator works in the others.
 *
 * <p><b>Limits.</b> Permissions that are revoked later show only in failing reconciles. If the API server refuses
 * access reviews, all permissions count as granted.
 */
public final class AccessCheck {
    /** Short, because a person grants the permissions in the log and checks whether that helped. */
    static final Duration AGAIN = Duration.ofSeconds(15);

    private static final Logger LOG = Loggers.get(AccessCheck.class);

    private static final KindRef REVIEWS =
            new KindRef("authorization.k8s.io", "v1", "SelfSubjectAccessReview", "selfsubjectaccessreviews", false);

    private final KubeClient client;
    private final Scheduler scheduler;
    private final RequiredPermissions permissions;
    private final List<String> namespaces;
    private volatile List<String> missing = List.of();

    /**
     * A check that has not started.
     *
     * @param namespaces the namespaces that the operator watches; none means all
     */
    public AccessCheck(KubeApi kube, Scheduler scheduler, RequiredPermissions permissions, List<String> namespaces) {
        this.client = new KubeClient(kube);
        this.scheduler = scheduler;
        this.permissions = permissions;
        this.namespaces = List.copyOf(namespaces);
    }

    /** Starts the check in its own thread, which an interrupt ends. */
    public Scheduler.Task start() {
        return scheduler.fork("access-check", this::run);
    }

    /** The missing permissions that are always needed, for people. */
    public List<String> missing() {
        return missing;
    }

    private void run() {
        try {
            List<String> unplanned = ask(permissions.of(RequiredPermission.Need.IF_PLANNED));
            if (!unplanned.isEmpty()) {
                LOG.info("permissions are missing that only some plans need missing={}", unplanned);
            }
            var always = permissions.of(RequiredPermission.Need.ALWAYS);
            var occasional = new ArrayList<String>();
            missing = askEverywhere(always, occasional);
            while (!missing.isEmpty()) {
                LOG.error(
                        "permissions are missing, grant them to the service account of the operator missing={}",
                        missing);
                scheduler.sleep(AGAIN);
                missing = askEverywhere(always, occasional);
            }
            occasional.addAll(ask(permissions.of(RequiredPermission.Need.AT_TIMES, RequiredPermission.Need.MIGRATION)));
            if (occasional.isEmpty()) {
                LOG.info("all required permissions are granted");
            } else {
                LOG.warn("permissions are missing that the operator needs at times missing={}", occasional);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ApiException e) {
            missing = List.of();
            LOG.warn("the permissions could not be checked problem=\"{}\"", e.getMessage());
        }
    }

    /** Returns the permissions that are refused in all their places, and replaces the contents of {@code partly} by the other refusals. */
    private List<String> askEverywhere(List<RequiredPermission> some, List<String> partly) throws InterruptedException {
        var everywhere = new ArrayList<String>();
        partly.clear();
        for (RequiredPermission permission : some) {
            List<String> refused = ask(List.of(permission));
            (refused.size() == permission.places(namespaces).size() ? everywhere : partly).addAll(refused);
        }
        return everywhere;
    }

    private List<String> ask(List<RequiredPermission> some) throws InterruptedException {
        var refused = new ArrayList<String>();
        for (RequiredPermission permission : some) {
            for (String namespace : permission.places(namespaces)) {
                if (!isAllowed(permission, namespace)) {
                    refused.add(permission + (namespace.isEmpty() ? "" : " in " + namespace));
                }
            }
        }
        return refused;
    }

    private boolean isAllowed(RequiredPermission permission, String namespace) throws InterruptedException {
        var substitute = RequiredPermissions.findSubstitute(permission);
        return awaitAnswer(client, scheduler, permission, namespace)
                || (substitute.isPresent() && awaitAnswer(client, scheduler, substitute.get(), namespace));
    }

    /** Asks the API server until it answers or refuses. */
    static boolean awaitAnswer(KubeClient client, Scheduler scheduler, RequiredPermission permission, String namespace)
            throws InterruptedException {
        while (true) {
            try {
                return isGranted(client, permission, namespace);
            } catch (KubeApi.NoReplyException _) {
                scheduler.sleep(AGAIN);
            } catch (ApiException e) {
                if (e.code() != 429 && e.code() < 500) {
                    throw e;
                }
                scheduler.sleep(AGAIN);
            }
        }
    }

    /** Asks the API server once. */
    public static boolean isGranted(KubeClient client, RequiredPermission permission, String namespace) {
        return Json.flag(
                client.create(REVIEWS, "", review(permission, namespace), "access-check"), "status", "allowed");
    }

    private static JsonObject review(RequiredPermission permission, String namespace) {
        String[] resource = permission.resource().split("/", -1);
        var attributes = new JsonObject();
        attributes.addProperty("group", permission.group());
        attributes.addProperty("resource", resource[0]);
        attributes.addProperty("verb", permission.verb());
        if (resource.length > 1) {
            attributes.addProperty("subresource", resource[1]);
        }
        if (!permission.object().isEmpty()) {
            attributes.addProperty("name", permission.object());
        }
        if (!namespace.isEmpty()) {
            attributes.addProperty("namespace", namespace);
        }
        var spec = new JsonObject();
        spec.add("resourceAttributes", attributes);
        var review = new JsonObject();
        review.add("spec", spec);
        return review;
    }
}

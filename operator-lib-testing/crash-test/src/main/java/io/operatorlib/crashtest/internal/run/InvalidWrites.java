package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.install.Account;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the updates of an object that stay invalid while others of its kind succeed. Thread-safe.
 *
 * <p><b>Limits.</b> A JSON patch is left out, because it gets the same status when it loses a race.
 */
final class InvalidWrites {

    /** The object of each update whose latest attempt was invalid. */
    private final Map<FailedRequest, String> objects = new HashMap<>();

    void record(ApiProxy proxy) {
        proxy.on(Calls::isWrite).observe(this::ended);
    }

    private synchronized void ended(Call call, int status) {
        String name = (call.namespace().isEmpty() ? "" : call.namespace() + "/") + call.name();
        String object = call.resource() + "." + call.group() + " " + name;
        List<String> fields = RequestBodies.patchedFields(call);
        var update = new FailedRequest(
                Account.describe(call), name + (fields.isEmpty() ? "" : " " + fields), FailedRequest.INVALID);
        if (status / 100 == 2) {
            objects.remove(update);
            if (call.verb().equals("delete")) {
                objects.values().removeIf(object::equals); // that is how an immutable field is changed
            }
        } else if (status == FailedRequest.INVALID
                && call.verb().matches("update|patch")
                && !call.request().body().stripLeading().startsWith("[")) {
            objects.put(update, object);
        }
    }

    synchronized List<FailedRequest> notIn(InvalidWrites earlier) {
        return objects.keySet().stream()
                .filter(update -> !earlier.has(update))
                .sorted(Comparator.comparing(FailedRequest::toString))
                .toList();
    }

    private synchronized boolean has(FailedRequest update) {
        return objects.containsKey(update);
    }
}

package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.install.Account;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the updates of an object that stay invalid while others of its kind succeed. Thread-safe.
 *
 * <p><b>Limits.</b> A JSON patch is left out, because it gets the same status when it loses a race.
 */
final class InvalidWrites {
    private static final int INVALID = 422;

    /** The object of each update whose latest attempt was invalid. */
    private final Map<String, String> objects = new HashMap<>();

    void record(ApiProxy proxy) {
        proxy.on(Calls::isWrite).observe(this::ended);
    }

    private synchronized void ended(Call call, int status) {
        String name = (call.namespace().isEmpty() ? "" : call.namespace() + "/") + call.name();
        String object = call.resource() + "." + call.group() + " " + name;
        List<String> fields = RequestBodies.patchedFields(call);
        String update = Account.describe(call) + " " + name + (fields.isEmpty() ? "" : " " + fields)
                + FailedRequests.describe(INVALID);
        if (status / 100 == 2) {
            objects.remove(update);
            if (call.verb().equals("delete")) {
                objects.values().removeIf(object::equals); // that is how an immutable field is changed
            }
        } else if (status == INVALID
                && call.verb().matches("update|patch")
                && !call.request().body().stripLeading().startsWith("[")) {
            objects.put(update, object);
        }
    }

    synchronized List<String> notIn(InvalidWrites earlier) {
        return objects.keySet().stream()
                .filter(update -> !earlier.has(update))
                .sorted()
                .toList();
    }

    private synchronized boolean has(String update) {
        return objects.containsKey(update);
    }
}

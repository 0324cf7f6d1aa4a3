package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.install.Account;
import io.operatorlib.testing.apiserver.Call;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Collects the failed requests that can explain why an operator does not do its work. */
final class FailedRequests {

    private final Map<String, Integer> unsupported = new TreeMap<>();
    private final Map<String, Integer> refused = new TreeMap<>();
    private final Set<String> succeeded = new HashSet<>();

    void ended(Call call, int status) {
        if (status == 0 || call.resource().isEmpty()) {
            return;
        }
        String request = Account.describe(call);
        if (status < 400) {
            succeeded.add(request);
        } else if (status == 405
                || status == 415
                || status == 501
                || (Calls.isStream(call) && status != 403 && status != 404)
                || (status == 404 && call.verb().equals("list"))) {
            unsupported.put(request, status);
        } else if (Calls.isStream(call)
                || ((Calls.isWrite(call) || isRefusedEvent(call, status))
                        && status != 409
                        && (status != 404 || call.verb().equals("create")))) {
            refused.put(request, status);
        }
    }

    /** {@link Account} judges a missing permission, because an operator needs only one of the two APIs for Events. */
    private static boolean isRefusedEvent(Call call, int status) {
        return Calls.isEvent(call) && call.mutating() && status != 403;
    }

    List<FailedRequest> unsupported() {
        return list(unsupported, Set.of());
    }

    List<FailedRequest> refused() {
        return list(refused, succeeded);
    }

    private static List<FailedRequest> list(Map<String, Integer> statuses, Set<String> except) {
        return statuses.entrySet().stream()
                .filter(entry -> !except.contains(entry.getKey()))
                .map(entry -> new FailedRequest(entry.getKey(), "", entry.getValue()))
                .toList();
    }
}

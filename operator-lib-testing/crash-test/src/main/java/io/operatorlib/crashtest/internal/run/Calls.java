package io.operatorlib.crashtest.internal.run;

import io.operatorlib.testing.apiserver.Call;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies the requests of an operator. */
final class Calls {
    /** Subresources that need a process behind the pod or Service. */
    private static final Pattern STREAM = Pattern.compile("(exec|attach|portforward|proxy|log)(/.*)?");

    private static final Set<String> GROUPS_WITHOUT_EFFECT =
            Set.of("coordination.k8s.io", "authentication.k8s.io", "authorization.k8s.io");

    private Calls() {}

    /** Events, leader election, access reviews, commands in pods and dry runs are not points for faults. */
    static boolean isWrite(Call call) {
        return call.mutating()
                && isWork(call)
                && !isStream(call)
                && !call.request().query().containsKey("dryRun");
    }

    static boolean isWork(Call call) {
        return !call.resource().isEmpty() && !GROUPS_WITHOUT_EFFECT.contains(call.group()) && !isEvent(call);
    }

    static boolean isEvent(Call call) {
        return call.resource().equals("events")
                && (call.group().isEmpty() || call.group().equals("events.k8s.io"));
    }

    static boolean isStream(Call call) {
        return STREAM.matcher(call.subresource()).matches();
    }
}

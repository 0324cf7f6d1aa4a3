package io.operatorlib.crashtest.internal.run;

import io.operatorlib.crashtest.internal.scenario.Write;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * What the operator did in a run.
 *
 * @param writes those that the API server accepted
 * @param created those of the writes that created an object
 * @param acceptsStaleLists whether the operator listed with {@code resourceVersion=0}
 * @param unsupported the requests that the test cluster cannot answer
 * @param refused the other writes and commands that failed and never succeeded
 */
public record Activity(
        List<Write> writes,
        List<Write> created,
        boolean acceptsStaleLists,
        List<FailedRequest> unsupported,
        List<FailedRequest> refused,
        List<Event> timeline,
        String log) {

    /**
     * A line of the timeline.
     *
     * @param status of a write, else empty
     */
    public record Event(int step, Duration time, String text, String status) {

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%6.1fs  %s%s", time.toMillis() / 1e3, text, status.isEmpty() ? "" : " -> " + status);
        }
    }

    /** The refused requests that did not pass validation, except those for Events. */
    public List<FailedRequest> invalid() {
        return refused.stream()
                .filter(request -> request.status() == FailedRequest.INVALID && !request.concernsEvents())
                .toList();
    }

    /** The number of accepted writes that match a pattern. */
    public int count(Write pattern) {
        return (int) writes.stream().filter(pattern::matches).count();
    }
}

package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.Activity;
import io.operatorlib.testing.internal.state.ObjectId;
import java.util.ArrayList;
import java.util.List;

/** Aligns the timeline of a failing run with a fault-free one. */
final class Timelines {

    /** The alignment takes quadratic time, and a hot loop has thousands of lines. */
    static final int MAX_LINES = 200;

    /** One side is empty for what happened in only one run. */
    record Row(String faultFree, String failing) {}

    private Timelines() {}

    /** The events of a step, with their longest common subsequence in shared rows. */
    static List<Row> align(Activity faultFree, Activity failing, int step) {
        List<Activity.Event> left = events(faultFree, step);
        List<Activity.Event> right = events(failing, step);
        List<String> leftKeys = left.stream().map(Timelines::key).toList();
        List<String> rightKeys = right.stream().map(Timelines::key).toList();
        int[][] common = new int[left.size() + 1][right.size() + 1];
        for (int l = left.size() - 1; l >= 0; l--) {
            for (int r = right.size() - 1; r >= 0; r--) {
                common[l][r] = leftKeys.get(l).equals(rightKeys.get(r))
                        ? common[l + 1][r + 1] + 1
                        : Math.max(common[l + 1][r], common[l][r + 1]);
            }
        }
        var rows = new ArrayList<Row>();
        int l = 0;
        int r = 0;
        while (l < left.size() || r < right.size()) {
            if (l < left.size() && r < right.size() && leftKeys.get(l).equals(rightKeys.get(r))) {
                rows.add(new Row(left.get(l++).toString(), right.get(r++).toString()));
            } else if (r < right.size() && (l == left.size() || common[l][r + 1] >= common[l + 1][r])) {
                rows.add(new Row("", right.get(r++).toString()));
            } else {
                rows.add(new Row(left.get(l++).toString(), ""));
            }
        }
        if (Math.max(left.size(), right.size()) == MAX_LINES) {
            rows.add(new Row("...", "... (continued under Writes)"));
        }
        return rows;
    }

    private static List<Activity.Event> events(Activity run, int step) {
        return run.timeline().stream()
                .filter(event -> event.step() == step)
                .limit(MAX_LINES)
                .toList();
    }

    private static String key(Activity.Event event) {
        return ObjectId.namePattern(event.text()) + event.status();
    }
}

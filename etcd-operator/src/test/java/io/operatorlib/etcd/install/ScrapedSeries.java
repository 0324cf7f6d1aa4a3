package io.operatorlib.etcd.install;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What Prometheus scrapes from two replicas of the operator and from the cluster shop/db, one sample a minute. Values are in
 * promtool's notation, and the last one lasts until the end: {@code 1x20 0} drops to 0, and {@code 0+5} keeps growing.
 */
final class ScrapedSeries {
    static final String FAST_SYNCS = "etcd_disk_wal_fsync_duration_seconds_bucket{le='0.008'}";

    static final String SCHEDULE = "etcd_backup_schedule_active{etcd_cluster='db'}";

    private static final String LEADER = "job='etcd-operator',pod='leader'";
    private static final String STANDBY = "job='etcd-operator',pod='standby'";
    private static final String MEMBERS = "job='etcd-members',namespace='shop',name='db'";
    private static final String CLUSTER = LEADER + ",namespace='shop',name='db'";
    private static final String BACKUP = LEADER + ",namespace='shop',name='nightly'";

    private final String name;
    private final Map<String, String> series = new LinkedHashMap<>();
    private int minutes = 25;
    private boolean failovers;

    private ScrapedSeries(String name) {
        this.name = name;
    }

    /** Three members with TLS and a backup, between hibernated neighbours that have the same name or namespace. */
    static ScrapedSeries healthy(String name) {
        var state = new ScrapedSeries(name)
                .phase("Running")
                .cluster("etcd_cluster_size_desired", "3")
                .cluster("etcd_cluster_paused", "0")
                .cluster("etcd_cluster_leader_known", "1")
                .cluster("etcd_cluster_members{role='Voter',health='Serving'}", "3")
                .cluster("etcd_cluster_members{role='Voter',health='Silent'}", "0")
                .cluster("etcd_cluster_members{role='Voter',health='Lost'}", "0")
                .cluster("etcd_cluster_members_corrupt", "0")
                .cluster("etcd_cluster_claims_terminating", "0")
                .cluster("etcd_cluster_database_size_bytes", "79")
                .cluster("etcd_cluster_quota_bytes", "100")
                .cluster("etcd_cluster_alarms{alarm='NOSPACE'}", "0")
                .cluster("etcd_cluster_alarms{alarm='CORRUPT'}", "0")
                .cluster("etcd_cluster_certificate_expiry_timestamp_seconds", "1382400")
                .backupPhase("Working")
                .backup(SCHEDULE, "1")
                .backup("etcd_backup_overdue_timestamp_seconds", "172800")
                .members("up", "1")
                .members("etcd_server_has_leader", "1")
                .members("etcd_server_leader_changes_seen_total", "1")
                .members(FAST_SYNCS, "0+100")
                .members(FAST_SYNCS.replace("0.008", "1.024"), "0+100")
                .members(FAST_SYNCS.replace("0.008", "+Inf"), "0+100");
        for (String replica : List.of(LEADER, STANDBY)) {
            state.set(replica, "up", "1")
                    .set(replica, "process_start_time_seconds", "0")
                    .set(replica, "rest_client_requests_total{code='200'}", "0+100")
                    .set(
                            replica,
                            "leader_election_master_status{name='etcd-operator'}",
                            replica.equals(LEADER) ? "1" : "0");
        }
        for (String neighbour : List.of(",namespace='other',name='db'", ",namespace='shop',name='other'")) {
            state.set(LEADER + neighbour, "etcd_cluster_size_desired", "0")
                    .set(LEADER + neighbour, "etcd_cluster_phase{phase='Hibernated'}", "1")
                    .set(LEADER + neighbour, "etcd_backup_phase{phase='Suspended'}", "1");
        }
        return state.leader("controller_runtime_max_concurrent_reconciles{controller='etcdcluster'}", "4")
                .leader("controller_runtime_active_workers{controller='etcdcluster'}", "1")
                .leader("workqueue_depth{controller='etcdcluster',priority='0'}", "0")
                .leader("operatorlib_workers_hanging{controller='etcdcluster'}", "0")
                .leader("operatorlib_polls_failing{controller='etcdcluster',type='Users'}", "0")
                .leader("operatorlib_objects_unreadable{controller='etcdcluster'}", "0")
                .leader("operatorlib_resources_failing{controller='etcdcluster',reason='Forbidden'}", "0");
    }

    String name() {
        return name;
    }

    int minutes() {
        return minutes;
    }

    ScrapedSeries lasting(int duration) {
        minutes = duration;
        return this;
    }

    ScrapedSeries cluster(String metric, String values) {
        return set(CLUSTER, metric, values);
    }

    ScrapedSeries backup(String metric, String values) {
        return set(BACKUP, metric, values);
    }

    ScrapedSeries leader(String metric, String values) {
        return set(LEADER, metric, values);
    }

    ScrapedSeries standby(String metric, String values) {
        return set(STANDBY, metric, values);
    }

    ScrapedSeries firstMember(String metric, String values) {
        return set(MEMBERS + ",pod='db-a'", metric, values);
    }

    ScrapedSeries members(String metric, String values) {
        List.of("db-a", "db-b", "db-c").forEach(pod -> set(MEMBERS + ",pod='" + pod + "'", metric, values));
        return this;
    }

    ScrapedSeries phase(String phase) {
        return phases(phase);
    }

    /** @param phases each but the last one is followed by its duration in minutes */
    ScrapedSeries phases(Object... phases) {
        return oneAtATime(CLUSTER, "etcd_cluster_phase", phases);
    }

    ScrapedSeries backupPhase(Object... phases) {
        return oneAtATime(BACKUP, "etcd_backup_phase", phases);
    }

    private ScrapedSeries oneAtATime(String target, String metric, Object... phases) {
        series.keySet().removeIf(key -> key.startsWith(metric + "{") && key.contains(target));
        var minuteByMinute = new ArrayList<Object>();
        for (int i = 0; i < phases.length; i += 2) {
            for (int left = i + 1 < phases.length ? (int) phases[i + 1] : 0; left >= 0; left--) {
                minuteByMinute.add(phases[i]);
            }
        }
        for (int i = 0; i < phases.length; i += 2) {
            Object phase = phases[i];
            set(
                    target,
                    metric + "{phase='" + phase + "'}",
                    minuteByMinute.stream()
                            .map(now -> now.equals(phase) ? "1" : "stale")
                            .collect(Collectors.joining(" ")));
        }
        return this;
    }

    ScrapedSeries withoutMembers() {
        series.keySet().removeIf(key -> key.contains(MEMBERS));
        return this;
    }

    ScrapedSeries withoutOperator() {
        series.keySet().removeIf(key -> !key.contains(MEMBERS));
        return this;
    }

    /** The gauges of the cluster move to the other replica every ten minutes, and both have them for a minute. */
    ScrapedSeries withFailovers() {
        failovers = true;
        return this;
    }

    private ScrapedSeries set(String target, String metric, String values) {
        series.put(
                metric.endsWith("}") ? metric.replace("}", "," + target + "}") : metric + "{" + target + "}", values);
        return this;
    }

    /** The series for a test file of promtool. */
    List<Map<String, String>> input() {
        var input = new ArrayList<Map<String, String>>();
        series.forEach((key, values) -> {
            if (failovers && key.contains(CLUSTER)) {
                input.add(Map.of("series", key, "values", inTurns(values, 0)));
                input.add(Map.of("series", key.replace(LEADER, STANDBY), "values", inTurns(values, 10)));
            } else {
                input.add(Map.of("series", key, "values", values.endsWith("stale") ? values : values + "x" + minutes));
            }
        });
        return input;
    }

    private String inTurns(String value, int offset) {
        return IntStream.rangeClosed(0, minutes)
                .mapToObj(minute -> (minute + offset) % 20 <= 10 ? value : "stale")
                .collect(Collectors.joining(" "));
    }
}

package io.operatorlib.etcd.install;

import static io.operatorlib.etcd.install.Manifests.objects;
import static io.operatorlib.etcd.install.Manifests.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.Checkout;
import testsupport.Programs;
import testsupport.Slow;

/** The alert rules with promtool. Each case expects exactly one alert or none, at any time of its duration. */
final class AlertRulesIT {
    private static final List<Path> FILES = List.of(
            Checkout.file("etcd-operator/deploy/chart/monitoring/etcd-alerts.yaml"),
            Checkout.file("etcd-operator/deploy/chart/monitoring/operator-alerts.yaml"));

    private static final String CLUSTER = "namespace='shop',name='db'";
    private static final String MEMBER = CLUSTER + ",pod='db-a'";
    private static final String BACKUP = "namespace='shop',name='nightly'";
    private static final String JOB = "job='etcd-operator'";
    private static final String CONTROLLER = JOB + ",controller='etcdcluster'";

    private static final String SERVING = "etcd_cluster_members{role='Voter',health='Serving'}";
    private static final String SILENT = "etcd_cluster_members{role='Voter',health='Silent'}";
    private static final String LOST = "etcd_cluster_members{role='Voter',health='Lost'}";
    private static final String NOSPACE = "etcd_cluster_alarms{alarm='NOSPACE'}";
    private static final String CORRUPT = "etcd_cluster_alarms{alarm='CORRUPT'}";
    private static final String SIZE = "etcd_cluster_database_size_bytes";
    private static final String HAS_LEADER = "etcd_server_has_leader";
    private static final String LEADER_CHANGES = "etcd_server_leader_changes_seen_total";
    private static final String OVERDUE = "etcd_backup_overdue_timestamp_seconds";
    private static final String CURRENT = "etcd_backup_continuous_current";
    private static final String LEADS = "leader_election_master_status{name='etcd-operator'}";
    private static final String WAITING = "workqueue_depth{controller='etcdcluster',priority='0'}";
    private static final String BUSY = "controller_runtime_active_workers{controller='etcdcluster'}";

    @TempDir
    Path folder;

    private record Firing(String alert, String labels, ScrapedSeries series) {}

    private static ScrapedSeries state(String name) {
        return ScrapedSeries.healthy(name);
    }

    private static List<Firing> ofClusters() {
        return List.of(
                new Firing(
                        "EtcdQuorumLost",
                        CLUSTER,
                        state("the operator reports it").phase("QuorumLost")),
                new Firing(
                        "EtcdQuorumLost",
                        CLUSTER,
                        state("no member has a leader").members(HAS_LEADER, "0")),
                new Firing(
                        "EtcdQuorumLost",
                        CLUSTER,
                        pausedAndUnobserved("all pods of a paused cluster are gone")
                                .withoutMembers()),
                new Firing("EtcdClusterFailed", CLUSTER, state("data is lost").phase("Failed")),
                new Firing("EtcdClusterNotObserved", CLUSTER, state("no answer").phase("Unknown")),
                new Firing(
                        "EtcdMemberDown",
                        CLUSTER,
                        state("silent").phase("Degraded").cluster(SILENT, "1")),
                new Firing(
                        "EtcdMemberDown", CLUSTER, state("lost").phase("Paused").cluster(LOST, "1")),
                new Firing(
                        "EtcdMemberDown",
                        CLUSTER,
                        state("the replicas take turns").cluster(SILENT, "1").withFailovers()),
                new Firing(
                        "EtcdClusterDegraded",
                        CLUSTER,
                        state("a foreign member").phase("Degraded")),
                new Firing(
                        "EtcdChangeStuck",
                        CLUSTER,
                        state("no start").phase("Bootstrapping").lasting(65)),
                new Firing(
                        "EtcdChangeStuck",
                        CLUSTER,
                        state("no end").phase("Changing").lasting(65)),
                new Firing(
                        "EtcdClusterPaused",
                        CLUSTER,
                        state("forgotten").phase("Paused").lasting(25 * 60)),
                new Firing(
                        "EtcdBackupMissing",
                        CLUSTER,
                        state("suspended").backup(ScrapedSeries.SCHEDULE, "0").lasting(25 * 60)),
                new Firing(
                        "EtcdBackupMissing",
                        CLUSTER,
                        state("only of another cluster")
                                .backup(ScrapedSeries.SCHEDULE, "_")
                                .backup(ScrapedSeries.SCHEDULE.replace("'db'", "'other'"), "1")
                                .lasting(25 * 60)),
                new Firing("EtcdDatabaseNearQuota", CLUSTER, state("81 %").cluster(SIZE, "81")),
                new Firing(
                        "EtcdNoSpace",
                        CLUSTER,
                        state("full").phase("Degraded").cluster(SIZE, "100").cluster(NOSPACE, "1")),
                new Firing(
                        "EtcdDataCorrupt",
                        CLUSTER,
                        state("the alarm").phase("Degraded").cluster(CORRUPT, "1")),
                new Firing(
                        "EtcdDataCorrupt",
                        CLUSTER,
                        state("the hashes").phase("Degraded").cluster("etcd_cluster_members_corrupt", "1")),
                new Firing(
                        "EtcdCertificateExpiring",
                        CLUSTER,
                        state("13 days").cluster("etcd_cluster_certificate_expiry_timestamp_seconds", "1123200")),
                new Firing(
                        "EtcdLeaderChangesOften", CLUSTER, state("each minute").members(LEADER_CHANGES, "1+1")),
                new Firing("EtcdDiskSlow", MEMBER, state("5 % of syncs").firstMember(ScrapedSeries.FAST_SYNCS, "0+95")),
                new Firing(
                        "EtcdMetricsMissing", MEMBER, state("a network policy").firstMember("up", "0")));
    }

    private static List<Firing> ofBackupsAndTheOperator() {
        return List.of(
                new Firing("EtcdBackupFailing", BACKUP, state("a Job failed").backupPhase("Failing")),
                new Firing("EtcdContinuousBackupBehind", BACKUP, state("a lag").backup(CURRENT, "0")),
                new Firing("EtcdBackupKeyMissing", BACKUP, state("removed").backup("etcd_backup_keys_missing", "1")),
                new Firing("EtcdBackupTooOld", BACKUP, state("not verified").backup(OVERDUE, "-3600")),
                new Firing("OperatorDown", JOB, state("no pod").withoutOperator()),
                new Firing(
                        "OperatorDown",
                        JOB,
                        state("no answer").leader("up", "0").standby("up", "0")),
                new Firing(
                        "OperatorHasNoLeader",
                        JOB + ",name='etcd-operator'",
                        state("none").leader(LEADS, "0")),
                new Firing(
                        "OperatorRestartsOften",
                        JOB + ",pod='standby'",
                        state("a crash loop").standby("process_start_time_seconds", "0+60")),
                new Firing(
                        "OperatorResourcesFailing",
                        CONTROLLER + ",reason='Forbidden'",
                        state("refused")
                                .leader(
                                        "operatorlib_resources_failing{controller='etcdcluster',reason='Forbidden'}",
                                        "1")),
                new Firing(
                        "OperatorPollsFailing",
                        CONTROLLER + ",type='Users'",
                        state("no answer")
                                .leader("operatorlib_polls_failing{controller='etcdcluster',type='Users'}", "1")),
                new Firing(
                        "OperatorObjectsUnreadable",
                        CONTROLLER,
                        state("one").leader("operatorlib_objects_unreadable{controller='etcdcluster'}", "1")),
                new Firing(
                        "OperatorWorkersHanging",
                        CONTROLLER,
                        state("one").leader("operatorlib_workers_hanging{controller='etcdcluster'}", "1")),
                new Firing(
                        "OperatorQueueBacklog",
                        CONTROLLER,
                        state("busy").leader(WAITING, "9").leader(BUSY, "4")),
                new Firing(
                        "OperatorRequestsFailing",
                        JOB,
                        state("no reply").leader("rest_client_requests_total{code='<error>'}", "0+50")),
                new Firing(
                        "OperatorRequestsFailing",
                        JOB,
                        state("overload").leader("rest_client_requests_total{code='503'}", "0+50")));
    }

    private static ScrapedSeries pausedAndUnobserved(String name) {
        return state(name)
                .phase("Paused")
                .cluster("etcd_cluster_paused", "1")
                .cluster("etcd_cluster_leader_known", "0");
    }

    private static List<Firing> all() {
        var all = new ArrayList<>(ofClusters());
        all.addAll(ofBackupsAndTheOperator());
        // only a running pod keeps such a claim, so the cluster does not hibernate yet, whatever its desired size is
        for (String size : List.of("3", "0")) {
            all.add(new Firing(
                    "EtcdClaimTerminating",
                    CLUSTER,
                    state("the size " + size)
                            .cluster("etcd_cluster_claims_terminating", "1")
                            .cluster("etcd_cluster_size_desired", size)));
        }
        return all;
    }

    @Test
    void everyRuleFiresOnTheStateThatItDescribes() throws Exception {
        var rules = rules();
        assertThat(all().stream().map(Firing::alert).distinct())
                .containsExactlyInAnyOrderElementsOf(
                        rules.stream().map(rule -> Json.text(rule, "alert")).toList());
        var expected = new LinkedHashMap<ScrapedSeries, List<?>>();
        for (var firing : all()) {
            String labels = "{alertname='" + firing.alert() + "'," + firing.labels() + "}";
            expected.put(firing.series(), List.of(Map.of("labels", labels, "value", 1)));
        }
        check(expected);
    }

    @Slow
    @Test
    void nothingFiresForAHibernatedClusterWhateverElseIsReported() throws Exception {
        var states = new ArrayList<ScrapedSeries>();
        states.add(state("hibernated")
                .phase("Hibernated")
                .cluster(SERVING, "0")
                .cluster("etcd_cluster_leader_known", "0")
                .backupPhase("Suspended")
                .backup(OVERDUE, "_")
                .withoutMembers());
        ofClusters().forEach(firing -> states.add(firing.series()));
        states.forEach(state -> state.cluster("etcd_cluster_size_desired", "0"));
        checkSilent(states);
    }

    @Slow
    @Test
    void nothingFiresInUsualOperation() throws Exception {
        var states = List.of(
                state("healthy"),
                state("the replicas take turns").withFailovers(),
                state("the standby is down").standby("up", "0"),
                state("an update of the operator")
                        .leader("up", "1x30 0x2 1")
                        .standby("up", "1x30 0x2 1")
                        .leader(LEADS, "1x30 0x3 1")
                        .leader("process_start_time_seconds", "0x30 1800"),
                state("changes wait, and workers are free").leader(WAITING, "1"),
                state("conflicts").leader("rest_client_requests_total{code='409'}", "0+100"),
                state("paused for a while").phase("Paused").cluster("etcd_cluster_paused", "1"),
                pausedAndUnobserved("paused, and only the operator gets no answer"),
                pausedAndUnobserved("created with paused").cluster(SERVING, "0").withoutMembers(),
                state("a start or a restore of 40 minutes")
                        .phases("Bootstrapping", 40, "Running")
                        .members("up", "0x30 1")
                        .members(HAS_LEADER, "_x31 0x8 1")
                        .cluster(SERVING, "0x40 3"),
                state("waking")
                        .phases("Hibernated", 30, "Changing", 8, "Running")
                        .cluster("etcd_cluster_size_desired", "0x30 3")
                        .members(HAS_LEADER, "_x31 0x7 1")
                        .backupPhase("Suspended", 30, "Working")
                        .backup(OVERDUE, "_x31 -86400"),
                state("growing from 1 to 7")
                        .phases("Changing", 40, "Running")
                        .cluster("etcd_cluster_size_desired", "7")
                        .cluster(SERVING, "1x20 4x20 7")
                        .cluster("etcd_cluster_members{role='Learner',health='Silent'}", "1x40 0"),
                state("a rollout")
                        .phases("Running", 20, "Changing", 12, "Running")
                        .cluster(SILENT, "0x20 1x11 0")
                        .firstMember("up", "1x20 0x11 1")
                        .members(LEADER_CHANGES, "1x20 1+1x11 12"),
                state("one member is cut off for a while").firstMember(HAS_LEADER, "1x20 0x10 1"),
                state("an election").members(HAS_LEADER, "1x20 0 1"),
                state("three elections").members(LEADER_CHANGES, "1x20 2 3 4"),
                state("the operator frees space").cluster(NOSPACE, "0x20 1x2 0").cluster(SIZE, "79x15 100x8 10"),
                state("the uploader restarts").backup(CURRENT, "1x20 0x2 1").backup("etcd_backup_keys_missing", "0"),
                state("a snapshot takes long").backupPhase("Waiting").backup(OVERDUE, "0"));
        checkSilent(states.stream().map(state -> state.lasting(55)).toList());
    }

    @Test
    void everyRuleLinksToItsSectionOfTheManualAndNamesOnlyItsLabels() throws IOException {
        for (var rule : rules()) {
            String alert = Json.text(rule, "alert");
            String[] link = Json.text(rule, "annotations", "runbook_url").split("#", -1);
            assertThat(link[1]).isEqualTo(alert.toLowerCase(Locale.ROOT));
            assertThat(Files.readString(Checkout.file(link[0])))
                    .contains("\n## %s\n\n*%s, after %s.* "
                            .formatted(alert, Json.text(rule, "labels", "severity"), Json.text(rule, "for")));
            var named = Pattern.compile("\\$labels\\.(\\w+)").matcher(Json.text(rule, "annotations", "summary"));
            while (named.find()) {
                assertThat(all())
                        .filteredOn(firing -> firing.alert().equals(alert))
                        .allMatch(firing -> firing.labels().contains(named.group(1) + "="), named.group());
            }
        }
    }

    private static List<JsonObject> rules() throws IOException {
        var rules = new ArrayList<JsonObject>();
        for (Path file : FILES) {
            Json.objects(objects(Files.readString(file)).get(0), "groups")
                    .forEach(group -> rules.addAll(Json.objects(group, "rules")));
        }
        return rules;
    }

    private void checkSilent(List<ScrapedSeries> states) throws Exception {
        var expected = new LinkedHashMap<ScrapedSeries, List<?>>();
        states.forEach(state -> expected.put(state, List.of()));
        check(expected);
    }

    private static Map<String, ?> test(ScrapedSeries series, List<?> alerts) {
        String fired = "group without (alertstate, severity) (max_over_time(ALERTS{alertstate='firing'}[2d]))";
        // only an alert that fires without a break counts, because each break would resolve it
        String once = " unless ignoring (severity) changes(ALERTS_FOR_STATE[2d]) > 0";
        var query = Map.of(
                "expr", (alerts.isEmpty() ? fired : fired + once) + " # " + series.name(),
                "eval_time", series.minutes() + "m",
                "exp_samples", alerts);
        return Map.of("interval", "1m", "input_series", series.input(), "promql_expr_test", List.of(query));
    }

    private void check(Map<ScrapedSeries, List<?>> expected) throws Exception {
        var byInterval = expected.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> each.getKey().minutes() > 120 ? "1h" : "1m",
                        Collectors.mapping(each -> test(each.getKey(), each.getValue()), Collectors.toList())));
        for (var tests : byInterval.entrySet()) {
            var file = Map.of(
                    "rule_files", FILES.stream().map(Path::toString).toList(),
                    "evaluation_interval", tests.getKey(),
                    "tests", tests.getValue());
            String json = new GsonBuilder().disableHtmlEscaping().create().toJson(file);
            Path written = Files.writeString(folder.resolve("tests.json"), json);
            assertThat(run(Programs.promtool(), "test", "rules", written).successful())
                    .contains("SUCCESS");
        }
    }
}

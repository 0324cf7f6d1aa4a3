package io.operatorlib.etcd.e2e.histories;

import com.google.common.hash.Hashing;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.internal.json.Json;
import io.operatorlib.quickstart.EtcdAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import testsupport.Await;

/** Plays a history on real etcd and a real store, and compares them with {@link Expected} after each step. */
final class Player {
    private static final String STORE = Site.STORE;
    private static final String LATEST = STORE + ", to: {latest: true}";
    private static final List<String> SCHEDULES = List.of("hourly", "nightly");
    private static final String LEASE = " with the lease ";
    private static final int KEYS = 30;
    private static final int SECONDS = 60;

    /** A promise that does not hold. */
    static final class Broken extends AssertionError {
        private static final long serialVersionUID = 1L;

        final String promise;

        Broken(String promise, Object seen) {
            super(promise + ": " + seen);
            this.promise = promise;
        }
    }

    /** An EtcdRestore that has been carried out, with the keys that it has replaced. */
    private record Restore(String name, String spec, String undo, Map<String, String> replaced) {}

    /** What a member serves. */
    private record Served(long clusterId, long revision, Map<String, String> keys) {}

    private final History history;
    private final Site site;
    private final Requests requests;
    private final Timeline timeline;
    private final ObjectStore store;
    private final Map<Integer, String> versions;
    private final Expected expected = new Expected();
    private final Map<Expected.Life, Long> clusterIds = new HashMap<>();
    private final Set<String> backups = new TreeSet<>(SCHEDULES);
    private final Set<String> corrupted = new TreeSet<>();
    private int minor;
    private Site.Security security;
    private int played;
    private long highest;
    private long last;
    private long compacted;
    private @Nullable Restore restore;

    /** @param versions the releases of etcd by their minor versions */
    Player(History history, Site site, ObjectStore store, Map<Integer, String> versions) {
        this.history = history;
        this.site = site;
        this.requests = new Requests(site);
        this.timeline = new Timeline(site, store);
        this.store = store;
        this.versions = versions;
        this.minor = history.minor();
        this.security = new Site.Security(history.secured(), history.secured());
    }

    /** The number of steps that have begun. */
    int played() {
        return played;
    }

    void play() throws IOException {
        var marker = store.file("etcd/" + site.namespace + "/db/start-empty");
        Files.createDirectories(marker.getParent());
        Files.createFile(marker);
        create("db", ", restoreFrom: {optional: true, " + STORE + "}");
        SCHEDULES.forEach(this::schedule);
        check();
        for (var step : history.steps()) {
            played++;
            play(step);
            check();
        }
    }

    private void play(History.Step step) {
        String name = "step-" + played;
        int choice = step.choice();
        switch (step.action()) {
            case WRITE -> write(choice);
            case DELETE -> delete(choice);
            case REVOKE -> revoke(choice);
            case COMPACT -> compact(choice);
            case HOURLY -> scheduled("hourly", name);
            case NIGHTLY -> scheduled("nightly", name);
            case SINGLE -> single(name, "", expected.life(), expected.keys);
            case FOREIGN -> foreign(name);
            case RESTORE_NEWEST -> restoreNewest(name);
            case RESTORE_NAMED ->
                expected.chosen(choice)
                        .ifPresent(chosen -> restore(name, STORE + ", snapshot: " + chosen.name(), chosen.keys()));
            case OVERLAP -> expected.chosen(choice).ifPresent(chosen -> overlap(name, chosen, choice % 2 == 0));
            case MARK -> timeline.mark(choice, last, expected.keys);
            case RESTORE_MARK -> restoreMark(name, choice);
            case UNDO -> undo(name);
            case RECOVER -> recover(name);
            case COPY -> expected.chosen(choice).ifPresent(this::copy);
            case UPGRADE -> upgrade();
            case TLS -> secure(new Site.Security(!security.tls(), security.user()));
            case AUTHENTICATION -> secure(new Site.Security(security.tls(), true));
            case CORRUPT -> corrupt(choice);
            case STORAGE -> changeStorage(choice);
            case RECREATE_RESTORE -> recreateRestore();
            case RECREATE_BACKUPS -> recreateBackups();
            case RECREATE_CLUSTER -> recreateCluster(choice);
            case RECREATE_EMPTY -> recreateEmpty();
            case DEFRAGMENT -> requested(requests::defragment);
            case RESTART -> requested(requests::restart);
            case MOVE_LEADER -> requested(() -> requests.moveLeader(choice));
            case REPLACE_MEMBER -> requested(() -> requests.replace(choice));
        }
    }

    private void create(String name, String more) {
        site.apply(
                "EtcdCluster",
                name,
                "size: " + history.size() + ", version: " + versions.get(minor)
                        // for busy machines
                        + ", options: {heartbeatIntervalMillis: 200, electionTimeoutMillis: 2000}"
                        + (history.volumes()
                                ? ", storage: {persistent: {size: 1Gi, retention: Delete}}"
                                : Site.NO_VOLUMES)
                        + security.spec()
                        + more);
        site.awaitAtRest(name, history.size(), security);
    }

    private void requested(Runnable request) {
        request.run();
        awaitAtRest();
    }

    private void awaitAtRest() {
        site.awaitAtRest("db", history.size(), security);
    }

    private <T> T ask(Site.Session<T> session) {
        return site.ask("db", 0, security, session);
    }

    /** Every second key has a lease, which its value names. */
    private void write(int choice) {
        ask(etcd -> {
            long lease = etcd.getLeaseClient()
                    .grant(86_400)
                    .get(SECONDS, TimeUnit.SECONDS)
                    .getID();
            for (int i = 0; i <= choice % 10; i++) {
                String key = "key-" + (choice + 7 * i) % KEYS;
                var option = PutOption.builder().withLeaseId(i % 2 == 1 ? lease : 0);
                String value = "of step " + played + (i % 2 == 1 ? LEASE + lease : "");
                etcd.getKVClient()
                        .put(Site.bytes(key), Site.bytes(value), option.build())
                        .get(SECONDS, TimeUnit.SECONDS);
                expected.keys.put(key, value);
            }
            return lease;
        });
    }

    private void delete(int choice) {
        String prefix = "key-" + choice % 3;
        ask(etcd -> etcd.getKVClient()
                .delete(
                        Site.bytes(prefix),
                        DeleteOption.builder().isPrefix(true).build())
                .get(SECONDS, TimeUnit.SECONDS));
        expected.keys.keySet().removeIf(key -> key.startsWith(prefix));
    }

    private void revoke(int choice) {
        var leased = expected.keys.values().stream()
                .filter(value -> value.contains(LEASE))
                .toList();
        if (!leased.isEmpty()) {
            String value = leased.get(choice % leased.size());
            long lease = Long.parseLong(value.replaceFirst(".* ", ""));
            ask(etcd -> etcd.getLeaseClient().revoke(lease).get(SECONDS, TimeUnit.SECONDS));
            expected.keys.values().removeIf(value::equals);
        }
    }

    private void compact(int choice) {
        long revision = last - choice % 3;
        if (revision > compacted) {
            ask(etcd -> etcd.getKVClient().compact(revision).get(SECONDS, TimeUnit.SECONDS));
            compacted = revision;
        }
    }

    /** A schedule takes its first snapshot at once. */
    private void schedule(String name) {
        site.apply(
                "EtcdBackup",
                name,
                "cluster: db, " + STORE + ", schedule: {cron: '0 0 29 2 *', keep: " + Expected.KEEP + "}");
        expected.stored(site.awaitSnapshot(name, ""), name, expected.life(), expected.keys, Expected.KEEP);
    }

    private void scheduled(String backup, String job) {
        String before = site.lastSnapshot(backup);
        site.fire(backup, job);
        expected.stored(site.awaitSnapshot(backup, before), backup, expected.life(), expected.keys, Expected.KEEP);
    }

    private void single(String name, String more, Expected.Life of, Map<String, String> keys) {
        site.apply("EtcdBackup", name, "cluster: db, " + STORE + more);
        backups.add(name);
        expected.stored(site.awaitSnapshot(name, ""), name, of, keys, null);
    }

    /** It has the root user of the cluster, so that its snapshots can be restored. */
    private void foreign(String name) {
        var plain = new Site.Security(false, security.user());
        site.apply(
                "EtcdCluster",
                "other",
                "size: 1, version: " + versions.get(history.minor()) + Site.NO_VOLUMES + plain.spec());
        site.awaitAtRest("other", 1, plain);
        single(name, ", endpoints: ['http://other-client:2379'], userSecret: root", Expected.FOREIGN, Map.of());
    }

    private void restore(String name, String spec, Map<String, String> keys) {
        require(site.restore(name, spec).equals("Restored"), "a restore succeeds", site.ready("EtcdRestore", name));
        String undo = Json.text(site.get("EtcdRestore", name), "status", "undo");
        restore = new Restore(name, spec, undo, Map.copyOf(expected.keys));
        expected.restored(keys, false);
        awaitAtRest();
    }

    /**
     * The snapshot has the data from before the restore or from after it, and its revision tells which.
     *
     * @param early whether the backup begins with the restore, or when the new member has replaced the old ones
     */
    private void overlap(String name, Expected.Snapshot chosen, boolean early) {
        String spec = STORE + ", snapshot: " + chosen.name();
        site.declareRestore(name, spec);
        Await.until(
                "the members are replaced",
                () -> early || Json.at(site.get("EtcdRestore", name), "status", "restored") != null,
                () -> site.ready("EtcdRestore", name));
        site.apply("EtcdBackup", name, "cluster: db, " + STORE);
        backups.add(name);
        String snapshot = site.awaitSnapshot(name, "");
        boolean old = Json.number(0, site.get("EtcdBackup", name), "status", "snapshot", "revision") <= last;
        if (old) {
            expected.stored(snapshot, name, expected.life(), expected.keys, null);
        }
        restore(name, spec, chosen.keys());
        if (!old) {
            expected.stored(snapshot, name, expected.life(), expected.keys, null);
        }
    }

    private void restoreMark(String name, int choice) {
        timeline.mark(choice, last, expected.keys);
        write(choice);
        var mark = timeline.choose(choice);
        restore(name, mark.spec(choice), mark.keys());
    }

    private void restoreNewest(String name) {
        var newest = expected.newest(true);
        if (newest.isPresent()) {
            restore(name, LATEST, newest.get().keys());
            return;
        }
        String reason = expected.snapshots.isEmpty() ? "SnapshotMissing" : "SnapshotAmbiguous";
        require(site.restore(name, LATEST).equals(reason), "no snapshot is guessed", site.ready("EtcdRestore", name));
    }

    /** Follows the advice in the status of the last restore. */
    private void undo(String name) {
        if (restore == null || (restore.spec().startsWith("member") && !history.volumes())) {
            return;
        }
        String advice = restore.undo();
        String place = restore.spec().replaceFirst("}.*", "}");
        require(advice.contains("another name and "), "a restore can be undone", advice);
        restore(
                name,
                advice.replaceFirst(".*another name and ", "").replace("the same store or volume", place),
                restore.replaced());
    }

    /** A single member keeps its quorum, and a login needs one, so such a cluster refuses the recovery. */
    private void recover(String name) {
        var members = site.admin.members("db");
        String source = "member: " + members.get(0).name();
        if (members.size() == 1 || security.user()) {
            require(
                    site.restore(name, source).equals("ClusterHasQuorum"),
                    "an intact cluster stays",
                    site.ready("EtcdRestore", name));
            return;
        }
        var lost = members.subList(1, members.size());
        var processes =
                lost.stream().map(member -> EtcdAdmin.process(member.name())).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        lost.forEach(member -> site.admin.loseData(member.name()));
        Await.until(
                "the quorum is lost",
                () -> site.ready("EtcdCluster", "db").toString().contains("QuorumLost"));
        restore(name, source, expected.keys);
    }

    private void copy(Expected.Snapshot snapshot) {
        create("copy", ", restoreFrom: {cluster: db, snapshot: " + snapshot.name() + ", " + STORE + "}");
        var keys = served("copy", 0).keys();
        require(keys.equals(snapshot.keys()), "a copy has the keys of its snapshot", keys);
        site.delete("EtcdCluster", "copy");
    }

    private void upgrade() {
        if (versions.containsKey(minor + 1)) {
            site.admin.edit("db", "{\"version\":\"" + versions.get(++minor) + "\"}");
            awaitAtRest();
        }
    }

    private void secure(Site.Security changed) {
        security = changed;
        String tls = changed.tls() ? "{\"clients\":\"Required\"}" : "{\"clients\":\"Disabled\"}";
        String user = changed.user() ? ",\"userSecret\":\"root\",\"authentication\":{\"enabled\":true}" : "";
        site.admin.edit("db", "{\"tls\":" + tls + user + "}");
        awaitAtRest();
    }

    /** Any edit of the spec makes a comparison due. */
    private void corrupt(int choice) {
        if (history.size() >= 3) {
            String member = site.members().get(choice % history.size());
            corrupted.add(member);
            DatabaseFile.of(member).changeAByte(site, security, "changed");
            site.admin.edit(
                    "db", "{\"maintenance\":{\"corruptionCheck\":{\"intervalSeconds\":" + (900 + played) + "}}}");
            site.awaitReplaced(member, history.size(), security);
        }
    }

    private void changeStorage(int choice) {
        site.changeVolumes((1 + choice % 3) + "Gi", choice % 4 == 0 ? "fast" : "slow", history.size(), security);
    }

    private void recreateRestore() {
        if (restore != null) {
            site.delete("EtcdRestore", restore.name());
            site.restore(restore.name(), restore.spec());
            awaitAtRest();
        }
    }

    private void recreateBackups() {
        backups.forEach(name -> site.delete("EtcdBackup", name));
        backups.retainAll(SCHEDULES);
        SCHEDULES.forEach(this::schedule);
    }

    /** With the manifest of the first day, unless the user has to name a snapshot. */
    private void recreateCluster(int choice) {
        var newest = expected.newest(false);
        var snapshot = newest.or(() -> expected.chosen(choice));
        if (snapshot.isEmpty()) {
            timeline.startOver();
        }
        boolean named = newest.isEmpty() && snapshot.isPresent();
        recreate(", restoreFrom: {" + (named ? "snapshot: " + snapshot.get().name() : "optional: true") + ", " + STORE
                + "}");
        snapshot.ifPresentOrElse(chosen -> expected.restored(chosen.keys(), true), expected::recreatedEmpty);
    }

    private void recreateEmpty() {
        timeline.startOver();
        recreate("");
        expected.recreatedEmpty();
    }

    private void recreate(String more) {
        site.delete("EtcdCluster", "db");
        restore = null;
        create("db", more + requests.spec());
    }

    /** The keys of the operator's own are left out. */
    private Served served(String cluster, int member) {
        var answer = site.ask(
                cluster,
                member,
                security,
                etcd -> etcd.getKVClient()
                        .get(
                                Site.bytes("key-"),
                                GetOption.builder().isPrefix(true).build())
                        .get(SECONDS, TimeUnit.SECONDS));
        var keys = new TreeMap<String, String>();
        answer.getKvs()
                .forEach(entry ->
                        keys.put(entry.getKey().toString(), entry.getValue().toString()));
        return new Served(answer.getHeader().getClusterId(), answer.getHeader().getRevision(), keys);
    }

    private void check() throws IOException {
        requests.requireNoneOpen();
        for (int member = 0; member < history.size(); member++) {
            var served = served("db", member);
            var life = expected.life();
            boolean isNew = clusterIds.putIfAbsent(life, served.clusterId()) == null;
            require(clusterIds.get(life) == served.clusterId(), "only a declared restore replaces the cluster", served);
            require(served.keys().equals(expected.keys), "the cluster has its keys", served + ", not " + expected.keys);
            // only a cluster that the user has created without data begins again
            long least = !isNew ? last : startedEmpty(life) ? 0 : highest + 1;
            require(served.revision() >= least, "the revision never goes back", served.revision() + " < " + least);
            last = served.revision();
            highest = Math.max(highest, last);
            compacted = isNew ? last : compacted;
        }
        for (String finding : site.events("CorruptionFound")) {
            boolean isTrue = corrupted.stream().anyMatch(member -> finding.contains(" of " + member + " differs"));
            require(isTrue, "no healthy member is taken for corrupt", finding);
        }
        checkStore();
    }

    private boolean startedEmpty(Expected.Life life) {
        return life.continues() == 0 && restore == null;
    }

    private void checkStore() throws IOException {
        String folder = "etcd/" + site.namespace + "/db/";
        var stored = store.objects(folder).stream()
                .filter(key -> key.endsWith(".db"))
                .map(key -> key.substring(folder.length()))
                .toList();
        var names = expected.snapshots.stream().map(Expected.Snapshot::name).toList();
        require(stored.equals(names), "the store has the snapshots that are kept", stored + ", not " + names);
        for (String backup : backups) {
            var snapshot = Json.object(site.get("EtcdBackup", backup), "status", "snapshot");
            if (!snapshot.isEmpty()) {
                require(Json.flag(snapshot, "verified"), "each snapshot is verified", snapshot);
                String hash = Hashing.sha256()
                        .hashBytes(store.read(Json.text(snapshot, "key")))
                        .toString();
                require(hash.equals(Json.text(snapshot, "sha256")), "a status names a whole snapshot", snapshot);
            }
        }
    }

    private static void require(boolean holds, String promise, Object seen) {
        if (!holds) {
            throw new Broken(promise, seen);
        }
    }
}

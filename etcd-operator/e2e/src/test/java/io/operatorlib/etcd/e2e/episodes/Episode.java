package io.operatorlib.etcd.e2e.episodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.MemberList;
import io.operatorlib.quickstart.Upgrade;
import io.operatorlib.testing.linearizability.Linearizability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import testsupport.Await;

/**
 * A seeded test of some fifteen seconds on a real etcd cluster: its clients work, it is resized, upgraded or gets another
 * option, or a member is replaced, and meanwhile {@link Fault} is done to its members, to the network, and to the operator and
 * its way to the API server.
 *
 * <p>In the end the cluster is as desired for, on the cluster ID of its first day; nothing is lost that was acknowledged;
 * and all that clients saw could have come from a store that does one thing at a time.
 */
final class Episode {
    private static final int FAULTS = 3;

    /** One episode in so many upgrades its cluster, and another one changes an option. */
    private static final int EDIT_EVERY = 5;

    /** Faults are injected within this time, which is about how long the cluster changes. */
    private static final int WITHIN_MILLIS = 4_000;

    private static final int MIN_MILLIS = 500;
    private static final int MAX_MILLIS = 2_000;

    /** The number of writes before the first fault, and after the last one. */
    private static final int WRITES = 10;

    /** An action and its time. */
    private record Moment(int millis, Runnable what) {}

    private final ChaosCluster cluster;
    private final long seed;
    private final SplittableRandom random;
    private final String name;
    private final boolean persistent;
    private final List<String> versions;
    private final EtcdAdmin admin;
    private final ProxiedMemberAccess access;
    private final FaultInjector faults;
    private final List<String> done = new ArrayList<>();
    private String change = "";
    private BooleanSupplier changed = () -> false;
    private int size = 3;

    Episode(ChaosCluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        this.name = "episode-" + seed + "-" + ProcessHandle.current().pid(); // other builds may run on this machine
        this.persistent = random.nextInt(3) > 0;
        this.versions = cluster.etcdVersions();
        this.access = new ProxiedMemberAccess(cluster.network(), name + "/clients");
        this.admin = cluster.begin(name, size, versions.get(isUpgrade() ? 0 : versions.size() - 1), persistent, access);
        this.faults = new FaultInjector(cluster, admin, access, name);
    }

    /**
     * The result of an episode.
     *
     * @param operations the number of client operations
     * @param acknowledged the number of acknowledged writes to keys that are written only once
     * @param change the change of the cluster
     * @param done the faults that had an effect
     */
    record Outcome(int operations, int acknowledged, String change, List<String> done, String line) {}

    Outcome play() throws Exception {
        long begin = System.nanoTime();
        awaitComplete();
        try (access;
                var clients = Clients.start(seed, () -> admin.endpoints(name))) {
            awaitMoreFrom(clients);
            injectFaults();
            Await.until(change, changed, () -> admin.members(name));
            awaitComplete();
            awaitMoreFrom(clients);
            assertThat(clients.stopAndFindLost()).isEmpty();
            assertThat(clients.clusterIds()).hasSize(1);
            var operations = clients.operations();
            assertThat(Linearizability.violation(operations)).isEmpty();
            return new Outcome(
                    operations.size(),
                    clients.acknowledged(),
                    change,
                    List.copyOf(done),
                    String.format(
                            Locale.ROOT,
                            "episode %d%s: %s%s: %s; %d operations, linearizable; %d writes acknowledged, 0 lost; %.1f s",
                            seed,
                            where(),
                            change,
                            persistent ? ", on volumes" : "",
                            String.join(", ", done),
                            operations.size(),
                            clients.acknowledged(),
                            (System.nanoTime() - begin) / 1e9));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "episode " + seed + where() + ", " + change + (persistent ? ", on volumes" : "") + ", after " + done
                            + ", again by -Doperatorlib.episodes=1 -Doperatorlib.episodes.first=" + seed + ": "
                            + e.getMessage(),
                    e);
        } finally {
            admin.abandon(name);
        }
    }

    private String where() {
        return " before " + cluster.apiServer();
    }

    private boolean isUpgrade() {
        return seed % EDIT_EVERY == 2 && versions.size() > 1;
    }

    /** Starts the change of this episode. */
    private void change() {
        if (isUpgrade()) {
            var upgrade = new Upgrade(admin, name, versions);
            change = "an upgrade";
            upgrade.begin();
            changed = upgrade::isComplete;
            return;
        }
        if (seed % EDIT_EVERY == 3) {
            change = "another option";
            admin.edit(name, "{\"options\":{\"maxTxnOps\":256}}");
            changed = () -> admin.pods(name).stream()
                    .allMatch(pod -> pod.get("spec").toString().contains("--max-txn-ops=256"));
            return;
        }
        int desired = 2 + random.nextInt(3);
        if (desired != size) {
            change = size + " become " + desired;
            size = desired;
            admin.resize(name, size);
            changed = () -> true;
            return;
        }
        var chosen = admin.members(name).get(random.nextInt(size));
        if (persistent && cluster.disksAreSized() && random.nextBoolean()) {
            change = "a member with a full disk is replaced";
            int restarts = admin.restarts(chosen.name());
            faults.fill(chosen.name());
            Await.until("etcd has ended", () -> admin.restarts(chosen.name()) > restarts);
        } else {
            change = "a member loses its data";
        }
        admin.loseData(chosen.name());
        changed = () ->
                admin.members(name).stream().noneMatch(member -> member.id().equals(chosen.id()));
    }

    private void injectFaults() {
        var all = Fault.all(persistent && cluster.disksAreSized());
        var moments = new ArrayList<Moment>();
        for (int i = 0; i < FAULTS; i++) {
            var fault = all.get(random.nextInt(all.size()));
            int choice = random.nextInt(Integer.MAX_VALUE);
            int at = fault.waitsForWrite() ? 0 : random.nextInt(WITHIN_MILLIS);
            int lasts = fault.waitsForWrite() ? WITHIN_MILLIS : random.nextInt(MIN_MILLIS, MAX_MILLIS);
            var active = new ArrayList<FaultInjector.ActiveFault>();
            moments.add(new Moment(at, () -> active.add(faults.inject(fault, choice))));
            moments.add(new Moment(at + lasts, () -> active.forEach(doing -> end(fault, doing))));
        }
        moments.add(new Moment(0, this::change)); // after the faults that wait for its writes
        moments.sort(Comparator.comparingInt(Moment::millis));
        long began = System.nanoTime();
        for (Moment moment : moments) {
            long passed = (System.nanoTime() - began) / 1_000_000;
            Await.pause(Duration.ofMillis(Math.max(0, moment.millis() - passed)));
            moment.what().run();
        }
    }

    private void end(Fault fault, FaultInjector.ActiveFault doing) {
        if (doing.end()) {
            done.add(fault.description());
        }
    }

    private void awaitMoreFrom(Clients clients) {
        int wanted = clients.acknowledged() + WRITES;
        Await.until(
                wanted + " writes are acknowledged",
                () -> clients.acknowledged() >= wanted,
                () -> clients.acknowledged() + " of " + admin.members(name));
    }

    private void awaitComplete() {
        Await.until(size + " members, and no more", this::isComplete, () -> admin.members(name));
    }

    private boolean isComplete() {
        if (!admin.healthy(name, size)
                || EtcdAdmin.processes(name) != size
                || admin.claims(name) != (persistent ? size : 0)) {
            return false;
        }
        var names = admin.members(name).stream().map(EtcdAdmin.Member::name).collect(Collectors.toSet());
        try {
            Optional<MemberList> list = MemberList.read(admin.endpoints(name));
            return list.filter(found -> found.learners() == 0 && found.voters().equals(names))
                    .isPresent();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

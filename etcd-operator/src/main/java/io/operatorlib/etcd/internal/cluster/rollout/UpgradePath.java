package io.operatorlib.etcd.internal.cluster.rollout;

import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the releases through which a cluster reaches the declared one. etcd upgrades by one minor version at a time: a member
 * that skips one fails to start, or makes the others fail.
 *
 * @see <a href="https://etcd.io/docs/latest/upgrades/">etcd's upgrade guides</a>
 */
public final class UpgradePath {
    /** For each minor version a release without known data problems, from which the next minor version can be reached. */
    private static final Map<Integer, EtcdRelease> RELEASES =
            Map.of(5, new EtcdRelease(5, 37), 6, new EtcdRelease(6, 18), 7, new EtcdRelease(7, 5));

    /** The newest minor version whose options and upgrade rules this operator knows. */
    static final int NEWEST_MINOR = 7;

    /**
     * The oldest patch of a minor version that may be upgraded to the next one. Older ones may bring removed members back, or
     * turn voting members into learners.
     */
    private static final Map<Integer, Integer> FLOORS = Map.of(5, 32, 6, 11);

    /** etcd can prepare a downgrade from this minor version on. */
    private static final int DOWNGRADES_FROM = 6;

    private final Map<Integer, EtcdRelease> releases;
    private final EtcdRelease declared;

    private UpgradePath(EtcdRelease declared, Collection<EtcdRelease> through) {
        this.declared = declared;
        this.releases = new TreeMap<>(RELEASES);
        through.forEach(release -> releases.put(release.minor(), release));
    }

    /** The next step of a cluster on its way to the declared release. */
    public sealed interface Next {}

    /**
     * All members are changed to the first of these releases; the others follow.
     *
     * @param releases in order; the last one is the declared release
     */
    public record Through(List<EtcdRelease> releases) implements Next {
        public Through {
            releases = List.copyOf(releases);
        }
    }

    /** etcd has to prepare its data for an earlier minor version first. */
    public record PrepareDowngrade(int minor) implements Next {}

    /** There is no way to the declared release. */
    public record Refused(String why) implements Next {}

    /**
     * Finds the next step.
     *
     * @param cluster the minor version on which all members agree
     * @param running the releases that the members run, and those for which they were made
     * @param declared the release in the spec
     * @param through releases that replace those which the operator would choose
     */
    public static Next next(
            int cluster, Collection<EtcdRelease> running, EtcdRelease declared, Collection<EtcdRelease> through) {
        return new UpgradePath(declared, through).next(cluster, running);
    }

    private Next next(int cluster, Collection<EtcdRelease> running) {
        if (declared.minor() > cluster) {
            return up(cluster, running);
        }
        if (declared.minor() == cluster) {
            return new Through(List.of(declared));
        }
        // an older member was set back just when etcd raised the cluster version, and cannot start
        boolean mixed = running.stream().anyMatch(release -> release.minor() != cluster);
        if (declared.minor() < cluster - 1 || cluster < DOWNGRADES_FROM) {
            return new Refused("etcd 3." + cluster + " cannot go back to " + declared
                    + ": to use that version, restore a backup made with it into a new cluster");
        }
        return mixed ? new Through(List.of(back(cluster, running))) : new PrepareDowngrade(declared.minor());
    }

    private Next up(int cluster, Collection<EtcdRelease> running) {
        if (declared.minor() > NEWEST_MINOR && !releases.containsKey(declared.minor())) {
            return new Refused("this release of the operator knows no etcd after 3." + NEWEST_MINOR
                    + ", and no upgrade to " + declared + ": update the operator first");
        }
        var path = new ArrayList<EtcdRelease>();
        if (tooOldToLeave(cluster, running)) {
            path.add(known(cluster));
        }
        for (int minor = cluster + 1; minor < declared.minor(); minor++) {
            path.add(known(minor));
        }
        path.add(declared);
        return new Through(path);
    }

    /**
     * Tells whether members need a newer patch before the next minor version. Once that has begun, it is too late. Members that
     * were made for an earlier version than the cluster's were upgraded by hand, to an unknown patch.
     */
    private boolean tooOldToLeave(int cluster, Collection<EtcdRelease> running) {
        int floor = FLOORS.getOrDefault(cluster, 0);
        return running.stream().allMatch(release -> release.minor() <= cluster)
                && running.stream()
                        .anyMatch(release -> release.minor() < cluster
                                || (release.patch() < floor && !release.equals(known(cluster))));
    }

    /** The release to which an upgrade that has begun goes back: the newest that members of the old version run. */
    private EtcdRelease back(int cluster, Collection<EtcdRelease> running) {
        return running.stream()
                .filter(release -> release.minor() == cluster)
                .max(Comparator.naturalOrder())
                .orElseGet(() -> known(cluster));
    }

    private EtcdRelease known(int minor) {
        var release = releases.get(minor);
        return release == null ? new EtcdRelease(minor, 0) : release;
    }
}

package io.operatorlib.etcd.internal.cluster.rollout;

import io.operatorlib.etcd.internal.cluster.bootstrap.MemberChange;
import io.operatorlib.etcd.internal.cluster.bootstrap.MemberTemplate;
import io.operatorlib.etcd.internal.cluster.bootstrap.StorageSizes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks that the data fits into the storage to which members are moved, and into a lower quota.
 *
 * @param templates of the voting members that answer: settings with which no member runs can always be reverted
 * @param databaseBytes the size of the largest database file, which a new member copies whole; empty if it is not known
 */
public record StorageFit(List<MemberTemplate> templates, OptionalLong databaseBytes) {
    private static final long MIB = 1 << 20;

    /** etcd keeps five files of its log, and allocates a sixth: 64 MB each, whatever the size of the database. */
    public static final long LOG_MEBIBYTES = 384;

    /** A new member has only the first file, and the next one. */
    public static final long NEW_LOG_MEBIBYTES = 128;

    /** Tells whether a storage holds a database of this size, and the log when it has grown. */
    public static boolean fits(String capacity, long databaseBytes) {
        return !StorageSizes.isLess(capacity, (roundUp(databaseBytes) + LOG_MEBIBYTES) + "Mi");
    }

    private static long roundUp(long bytes) {
        return (bytes + MIB - 1) / MIB;
    }

    /** A member that moves to a storage of limited size. */
    private Optional<MemberTemplate> findMovingMember(RolloutTarget target) {
        return target.isActive()
                        && StorageSizes.capacity(target.template().storage()).isPresent()
                ? templates.stream()
                        .filter(has -> MemberChange.between(has, target.template()) == MemberChange.MEMBER)
                        .findFirst()
                : Optional.empty();
    }

    /** Tells whether the move has to wait for the size of the database. */
    public boolean isUnknown(RolloutTarget target) {
        return databaseBytes.isEmpty()
                && (findMovingMember(target).isPresent()
                        || findHigherQuota(target).isPresent());
    }

    /** A member whose quota would be lowered. */
    private Optional<MemberTemplate> findHigherQuota(RolloutTarget target) {
        return templates.stream()
                .filter(has ->
                        target.isActive() && has.quota() > target.template().quota())
                .findFirst();
    }

    /** The target, or a refusal if its storage or its quota is too small. */
    public RolloutTarget check(RolloutTarget target) {
        long quota = target.template().quota();
        return findHigherQuota(target)
                .filter(_ -> databaseBytes.orElse(0) >= quota)
                .map(present -> RolloutTarget.refused(
                        present,
                        "spec.options.quotaBackendBytes is " + quota / MIB
                                + "Mi, but the database is larger (see status.database), so etcd would refuse all writes."
                                + " Choose more, or compact and defragment the database first"))
                .orElseGet(() -> checkStorage(target));
    }

    private RolloutTarget checkStorage(RolloutTarget target) {
        var present = findMovingMember(target);
        if (present.isEmpty() || databaseBytes.isEmpty()) {
            return target;
        }
        String capacity = StorageSizes.capacity(target.template().storage()).orElseThrow();
        long database = roundUp(databaseBytes.getAsLong());
        String needed = (database + LOG_MEBIBYTES) + "Mi";
        // members that have too little already can be replaced, and a move away from their size can be reverted
        boolean shrinks = templates.stream()
                .allMatch(has -> StorageSizes.capacity(has.storage())
                        .map(size -> StorageSizes.isLess(capacity, size))
                        .orElse(true));
        return StorageSizes.isLess(capacity, shrinks ? needed : (database + NEW_LOG_MEBIBYTES) + "Mi")
                ? RolloutTarget.refused(
                        present.get(),
                        "spec.storage has " + capacity + " for each member, but the database has " + database
                                + "Mi, and needs at least " + needed + " with its log. Choose more, or compact and"
                                + " defragment the database first")
                : target;
    }
}

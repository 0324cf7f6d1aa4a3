package io.operatorlib.etcd.e2e.histories;

import io.operatorlib.etcd.e2e.ObjectStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The continuous backups of a history, and the states that its user has noted. Each of them must stay restorable. */
final class Timeline {
    record Mark(ContinuousBackup backup, long revision, Instant time, Map<String, String> keys) {
        /** The fields of a restore that names this state by its time or by its revision. */
        String spec(int choice) {
            return backup.source() + ", to: {" + (choice < 50 ? "time: '" + time + "'" : "revision: " + revision) + "}";
        }
    }

    private final Site site;
    private final ObjectStore store;
    private final List<Mark> marks = new ArrayList<>();
    private @Nullable ContinuousBackup backup;

    Timeline(Site site, ObjectStore store) {
        this.site = site;
        this.store = store;
    }

    /** Notes the present state. The first call starts a backup, and some later ones add a key to it. */
    void mark(int choice, long revision, Map<String, String> keys) {
        if (backup == null) {
            backup = new ContinuousBackup("continuous-" + marks.size(), site, store);
            backup.start(choice % 2 == 0 ? ", compression: gzip" : "");
        } else if (choice % 3 == 0) {
            backup.addKey();
        }
        marks.add(new Mark(backup, revision, backup.awaitStored(revision), Map.copyOf(keys)));
    }

    Mark choose(int choice) {
        return marks.get(choice % marks.size());
    }

    /** A cluster that begins empty repeats the revisions of the earlier one, so its user gives it another path. */
    void startOver() {
        if (backup != null) {
            site.delete("EtcdBackup", backup.name);
            backup = null;
        }
    }
}

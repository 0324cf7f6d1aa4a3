package io.operatorlib.etcd.model.snapshot;

import com.google.gson.JsonObject;
import io.operatorlib.etcd.model.DataDir;
import io.operatorlib.etcd.model.EtcdFlags;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.ProbeResult;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The store of snapshots, and the programs that use it: the operator's commands, and {@code etcdutl snapshot restore}. */
public final class ModelSnapshots {
    /** Programs end at some time after their start, so that the operator can crash meanwhile. */
    private static final int SHORTEST_MILLIS = 500;

    private static final int LONGEST_MILLIS = 4_000;

    /** A snapshot, with the keys of the cluster when it was taken. */
    public record Snapshot(String key, Map<String, String> keys) {}

    private final EtcdModel model;
    private final Scheduler scheduler;
    private final List<Snapshot> stored = new ArrayList<>();
    private final List<Snapshot> replaced = new ArrayList<>();
    private final IdentityHashMap<DataDir, Snapshot> fetched = new IdentityHashMap<>();
    private final Set<String> encrypted = new HashSet<>();
    private boolean available = true;
    private boolean verifies = true;
    private String nextRestoreFailure = "";
    /** The files after whose restore etcdutl has left a part of the data directory. */
    private final Set<DataDir> halfRestored = Collections.newSetFromMap(new IdentityHashMap<>());

    public ModelSnapshots(EtcdModel model, Scheduler scheduler) {
        this.model = model;
        this.scheduler = scheduler;
    }

    /** The stored snapshots, the oldest first. */
    public List<Snapshot> stored() {
        return List.copyOf(stored);
    }

    public ModelUploaders uploaders() {
        return model.uploaders();
    }

    boolean isAvailable() {
        return available;
    }

    /** Stores the snapshot with which an uploader begins. */
    void add(Map<String, String> keys) {
        stored.add(new Snapshot("snapshot-" + stored.size() + ".db", keys));
    }

    /** Makes the store answer, or refuse each request. */
    public void available(boolean whether) {
        available = whether;
    }

    /** Makes the comparison of snapshots with their cluster succeed or fail. */
    public void verifies(boolean whether) {
        verifies = whether;
    }

    /** Makes etcdutl fail once, in the middle of its work. */
    public void failNextRestore(String cause) {
        nextRestoreFailure = cause;
    }

    /** Starts one of the programs. */
    public ModelContainers.Program start(ModelContainers.Start<DataDir> start) {
        if (start.container().command().get(2).equals("follow")) {
            return uploaders().start(start, this, scheduler);
        }
        var run = new Run(start);
        scheduler.fork("snapshot", () -> {
            try {
                scheduler.sleep(Duration.ofMillis(scheduler.random().nextInt(SHORTEST_MILLIS, LONGEST_MILLIS)));
                run.finish();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return run;
    }

    private final class Run implements ModelContainers.Program {
        private final ModelContainers.Start<DataDir> start;
        private final List<String> command;
        private String message = "";
        private boolean ended;

        Run(ModelContainers.Start<DataDir> start) {
            this.start = start;
            this.command = start.container().command();
        }

        private void finish() {
            if (!ended) {
                end(
                        switch (String.join(" ", command.subList(1, 3))) {
                            case "snapshot save" -> save();
                            case "snapshot inspect" -> inspect();
                            case "restore fetch" -> fetch();
                            case "snapshot restore" -> restore();
                            case "restore finish" -> install();
                            default -> fail("BadArgument", command.toString());
                        });
            }
        }

        private void end(int code) {
            if (!ended) {
                ended = true;
                start.ended().accept(code);
            }
        }

        private int fail(String reason, String text) {
            var result = new JsonObject();
            result.addProperty("reason", reason);
            result.addProperty("message", text);
            message = result.toString();
            return 1;
        }

        private int save() {
            if (!available) {
                return fail("StoreUnavailable", "the store refuses");
            }
            var clusters = model.clusters().stream()
                    .filter(id -> model.leader(id).isPresent())
                    .toList();
            if (clusters.isEmpty()) {
                return fail("EtcdUnreachable", "etcd has no leader");
            }
            var state = model.agreed(clusters.get(clusters.size() - 1));
            return report(new Snapshot("snapshot-" + stored.size() + ".db", state.keys()), stored);
        }

        private int report(Snapshot snapshot, List<Snapshot> into) {
            into.add(snapshot);
            if (command.contains("--target") && command.contains("--keys")) {
                encrypted.add(snapshot.key());
            }
            var result = new JsonObject();
            if (command.contains("--to")) {
                result.addProperty("restoredTo", scheduler.now().toString());
                result.addProperty("provenRevision", snapshot.keys().size());
            }
            result.addProperty("key", snapshot.key() + (encrypted.contains(snapshot.key()) ? ".age" : ""));
            result.addProperty("revision", snapshot.keys().size());
            result.addProperty("takenAt", scheduler.now().toString());
            result.addProperty("verified", verifies);
            message = result.toString();
            return 0;
        }

        private DataDir folder(String option, String below) {
            return start.folders().apply(command.get(command.indexOf(option) + 1) + below);
        }

        /** A snapshot of a running member, if the command names one. */
        private Optional<Snapshot> ofMember() {
            int option = command.indexOf("--endpoints");
            return option < 0
                    ? Optional.empty()
                    : model
                            .running(process -> command.get(option + 1).contains("//" + process.flags.name() + "."))
                            .stream()
                            .map(process -> new Snapshot(
                                    process.flags.name(), process.applied().keys()))
                            .findFirst();
        }

        /** The database on the volume of a member, if the command names one. */
        private Optional<Snapshot> ofVolume() {
            return command.stream()
                    .filter(word -> word.endsWith("/member/snap/db"))
                    .map(url -> url.replace("file://", "").replace("/member/snap/db", ""))
                    .map(dir -> new Snapshot(
                            dir + "/member/snap/db",
                            start.folders().apply(dir).applied().keys()))
                    .findFirst();
        }

        private int inspect() {
            var dir = folder("--from", "");
            var result = new JsonObject();
            result.addProperty("revision", dir.committed());
            result.addProperty("applied", dir.committed());
            result.addProperty("logged", dir.length());
            message = result.toString();
            return 0;
        }

        private int fetch() {
            var member = ofMember().or(this::ofVolume);
            if (member.isEmpty() && (stored.isEmpty() || command.contains("--endpoints"))) {
                return command.contains("--endpoints")
                        ? fail("EtcdUnreachable", "the member does not answer")
                        : fail("SnapshotMissing", "there is no snapshot");
            }
            folder("--scratch", "/data").clear();
            var file = folder("--scratch", "/snapshot.db");
            halfRestored.remove(file);
            if (!folder("--data-dir", "").isEmpty()) {
                fetched.put(file, new Snapshot("placeholder", Map.of()));
                return 0;
            }
            var newest = member.or(() -> replaced.stream()
                            .filter(any -> command.toString().contains(".before-restore/" + any.key()))
                            .findFirst())
                    .orElseGet(() -> stored.get(stored.size() - 1));
            if (encrypted.contains(newest.key()) && !command.contains("--keys")) {
                return fail("KeyMissing", "the snapshot is encrypted");
            }
            if (command.contains("--to")) {
                // the model keeps no past states, so each time and revision is in a gap
                if (!command.contains("latest")) {
                    return fail("TargetUnavailable", "the target is in a gap");
                }
                newest = new Snapshot(
                        newest.key(),
                        model.agreed(model.clusters().stream()
                                        .reduce((_, newer) -> newer)
                                        .orElseThrow())
                                .keys());
            }
            fetched.put(file, newest);
            return report(newest, new ArrayList<>());
        }

        private int restore() {
            var flags = EtcdFlags.parse(command.subList(3, command.size()));
            var snapshot = fetched.get(start.folders().apply(command.get(3)));
            var dir = start.folders().apply(flags.dataDir());
            if (snapshot == null || !dir.isEmpty()) {
                return fail("Error", snapshot == null ? "no such file" : "data-dir is not empty");
            }
            var file = start.folders().apply(command.get(3));
            if (halfRestored.contains(file) || !nextRestoreFailure.isEmpty()) {
                message = halfRestored.add(file) ? nextRestoreFailure : "data-dir is not empty";
                nextRestoreFailure = "";
                return 1;
            }
            model.restore(flags, dir, snapshot.keys());
            return 0;
        }

        private void saveReplacedData() {
            ofMember()
                    .ifPresent(present ->
                            report(new Snapshot("before-" + replaced.size() + ".db", present.keys()), replaced));
        }

        private int install() {
            var data = folder("--data-dir", "");
            var restored = folder("--scratch", "/data");
            if (data.isEmpty()) {
                if (command.contains("--target")) {
                    saveReplacedData();
                }
                data.takeOver(restored);
            }
            restored.clear();
            return 0;
        }

        @Override
        public void terminate() {
            end(143);
        }

        @Override
        public void kill() {
            end(137);
        }

        @Override
        public ProbeResult probe(ProbeAction.Http action) {
            return new ProbeResult(false, "connection refused");
        }

        @Override
        public String terminationMessage() {
            return message;
        }
    }
}

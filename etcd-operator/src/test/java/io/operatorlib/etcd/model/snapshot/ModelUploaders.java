package io.operatorlib.etcd.model.snapshot;

import com.google.gson.Gson;
import io.operatorlib.etcd.internal.continuous.log.Period;
import io.operatorlib.etcd.internal.continuous.log.UploaderReport;
import io.operatorlib.etcd.model.DataDir;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.ProbeResult;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The programs {@code snapshot follow}, and the changes that they have stored. */
public final class ModelUploaders {
    private static final Duration SEGMENT = Duration.ofSeconds(5);

    /** A state to which a cluster can be restored. As in a snapshot of the model, its revision is the number of keys. */
    public record State(long clusterId, long revision, Instant time, Map<String, String> keys) {}

    private final EtcdModel model;
    private final Map<String, Uploader> running = new TreeMap<>();
    private final List<State> states = new ArrayList<>();
    private boolean reads = true;
    private boolean reachable = true;
    private boolean idle;

    public ModelUploaders(EtcdModel model) {
        this.model = model;
    }

    /** The stored states, the oldest first. */
    public List<State> states() {
        return List.copyOf(states);
    }

    /** Makes the uploaders read the changes, or fall behind. */
    public void reads(boolean whether) {
        reads = whether;
    }

    /** Hides the further writes of the simulation, as if clients had stopped. */
    public void idle() {
        idle = true;
    }

    /** Lets the operator reach the uploaders, or not. */
    public void reachable(boolean whether) {
        reachable = whether;
    }

    /** The report at a URL; empty if nothing answers. */
    public Optional<String> answer(String url) {
        return Optional.ofNullable(running.get(url))
                .filter(_ -> reachable)
                .map(uploader -> new Gson().toJson(uploader.report()));
    }

    ModelContainers.Program start(ModelContainers.Start<DataDir> start, ModelSnapshots store, Scheduler scheduler) {
        var uploader = new Uploader(start, store);
        running.put(uploader.url, uploader);
        scheduler.fork("uploader", () -> {
            try {
                while (running.containsValue(uploader)) {
                    uploader.upload();
                    scheduler.sleep(SEGMENT);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        return uploader;
    }

    private final class Uploader implements ModelContainers.Program {
        private final ModelContainers.Start<DataDir> start;
        private final ModelSnapshots store;
        private final String url;
        private Instant completeAt = model.wallClock();
        private long clusterId;
        private long received;

        Uploader(ModelContainers.Start<DataDir> start, ModelSnapshots store) {
            var command = start.container().command();
            this.start = start;
            this.store = store;
            this.url = "http://" + start.sandbox().address() + ":" + command.get(command.indexOf("--port") + 1)
                    + "/status";
        }

        /** It stays with its cluster while that has members: a restoring member is not behind the Service. */
        void upload() {
            if (model.running(clusterId).isEmpty() || clusterId == 0) {
                model.clusters().stream()
                        .filter(id -> model.leader(id).isPresent())
                        .findFirst()
                        .ifPresent(id -> clusterId = id);
            }
            var leader = model.leader(clusterId);
            if (leader.isEmpty() || !reads) {
                return;
            }
            received = model.databases().status(leader.get()).revision();
            if (store.isAvailable()) {
                var keys = idle
                        ? states.get(states.size() - 1).keys()
                        : model.agreed(clusterId).keys();
                if (findStored() == 0) {
                    store.add(keys);
                }
                completeAt = model.wallClock();
                states.add(new State(clusterId, Math.max(1, keys.size()), completeAt, keys));
            }
        }

        private long findStored() {
            return states.stream()
                    .filter(state -> state.clusterId() == clusterId)
                    .mapToLong(State::revision)
                    .max()
                    .orElse(0);
        }

        UploaderReport report() {
            var periods = new LinkedHashMap<Long, Period>();
            for (var state : states) {
                String time = state.time().toString();
                periods.merge(
                        state.clusterId(),
                        new Period(Long.toHexString(state.clusterId()), state.revision(), state.revision(), time, time),
                        (first, last) -> new Period(
                                first.clusterId(),
                                first.fromRevision(),
                                last.toRevision(),
                                first.from(),
                                last.until()));
            }
            return new UploaderReport(
                    clusterId == 0 ? null : Long.toHexString(clusterId),
                    received,
                    findStored(),
                    Duration.between(completeAt, model.wallClock()).toSeconds(),
                    List.copyOf(periods.values()),
                    List.of(),
                    List.of(),
                    store.isAvailable() ? null : "StoreUnavailable",
                    store.isAvailable() ? null : "the store refuses",
                    periods.values().stream()
                            .map(Period::from)
                            .reduce((_, newer) -> newer)
                            .orElse(null));
        }

        private void end(int code) {
            if (running.remove(url, this)) {
                start.ended().accept(code);
            }
        }

        @Override
        public void terminate() {
            upload();
            end(ContainerRuntime.Exit.SIGTERM);
        }

        @Override
        public void kill() {
            end(ContainerRuntime.Exit.SIGKILL);
        }

        @Override
        public ProbeResult probe(ProbeAction.Http action) {
            return new ProbeResult(action.path().equals("/status"), "only the report is served");
        }
    }
}

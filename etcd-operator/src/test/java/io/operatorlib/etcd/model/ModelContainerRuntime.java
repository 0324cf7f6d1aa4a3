package io.operatorlib.etcd.model;

import com.google.gson.JsonPrimitive;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.model.snapshot.ModelSnapshots;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.cluster.kubelet.ContainerException;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.Image;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime.ProbeResult;
import io.operatorlib.testing.cluster.kubelet.ModelContainers;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** Runs the containers of pods as processes of the model, with their data in the pods' volumes. */
public final class ModelContainerRuntime implements ModelContainers.Programs<DataDir> {
    /** Flags that switch off etcd's own checks. */
    private static final Set<String> UNSAFE = Set.of("--strict-reconfig-check=false", "--force-new-cluster");

    private final EtcdModel model;
    private final ModelContainers<DataDir> containers;
    private final Map<String, Runnable> unreported = new TreeMap<>();

    private final Set<String> missingTags = new HashSet<>();
    private final Map<String, EtcdRelease> contents = new TreeMap<>();
    private final Set<String> started = new TreeSet<>();
    private final ModelSnapshots snapshots;
    private boolean pulls = true;

    public ModelContainerRuntime(EtcdModel model, Scheduler scheduler) {
        this.model = model;
        this.snapshots = new ModelSnapshots(model, scheduler);
        this.containers = new ModelContainers<>(this, DataDir::new, scheduler);
    }

    public ModelContainers<DataDir> containers() {
        return containers;
    }

    /** The stored snapshots, and the programs that take and restore them. */
    public ModelSnapshots snapshots() {
        return snapshots;
    }

    /** The data directories that are not empty. */
    public List<DataDir> dataDirs() {
        return containers.folders().stream().filter(dir -> !dir.isEmpty()).toList();
    }

    /** Tells whether etcd has ever run as this member. */
    public boolean hasStarted(String member) {
        return started.contains(member);
    }

    /** Switches image pulls on or off. While they are off, no container starts. */
    public void pulls(boolean whether) {
        pulls = whether;
    }

    /** Removes the images of a release from all registries. */
    public void lacks(String version) {
        missingTags.add(":v" + version);
    }

    /** Loses the node of a member: its process ends, and the kubelet reports that only when the node {@link #returns}. */
    public void vanishes(EtcdProcess member) {
        unreported.put(member.flags.name(), () -> {});
        model.kill(member);
    }

    /** Brings the lost node of a member back. */
    public void returns(String member) {
        Optional.ofNullable(unreported.remove(member)).ifPresent(Runnable::run);
    }

    private void ended(String member, Runnable heard) {
        if (unreported.replace(member, heard) == null) {
            heard.run();
        }
    }

    @Override
    public Optional<Image> image(String name) {
        if (pulls && name.contains("etcd-operator:")) {
            return Optional.of(new Image("model/" + name, List.of("etcd-operator"), List.of()));
        }
        if (pulls && name.contains("busybox:")) {
            return Optional.of(new Image("model/" + name, List.of("sh"), List.of()));
        }
        return pulls
                        && name.contains("etcd:")
                        && !name.contains("nonexistent")
                        && missingTags.stream().noneMatch(name::endsWith)
                ? Optional.of(new Image("model/" + name, List.of("etcd"), List.of()))
                : Optional.empty();
    }

    @Override
    public ModelContainers.Program start(ModelContainers.Start<DataDir> start) {
        if (start.container().command().get(0).equals("sh")) {
            return new Shell(model, start);
        }
        if (!start.container().command().get(0).equals("etcd")) {
            return snapshots.start(start);
        }
        var flags = flags(start);
        start.container().command().stream()
                .filter(UNSAFE::contains)
                .forEach(flag -> model.violation("I8: " + flags.name() + " was started with " + flag));
        started.add(flags.name());
        var dir = start.folders().apply(flags.dataDir());
        IntConsumer exited = code -> ended(flags.name(), () -> start.ended().accept(code));
        return new Member(
                model,
                model.start(
                        flags,
                        release(start.container().image()),
                        start.sandbox().address(),
                        dir,
                        start.names(),
                        exited));
    }

    /** Makes an image contain another release than its tag says. */
    public void contains(String image, String release) {
        contents.put(image, EtcdRelease.parse(release).orElseThrow());
    }

    private EtcdRelease release(String image) {
        var tag = EtcdRelease.parse(image.substring(image.lastIndexOf(':') + 1));
        return contents.getOrDefault(image, tag.orElse(ModelEtcdClient.RELEASE));
    }

    private static EtcdFlags flags(ModelContainers.Start<DataDir> start) {
        try {
            return EtcdFlags.parse(start.container().command());
        } catch (IllegalArgumentException e) {
            throw new ContainerException("CreateContainerError", e.toString());
        }
    }

    @Override
    public void named() {
        model.settle();
    }

    /** A sidecar that listens on no port. Its script sleeps, or ends at once with an unknown command. */
    private static final class Shell implements ModelContainers.Program {
        private static final int NOT_FOUND = 127;

        private final IntConsumer exited;
        private boolean ended;

        Shell(EtcdModel model, ModelContainers.Start<DataDir> start) {
            exited = start.ended();
            if (start.container().command().stream().noneMatch(word -> word.contains("sleep "))) {
                model.after(Duration.ofMillis(10), () -> end(NOT_FOUND));
            }
        }

        private void end(int code) {
            if (!ended) {
                ended = true;
                exited.accept(code);
            }
        }

        @Override
        public void terminate() {
            end(ContainerRuntime.Exit.SIGTERM);
        }

        @Override
        public void kill() {
            end(ContainerRuntime.Exit.SIGKILL);
        }

        @Override
        public ProbeResult probe(ProbeAction.Http http) {
            return new ProbeResult(false, "connection refused");
        }
    }

    private record Member(EtcdModel model, EtcdProcess process) implements ModelContainers.Program {
        @Override
        public void terminate() {
            model.terminate(process);
        }

        @Override
        public void kill() {
            model.kill(process);
        }

        /** The end of etcd's log. */
        @Override
        public String terminationMessage() {
            return process.exitCode == 1
                    ? "{\"level\":\"fatal\",\"msg\":\"discovery failed\",\"error\":"
                            + new JsonPrimitive(process.exitMessage) + "}"
                    : process.exitMessage;
        }

        @Override
        public ProbeResult probe(ProbeAction.Http http) {
            if (process.paused) {
                return new ProbeResult(false, "no answer in time");
            }
            if (!process.running()) {
                return new ProbeResult(false, "connection refused: it loads its data");
            }
            return switch (http.path()) {
                case "/livez?exclude=serializable_read" -> new ProbeResult(true, "ok");
                case "/livez", "/health?serializable=true" -> new ProbeResult(!process.defragments, "read locally");
                case "/readyz" ->
                    new ProbeResult(
                            model.canRead(process) && !model.corruption().hasAlarm(), "read by quorum");
                case "/health", "/health?exclude=NOSPACE" ->
                    new ProbeResult(model.isHealthy(process), "read by quorum");
                default -> new ProbeResult(false, "404 page not found: " + http.path());
            };
        }
    }
}

package io.operatorlib.testing.cluster;

import com.google.gson.JsonObject;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.Scheduler;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.PodConnections;
import io.operatorlib.testing.cluster.internal.process.Disks;
import io.operatorlib.testing.cluster.internal.process.PodLogs;
import io.operatorlib.testing.cluster.internal.process.PodProcesses;
import io.operatorlib.testing.cluster.internal.process.ProcessRuntime;
import io.operatorlib.testing.cluster.kubelet.Container;
import io.operatorlib.testing.cluster.kubelet.ContainerException;
import io.operatorlib.testing.cluster.kubelet.ContainerRuntime;
import io.operatorlib.testing.cluster.kubelet.HostEntry;
import io.operatorlib.testing.cluster.kubelet.ProbeAction;
import io.operatorlib.testing.cluster.kubelet.Sandbox;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.internal.local.NoIsolationException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The container runtime of a {@link LocalNode}. It keeps a list of the simulated containers, and passes all others to a
 * {@link ProcessRuntime}. If all images are simulated there is none, so the machine needs no namespaces.
 *
 * <p><b>Guarantees.</b> An image of programs is never simulated. On a machine without isolation, either this runtime or
 * each container of that image fails to start.
 */
final class NodeRuntime implements ContainerRuntime, PodConnections, AutoCloseable {
    private final ImageCatalog images;
    private final Scheduler scheduler;
    private final Optional<ProcessRuntime> processes;
    private final LoopbackRange addresses;
    private final @Nullable String missingIsolation;
    private final SimulatedWebServers webServers = new SimulatedWebServers();
    private final Map<String, Running> simulated = new ConcurrentHashMap<>();
    private final SimulatedContainers control = new SimulatedContainers(this::endSimulated);
    private volatile boolean keepsAbandonedCommands;
    private volatile ExitListener listener = (_, _) -> {};

    /** @param fallback the images for a machine without isolation; empty to throw there */
    NodeRuntime(LocalClusterOptions options, Optional<ImageCatalog> fallback, Disks disks, Scheduler scheduler) {
        Optional<ProcessRuntime> runtime = Optional.empty();
        LoopbackRange range = LoopbackRange.shared();
        String missing = null;
        try {
            if (!options.images().images().stream().allMatch(LocalImage::isSimulated)) {
                runtime = Optional.of(new ProcessRuntime(options.folder(), options.images(), disks));
            }
            if (runtime.isPresent() || options.between().isPresent()) {
                range = LoopbackRange.take();
            }
        } catch (NoIsolationException e) {
            runtime.ifPresent(ProcessRuntime::close);
            if (fallback.isEmpty()) {
                throw e;
            }
            runtime = Optional.empty();
            missing = e.getMessage();
        }
        this.images = missing == null ? options.images() : fallback.orElseThrow();
        this.scheduler = scheduler;
        this.processes = runtime;
        this.addresses = range;
        this.missingIsolation = missing;
        if (missing != null) {
            control.answerExec("*", "", "the container is simulated, because " + missing + "\n", 1);
        }
    }

    LoopbackRange addresses() {
        return addresses;
    }

    /** Why the fallback is in use; empty if it is not. */
    Optional<String> missingIsolation() {
        return Optional.ofNullable(missingIsolation);
    }

    /** Serves logs, exec and port forwarding. A simulated container has an empty log. */
    void serveAt(ApiServer server) {
        Optional<PodLogs> logs = processes.map(runtime -> new PodLogs(runtime, scheduler));
        server.subresource(
                "pods",
                "log",
                (caller, request, pod) -> logs.isEmpty()
                                || simulates(imageOf(pod, request.query().getOrDefault("container", "")))
                        ? new ApiResponse(200, Map.of("content-type", "text/plain"), InputStream.nullInputStream())
                        : logs.get().serve(caller, request, pod));
        server.connections(this);
    }

    SimulatedContainers control() {
        return control;
    }

    void keepAbandonedCommands() {
        keepsAbandonedCommands = true;
    }

    @Override
    public boolean keepsAbandonedCommands() {
        return keepsAbandonedCommands;
    }

    @Override
    public Process exec(JsonObject pod, String container, List<String> command, boolean terminal) throws IOException {
        if (simulated.values().stream()
                .anyMatch(each ->
                        each.podUid().equals(Json.uid(pod)) && each.container().equals(container))) {
            return control.exec(command, terminal);
        }
        return programs("container not found (\"" + container + "\")").exec(pod, container, command, terminal);
    }

    @Override
    public Socket connect(JsonObject pod, int port) throws IOException {
        return webServers.runsIn(Json.uid(pod))
                ? webServers.connect(Json.uid(pod), port)
                : programs("simulated containers have no ports").connect(pod, port);
    }

    private PodProcesses programs(String errorIfNone) throws IOException {
        return new PodProcesses(processes.orElseThrow(() -> new IOException(errorIfNone)));
    }

    @Override
    public boolean hasPorts(JsonObject pod) {
        return webServers.runsIn(Json.uid(pod))
                || !containers(pod).allMatch(each -> simulates(Json.text(each, "image")));
    }

    private static Stream<JsonObject> containers(JsonObject pod) {
        return Stream.of("containers", "initContainers").flatMap(list -> Json.objects(pod, "spec", list).stream());
    }

    private static String imageOf(JsonObject pod, String container) {
        return containers(pod)
                .filter(each -> container.isEmpty() || Json.text(each, "name").equals(container))
                .map(each -> Json.text(each, "image"))
                .findFirst()
                .orElse("");
    }

    @Override
    public void listen(ExitListener exits) {
        listener = exits;
        processes.ifPresent(runtime -> runtime.listen(exits));
    }

    @Override
    public boolean simulates(String image) {
        return images.find(image).filter(LocalImage::isSimulated).isPresent();
    }

    @Override
    public Optional<Image> image(String name) {
        return images.find(name).map(image -> new Image(name, image.entrypoint(), image.arguments()));
    }

    @Override
    public String images() {
        return images.names();
    }

    @Override
    public List<Running> running() {
        var all = new ArrayList<>(simulated.values());
        processes.ifPresent(runtime -> all.addAll(runtime.running()));
        return all;
    }

    @Override
    public void prepare(Sandbox sandbox) {
        webServers.prepare(sandbox);
        processes.ifPresent(runtime -> runtime.prepare(sandbox));
    }

    @Override
    public void start(Container container) {
        if (simulates(container.image())) {
            if (missingIsolation != null) {
                webServers.start(container);
            }
            simulated.put(
                    container.id(),
                    new Running(
                            container.id(),
                            container.podUid(),
                            container.name(),
                            container.attempt(),
                            scheduler.now()));
        } else {
            processes
                    .orElseThrow(() -> new ContainerException(
                            "CreateContainerError", "the image runs a program, but " + missingIsolation))
                    .start(container);
        }
    }

    @Override
    public Duration simulatedReadinessDelay() {
        return control.readinessDelay();
    }

    @Override
    public void simulateJob(String containerId, ResourceKey job, String jobUid) {
        control.startedForJob(containerId, job, jobUid);
    }

    @Override
    public void terminate(String containerId) {
        endSimulated(containerId, 0);
        processes.ifPresent(runtime -> runtime.terminate(containerId));
    }

    @Override
    public void kill(String containerId) {
        endSimulated(containerId, Exit.SIGKILL);
        processes.ifPresent(runtime -> runtime.kill(containerId));
    }

    private void endSimulated(String containerId, int code) {
        if (simulated.remove(containerId) != null) {
            webServers.stop(containerId);
            listener.exited(containerId, new Exit(code, scheduler.now()));
        }
    }

    @Override
    public ProbeResult probe(String containerId, ProbeAction action, Duration timeout) {
        return processes.isEmpty() || simulated.containsKey(containerId)
                ? new ProbeResult(true, "")
                : processes.get().probe(containerId, action, timeout);
    }

    @Override
    public void hosts(String podUid, List<HostEntry> entries) {
        processes.ifPresent(runtime -> runtime.hosts(podUid, entries));
    }

    @Override
    public void remove(String podUid) {
        webServers.remove(podUid);
        processes.ifPresent(runtime -> runtime.remove(podUid));
    }

    @Override
    public void close() {
        webServers.close();
        processes.ifPresent(ProcessRuntime::close);
        addresses.close();
    }
}

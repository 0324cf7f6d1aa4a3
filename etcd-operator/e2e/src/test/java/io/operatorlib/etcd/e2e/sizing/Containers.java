package io.operatorlib.etcd.e2e.sizing;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Samples the containers of all nodes: the memory and threads of their programs, and which containers have failed. */
final class Containers {
    /** @param mebibytes anonymous memory; the kernel can take back the pages of files, such as those of etcd's database */
    record Usage(long mebibytes, long threads) {
        Usage max(Usage other) {
            return new Usage(Math.max(mebibytes, other.mebibytes), Math.max(threads, other.threads));
        }

        @Override
        public String toString() {
            return mebibytes + " MiB/" + threads + " threads";
        }
    }

    /** With TLS, a new member exits with this text until DNS has its name. The kubelet then starts it again. */
    private static final String BEFORE_DNS_NAME = "cannot fetch cluster info from peer urls";

    private final ScheduledExecutorService sampler = Executors.newScheduledThreadPool(2);
    private final Map<String, Usage> peaks = new TreeMap<>();
    private final Set<String> failures = new TreeSet<>();

    Containers(Site site) {
        repeat(1, () -> ProcessHandle.allProcesses().forEach(process -> sample(Path.of("/proc/" + process.pid()))));
        repeat(3, () -> site.list(ListQuery.all(BuiltInKinds.of(V1Pod.class))).forEach(this::inspect));
    }

    /** The highest usage of each program since the last call. */
    synchronized Map<String, Usage> takePeaks() {
        var taken = new TreeMap<>(peaks);
        peaks.clear();
        return taken;
    }

    /** The containers that ended with an error or were killed, unless their pod was being deleted. */
    synchronized List<String> listFailures() {
        return List.copyOf(failures);
    }

    private void repeat(int seconds, Runnable sampling) {
        Runnable guarded = () -> {
            try {
                sampling.run();
            } catch (RuntimeException e) {
                addFailure("a sample is missing: " + e);
            }
        };
        var _ = sampler.scheduleWithFixedDelay(guarded, 0, seconds, TimeUnit.SECONDS);
    }

    private synchronized void addFailure(String failure) {
        if (failures.add(failure)) {
            System.out.println("  ! " + failure);
        }
    }

    private void inspect(JsonObject pod) {
        for (String kind : List.of("initContainerStatuses", "containerStatuses")) {
            for (var container : Json.objects(pod, "status", kind)) {
                Stream.of("state", "lastState")
                        .map(state -> Json.object(container, state, "terminated"))
                        .filter(end -> Json.number(0, end, "exitCode") != 0)
                        .filter(end ->
                                !Json.deleting(pod) || Json.text(end, "reason").equals("OOMKilled"))
                        .filter(end -> !Json.text(end, "message").contains(BEFORE_DNS_NAME))
                        .forEach(end -> addFailure(
                                Json.text(pod, "metadata", "name") + "/" + Json.text(container, "name") + " " + end));
            }
        }
    }

    private synchronized void sample(Path process) {
        try {
            if (Files.readString(process.resolve("cgroup")).contains("/k8s.io/")) {
                var words = List.of(Files.readString(process.resolve("cmdline")).split("\0", -1));
                var status = Files.readAllLines(process.resolve("status"));
                var usage = new Usage(readNumber(status, "RssAnon:") / 1024, readNumber(status, "Threads:"));
                nameProgram(words).ifPresent(program -> peaks.merge(program, usage, Usage::max));
            }
        } catch (IOException _) {
            // the process has ended
        }
    }

    /** For example "operator", "snapshot save" or "etcd". */
    private static Optional<String> nameProgram(List<String> words) {
        String program = words.get(0).replaceFirst(".*/", "");
        int command = Math.max(words.indexOf("snapshot"), words.indexOf("restore"));
        if (program.equals("java")) {
            return Optional.of(command < 0 ? "operator" : words.get(command) + " " + words.get(command + 1));
        }
        return Optional.of(program).filter(name -> name.startsWith("etcd"));
    }

    private static long readNumber(List<String> status, String field) {
        return status.stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}

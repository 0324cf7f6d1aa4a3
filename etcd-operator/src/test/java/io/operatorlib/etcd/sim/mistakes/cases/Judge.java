package io.operatorlib.etcd.sim.mistakes.cases;

import io.operatorlib.internal.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A client behind the client Service, which compares what it can do with what the conditions say.
 *
 * <p><b>Flow.</b> Each {@link #look} writes a key through one endpoint. A contradiction is a doubt at first, and becomes a finding
 * when it has lasted for its time.
 *
 * <p><b>Limits.</b> It does not notice outages that are shorter than the grace period, and does not test logins or certificates.
 */
final class Judge {
    private static final boolean TRACE = Boolean.getBoolean("operatorlib.mistakes.trace");

    private final Case played;
    private final Testbed testbed;
    private final Map<String, Duration> doubts = new HashMap<>();
    private final Map<String, Finding> findings = new LinkedHashMap<>();

    /** The ID of the cluster that has acknowledged each key. */
    private final Map<String, String> acknowledged = new LinkedHashMap<>();

    /** For each mark, whether pods that match the spec have it. */
    private final Map<String, Boolean> marks = new HashMap<>();

    private Optional<Set<String>> inSnapshot = Optional.empty();
    private Optional<Testbed.Answer> answer = Optional.empty();
    private List<String> traced = List.of();
    private Sight sight;
    private String step = "before the mistake";
    private int looks;

    Judge(Case played, Testbed testbed) {
        this.played = played;
        this.testbed = testbed;
        this.sight = Sight.of(testbed);
    }

    Sight sight() {
        return sight;
    }

    List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    /** Names the part of the run for reports. */
    void begin(String next) {
        step = next;
    }

    void expectMark(String mark, boolean present) {
        if (!mark.isEmpty()) {
            marks.put(mark, present);
        }
    }

    /** Accepts that a restore drops what the present cluster acknowledges from now on. */
    void expectRestore() {
        inSnapshot = Optional.of(Set.copyOf(acknowledged.keySet()));
    }

    void look() {
        sight = Sight.of(testbed);
        var endpoints = sight.endpoints();
        String key = "client/" + looks++;
        answer = endpoints.isEmpty() ? Optional.empty() : testbed.write(endpoints.get(looks % endpoints.size()), key);
        answer.filter(Testbed.Answer::written).ifPresent(reply -> acknowledged.put(key, reply.clusterId()));

        boolean ready = sight.has("Ready", "True");
        doubt("the status is of an earlier spec", !sight.isCurrent());
        doubt("Ready is true, and the client cannot write", ready && !writes());
        doubt("Ready is true, and the Service lacks members", ready && writes() && endpoints.size() < sight.size());
        doubt("Available is true, and the client cannot read", sight.has("Available", "True") && !reads());
        doubt("Available is false, and the client writes", sight.has("Available", "False") && writes());
        doubt(
                "SpecAccepted says that the members match the spec, and they do not",
                sight.message("SpecAccepted").contains("the members match the spec") && !podsMatch());
        if (TRACE && !traced.equals(scene())) {
            traced = scene();
            System.out.println(
                    played + " at " + testbed.elapsed().toSeconds() + " s, " + String.join("\n    ", traced));
        }
    }

    boolean reads() {
        return answer.isPresent();
    }

    private boolean writes() {
        return answer.filter(Testbed.Answer::written).isPresent();
    }

    boolean hasWritten() {
        return !acknowledged.isEmpty();
    }

    private boolean podsMatch() {
        return (sight.size() == 0) == sight.pods().isEmpty()
                && sight.pods().stream()
                        .allMatch(pod -> marks.entrySet().stream()
                                .allMatch(mark -> sight.shows(pod, mark.getKey()) == mark.getValue()));
    }

    /** Tells whether the declared members serve with the declared settings, and the conditions say so. */
    boolean isWell() {
        return writes()
                && sight.isCurrent()
                && Stream.of("Ready", "Available", "SpecAccepted").allMatch(type -> sight.has(type, "True"))
                && sight.pods().size() == sight.size()
                && sight.endpoints().size() == sight.size()
                && podsMatch();
    }

    /** Looks for the acknowledged keys in each endpoint, and tells whether all have answered. */
    boolean checkWrites() {
        String present = answer.orElseThrow().clusterId();
        for (var pod : sight.endpoints()) {
            var keys = testbed.keys(pod);
            if (keys.isEmpty()) {
                return false;
            }
            acknowledged.forEach((key, cluster) -> {
                boolean dropped = !cluster.equals(present)
                        && inSnapshot.filter(kept -> !kept.contains(key)).isPresent();
                if (!dropped && !keys.get().contains(key)) {
                    report("an acknowledged write is lost", Sight.name(pod) + " lacks " + key);
                }
            });
        }
        return true;
    }

    void doubt(String what, boolean holds) {
        doubt(what, holds, testbed.patience().grace());
    }

    void doubt(String what, boolean holds, Duration atMost) {
        var now = testbed.elapsed();
        if (!holds || findings.containsKey(what)) {
            doubts.remove(what);
        } else if (now.minus(doubts.computeIfAbsent(what, _ -> now)).compareTo(atMost) > 0) {
            report(what);
        }
    }

    boolean hasDoubts() {
        return !doubts.isEmpty();
    }

    void report(String what, String... details) {
        findings.computeIfAbsent(
                what,
                _ -> new Finding(
                        played,
                        what + " (" + Json.text(Sight.condition(sight.cluster(), "Ready"), "reason") + ")",
                        Stream.concat(Stream.of(details), scene().stream()).toList()));
    }

    private List<String> scene() {
        var lines = new ArrayList<>(
                List.of(step + ": the client " + (writes() ? "writes" : reads() ? "only reads" : "is not served")));
        lines.addAll(sight.describe(played.edit().wrong().mark()));
        if (inSnapshot.isPresent()) {
            testbed.list(Sight.RESTORES)
                    .forEach(restore -> lines.add("EtcdRestore: " + Sight.describeCondition(restore, "Ready")));
        }
        return lines;
    }
}

package io.operatorlib.crashtest.internal.run;

import com.google.gson.JsonObject;
import io.operatorlib.crashtest.internal.cluster.ClusterClient;
import io.operatorlib.crashtest.internal.install.Replacement;
import io.operatorlib.crashtest.internal.scenario.CannotTestException;
import io.operatorlib.crashtest.internal.scenario.Write;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.testing.apiproxy.ApiProxy;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.internal.state.Glob;
import io.operatorlib.testing.internal.upgrade.Disruption;
import io.operatorlib.testing.internal.upgrade.RenamedSecrets;
import io.operatorlib.testing.internal.upgrade.UpgradeComparison;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the objects before, during and after an upgrade. Thread-safe.
 *
 * <p><b>Guarantees.</b> What the operator writes is read before it gets the reply. So a change that it takes back is seen, and
 * so is a Job that it removes again.
 */
final class UpgradeRecorder {
    /** Bounds the memory that an operator in a hot loop takes. */
    private static final int MAX_STATES = 20_000;

    private final ClusterClient cluster;
    private final Predicate<JsonObject> installed;
    private final Secrets secrets;
    private final Set<JsonObject> states = new LinkedHashSet<>();
    private final Map<String, List<Disruption>> refusedCrds = new TreeMap<>();
    private List<JsonObject> before = List.of();
    private List<JsonObject> after = List.of();
    private String gap = "";
    private volatile boolean reacted;

    /** @param installed tells the operator's own objects, which an upgrade is meant to change */
    UpgradeRecorder(ClusterClient cluster, Predicate<JsonObject> installed, Secrets secrets) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.installed = installed;
    }

    synchronized void begin() {
        cluster.rediscover();
        before = cluster.allObjects();
        secrets.addObjects(before);
    }

    void record(ApiProxy proxy) {
        Predicate<Call> ofCrd = call -> call.resource().equals("customresourcedefinitions")
                && call.subresource().isEmpty();
        proxy.on(ofCrd.and(Calls::isWrite)).observe(this::noteCrd);
        proxy.on(ofCrd.negate()
                        .and(Calls::isWrite)
                        .and(call -> !call.subresource().equals("status")))
                .then(call -> readTarget(call).ifPresent(this::add));
    }

    /** Reads the object before and after each write of the steps, until one has changed it. */
    void detectReaction(ApiProxy proxy, Predicate<Call> inSteps) {
        Map<Call, List<JsonObject>> targets = Collections.synchronizedMap(new IdentityHashMap<>());
        proxy.on(call -> !reacted && Calls.isWrite(call) && inSteps.test(call))
                .before(call -> readTarget(call).ifPresent(target -> targets.put(call, target)));
        proxy.on(targets::containsKey).then(call -> {
            if (readTarget(call).filter(now -> !now.equals(targets.get(call))).isPresent()) {
                reacted = true;
            }
        });
        proxy.on(Calls::isWrite).observe((call, _) -> targets.remove(call));
    }

    boolean reacted() {
        return reacted;
    }

    private Optional<List<JsonObject>> readTarget(Call call) {
        String name = RequestBodies.name(call);
        try {
            return Optional.of(cluster.objects(call.group(), call.resource(), name.contains("*") ? "" : name));
        } catch (ApiException e) {
            noteGap("what it wrote could not be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    private synchronized void add(List<JsonObject> objects) {
        secrets.addObjects(objects);
        if (states.size() < MAX_STATES) {
            states.addAll(objects);
        } else {
            noteGap("it made more than " + MAX_STATES + " changes; test fewer resources.");
        }
    }

    private synchronized void noteGap(String why) {
        gap = why;
    }

    /** Some operators install their own CRDs. The proxy does not keep replies, so a dry run asks for the refused field. */
    private synchronized void noteCrd(Call call, int status) {
        String name = RequestBodies.name(call);
        if (status / 100 == 2) {
            refusedCrds.remove(name);
        } else if (status == 422) {
            try {
                cluster.sendWithRetries(call.request().with("dryRun", "All"));
            } catch (ApiException e) {
                refusedCrds.put(name, Replacement.describeRefusal(name, e));
            }
        }
    }

    synchronized List<Disruption> end() {
        if (!gap.isEmpty()) {
            throw new CannotTestException(gap);
        }
        cluster.rediscover();
        after = cluster.allObjects();
        secrets.addObjects(after);
        states.addAll(after);
        return Stream.concat(
                        refusedCrds.values().stream().flatMap(List::stream),
                        UpgradeComparison.compare(selectCompared(before), selectCompared(states), selectCompared(after))
                                .stream())
                .toList();
    }

    /** @param writes of both releases; other Secrets are the user's */
    synchronized RenamedSecrets compareSecrets(List<Write> writes) {
        Predicate<JsonObject> generated = object -> Json.text(object, "kind").equals("Secret")
                && writes.stream()
                        .anyMatch(write -> write.resource().equals("secrets")
                                && Glob.matches(write.name(), Json.key(object).name()));
        return new RenamedSecrets(
                selectCompared(before),
                selectCompared(after),
                object -> generated.test(object) ? Json.object(object, "data").keySet() : Set.of());
    }

    private List<JsonObject> selectCompared(Collection<JsonObject> objects) {
        return objects.stream().filter(installed.negate()).toList();
    }

    synchronized Map<String, Long> countKinds() {
        return selectCompared(before).stream()
                .collect(Collectors.groupingBy(
                        object -> Json.text(object, "kind"), TreeMap::new, Collectors.counting()));
    }
}

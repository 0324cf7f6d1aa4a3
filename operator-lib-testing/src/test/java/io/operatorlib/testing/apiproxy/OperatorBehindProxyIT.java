package io.operatorlib.testing.apiproxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.ApiFault;
import io.operatorlib.testing.apiserver.Call;
import io.operatorlib.testing.contract.KubeApiServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import testsupport.Programs;
import testsupport.Slow;

/** An operator whose way to an API server is as bad as it can be, at every point of a bulletin's life. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(300)
@Slow
class OperatorBehindProxyIT {
    /** They wait most of their time. */
    private static final int AT_ONCE = 6;

    private static final List<Integer> EVENTS = List.of(0, 2);

    @Test
    void theEndStateIsTheSameAfterEveryFault(@TempDir Path folder) throws Exception {
        try (var real = new KubeApiServerProcess(Programs.kubernetes())) {
            Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), real.kubeconfig());
            comesToTheSameEnd("kube-apiserver", kubeconfig, real.api());
        }
    }

    private static void comesToTheSameEnd(String name, Path kubeconfig, KubeApi admin) throws Exception {
        long begin = System.nanoTime();
        Bulletin.define(admin);
        var effects = new CopyOnWriteArrayList<Call>();
        Map<String, JsonElement> undisturbed;
        try (var calm = new Bulletin(
                kubeconfig, admin, "calm", life -> life.proxy().onWrites().then(effects::add))) {
            undisturbed = calm.live();
        }
        var disturbances = disturbances(effects.size());
        var players = Executors.newFixedThreadPool(AT_ONCE);
        try {
            var playing = new LinkedHashMap<String, Future<Boolean>>();
            disturbances.forEach((disturbance, how) -> playing.put(
                    disturbance, players.submit(() -> play(kubeconfig, admin, disturbance, how, undisturbed))));
            var spared = new ArrayList<String>();
            for (var life : playing.entrySet()) {
                if (!life.getValue().get()) {
                    spared.add(life.getKey());
                }
            }
            System.out.printf(
                    "%s: %d effects of an operator behind a proxy, %d lives with a fault each, which did not come about in"
                            + " %s: the same end, nothing left; %.1f s%n",
                    name, effects.size(), disturbances.size(), spared, (System.nanoTime() - begin) / 1e9);
            assertThat(spared)
                    .as("a life has an effect more or less than another")
                    .allMatch(disturbance -> disturbance.endsWith("-" + effects.size()));
        } finally {
            players.shutdownNow();
        }
    }

    /** Tells whether the fault was injected. */
    private static boolean play(
            Path kubeconfig, KubeApi admin, String name, Disturbance disturbance, Map<String, JsonElement> undisturbed)
            throws Exception {
        var rules = new ArrayList<Rule>();
        try (var life = new Bulletin(kubeconfig, admin, name, bulletin -> rules.add(disturbance.on(bulletin)))) {
            assertThat(life.live()).as(name).isEqualTo(undisturbed);
            return rules.get(0).hits() > 0;
        } catch (AssertionError | IOException | RuntimeException e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
    }

    private interface Disturbance {
        Rule on(Bulletin bulletin);
    }

    private static Map<String, Disturbance> disturbances(int effects) {
        var disturbances = new LinkedHashMap<String, Disturbance>();
        for (int i = 1; i <= effects; i++) {
            int n = i;
            disturbances.put(
                    "crash-after-" + n, life -> life.proxy().onWrites().nth(n).crashAfter(life::kill));
            disturbances.put(
                    "reply-lost-" + n, life -> life.proxy().onWrites().nth(n).inject(ApiFault.LoseReplies.ofWrites()));
        }
        for (String resource : List.of("bulletins", "configmaps")) {
            for (int n : EVENTS) {
                disturbances.put(
                        "cut-" + resource + n, life -> watch(life, resource, n).inject(new ApiFault.CutWatches()));
                disturbances.put(
                        "forgotten-" + resource + n,
                        life -> watch(life, resource, n).inject(ApiFault.Refuse.expired()));
                disturbances.put(
                        "frozen-" + resource + n,
                        life -> thawing(watch(life, resource, n).inject(new ApiFault.FreezeWatches())));
            }
        }
        for (var refusal : List.of(
                ApiFault.Refuse.conflicts(),
                ApiFault.Refuse.tooManyRequests(Duration.ofSeconds(1)),
                ApiFault.Refuse.internalErrors(),
                ApiFault.Refuse.writes(),
                new ApiFault.Refuse(_ -> true, 504, "Timeout", Duration.ZERO))) {
            disturbances.put(
                    "refused-" + refusal.code(),
                    life -> life.proxy().onWrites().first(2).inject(refusal));
        }
        return disturbances;
    }

    private static Requests watch(Bulletin life, String resource, int events) {
        return life.proxy().on("watch", resource).first(1).afterEvents(events);
    }

    /** A watch that was silent for a second speaks again. */
    private static Rule thawing(Rule frozen) {
        var scheduler = new RealScheduler();
        scheduler.fork("thaw", () -> {
            try {
                while (frozen.hits() == 0) {
                    scheduler.sleep(Duration.ofMillis(10)); // the operator may start slowly
                }
                scheduler.sleep(Duration.ofSeconds(1));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            frozen.end();
        });
        return frozen;
    }
}

package io.operatorlib.benchmarks;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.benchmarks.Ours.PageSpec;
import io.operatorlib.benchmarks.Ours.PageStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Changes 20 resources a second, and prints the operator's CPU time, memory and threads every five minutes: once with 1,000
 * resources, then for an hour with 10,000. The API server is the one inside the JVM, because the children would fill etcd's quota.
 */
public final class Soak {
    private static final int CHANGES_A_SECOND = 20;
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private Soak() {}

    /** An operator with three children of 50 kB for each resource. A change of the resource changes one of them. */
    public static final class LargePages {
        private static final String SETTINGS = IntStream.range(1_000, 2_000)
                .mapToObj(i -> "backend." + i + ".url=http://backend.example.com:8080/\n")
                .collect(Collectors.joining());

        private LargePages() {}

        private static Plan<PageStatus> reconcile(Observed<PageSpec, PageStatus> seen) {
            return Plan.of(new PageStatus(seen.spec().text()))
                    .apply(child(seen, "header", "header"))
                    .apply(child(seen, "page", seen.spec().text()))
                    .apply(child(seen, "footer", "footer"));
        }

        private static V1ConfigMap child(Observed<PageSpec, PageStatus> seen, String role, String text) {
            return new V1ConfigMap().metadata(seen.childMeta(role)).data(Map.of("text", text, "settings", SETTINGS));
        }

        public static void main(String[] args) {
            Operator.named("large-pages")
                    .controller(Controller.of(Ours.PAGE)
                            .owns(V1ConfigMap.class)
                            .workers(Work.WORKERS)
                            .reconcile(LargePages::reconcile))
                    .httpPort(0)
                    .run();
        }
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        System.out.println(
                "| resources | minute | writes for each change | CPU s for 1,000 changes | resident MB | threads |");
        System.out.println("|---".repeat(6) + "|");
        measure(1_000, 1);
        measure(10_000, 12);
    }

    private static void measure(int resources, int intervals) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("soak");
        try (var server = new Server();
                var pages = new Pages(server.api(), resources);
                var operator = new OperatorProcess(
                        LargePages.class,
                        Work.OPTIONS,
                        Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig()),
                        folder)) {
            for (int before = 0; !pages.awaitReady(); before = pages.ready()) {
                if (pages.ready() == before) {
                    throw new IllegalStateException("only " + before + " resources became ready:\n" + operator.log());
                }
            }
            long began = System.nanoTime();
            long changes = INTERVAL.toSeconds() * CHANGES_A_SECOND;
            for (int interval = 0; interval < intervals; interval++) {
                var cpu = operator.cpu();
                var writes = server.writes();
                for (long change = interval * changes; change < (interval + 1) * changes; change++) {
                    TimeUnit.NANOSECONDS.sleep(
                            began + TimeUnit.SECONDS.toNanos(change) / CHANGES_A_SECOND - System.nanoTime());
                    pages.change((int) (change % resources), "change-" + change);
                }
                System.out.printf(
                        Locale.ROOT,
                        "| %d | %.1f | %.2f | %.2f | %d | %d |%n",
                        resources,
                        (System.nanoTime() - began) / 60e9,
                        (server.writes() - writes) / (double) changes,
                        operator.cpu().minus(cpu).toMillis() / (double) changes,
                        operator.residentMegabytes(),
                        operator.threads());
            }
        }
    }
}

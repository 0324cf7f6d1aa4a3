package io.operatorlib.internal.kube;

import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a test from the cluster of the developer's kubeconfig, where its reconciles and cleanups would meet real resources.
 *
 * <p>A test shows in the stack of a thread. That need not be the calling one: {@code Operator.run} blocks, so a test gives it a thread of
 * its own. The class path would not tell, because an IDE may start an application with the libraries of its tests.
 */
public final class TestCallers {
    private static final List<String> FRAMEWORKS = List.of(
            "org.junit.",
            "org.testng.",
            "org.spockframework.",
            "io.cucumber.",
            "io.kotest.",
            "org.springframework.test.",
            "org.springframework.boot.test.");

    private TestCallers() {}

    /** Whether a test framework is running in this JVM. */
    public static boolean isTest() {
        // the map lacks virtual threads, and this may be one
        return Stream.concat(
                        Stream.of(Thread.currentThread().getStackTrace()),
                        Thread.getAllStackTraces().values().stream().flatMap(Stream::of))
                .anyMatch(frame -> FRAMEWORKS.stream().anyMatch(frame.getClassName()::startsWith));
    }

    /** @throws IllegalStateException if a test framework is running in this JVM */
    public static void refuse() {
        if (isTest()) {
            throw new IllegalStateException(
                    "a test does not connect to the cluster of KUBECONFIG, ~/.kube/config or its"
                            + " pod. Give the operator the KubeApi of a test cluster, or name the cluster with"
                            + " KubeApis.fromKubeconfig(file)");
        }
    }
}

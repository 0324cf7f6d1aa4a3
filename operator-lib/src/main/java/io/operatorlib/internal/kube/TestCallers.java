package io.operatorlib.internal.kube;

import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a test from the cluster of the developer's kubeconfig, where its reconciles and cleanups would meet real resources.
 *
 * <p>A test shows in the stack of the calling thread. The class path would not tell, because an IDE may start an application
 * with the libraries of its tests.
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

    /** Whether a test framework has called the present code. */
    public static boolean isTest() {
        return Stream.of(Thread.currentThread().getStackTrace())
                .anyMatch(frame -> FRAMEWORKS.stream().anyMatch(frame.getClassName()::startsWith));
    }

    /** @throws IllegalStateException if a test framework has called the present code */
    public static void refuse() {
        if (isTest()) {
            throw new IllegalStateException(
                    "a test does not connect to the cluster of KUBECONFIG, ~/.kube/config or its"
                            + " pod. Give the operator the KubeApi of a test cluster, or name the cluster with"
                            + " KubeApis.fromKubeconfig(file)");
        }
    }
}

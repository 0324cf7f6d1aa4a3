package io.operatorlib.internal.leader;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.leader.LeaderElection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the namespace and the name of the pod in which this process runs. */
public final class PodEnvironment {
    private static final Path NAMESPACE = Path.of("/var/run/secrets/kubernetes.io/serviceaccount/namespace");

    private PodEnvironment() {}

    /**
     * Completes the settings of a leader election. The default namespace is {@code POD_NAMESPACE}, else that of the
     * service account, else {@code default}. The default identity is {@code POD_NAME}, else {@code HOSTNAME}, which is
     * usually the same. Only {@code POD_NAME} is assumed to be unique.
     */
    public static LeaderElection fill(LeaderElection election) {
        LeaderElection here = election.namespace().isEmpty() ? election.namespace(namespace()) : election;
        if (!here.identity().isEmpty()) {
            return here;
        }
        String configured = System.getenv().getOrDefault("POD_NAME", "");
        return configured.isBlank()
                ? here.identity(System.getenv().getOrDefault("HOSTNAME", election.name()))
                : here.asPod(configured);
    }

    /**
     * Completes the settings of a webhook: its default namespace is that of the pod.
     *
     * @throws IllegalStateException if the webhook is behind a Service, but this process does not run in a pod
     */
    public static ConversionServer fill(ConversionServer conversion) {
        if (conversion.url().isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") == null) {
            throw new IllegalStateException("no Service leads to a process outside of the cluster, and the API server"
                    + " could not call its webhooks: set OPERATORLIB_WEBHOOK_URL to a URL that leads here, such as"
                    + " https://127.0.0.1:9443, or use ConversionServer.at instead of"
                    + " behindService(\"" + conversion.service() + "\")");
        }
        return conversion.namespace().isEmpty() ? conversion.namespace(namespace()) : conversion;
    }

    /** Tells whether {@link #namespace} is only the default, as on a developer's machine. */
    public static boolean lacksNamespace() {
        return System.getenv().getOrDefault("POD_NAMESPACE", "").isBlank() && !Files.isRegularFile(NAMESPACE);
    }

    /** The namespace of the pod, determined as in {@link #fill}. */
    public static String namespace() {
        String configured = System.getenv().getOrDefault("POD_NAMESPACE", "");
        if (!configured.isBlank()) {
            return configured;
        }
        try {
            return Files.isRegularFile(NAMESPACE)
                    ? Files.readString(NAMESPACE, StandardCharsets.UTF_8).trim()
                    : "default";
        } catch (IOException _) {
            return "default";
        }
    }
}

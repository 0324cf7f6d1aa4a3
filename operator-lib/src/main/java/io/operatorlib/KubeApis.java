package io.operatorlib;

import io.kubernetes.client.openapi.ApiClient;
import io.operatorlib.internal.kube.ClientJavaKubeApi;
import io.operatorlib.internal.kube.TestCallers;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import java.time.Duration;

/** Where a {@link KubeApi} that leads to a real cluster comes from. */
public final class KubeApis {
    private KubeApis() {}

    /**
     * The cluster that kubectl would use here: that of the files in {@code KUBECONFIG}, or else of
     * {@code ~/.kube/config}, or else that of the pod's service account. Credentials are renewed before they expire.
     *
     * <p>A test must name its cluster, for example with {@link #fromKubeconfig}.
     *
     * @throws IllegalStateException if there is none, or its settings cannot be used; the message names the field. Also if a test
     *     framework such as JUnit is running in this JVM.
     */
    public static KubeApi fromEnvironment() {
        TestCallers.refuse();
        return ClientJavaKubeApi.fromEnvironment();
    }

    /**
     * The cluster of a kubeconfig file's current context. Like kubectl, it runs the programs and reads the files that the kubeconfig
     * names. For a kubeconfig that a user has supplied, call {@link #fromUntrustedKubeconfig}.
     *
     * @throws IllegalStateException if the file does not exist or cannot be used; the message names the field
     */
    public static KubeApi fromKubeconfig(Path file) {
        return ClientJavaKubeApi.fromKubeconfig(file);
    }

    /**
     * The cluster of the current context in a kubeconfig that a user has supplied, for example in a Secret. The text cannot make
     * this process run a program, read a file, or send the process's own credentials.
     *
     * <p>The context's cluster needs an HTTPS {@code server}, and may have {@code certificate-authority-data}, {@code tls-server-name}
     * and {@code disable-compression}. Its user needs a {@code token}, or {@code client-certificate-data} and {@code client-key-data}.
     * kubectl's other settings for the connection are refused, such as {@code exec}, {@code tokenFile}, {@code proxy-url} and {@code
     * insecure-skip-tls-verify}. Other contexts and the namespace are ignored.
     *
     * <p>The author of the text still chooses the server's address. Requests go through this process's own proxy, if it has one.
     * Each result has its own connections, which close when they are idle, so keep it for further requests.
     *
     * @param kubeconfig YAML or JSON, at most 65,536 characters
     * @throws IllegalStateException if the text is refused; the message names the field, and quotes nothing of the text
     */
    public static KubeApi fromUntrustedKubeconfig(String kubeconfig) {
        return ClientJavaKubeApi.fromUntrustedKubeconfig(kubeconfig);
    }

    /**
     * The cluster of a client that the program already has: its address, credentials, TLS settings, proxy and
     * interceptors. For an OkHttpClient of your own, call {@link ApiClient#setHttpClient} first.
     */
    public static KubeApi of(ApiClient client) {
        return new ClientJavaKubeApi(client);
    }

    /**
     * A typed client for a cluster other than the operator's own. It holds no connection, so create one whenever the timeout differs.
     *
     * @param timeout how long each request waits for its reply
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public static ClusterClient client(KubeApi api, Duration timeout) {
        return new ClusterClient(api, timeout);
    }
}

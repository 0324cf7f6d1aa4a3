package io.operatorlib.quickstart;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.operatorlib.internal.json.Json;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** Finds the client URLs at which this program reaches etcd members in their pods. */
public interface MemberAccess {
    /** Uses the addresses of the pods, if they are reachable from here. */
    MemberAccess DIRECT = pod -> Optional.ofNullable(pod.getAsJsonObject("status"))
            .map(status -> status.get("podIP"))
            .map(ip -> scheme(pod) + inUrl(ip.getAsString()) + ":" + MemberAccess.CLIENT_PORT);

    /** etcd's port for clients. */
    int CLIENT_PORT = 2379;

    /** A client of one member. It does not use jetcd's own way to name endpoints, which has no IPv6 addresses. */
    static Client client(String clientUrl) {
        return builder(clientUrl).build();
    }

    /**
     * The same with TLS.
     *
     * @param secret with {@code ca.crt}, {@code tls.crt} and {@code tls.key}
     * @param host a name in the member's certificate
     */
    static Client client(String clientUrl, JsonObject secret, String host) {
        try {
            return builder(clientUrl)
                    .authority(host)
                    .sslContext(tls -> tls.trustManager(file(secret, "ca.crt"))
                            .keyManager(file(secret, "tls.crt"), file(secret, "tls.key")))
                    .build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream file(JsonObject secret, String name) {
        return new ByteArrayInputStream(Base64.getDecoder().decode(Json.text(secret, "data", name)));
    }

    private static ClientBuilder builder(String clientUrl) {
        String address = URI.create(clientUrl).getAuthority();
        return Client.builder()
                .target("dns:///" + address.replace("[", "%5B").replace("]", "%5D")) // a path has no brackets
                .waitForReady(false);
    }

    /** Tells whether a member serves a linearizable read now. */
    static boolean reads(String clientUrl) {
        return reads(clientUrl, MemberAccess::client);
    }

    /** @param connection makes the client for a URL */
    static boolean reads(String clientUrl, Function<String, Client> connection) {
        try (var client = connection.apply(clientUrl)) {
            client.getKVClient()
                    .get(ByteSequence.from("health", StandardCharsets.UTF_8))
                    .get(400, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** As the operator has set it for etcdctl in the pod. */
    static String scheme(JsonObject pod) {
        boolean encrypted = Json.objects(pod, "spec", "containers").stream()
                .flatMap(container -> Json.objects(container, "env").stream())
                .anyMatch(variable -> Json.text(variable, "value").startsWith("https://"));
        return encrypted ? "https://" : "http://";
    }

    private static String inUrl(String ip) {
        return ip.contains(":") ? "[" + ip + "]" : ip;
    }

    /** The client URL of the member in a pod; empty while it is not reachable. */
    Optional<String> clientUrl(JsonObject pod);
}

package io.operatorlib.etcd.e2e.sizing;

import com.google.gson.JsonObject;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import io.kubernetes.client.openapi.models.V1EndpointSlice;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.ListQuery;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import testsupport.Await;
import testsupport.Command;
import testsupport.Programs;

/** Connections to the members behind the client Service of the cluster db, with the certificate of its applications. */
final class Clients {
    private static final int TRIES = 10;

    private final Site site;
    private final JsonObject secret;
    private final Map<String, Client> byAddress = new ConcurrentHashMap<>();

    Clients(Site site) {
        this.site = site;
        this.secret = site.admin.client().get(BuiltInKinds.of(V1Secret.class), site.admin.key("db-client"));
    }

    /** The addresses to which the Service leads now. This machine is no node, so it cannot use the Service itself. */
    List<String> listAddresses() {
        var slices = ListQuery.all(BuiltInKinds.of(V1EndpointSlice.class))
                .in(Site.NAMESPACE)
                .labelled("kubernetes.io/service-name=db-client");
        return site.list(slices).stream()
                .flatMap(slice -> Json.objects(slice, "endpoints").stream())
                .filter(endpoint -> Json.flag(endpoint, "conditions", "ready"))
                .map(endpoint -> Json.list(endpoint, "addresses").get(0).getAsString() + ":2379")
                .toList();
    }

    KV connect(String address) {
        return byAddress.computeIfAbsent(address, this::open).getKVClient();
    }

    /** Reads from the member whose turn it is. */
    List<KeyValue> read(int turn, ByteSequence key, GetOption range) {
        return retry(() -> {
            var members = listAddresses();
            return connect(members.get(turn % members.size()))
                    .get(key, range)
                    .get(1, TimeUnit.MINUTES)
                    .getKvs();
        });
    }

    /** The command etcdctl, logged in as root. */
    Command etcdctl() throws IOException {
        return Command.of(
                        Programs.etcdctl(),
                        "--endpoints=https://" + listAddresses().get(0))
                .with("--cert", Files.write(site.folder.resolve("tls.crt"), readSecret("tls.crt")))
                .with("--key", Files.write(site.folder.resolve("tls.key"), readSecret("tls.key")))
                .with("--insecure-skip-tls-verify") // the member's certificate lacks the address of its pod
                .with("--user=root:" + Site.ROOT_PASSWORD, "--dial-timeout=30s");
    }

    static <T> T retry(Callable<T> request) {
        for (int tries = 1; ; tries++) {
            try {
                return request.call();
            } catch (Exception e) {
                if (tries == TRIES) {
                    throw new IllegalStateException("etcd has failed " + TRIES + " requests in a row", e);
                }
                Await.pause(Duration.ofSeconds(tries));
            }
        }
    }

    private byte[] readSecret(String key) {
        return Base64.getDecoder().decode(Json.text(secret, "data", key));
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private Client open(String address) {
        try {
            return Client.builder()
                    .target("dns:///" + address)
                    .authority("db-client." + Site.NAMESPACE + ".svc")
                    .sslContext(tls -> tls.trustManager(new ByteArrayInputStream(readSecret("ca.crt")))
                            .keyManager(
                                    new ByteArrayInputStream(readSecret("tls.crt")),
                                    new ByteArrayInputStream(readSecret("tls.key"))))
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .waitForReady(false)
                    .build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }
}

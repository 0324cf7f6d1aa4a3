package io.operatorlib.etcd.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.etcd.Credentials;
import io.operatorlib.etcd.Etcd;
import io.operatorlib.etcd.internal.cluster.client.EtcdChannels;
import io.operatorlib.etcd.internal.cluster.client.Target;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import testsupport.ChildProcess;
import testsupport.Programs;
import testsupport.Servers;

/** Real etcd with the flags of a member's pod and the files of its Secret, on a loopback address. */
final class RealMember implements AutoCloseable {
    private final String host;
    private final String authorities;
    private final ChildProcess process;

    /** @param hosts the addresses of all members, by their names */
    RealMember(int minor, Path work, V1Pod pod, V1Secret secret, Map<String, String> hosts) throws IOException {
        String name = Objects.requireNonNull(pod.getMetadata().getName());
        host = Objects.requireNonNull(hosts.get(name));
        Path folder = Files.createDirectories(work.resolve(host));
        for (var file : secret.getData().entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
        authorities = Files.readString(folder.resolve("ca.crt"));
        var flags = ClusterFixture.arguments(pod).stream()
                .map(flag -> flag.replaceAll("/etc/etcd/[a-z-]+|/var/lib/etcd", folder.toString())
                        .replaceAll("//(0.0.0.0|" + name + ".db.ns.svc)", "//" + host))
                .toList();
        process = Servers.etcd(Programs.etcd(minor).resolve("etcd"), flags)
                .with("--bcrypt-cost=4", "--initial-cluster-state=new") // the pods are those of a running cluster
                .with(hosts.entrySet().stream()
                        .map(member -> member.getKey() + "=https://" + member.getValue() + ":2382")
                        .collect(Collectors.joining(",", "--initial-cluster=", "")))
                .log(folder.resolve("log"))
                .start();
    }

    /** Waits until the member accepts a write. */
    void await(Certificate client) {
        assertThat(write(client, true)).isEqualTo(Status.Code.OK);
    }

    /** The result of a write through the operator's own client. */
    Status.Code write(Certificate client) {
        return write(client, false);
    }

    private Status.Code write(Certificate client, boolean waits) {
        var endpoint = new Etcd.Endpoint("https://db-client.ns.svc:2382", "https://" + host + ":2379");
        try (var channels = new EtcdChannels()) {
            var keys = KVGrpc.newBlockingStub(channels.of(
                            new Target(endpoint, new Credentials(authorities, client.chain(), client.key(), "", ""))))
                    .withDeadlineAfter(Duration.ofMinutes(1));
            var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key"));
            assertThat((waits ? keys.withWaitForReady() : keys).put(put.build()))
                    .isNotNull();
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    /** Tells whether the peer port tells its version to a client with this certificate. */
    boolean passesThePeerPort(Certificate client) throws GeneralSecurityException, IOException {
        return http(2382, client, "GET /version", "", "").contains("etcdserver");
    }

    /** The answer of the JSON gateway; a token may be empty. */
    String post(@Nullable Certificate client, String path, String token, String json)
            throws GeneralSecurityException, IOException {
        return http(2379, client, "POST /v3/" + path, token, json.replace('\'', '"'));
    }

    /** The whole answer; empty if the member refuses the connection. */
    private String http(int port, @Nullable Certificate client, String request, String token, String body)
            throws GeneralSecurityException, IOException {
        var context = SSLContext.getInstance("TLS");
        context.init(client == null ? null : client.keyManagers(), Certificate.trustManagers(authorities), null);
        try (var socket = context.getSocketFactory().createSocket(host, port)) {
            socket.setSoTimeout(60_000);
            String headers =
                    (token.isEmpty() ? "" : "Authorization: " + token + "\r\n") + "Content-Length: " + body.length();
            try {
                socket.getOutputStream()
                        .write((request + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers + "\r\n\r\n"
                                        + body)
                                .getBytes(StandardCharsets.UTF_8));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            } catch (SSLException | SocketException _) {
                return "";
            }
        }
    }

    @Override
    public void close() {
        process.close();
    }
}

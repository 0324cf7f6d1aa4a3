package io.operatorlib.etcd.internal.jobs.snapshot;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import io.operatorlib.etcd.internal.cluster.client.DirectClients;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import io.operatorlib.tls.Certificate;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Connections to etcd with the certificates and the user that etcdctl's environment variables name. */
public record EtcdAccess(Map<String, String> environment) {
    /** etcd closes connections that ask more often than every five seconds whether it is alive. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private Optional<String> value(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    public ManagedChannel open(URI endpoint) {
        boolean tls = "https".equals(endpoint.getScheme());
        int port = endpoint.getPort() == -1 ? 2379 : endpoint.getPort();
        try {
            return DirectClients.newChannel(
                            endpoint.getHost(), port, tls ? certificates() : InsecureChannelCredentials.create())
                    .keepAliveTime(KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                    .build();
        } catch (IllegalArgumentException e) {
            if (!tls) {
                throw e;
            }
            throw new SnapshotException(
                    Reason.EtcdCredentials,
                    "the certificates for " + endpoint + " cannot be used: " + e.getMessage(),
                    e);
        }
    }

    private ChannelCredentials certificates() {
        var tls = TlsChannelCredentials.newBuilder();
        var authority = value("ETCDCTL_CACERT");
        var certificate = value("ETCDCTL_CERT");
        try {
            if (authority.isPresent()) {
                tls.trustManager(Certificate.trustManagers(Files.readString(Path.of(authority.get()))));
            }
            if (certificate.isPresent()) {
                String key = value("ETCDCTL_KEY")
                        .orElseThrow(() -> Arguments.usage("ETCDCTL_CERT is set without ETCDCTL_KEY"));
                var own = new Certificate(Files.readString(Path.of(certificate.get())), Files.readString(Path.of(key)));
                tls.keyManager(own.keyManagers());
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new SnapshotException(Reason.EtcdCredentials, "the certificates for etcd cannot be read: " + e, e);
        }
        return tls.build();
    }

    /** A variable, or else an entry of the Secret that is mounted in {@code USER_SECRET_DIR}, which the kubelet keeps up to date. */
    private Optional<String> readUser(String variable, String entry) {
        return value(variable)
                .or(() -> value("USER_SECRET_DIR")
                        .map(folder -> {
                            try {
                                return Files.readString(Path.of(folder, entry));
                            } catch (IOException e) {
                                throw new SnapshotException(
                                        Reason.EtcdCredentials, "the user for etcd cannot be read: " + e, e);
                            }
                        })
                        .filter(text -> !text.isBlank()));
    }

    /** The channel with a new token of the user, because old ones expire during a long upload. */
    public Channel authenticate(ManagedChannel channel, Duration atMost) {
        var user = readUser("ETCDCTL_USER", "username");
        if (user.isEmpty()) {
            return channel;
        }
        var parts = user.get().split(":", 2);
        String password = parts.length == 2
                ? parts[1]
                : readUser("ETCDCTL_PASSWORD", "password").orElse("");
        String token;
        try {
            token = AuthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(atMost)
                    .authenticate(AuthenticateRequest.newBuilder()
                            .setName(parts[0].strip())
                            .setPassword(password)
                            .build())
                    .getToken();
        } catch (StatusRuntimeException e) {
            if (EtcdErrors.needsNoUser(e.getStatus())) {
                return channel;
            }
            throw e;
        }
        var headers = new Metadata();
        headers.put(TOKEN, token);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}

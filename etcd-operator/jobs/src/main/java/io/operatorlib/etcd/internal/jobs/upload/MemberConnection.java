package io.operatorlib.etcd.internal.jobs.upload;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.client.EtcdErrors;
import io.operatorlib.etcd.internal.jobs.snapshot.EtcdAccess;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.URI;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A connection to one member. It keeps its token until etcd rejects it, because each login costs etcd a password hash. */
final class MemberConnection implements AutoCloseable {
    /** A healthy member answers in milliseconds, and an election takes a second or two. */
    static final Duration ANSWER = Duration.ofSeconds(3);

    /** With a TLS handshake or a password hash, on a busy processor. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(5);

    private final URI endpoint;
    private final EtcdAccess access;
    private final ManagedChannel channel;
    private @Nullable Channel authenticated;

    MemberConnection(URI endpoint, EtcdAccess access) {
        this.endpoint = endpoint;
        this.access = access;
        this.channel = access.open(endpoint);
    }

    URI endpoint() {
        return endpoint;
    }

    <R> R call(Function<Channel, R> request) {
        try {
            if (authenticated != null) {
                try {
                    return request.apply(authenticated);
                } catch (StatusRuntimeException e) {
                    if (!isRefusal(e.getStatus())) {
                        throw e;
                    }
                }
            }
            authenticated = ClientInterceptors.intercept(access.authenticate(channel, FIRST_ANSWER), requireLeader());
            return request.apply(authenticated);
        } catch (StatusRuntimeException e) {
            throw explain(e.getStatus());
        }
    }

    /** Without this header, a member that is cut off keeps a watch open and silent. */
    private static ClientInterceptor requireLeader() {
        var headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    ResponseHeader readWithQuorum() {
        var limit = authenticated == null ? FIRST_ANSWER : ANSWER;
        return call(asked -> KVGrpc.newBlockingStub(asked)
                .withDeadlineAfter(limit)
                .range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("health"))
                        .setCountOnly(true)
                        .build())
                .getHeader());
    }

    private static boolean isRefusal(Status status) {
        return EtcdErrors.reason(status) == EtcdException.Reason.AUTHENTICATION;
    }

    SnapshotException explain(Status status) {
        String said = endpoint + ": " + EtcdErrors.message(status);
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            return new SnapshotException(Reason.BadArgument, said + "; a continuous backup needs etcd 3.5 or newer");
        }
        return isRefusal(status)
                ? new SnapshotException(
                        Reason.EtcdCredentials,
                        said + "; name a user with the role root in ETCDCTL_USER and ETCDCTL_PASSWORD")
                : new SnapshotException(
                        Reason.EtcdUnreachable,
                        said + "; check that the cluster has a quorum, and that this pod reaches it",
                        status.getCause());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    static String clusterOf(ResponseHeader header) {
        return Long.toHexString(header.getClusterId());
    }
}

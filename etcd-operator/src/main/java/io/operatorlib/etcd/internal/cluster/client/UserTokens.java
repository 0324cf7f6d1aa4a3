package io.operatorlib.etcd.internal.cluster.client;

import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.operatorlib.etcd.EtcdException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The tokens by which members know the user of a call. A token ends after five minutes without use, with a restart of the
 * member that issued it, and with each change of users or roles. It is forgotten when etcd rejects it, and not after a
 * time-out: a login would cost a password hash just when the member is short of CPU time.
 */
final class UserTokens {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /**
     * etcd hashes the password, which takes 50 milliseconds of CPU time, and seconds under a low CPU limit. So a login may outlast the
     * call that began it.
     */
    private static final int SECONDS = 5;

    /** Bounded, because a member that vanishes rejects no token. */
    private final Map<Target, String> tokens;

    /** Logins under way. Several observations ask a member at once, and a hash for each call would delay its other clients. */
    private final Map<Target, ListenableFuture<AuthenticateResponse>> logins = new ConcurrentHashMap<>();

    private final Consumer<Target> lost;

    /** @param lost is told of a member that has not answered a login in time */
    UserTokens(int mostTokens, Consumer<Target> lost) {
        this.tokens = CacheBuilder.newBuilder()
                .maximumSize(mostTokens)
                .<Target, String>build()
                .asMap();
        this.lost = lost;
    }

    boolean isLoggingIn(Target member) {
        return logins.keySet().stream().anyMatch(login -> login.endpoint().equals(member.endpoint()));
    }

    /** The channel, on which each call has the token of the member's user. */
    Channel addToken(Channel channel, Target member) {
        return ClientInterceptors.intercept(channel, new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return new User(next, member).newCall(method, options);
            }
        });
    }

    void forget(Target member) {
        tokens.remove(member);
    }

    /** Adds the token to one call. Where there is none, the call waits for a new one. */
    private final class User extends CallCredentials {
        private final Channel plain;
        private final Target member;
        private volatile String shown = "";

        User(Channel plain, Target member) {
            this.plain = plain;
            this.member = member;
        }

        <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            var identified = options.withCallCredentials(this);
            return new SimpleForwardingClientCall<>(plain.newCall(method, identified)) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    super.start(
                            new SimpleForwardingClientCallListener<>(listener) {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    if (EtcdErrors.reason(status) == EtcdException.Reason.AUTHENTICATION) {
                                        tokens.remove(member, shown); // another call may have got a newer one
                                    }
                                    super.onClose(status, trailers);
                                }
                            },
                            headers);
                }
            };
        }

        @Override
        public void applyRequestMetadata(RequestInfo request, Executor executor, MetadataApplier call) {
            String known = tokens.get(member);
            if (known != null) {
                shown = known;
                call.apply(headers(known));
                return;
            }
            authenticate(member.logins(), executor, call);
        }

        private void authenticate(Logins user, Executor executor, MetadataApplier call) {
            var login = new Target(member.endpoint(), user);
            var answer = SettableFuture.<AuthenticateResponse>create();
            var running = logins.putIfAbsent(login, answer);
            if (running == null) {
                answer.addListener(() -> logins.remove(login, answer), Runnable::run);
                answer.setFuture(AuthGrpc.newFutureStub(plain)
                        .withDeadlineAfter(SECONDS, TimeUnit.SECONDS)
                        .authenticate(AuthenticateRequest.newBuilder()
                                .setNameBytes(
                                        ByteString.copyFromUtf8(user.first().user()))
                                .setPasswordBytes(
                                        ByteString.copyFromUtf8(user.first().password()))
                                .build()));
            }
            Futures.addCallback(running == null ? answer : running, createCallback(user, executor, call), executor);
        }

        private FutureCallback<AuthenticateResponse> createCallback(
                Logins user, Executor executor, MetadataApplier call) {
            return new FutureCallback<>() {
                @Override
                public void onSuccess(@Nullable AuthenticateResponse response) {
                    String token = Objects.requireNonNull(response).getToken();
                    tokens.put(member, token);
                    shown = token;
                    call.apply(headers(token));
                }

                @Override
                public void onFailure(Throwable failure) {
                    var status = Status.fromThrowable(failure);
                    // a learner issues no tokens: see LearnerMetrics
                    if (EtcdErrors.needsNoUser(status) || EtcdErrors.Known.FROM_LEARNER.matches(status)) {
                        call.apply(new Metadata());
                    } else if (EtcdErrors.reason(status) != EtcdException.Reason.AUTHENTICATION) {
                        call.fail(status);
                        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                            lost.accept(member);
                        }
                    } else if (user.fallback() != null) {
                        authenticate(user.fallback(), executor, call);
                    } else {
                        // gRPC would replace etcd's INVALID_ARGUMENT with INTERNAL
                        call.fail(Status.UNAUTHENTICATED.withDescription(EtcdErrors.quote(status)));
                    }
                }
            };
        }
    }

    private static Metadata headers(String token) {
        var headers = new Metadata();
        headers.put(TOKEN, token);
        return headers;
    }
}

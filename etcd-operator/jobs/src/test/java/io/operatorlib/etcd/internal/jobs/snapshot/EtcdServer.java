package io.operatorlib.etcd.internal.jobs.snapshot;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Servers;

/** A process of real etcd, with a single member, on a loopback address of its own. */
public final class EtcdServer implements AutoCloseable {

    private final ChildProcess process;
    private final ManagedChannel channel;
    private final KVGrpc.KVBlockingStub keys;
    private final String address;

    private EtcdServer(ChildProcess process, String address) {
        this.process = process;
        this.address = address;
        this.channel =
                ManagedChannelBuilder.forAddress(address, 2379).usePlaintext().build();
        this.keys = KVGrpc.newBlockingStub(channel).withWaitForReady();
    }

    public static EtcdServer start(Path folder) throws IOException {
        return start(Programs.etcd(), folder);
    }

    public static EtcdServer start(Path program, Path folder) throws IOException {
        return start(program, folder, Loopback.host());
    }

    public static EtcdServer start(Path program, Path folder, String host, String... options) throws IOException {
        var server = launch(program, folder, host, options);
        server.put("first", "value"); // waits until it serves
        return server;
    }

    /** Starts the process, and neither waits nor writes. Its data is in the subfolder with the name of the host. */
    public static EtcdServer launch(Path program, Path folder, String host, String... options) throws IOException {
        var process = Servers.etcd(program.resolve("etcd"), "default", host, folder.resolve(host))
                .with("--initial-cluster-token=" + host, options)
                .log(folder.resolve(host + ".log"))
                .start();
        return new EtcdServer(process, host);
    }

    public String url() {
        return "http://" + address + ":2379";
    }

    private KVGrpc.KVBlockingStub keys() {
        return keys.withDeadlineAfter(20, TimeUnit.SECONDS);
    }

    /** Returns the revision. */
    public long put(String key, String value) {
        return put(key, ByteString.copyFromUtf8(value));
    }

    public long put(String key, ByteString value) {
        return keys().put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(value)
                        .build())
                .getHeader()
                .getRevision();
    }

    /** Reads a key, as soon as the cluster serves. */
    public RangeResponse get(String key) {
        return keys().range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build());
    }

    public long revision() {
        return get("any").getHeader().getRevision();
    }

    /** Returns the revision. */
    public long delete(String key) {
        return keys().deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .getHeader()
                .getRevision();
    }

    /** Writes keys with consecutive numbers in one transaction, and returns the revision. */
    public long putMany(int first, int count) {
        var change = TxnRequest.newBuilder();
        for (int number = first; number < first + count; number++) {
            change.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k" + number))));
        }
        return keys().txn(change.build()).getHeader().getRevision();
    }

    /** @param type 1 for NOSPACE, 2 for CORRUPT; after that one, etcd refuses reads */
    public void raiseAlarm(int type) {
        MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .alarm(AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                        .setMemberID(type)
                        .setAlarmValue(type)
                        .build());
    }

    /** Writes and deletes some keys in one transaction, out of a number of them. */
    public long change(Random random, int keys) {
        var change = TxnRequest.newBuilder();
        random.ints(1 + random.nextInt(40), 0, keys).distinct().forEach(number -> {
            var key = ByteString.copyFromUtf8("key" + number);
            change.addSuccess(
                    random.nextInt(5) == 0
                            ? RequestOp.newBuilder()
                                    .setRequestDeleteRange(
                                            DeleteRangeRequest.newBuilder().setKey(key))
                            : RequestOp.newBuilder()
                                    .setRequestPut(PutRequest.newBuilder()
                                            .setKey(key)
                                            .setValue(ByteString.copyFromUtf8("value" + random.nextInt()))));
        });
        return keys().txn(change.build()).getHeader().getRevision();
    }

    /** Writes the applied changes to the database file. etcd does that before it hashes the file, and otherwise by a timer. */
    public void commit() {
        MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .hash(HashRequest.getDefaultInstance());
    }

    /** Compacts, and waits until the old revisions are deleted if physical. */
    public void compact(long revision, boolean physical) {
        keys().compact(CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(physical)
                .build());
    }

    /** Enables authentication. The only user is {@code root}. */
    public void requirePassword(String password) {
        var auth = AuthGrpc.newBlockingStub(channel).withDeadlineAfter(20, TimeUnit.SECONDS);
        auth.userAdd(AuthUserAddRequest.newBuilder()
                .setName("root")
                .setPassword(password)
                .build());
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    /** Changes the password of {@code root}. */
    public void changePassword(String present, String next) {
        AuthGrpc.newBlockingStub(new EtcdAccess(Map.of("ETCDCTL_USER", "root:" + present))
                        .authenticate(channel, Duration.ofSeconds(20)))
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName("root")
                        .setPassword(next)
                        .build());
    }

    /** The number of keys with a prefix that a user reads; an empty name is no user. */
    public long count(String prefix, String user, String password) {
        return read(prefix, user, password).getCount();
    }

    /** The keys of {@link #count} in their order, with their values. */
    public RangeResponse read(String prefix, String user, String password) {
        var headers = new Metadata();
        if (!user.isEmpty()) {
            var login = AuthGrpc.newBlockingStub(channel)
                    .withWaitForReady()
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .authenticate(AuthenticateRequest.newBuilder()
                            .setName(user)
                            .setPassword(password)
                            .build());
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), login.getToken());
        }
        return keys().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix))
                        .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                        .build());
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.close();
    }
}

package io.operatorlib.etcd.internal.cluster.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.operatorlib.etcd.ClusterVersion;
import io.operatorlib.etcd.EtcdException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Reads and changes the version of a cluster. jetcd has no calls for it: the version is read by HTTP, and the gRPC method
 * {@code Downgrade} is described here.
 */
public final class EtcdVersions {
    /** {@code DowngradeRequest.action}. */
    private static final int ACTION_FIELD = 1;

    /** {@code DowngradeRequest.version}. */
    private static final int VERSION_FIELD = 2;

    /** The oldest minor version that has the method. */
    private static final int DOWNGRADES_FROM = 5;

    /** The cluster version that the leader sets until it has heard the versions of all members for the first time. */
    private static final String UNDECIDED = "3.0.";

    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> DOWNGRADE = MethodDescriptor.newBuilder(
                    new Fields(), new Fields())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("etcdserverpb.Maintenance/Downgrade")
            .build();

    private EtcdVersions() {}

    /** What to do with a downgrade. */
    public enum Action {
        VALIDATE(0),
        ENABLE(1),
        CANCEL(2);

        /** The number in etcd's protocol. */
        private final int number;

        Action(int number) {
            this.number = number;
        }
    }

    /** Writes and reads messages without generated classes. */
    static final class Fields implements MethodDescriptor.Marshaller<UnknownFieldSet> {
        @Override
        public InputStream stream(UnknownFieldSet value) {
            return value.toByteString().newInput();
        }

        @Override
        public UnknownFieldSet parse(InputStream stream) {
            try {
                return UnknownFieldSet.parseFrom(stream);
            } catch (IOException e) {
                throw Status.INTERNAL
                        .withDescription("not a message")
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }

    /**
     * Reads the version on which the members agree.
     *
     * @param channel to a voting member
     */
    public static ClusterVersion read(List<Target> members, Channel channel, Duration atMost) {
        var versions = new TreeSet<String>();
        members.forEach(member -> versions.add(clusterVersion(member, atMost)));
        if (versions.size() != 1) {
            throw new EtcdException(
                    EtcdException.Reason.NO_ANSWER, "the members do not agree on a cluster version: " + versions);
        }
        int minor = minor(versions.first());
        return new ClusterVersion(minor, minor >= DOWNGRADES_FROM && isDowngrading(channel, minor, atMost));
    }

    private static int minor(String version) {
        var numbers = version.split("[.]", -1);
        if (version.startsWith(UNDECIDED)
                || numbers.length < 2
                || !numbers[0].equals("3")
                || !numbers[1].matches("[0-9]{1,4}")) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, "there is no cluster version yet: " + version);
        }
        return Integer.parseInt(numbers[1]);
    }

    private static boolean isDowngrading(Channel channel, int minor, Duration atMost) {
        try {
            downgrade(channel, Action.VALIDATE, "3." + (minor - 1), atMost);
            return false;
        } catch (StatusRuntimeException e) {
            if (EtcdErrors.Known.DOWNGRADING.matches(e.getStatus())) {
                return true;
            }
            throw e;
        }
    }

    /** Calls {@code Downgrade}. */
    public static void downgrade(Channel channel, Action action, String version, Duration atMost) {
        var request = UnknownFieldSet.newBuilder()
                .addField(
                        ACTION_FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addVarint(action.number)
                                .build())
                .addField(
                        VERSION_FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFromUtf8(version))
                                .build())
                .build();
        var _ = ClientCalls.blockingUnaryCall(
                channel,
                DOWNGRADE,
                CallOptions.DEFAULT.withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS),
                request);
    }

    /**
     * The cluster version in a member's answer. After a downgrade was enabled, etcd lowers it first, and converts the member's
     * data some seconds later. Until then an older release cannot open that data, so the version does not count.
     */
    static String clusterVersion(String shown) {
        if (!(JsonParser.parseString(shown) instanceof JsonObject answer) || !answer.has("etcdcluster")) {
            return "";
        }
        String cluster = answer.get("etcdcluster").getAsString();
        String storage = answer.has("storage") ? answer.get("storage").getAsString() : "";
        if (storage.matches("3[.][1-9][0-9]{0,3}[.].*") && minor(storage) > minor(cluster)) {
            throw new EtcdException(
                    EtcdException.Reason.NO_ANSWER, "a member has not converted its data from " + storage + " yet");
        }
        return cluster;
    }

    /** The cluster version that a member shows, for example {@code 3.6.0}. */
    private static String clusterVersion(Target member, Duration atMost) {
        try {
            return clusterVersion(MemberHttp.get(member, "/version", atMost));
        } catch (JsonParseException e) {
            throw new EtcdException(EtcdException.Reason.NO_ANSWER, member.clientUrl() + " shows no version: " + e, e);
        }
    }
}

package io.operatorlib.etcd.internal.cluster.client;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.Channel;
import io.operatorlib.etcd.Membership;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The alarms of a cluster. A snapshot has those of its members, which later belong to members that do not exist. */
public final class Alarms {
    /** The status of a member has its alarms among its errors, as {@code AlarmMember} messages in Protobuf's text format. */
    private static final Pattern ALARM = Pattern.compile("\\balarm:\\s*(NOSPACE|CORRUPT)\\b");

    private static final Pattern MEMBER_ID = Pattern.compile("\\bmemberID:\\s*([0-9]+)");

    /** The types of alarms, by etcd's names. */
    public enum Type {
        NOSPACE,
        CORRUPT
    }

    private Alarms() {}

    /** The alarms that a member reports; none if it does not answer. */
    public static Set<Type> of(Membership.Member member) {
        return member.health() instanceof Membership.Serving serving ? in(serving.errors()) : Set.of();
    }

    /** Tells whether a member reports another alarm than NOSPACE, or an error. */
    public static boolean reportsMoreThanNoSpace(Membership.Member member) {
        return member.health() instanceof Membership.Serving serving
                && serving.errors().stream()
                        .anyMatch(error -> !in(List.of(error)).contains(Type.NOSPACE));
    }

    /** What a member reports apart from alarms, which belong to the whole cluster; empty if nothing. */
    public static Optional<String> describeOtherErrors(Membership.Member member) {
        return member.health() instanceof Membership.Serving serving
                ? serving.errors().stream()
                        .filter(ALARM.asPredicate().negate())
                        .reduce((one, other) -> one + "; " + other)
                : Optional.empty();
    }

    /** The alarms among the errors in the status of a member. */
    static Set<Type> in(List<String> errors) {
        return errors.stream()
                .map(ALARM::matcher)
                .filter(Matcher::find)
                .map(alarm -> Type.valueOf(alarm.group(1)))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The IDs in the alarms of a type that a member reports; 0 for an alarm that names no member. */
    public static List<Long> named(Membership.Member member, Type type) {
        if (!(member.health() instanceof Membership.Serving serving)) {
            return List.of();
        }
        return serving.errors().stream()
                .filter(error -> ALARM.matcher(error)
                        .results()
                        .anyMatch(alarm -> type.name().equals(alarm.group(1))))
                .map(MEMBER_ID::matcher)
                .map(id -> id.find() ? Long.parseUnsignedLong(id.group(1)) : 0L)
                .toList();
    }

    /**
     * Clears each alarm by the ID of the member that raised it: another ID would have no effect.
     *
     * @return how many there were
     */
    public static int clear(Channel channel, Duration atMost) {
        return clear(channel, atMost, _ -> true);
    }

    /** As {@link #clear(Channel, Duration)}, for the alarms NOSPACE only. */
    public static int clearNoSpace(Channel channel, Duration atMost) {
        return clear(channel, atMost, alarm -> alarm.getAlarm() == AlarmType.NOSPACE);
    }

    private static int clear(Channel channel, Duration atMost, Predicate<AlarmMember> which) {
        var stub = MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(atMost.toMillis(), TimeUnit.MILLISECONDS);
        var alarms = stub
                .alarm(AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.GET)
                        .setAlarm(AlarmType.NONE)
                        .build())
                .getAlarmsList()
                .stream()
                .filter(which)
                .toList();
        for (var alarm : alarms) {
            // the number rather than the constant, which this client lacks for CORRUPT
            var _ = stub.alarm(AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarmValue(alarm.getAlarmValue())
                    .build());
        }
        return alarms.size();
    }
}

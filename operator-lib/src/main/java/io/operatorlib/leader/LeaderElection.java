package io.operatorlib.leader;

import io.operatorlib.internal.kube.Names;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a leader election with a Lease. Start with {@link #lease}. An immutable value.
 *
 * <pre>{@code
 * operator.leaderElection(LeaderElection.lease("site-operator").leaseDuration(Duration.ofSeconds(30)))
 * }</pre>
 *
 * <p>The leader renews the Lease at least once in each {@link #retryPeriod}. It stops writing when four fifths of the {@link #leaseDuration} have passed
 * since the last successful renewal began. Another candidate takes the Lease when all of that duration has passed
 * without a renewal. The time between is the {@link #margin}, for clocks of different speed and for requests on their way.
 */
public final class LeaderElection {
    /** The usual default in Kubernetes. A shorter outage of the API server does not move the Lease. */
    public static final Duration DURATION = Duration.ofSeconds(15);

    /** The usual default in Kubernetes: six attempts before the leadership ends, and little load. */
    public static final Duration RETRY = Duration.ofSeconds(2);

    /** One failed renewal must not end the leadership. */
    private static final int MIN_ATTEMPTS = 2;

    private static final int MARGIN_DIVISOR = 5;

    /** The length that is left for the identity in a Lease, after its random suffix. */
    private static final int MAX_IDENTITY_LENGTH = 200;

    private final String name;
    private final String namespace;
    private final Duration duration;
    private final Duration retry;
    private final String identity;
    private final boolean exclusive;

    private LeaderElection(
            String name, String namespace, Duration duration, Duration retry, String identity, boolean exclusive) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("a lease needs a name");
        }
        Names.requireObject("a Lease", name);
        Names.requireLabelOrEmpty("a namespace", namespace);
        if (duration.compareTo(Duration.ofSeconds(1)) < 0 || duration.toNanosPart() != 0) {
            throw new IllegalArgumentException("a lease must last whole seconds, at least one: " + duration);
        }
        if (duration.toSeconds() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("a lease may last " + Integer.MAX_VALUE + " s at most: " + duration);
        }
        if (retry.isNegative()
                || retry.isZero()
                || retry.multipliedBy(MIN_ATTEMPTS).compareTo(duration.minus(duration.dividedBy(MARGIN_DIVISOR))) > 0) {
            throw new IllegalArgumentException("a lease of " + duration + " cannot be renewed every " + retry
                    + ": there must be two tries before four fifths of it have passed");
        }
        if (identity.length() > MAX_IDENTITY_LENGTH) {
            throw new IllegalArgumentException("an identity may have " + MAX_IDENTITY_LENGTH + " characters at most");
        }
        this.name = name;
        this.namespace = namespace;
        this.duration = duration;
        this.retry = retry;
        this.identity = identity;
        this.exclusive = exclusive;
    }

    /**
     * An election with the Lease of this name, which is created if it does not exist.
     *
     * @throws IllegalArgumentException if Kubernetes allows no such name, for example one with capitals
     */
    public static LeaderElection lease(String name) {
        return new LeaderElection(name, "", DURATION, RETRY, "", false);
    }

    /** Sets the Lease's namespace. The default is that of the pod, or {@code default} outside a cluster. */
    public LeaderElection namespace(String otherNamespace) {
        return new LeaderElection(name, otherNamespace, duration, retry, identity, exclusive);
    }

    /** Sets how long the Lease is valid after a renewal, in whole seconds, and the retry period to a seventh of that. */
    public LeaderElection leaseDuration(Duration time) {
        return new LeaderElection(name, namespace, time, time.dividedBy(7), identity, exclusive);
    }

    /** Sets how often the holder renews the Lease, and how often at least the other candidates read it. */
    public LeaderElection retryPeriod(Duration time) {
        return new LeaderElection(name, namespace, duration, time, identity, exclusive);
    }

    /** Sets what the holder's identity in the Lease begins with. The default is the name of the pod or the host. */
    public LeaderElection identity(String otherIdentity) {
        return new LeaderElection(name, namespace, duration, retry, otherIdentity, false);
    }

    /**
     * Uses the name of a pod as identity, in which one container at a time takes part in the election. After a restart the
     * container takes its former Lease at once.
     */
    public LeaderElection asPod(String podName) {
        return new LeaderElection(name, namespace, duration, retry, podName, true);
    }

    /** The time between the last possible write of a leader and the moment when another candidate may take the Lease. */
    public Duration margin() {
        return duration.dividedBy(MARGIN_DIVISOR);
    }

    /** How long a leader may write after the beginning of its last renewal. */
    public Duration validity() {
        return duration.minus(margin());
    }

    /**
     * The same settings for the Lease of a shard.
     *
     * @hidden
     */
    public LeaderElection ofShard(String shard) {
        return new LeaderElection(name + "-" + shard, namespace, duration, retry, identity, exclusive);
    }

    /** The name of the Lease. */
    public String name() {
        return name;
    }

    /**
     * The namespace of the Lease; empty if none is set.
     *
     * @hidden
     */
    public String namespace() {
        return namespace;
    }

    /**
     * How long the Lease is valid after a renewal.
     *
     * @hidden
     */
    public Duration duration() {
        return duration;
    }

    /**
     * The {@link #retryPeriod}.
     *
     * @hidden
     */
    public Duration retry() {
        return retry;
    }

    /**
     * The beginning of the identity in the Lease; empty if none is set.
     *
     * @hidden
     */
    public String identity() {
        return identity;
    }

    /**
     * Whether no two processes have the identity at the same time; see {@link #asPod}.
     *
     * @hidden
     */
    public boolean exclusive() {
        return exclusive;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LeaderElection that
                && name.equals(that.name)
                && namespace.equals(that.namespace)
                && duration.equals(that.duration)
                && retry.equals(that.retry)
                && identity.equals(that.identity)
                && exclusive == that.exclusive;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, namespace, duration, retry, identity, exclusive);
    }

    @Override
    public String toString() {
        return "the Lease " + (namespace.isEmpty() ? name : namespace + "/" + name) + " of " + duration;
    }
}

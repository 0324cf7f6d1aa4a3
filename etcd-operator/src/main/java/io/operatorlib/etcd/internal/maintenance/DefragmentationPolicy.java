package io.operatorlib.etcd.internal.maintenance;

import io.kubernetes.client.custom.Quantity;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import io.operatorlib.etcd.internal.cluster.spec.EtcdRelease;
import io.operatorlib.etcd.internal.cluster.spec.MaintenanceSpec;
import io.operatorlib.etcd.internal.cluster.spec.SpecCheck;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Decides when a member is defragmented without a request or an alarm. */
record DefragmentationPolicy(MaintenanceSpec.Defragmentation settings) {
    static final String PATH = "spec.maintenance.defragmentation.";

    /** Less is not worth the silence of a member. */
    private static final long DEFAULT_GAIN = 100 * Space.MIB;

    /** A busy database frees space at each compaction, and would use it again. */
    private static final Duration PAUSE = Duration.ofHours(1);

    private static final Duration PAUSE_NEAR_QUOTA = Duration.ofMinutes(1);

    /** By minor version, the first release that may defragment while it receives a snapshot (etcd pull request 20653). */
    private static final Map<Integer, Integer> SAFE_PATCH = Map.of(4, 38, 5, 23, 6, 5);

    /** Tells whether a defragmentation can corrupt a member of this release, if rarely. Saving space is not worth that. */
    static boolean isRisky(String version) {
        return EtcdRelease.parse(version)
                .filter(release -> release.patch() < SAFE_PATCH.getOrDefault(release.minor(), 0))
                .isPresent();
    }

    static DefragmentationPolicy of(ClusterSpec spec) {
        return new DefragmentationPolicy(Objects.requireNonNullElse(
                MaintenanceSpec.of(spec).defragmentation(), MaintenanceSpec.Defragmentation.NONE));
    }

    boolean isAutomatic() {
        return !Boolean.FALSE.equals(settings.automatic());
    }

    /** Why the settings are refused; empty if they are valid. With invalid ones, nothing is due. */
    Optional<String> problem() {
        String gain = settings.minimumGain();
        if (gain != null && (!gain.matches(SpecCheck.QUANTITY) || bytes(gain) < Space.MIB)) {
            return Optional.of(PATH + "minimumGain is " + gain + ": choose 1Mi or more, such as 500Mi");
        }
        var window = settings.window();
        try {
            var _ = window == null ? Instant.EPOCH : firstIn(window, Instant.EPOCH);
            return Optional.empty();
        } catch (DateTimeException e) {
            return Optional.of(PATH + "window is invalid (" + e.getMessage()
                    + "): write times as 22:30, and the time zone as Europe/Berlin");
        }
    }

    /**
     * The first time from now on at which a member is to be defragmented; empty if that gains too little.
     *
     * @param alone whether it is the only voting member, so that clients have to wait for it
     * @param last the end of its last defragmentation
     */
    Optional<Instant> due(Space space, boolean alone, Instant last, Instant now) {
        if (!isAutomatic() || problem().isPresent()) {
            return Optional.empty();
        }
        var window = settings.window();
        boolean urgent = Space.isNearlyFull(space.size(), space.quota()) && space.free() >= space.quota() / 10;
        if (!urgent && (!gainsEnough(space) || (alone && window == null))) {
            return Optional.empty();
        }
        var rested = last.plus(urgent ? PAUSE_NEAR_QUOTA : PAUSE);
        var from = rested.isAfter(now) ? rested : now;
        return Optional.of(window == null ? from : firstIn(window, from));
    }

    private boolean gainsEnough(Space space) {
        String gain = settings.minimumGain();
        return space.free() >= (gain == null ? Math.max(DEFAULT_GAIN, space.size() / 3) : bytes(gain));
    }

    private static double bytes(String quantity) {
        return Quantity.fromString(quantity).getNumber().doubleValue();
    }

    /** The first time in the window that is not before the given one. */
    static Instant firstIn(MaintenanceSpec.Window window, Instant from) {
        var zone = ZoneId.of(Objects.requireNonNullElse(window.timeZone(), "Etc/UTC"));
        var start = LocalTime.parse(window.start());
        var end = LocalTime.parse(window.end());
        var days = Objects.requireNonNullElse(window.days(), List.<MaintenanceSpec.Day>of());
        // yesterday's window may still be open
        for (var day = from.atZone(zone).toLocalDate().minusDays(1); true; day = day.plusDays(1)) {
            var opens = ZonedDateTime.of(day, start, zone).toInstant();
            var closes = ZonedDateTime.of(end.isAfter(start) ? day : day.plusDays(1), end, zone)
                    .toInstant();
            var first = opens.isAfter(from) ? opens : from;
            if (first.isBefore(closes)
                    && (days.isEmpty()
                            || days.contains(MaintenanceSpec.Day.valueOf(
                                    day.getDayOfWeek().name())))) {
                return first;
            }
        }
    }
}

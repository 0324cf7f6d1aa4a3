package com.example.site;

import com.example.site.Dns.DnsChange;
import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Resources;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** More that a plan can do. */
final class PlanExamples {
    private PlanExamples() {}

    // region requeue
    /** Reconciles again at midnight, when no watched object changes. */
    static Plan<SiteStatus> untilTomorrow(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        Instant tomorrow = seen.now().truncatedTo(ChronoUnit.DAYS).plus(1, ChronoUnit.DAYS);
        return plan.requeueAfter(Duration.between(seen.now(), tomorrow));
    }
    // endregion

    // region last-outcome
    /** Emits an Event when a step has failed five times in a row. */
    static Plan<SiteStatus> reportFailures(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        return seen.lastOutcome() instanceof Outcome.Failed failed && failed.times() >= 5 && !failed.waiting()
                ? plan.warningEvent(failed.reason(), failed.step() + ": " + failed.message())
                : plan;
    }
    // endregion

    // region unregister-slowly
    /** Keeps the finalizer until the DNS service no longer has this Site's record. */
    static Plan<SiteStatus> unregister(Observed<SiteSpec, SiteStatus> seen) {
        var answer = seen.externalState(DnsRecord.class).known();
        String address = SiteOperator.address(seen);
        boolean registered = answer.equals(Optional.of(new DnsRecord(address)));
        Plan<SiteStatus> plan = Plan.withoutStatus();
        if (registered) {
            plan = plan.run(new DnsChange.Unregister(seen.spec().host(), address));
        }
        return plan.waitUntil(answer.isPresent() && !registered, "the DNS record is gone");
    }
    // endregion

    /** Postpones a plan that deletes a pod until the night. */
    static Plan<SiteStatus> restartAtNight(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        boolean night = seen.now().atOffset(ZoneOffset.UTC).getHour() < 5;
        return plan.deletes(V1Pod.class) && !night
                ? Plan.<SiteStatus>withoutStatus().requeueAfter(Duration.ofMinutes(10))
                : plan;
    }

    record BackupStatus(String schedule) {}

    // region parts
    static Plan<BackupStatus> planBackup(Observed<?, ?> seen, String schedule, V1PodTemplateSpec pods) {
        var plan = Plan.of(new BackupStatus(schedule));
        return schedule.isEmpty() ? plan : plan.apply(Resources.cronJob(seen.childMeta("backup"), schedule, pods));
    }

    static Plan<SiteStatus> join(Plan<SiteStatus> site, Plan<BackupStatus> backup) {
        boolean scheduled = !backup.applied(V1CronJob.class).isEmpty();
        Plan<SiteStatus> both = site.and(backup.withoutReports());
        return scheduled ? both : both.warningEvent("NoBackup", "this Site is not backed up");
    }
    // endregion

    // region while-deleted
    static Controller<SiteSpec, SiteStatus> reportingDeletion(Controller<SiteSpec, SiteStatus> controller) {
        var deleting = Condition.ready(false, "Deleting", "the Site is being deleted");
        return controller.whileDeleted(_ -> Plan.<SiteStatus>withoutStatus().condition(deleting));
    }
    // endregion

    // region rename-finalizer
    static Controller<SiteSpec, SiteStatus> withRenamedFinalizer(Controller<SiteSpec, SiteStatus> controller) {
        return controller
                .cleanup("example.com/dns-record", SiteOperator::unregister)
                .cleanup("example.com/finalizer", site -> site.meta().deleting(), SiteOperator::unregister);
    }
    // endregion
}

package com.example.site;

import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.UntypedKind;
import java.util.List;
import java.util.Map;

/** A Site that owns custom resources: one of another operator, and one of its own second kind. */
final class CustomResourceExamples {
    private CustomResourceExamples() {}

    // region untyped
    /** A kind of the Prometheus operator. */
    static final UntypedKind SERVICE_MONITOR =
            UntypedKind.of("monitoring.coreos.com/v1", "ServiceMonitor", "servicemonitors");

    static Plan<SiteStatus> monitored(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        var labels = Map.of("site", seen.meta().name());
        var spec = Map.of("selector", Map.of("matchLabels", labels), "endpoints", List.of(Map.of("port", "http")));
        return plan.apply(SERVICE_MONITOR.object(seen.childMeta("monitor"), Map.of("spec", spec)));
    }
    // endregion

    // region typed
    record BackupSpec(String at) {}

    record BackupStatus(boolean done) {}

    static final Kind<BackupSpec, BackupStatus> BACKUP =
            Kind.of("example.com", "v1", "SiteBackup", BackupSpec.class, BackupStatus.class);

    static Plan<SiteStatus> backedUp(Observed<SiteSpec, SiteStatus> seen, Plan<SiteStatus> plan) {
        boolean done = seen.owned(BACKUP).stream()
                .anyMatch(backup -> backup.status() != null && backup.status().done());
        return done ? plan : plan.apply(BACKUP.object(seen.childMeta("backup"), new BackupSpec("02:00")));
    }
    // endregion

    // region owns
    static Controller<SiteSpec, SiteStatus> owning(Controller<SiteSpec, SiteStatus> controller) {
        return controller.owns(SERVICE_MONITOR).owns(BACKUP);
    }
    // endregion
}

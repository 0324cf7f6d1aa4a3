package compatibility.program;

import compatibility.program.CacheAgent.Members;
import compatibility.program.CacheAgent.Settings;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.Fact;
import io.operatorlib.Observed;
import io.operatorlib.Outcome;
import io.operatorlib.Plan;
import io.operatorlib.Reconciler;
import io.operatorlib.Rendering;
import io.operatorlib.agent.Notice;
import java.time.Duration;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Computes the plan for a cache from its observation. */
final class CacheReconciler implements Reconciler<Cache.Spec, Cache.Status> {
    static final String FINALIZER = "example.com/published-hosts";

    /** The defaults of all caches, from a ConfigMap that no cache owns. */
    record Defaults(long timeToLive) {}

    @Override
    public Plan<Cache.Status> reconcile(Observed<Cache.Spec, Cache.Status> seen) {
        Fact<Dns.Published> published = seen.fact(Dns.Published.class);
        if (!(published instanceof Fact.Known<Dns.Published> known)) {
            String why = published instanceof Fact.Unknown<Dns.Published> unknown ? unknown.why() : "";
            return Plan.<Cache.Status>withoutStatus()
                    .finalizer(FINALIZER)
                    .condition(Condition.unknown(Condition.READY, "AskingDns", why));
        }
        SortedSet<String> there = known.value().hosts();
        if (seen.deleting()) {
            return there.isEmpty()
                    ? Plan.withoutStatus()
                    : changes(seen, there, new TreeSet<>(), Plan.<Cache.Status>withoutStatus())
                            .finalizer(FINALIZER);
        }
        SortedSet<String> wanted = new TreeSet<>(seen.spec().hosts());
        String primary = seen.fact(Members.class).orElse(Members::primary, "");
        var plan = objects(seen, Plan.of(new Cache.Status(there.size(), primary.isEmpty() ? null : primary)))
                .finalizer(FINALIZER);
        if (seen.lastOutcome() instanceof Outcome.Failed failed
                && failed.reason().equals(Dns.Changes.TAKEN)) {
            plan = plan.warn(failed.reason(), failed.message()).requeueAfter(Duration.ofMinutes(1));
        }
        if (there.equals(wanted)) {
            return plan.condition(Condition.ready(true, "Published", "all host names resolve to the cache"));
        }
        return changes(seen, there, wanted, plan)
                .condition(Condition.ready(false, "Publishing", "the hosts are being changed"));
    }

    private static Plan<Cache.Status> changes(
            Observed<Cache.Spec, Cache.Status> seen,
            SortedSet<String> there,
            SortedSet<String> wanted,
            Plan<Cache.Status> plan) {
        String target = target(seen);
        var changed = plan.note("HostsChange", there + " become " + wanted);
        for (String host : there) {
            changed = wanted.contains(host) ? changed : changed.act(new Dns.Withdraw(host, target));
        }
        for (String host : wanted) {
            changed = there.contains(host) ? changed : changed.act(new Dns.Publish(host, target));
        }
        return changed;
    }

    static String target(Observed<Cache.Spec, Cache.Status> seen) {
        return seen.meta().name() + "." + seen.meta().namespace();
    }

    private static Plan<Cache.Status> objects(Observed<Cache.Spec, Cache.Status> seen, Plan<Cache.Status> plan) {
        String name = seen.meta().name();
        var pods = Map.of("cache", name);
        var ports = Map.of("cache", 6379);
        var notice = new V1ConfigMap().metadata(seen.childMeta("settings"));
        return plan.apply(Rendering.names(seen.ownedMeta(name), pods, ports))
                .apply(Rendering.service(seen.childMeta("clients"), pods, ports))
                .apply(Rendering.claim(seen.childMeta("data"), seen.spec().storage(), null))
                .apply(Rendering.binding(seen.childMeta("agent"), "cache-agent"))
                .apply(Notice.write(notice, new Settings(seen.meta().generation(), name + "-0")))
                .apply(new V1ConfigMap()
                        .metadata(seen.childMeta("options"))
                        .data(Map.of("time-to-live", String.valueOf(timeToLive(seen)))));
    }

    private static long timeToLive(Observed<Cache.Spec, Cache.Status> seen) {
        Long own = seen.spec().timeToLive();
        return own != null
                ? own
                : seen.watched(Defaults.class).stream()
                        .findFirst()
                        .map(Defaults::timeToLive)
                        .orElse(60L);
    }
}

package com.example.cloud;

import io.operatorlib.Condition;
import io.operatorlib.Controller;
import io.operatorlib.Kind;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.Plan;
import io.operatorlib.crd.Crd;
import io.operatorlib.external.Comparison;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.external.ExternalSystem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keeps a queue in SQS and a cache in DAX for each Backend. The queue holds data, and the cache takes minutes to start. */
final class BackendOperator {
    /**
     * @param name of the queue and the cache
     * @param visibilitySeconds if it is left out, the queue keeps the value that it has
     * @param takeOver whether an existing queue without an owner becomes this resource's
     */
    record BackendSpec(
            String name, int cacheNodes, @Nullable Integer visibilitySeconds, boolean takeOver) {}

    record BackendStatus() {}

    /** A queue has no ID, but AWS lists the time of its creation. */
    record Queue(@Nullable Integer visibilitySeconds, String created) {}

    /** AWS chooses the state. */
    record Cache(int nodes, String state) {}

    static final Kind<BackendSpec, BackendStatus> BACKEND =
            Kind.of("example.com", "v1", "Backend", BackendSpec.class, BackendStatus.class);

    static final ExternalKind<Queue> QUEUE = ExternalKind.of("queue", Queue.class)
            .comparedBy(BackendOperator::compareQueues)
            .holdsData()
            .identifiedBy(Queue::created);
    static final ExternalKind<Cache> CACHE =
            ExternalKind.of("cache", Cache.class).holdsNoData().comparedBy(BackendOperator::compareCaches);

    private BackendOperator() {}

    private static Comparison compareQueues(Queue found, Queue wanted) {
        Integer seconds = wanted.visibilitySeconds();
        return Comparison.asWanted()
                .updateIf(seconds != null && !seconds.equals(found.visibilitySeconds()), "visibility timeout");
    }

    private static Comparison compareCaches(Cache found, Cache wanted) {
        return Comparison.asWanted()
                .waitIf(!found.state().equals("available"), found.state())
                .updateIf(found.nodes() != wanted.nodes(), "number of nodes");
    }

    static Plan<BackendStatus> reconcile(Observed<BackendSpec, BackendStatus> seen) {
        BackendSpec spec = seen.spec();
        return Plan.of(new BackendStatus())
                .apply(QUEUE, spec.name(), new Queue(spec.visibilitySeconds(), ""))
                .apply(CACHE, spec.name(), new Cache(spec.cacheNodes(), ""))
                .prune(CACHE)
                .condition(Condition.ready(true, "Provisioned", "the queue and the cache are usable"));
    }

    /**
     * @param interval between two listings
     * @param listingDelay SQS may need a minute to list a new queue
     */
    static Operator operator(Aws sqs, Aws dax, Duration interval, Duration listingDelay) {
        var aws = ExternalSystem.of(BACKEND, "example.com/aws", (cluster, meta) -> cluster + "/backends/" + meta.key())
                .kind(QUEUE, new SqsQueues(sqs))
                .kind(CACHE, new DaxCaches(dax))
                .keptIf(_ -> false)
                .interval(interval)
                .listingDelay(listingDelay);
        return Operator.named("backend-operator")
                .crd(Crd.hub(BACKEND))
                .controller(Controller.of(BACKEND).manages(aws).reconcile(BackendOperator::reconcile));
    }
}

package io.operatorlib.etcd.internal.cluster.arbiter;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.Plan;
import io.operatorlib.etcd.Member;
import io.operatorlib.etcd.internal.cluster.arbiter.Arbiter.Priority;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.spec.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.annotation.processing.Generated;
import org.immutables.value.Value;

/**
 * A change that a feature wants to make now. Immutables generates the implementation and the copy methods of {@code
 * WithProposal}.
 */
@Value.Immutable
@Value.Style(
        visibility = Value.Style.ImplementationVisibility.PACKAGE,
        jdkOnly = true,
        allowedClasspathAnnotations = {Generated.class, SuppressWarnings.class})
public interface Proposal extends WithProposal {
    Priority priority();

    Impact impact();

    Plan<ClusterStatus> steps();

    /** The name of the member that it changes. */
    Optional<String> member();

    /** The pods that are deleted after the steps. The impact must admit that, if their members serve. */
    List<PodView> deletedPods();

    /** The member that takes the leadership over first. */
    Optional<Member> successor();

    /** The pod that the member will get. Nothing is done if the API server would refuse it. */
    Optional<V1Pod> nextPod();

    /** Slow steps before a restart. The health of the members is confirmed after them. */
    Optional<Plan<ClusterStatus>> preparation();

    /** Empty if the condition {@code Ready} does not mention it. */
    Optional<Report> report();

    /** What to do instead if it has to wait, given the cause. That must have no impact. */
    Optional<Function<String, Plan<ClusterStatus>>> fallback();

    static Proposal of(Priority priority, Impact impact, Plan<ClusterStatus> steps) {
        return ImmutableProposal.builder()
                .priority(priority)
                .impact(impact)
                .steps(steps)
                .build();
    }
}

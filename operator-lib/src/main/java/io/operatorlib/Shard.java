package io.operatorlib;

import io.operatorlib.internal.kube.Names;
import io.operatorlib.internal.selector.ResourceSelector;
import io.operatorlib.leader.LeaderElection;

/**
 * The part of an operator's resources that one of its installations reconciles. An immutable value.
 *
 * <pre>{@code
 * operator.shard(Shard.named("east").withLabels("example.com/region in (tokyo, sydney)"));
 * operator.shard(Shard.named("rest").withLabels("example.com/region notin (tokyo, sydney)"));
 * }</pre>
 *
 * <p>The selectors apply to the kind of each controller, not to owned or watched objects. A resource that leaves the selection is
 * not taken for deleted. The shard ends its running reconcile and releases it; only then can another shard take it over.
 */
public final class Shard {
    private final String name;
    private final ResourceSelector selector;

    private Shard(String name, ResourceSelector selector) {
        this.name = name;
        this.selector = selector;
    }

    /**
     * A shard of this name, to which you add at least one selector. Its selectors may change from one start to the next.
     *
     * @throws IllegalArgumentException unless the name is a DNS label
     */
    public static Shard named(String name) {
        Names.requirePrintable("a shard", name);
        Names.requireLabelOrEmpty("a shard", name);
        return new Shard(name, ResourceSelector.ALL);
    }

    /**
     * Selects only resources that match a label selector, written as for {@code kubectl --selector}.
     *
     * @param labelSelector requirements with commas between them: {@code a=b}, {@code a!=b}, {@code a in (b,c)}, {@code a notin
     *     (b,c)}, {@code a} or {@code !a}
     * @throws IllegalArgumentException if it is no such selector
     */
    public Shard withLabels(String labelSelector) {
        return new Shard(name, selector.andLabels(labelSelector));
    }

    /**
     * Selects only resources that match a field selector. Fields other than {@code metadata.name} and {@code metadata.namespace}
     * must be {@linkplain io.operatorlib.crd.Crd#selectableFields selectable} in the kind of each controller.
     *
     * @param fieldSelector requirements with commas between them: {@code spec.region=eu} or {@code spec.region!=eu}
     * @throws IllegalArgumentException if it is no such selector
     */
    public Shard withFields(String fieldSelector) {
        return new Shard(name, selector.andFields(fieldSelector));
    }

    /**
     * The election among the replicas of this shard, for its {@link io.operatorlib.leader.FencingPolicy}.
     *
     * @param ofOperator what is given to {@link Operator#leaderElection}; the shard's name is appended to that of its Lease
     */
    public LeaderElection election(LeaderElection ofOperator) {
        return ofOperator.ofShard(name);
    }

    String name() {
        return name;
    }

    ResourceSelector selector() {
        return selector;
    }

    void requireSelector() {
        if (selector.equals(ResourceSelector.ALL)) {
            throw new IllegalArgumentException(
                    "the shard " + name + " would take all resources: add .withLabels(...) or .withFields(...)");
        }
    }
}

package io.operatorlib.testing.chaos;

/**
 * Something else in the cluster that an operator has to get along with. {@link Chaos#neighbours} runs a scenario beside
 * each. A scenario can switch neighbours off. For a singleton, switch off both that create a second resource:
 *
 * <pre>{@code
 * scenario.withoutNeighbour(Neighbour.SECOND_RESOURCE, "there is one Gateway in each cluster")
 *         .withoutNeighbour(Neighbour.LONGEST_NAME, "there is one Gateway in each cluster")
 * }</pre>
 */
public enum Neighbour {
    /** A resource with the same spec: with a name for which children collide, with any other, or in another namespace. */
    SECOND_RESOURCE,

    /** A resource with the same spec and the longest name that the API server accepts. */
    LONGEST_NAME,

    /** A controller that writes labels, annotations, fields and conditions of the resources and of their children. */
    OTHER_CONTROLLER,

    /** A webhook that injects a sidecar as the first container of pods and pod templates. */
    SIDECAR,

    /** A quota or a policy that refuses one kind of object for some minutes. */
    REFUSAL,

    /** The garbage collector, when the resources are deleted in the background or in the foreground. */
    GARBAGE_COLLECTOR,

    /** A resource that is deleted, with or without its children, and created again with a new UID. */
    NEW_UID,

    /** Many objects of the watched kinds that have nothing to do with the operator. */
    UNRELATED_OBJECTS,

    /** A standby whose cache lacks the leader's last write when it takes over. Needs a scenario with two replicas. */
    LAGGING_STANDBY
}

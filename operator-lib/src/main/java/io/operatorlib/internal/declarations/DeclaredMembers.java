package io.operatorlib.internal.declarations;

import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.Observed;
import io.operatorlib.Selection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What {@link io.operatorlib.Members} declares.
 *
 * @param state the class of the poll that tells on which members the application counts
 */
public record DeclaredMembers(InstanceLabel label, Class<?> state, FormerClaims formerClaims) {
    private static final String CALL = ".manages(members)";

    /** What becomes of the claims of a member that has left. */
    public enum FormerClaims {
        KEPT,
        DELETED,
        REUSED
    }

    /** Declares the members on a controller, as a kind of children, two watches, and an input of their poll. */
    public <S, T> ImmutableDeclarations<S, T> addTo(ImmutableDeclarations<S, T> controller) {
        if (controller.members().isPresent()) {
            throw new IllegalArgumentException(
                    "the controller of " + controller.kind()
                            + " manages members already: give the second StatefulSet a controller of its own, with .reconcile(name, reconciler)");
        }
        var complete = label.addWatches(controller, resource -> resource.meta().name(), CALL)
                .addPollInput(state, new RunningPods<>(), CALL)
                .withServerPerResource(true)
                .withMembers(this);
        return controller.owned().stream().anyMatch(owned -> owned.seenAs().equals(V1StatefulSet.class))
                ? complete
                : complete.withOwned(Declarations.plus(controller.owned(), Selection.of(V1StatefulSet.class)));
    }

    /** A pod need not be ready, because many become so only after the operator has joined them. */
    private record RunningPods<S, T>() implements PollInput<S, T> {
        @Override
        public Optional<String> findAwaited(Observed<S, T> seen) {
            return seen.watched(V1Pod.class).stream()
                            .anyMatch(pod -> pod.getStatus() != null
                                    && "Running".equals(pod.getStatus().getPhase()))
                    ? Optional.empty()
                    : Optional.of("a pod runs");
        }

        @Override
        public Object fingerprint(Observed<S, T> seen) {
            // the pods of a Job may have the label too
            var members = seen.watched(V1Pod.class).stream()
                    .filter(pod -> Objects.requireNonNull(pod.getMetadata().getLabels())
                            .containsKey(InstanceLabel.POD_NAME));
            return List.of(findAwaited(seen), InstanceLabel.fingerprintPods(members));
        }
    }
}

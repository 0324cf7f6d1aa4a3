package io.operatorlib.testing.internal.trials.edits;

import io.operatorlib.testing.internal.trials.Edits;
import io.operatorlib.testing.internal.trials.Judge;
import io.operatorlib.testing.internal.trials.Reaction;
import io.operatorlib.testing.internal.trials.Trial;
import io.operatorlib.testing.internal.trials.Violation;
import java.util.List;
import java.util.stream.Stream;

/** An edit that the schema allows must not end in a write that Kubernetes refuses because of an immutable field. */
public final class ImmutableFields {
    private ImmutableFields() {}

    public static List<Trial> trials(Edits edits, Judge judge) {
        return edits.trials(judge, (_, start) -> !start.children().isEmpty(), ImmutableFields::check);
    }

    private static Stream<Violation> check(Edits.Edit edit, Reaction reaction) {
        return reaction.immutable().stream()
                .map(reason -> new Violation(
                        edit.subject(),
                        "the schema allows " + edit
                                + ", but Kubernetes refuses it for ever, and with it each later change of the child: "
                                + reason,
                        "keep the value out of the child's immutable field, make your field immutable, or replace a child that holds no data"
                                + (reason.startsWith("PersistentVolumeClaim ")
                                        ? ". A claim can grow only once it is bound: add SimulatedStorage.addTo(cluster) to the setup"
                                        : "")));
    }
}

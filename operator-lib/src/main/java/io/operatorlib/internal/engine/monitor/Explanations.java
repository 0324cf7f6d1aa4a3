package io.operatorlib.internal.engine.monitor;

import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Outcome;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.engine.attempt.ReconcileResult;
import io.operatorlib.internal.engine.attempt.ReconcileResult.End;
import io.operatorlib.internal.queue.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains for a person why a resource was last reconciled, and what was observed, planned and written. Explanations
 * name objects, but never show their contents.
 *
 * <p><b>Limits.</b> Only the last reconcile is stored, in one entry of some hundred bytes for each live resource.
 */
public final class Explanations {
    private final Map<ResourceKey, Entry> last = new HashMap<>();
    private final Map<ResourceKey, Entry> lastWritten = new HashMap<>();

    /** A reconcile that has ended. */
    public record Reconciled(Instant ended, Duration took, List<String> reasons, ReconcileResult result) {}

    /** The part of a reconcile that an explanation needs. It is small because there is one for each live resource. */
    private record Entry(
            Instant ended,
            Duration took,
            List<String> reasons,
            String seen,
            List<String> planned,
            List<String> effects,
            End end) {
        /** The entry of a reconcile. A plan that equals the previous one shares its list. */
        static Entry of(Reconciled reconcile, @Nullable Entry before) {
            var result = reconcile.result();
            return new Entry(
                    reconcile.ended(),
                    reconcile.took(),
                    reconcile.reasons(),
                    result.observed().map(Explanations::seen).orElse("nothing"),
                    before != null && before.planned.equals(result.planned())
                            ? before.planned
                            : List.copyOf(result.planned()),
                    List.copyOf(result.effects()),
                    result.end());
        }
    }

    /** The current state of a resource. */
    public record Now(
            WorkQueue.Place place,
            Outcome outcome,
            Map<String, ExternalState<?>> externalState,
            boolean ownWritesSeen,
            List<String> remembered) {}

    public synchronized void reconciled(ResourceKey key, Reconciled reconcile) {
        switch (reconcile.result().end()) {
            case End.Gone _ -> {
                last.remove(key);
                lastWritten.remove(key);
            }
            case End.AwaitingWrites _, End.Delayed _ -> {}
            case End.Done _, End.Failed _, End.Stale _ -> {
                var kept = Entry.of(reconcile, last.get(key));
                last.put(key, kept);
                if (!kept.effects().isEmpty()) {
                    lastWritten.put(key, kept);
                }
            }
        }
    }

    /** The explanation of a resource; empty if it was never reconciled. */
    public Optional<String> explain(String kind, ResourceKey key, Now now) {
        Entry reconcile;
        Entry written;
        synchronized (this) {
            reconcile = last.get(key);
            written = lastWritten.get(key);
        }
        return reconcile == null
                ? Optional.empty()
                : Optional.of(text(kind, key, reconcile, Optional.ofNullable(written), now));
    }

    private static String text(String kind, ResourceKey key, Entry last, Optional<Entry> written, Now now) {
        var text = new StringBuilder(kind + " " + key + "\n\n");
        line(text, "last reconciled", last.ended() + ", in " + last.took().toMillis() + " ms");
        line(text, "because", list(last.reasons()));
        line(text, "observed", last.seen());
        now.externalState().forEach((name, state) -> line(text, "external state", name + " " + describe(state)));
        if (!now.remembered().isEmpty()) {
            line(text, "remembered", list(now.remembered()));
        }
        line(text, "planned", list(last.planned()));
        line(text, "written", list(last.effects()));
        written.filter(_ -> last.effects().isEmpty())
                .ifPresent(before -> line(text, "written before", before.ended() + ": " + list(before.effects())));
        line(text, "outcome", outcome(last.end(), now.outcome()));
        line(text, "now", place(now.place(), now.ownWritesSeen()));
        return text.toString();
    }

    private static void line(StringBuilder text, String what, String value) {
        text.append(String.format(Locale.ROOT, "%-16s %s\n", what, value));
    }

    private static String list(List<String> items) {
        return items.isEmpty() ? "nothing" : String.join("\n" + " ".repeat(17), items);
    }

    private static String seen(Meta meta) {
        return "generation " + meta.generation() + ", version " + meta.resourceVersion()
                + (meta.deleting() ? ", being deleted" : "");
    }

    private static String describe(ExternalState<?> state) {
        return switch (state) {
            case ExternalState.Known<?> _ -> "known";
            case ExternalState.Unknown<?> unknown -> "unknown: " + unknown.reason();
        };
    }

    private static String outcome(End end, Outcome outcome) {
        return switch (end) {
            case End.Failed(var why, var _) -> {
                String since = outcome instanceof Outcome.Failed last
                        ? "; " + last.times() + " times since " + last.since()
                        : "";
                yield "failed at " + why.step() + ": " + why.reason() + ": " + why.message() + since;
            }
            case End.Done _
            when outcome instanceof Outcome.Failed waiting ->
                "waiting since " + waiting.since() + " at " + waiting.step();
            case End.Stale(var reason) -> "out of date: " + reason;
            case End.Done _, End.AwaitingWrites _, End.Delayed _, End.Gone _ ->
                end.word().replace('_', ' ');
        };
    }

    private static String place(WorkQueue.Place place, boolean ownWritesSeen) {
        String writes = ownWritesSeen ? "" : "; own writes have not come back yet";
        return switch (place) {
            case WorkQueue.Place.Ready _ -> "waits for a worker" + writes;
            case WorkQueue.Place.Running(var again) ->
                "is being reconciled" + (again ? ", and will be again" : "") + writes;
            case WorkQueue.Place.Delayed(var left, var _) ->
                "waits for " + left.toSeconds() + " s, or for a change" + writes;
            case WorkQueue.Place.Nowhere _ -> "waits for a change" + writes;
        };
    }
}

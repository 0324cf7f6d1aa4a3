package io.operatorlib.etcd.internal.jobs.replay;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.internal.continuous.choice.StateRequest;
import io.operatorlib.etcd.internal.continuous.choice.StoredChanges;
import io.operatorlib.etcd.internal.jobs.snapshot.Arguments;
import io.operatorlib.etcd.internal.jobs.snapshot.Catalog;
import io.operatorlib.etcd.internal.jobs.snapshot.FetchCommand;
import io.operatorlib.etcd.internal.jobs.snapshot.Progress;
import io.operatorlib.etcd.internal.jobs.snapshot.SaveCommand;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;

/** {@code snapshot list}: what the store has, and what a restore would choose from it. */
public final class ListCommand {

    private ListCommand() {}

    public static JsonObject run(Arguments arguments, Progress progress) {
        var state = arguments.find("--to").map(StateSearch::parseTarget).orElse(StateRequest.Relative.UNNAMED);
        try (var store = arguments.target("--target").open(arguments.store(progress))) {
            var search = new StateSearch(arguments, progress, store, state, arguments.find("--snapshot"));
            var stored = search.list();
            var listing = stored.listing();
            var snapshots = new JsonArray();
            listing.snapshots()
                    .forEach(snapshot -> snapshots.add(Catalog.describe(store, snapshot.key(), snapshot.manifest())));
            var result = new JsonObject();
            result.add("snapshots", snapshots);
            result.add("periods", new Gson().toJsonTree(stored.periods()));
            result.add(
                    "choice",
                    preview(
                            search,
                            stored,
                            new Preview(new FetchCommand(arguments, progress, store), search::read),
                            arguments.get("--target")));
            listing.passedOver().ifPresent(text -> SaveCommand.warn(result, text));
            stored.denied().values().stream()
                    .findFirst()
                    .ifPresent(
                            denial -> SaveCommand.warn(result, "the changes were not listed: " + denial.getMessage()));
            return result;
        }
    }

    /** A refusal is a part of the listing, and does not fail it. */
    private static JsonObject preview(StateSearch search, StoredChanges stored, Preview preview, String url) {
        try {
            return search.load(stored, preview::describe).orElseThrow(() -> StateSearch.describeMissing(stored, url));
        } catch (SnapshotException e) {
            var refusal = new JsonObject();
            refusal.addProperty("reason", e.reason().name());
            refusal.addProperty("message", e.getMessage());
            return refusal;
        }
    }
}

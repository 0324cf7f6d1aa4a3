package io.operatorlib.internal.engine.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an observation may lack, as sentences for people.
 *
 * @param namespaces those that could hold objects of the resource, and cannot be watched
 * @param status why the resource's own status cannot be read, if so
 * @param objects unreadable ones beside the resource that nothing connects with it, and the unreadable statuses of other objects. Any user can
 *     create one, so it must not block a deletion
 */
public record Gaps(List<String> namespaces, Optional<String> status, List<String> objects) {
    public static final Gaps NONE = new Gaps(List.of(), Optional.empty(), List.of());

    Gaps plus(Optional<String> ownStatus, List<String> unreadable) {
        var all = new ArrayList<>(objects);
        all.addAll(unreadable);
        return new Gaps(namespaces, ownStatus, List.copyOf(all));
    }

    public List<String> all() {
        var all = new ArrayList<>(namespaces);
        status.ifPresent(all::add);
        all.addAll(objects);
        return all;
    }
}

package io.operatorlib.internal.engine.observe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
        return new Gaps(
                namespaces,
                ownStatus,
                Stream.concat(objects.stream(), unreadable.stream()).toList());
    }

    public List<String> all() {
        return Stream.of(namespaces.stream(), status.stream(), objects.stream())
                .flatMap(each -> each)
                .toList();
    }
}

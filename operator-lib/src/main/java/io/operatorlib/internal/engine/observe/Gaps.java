package io.operatorlib.internal.engine.observe;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an observation may lack, as sentences for people.
 *
 * @param namespaces those that could hold objects of the resource, and cannot be watched
 * @param objects unreadable ones beside the resource that nothing connects with it, and unreadable statuses. Any user can
 *     create one, so it must not block a deletion
 */
public record Gaps(List<String> namespaces, List<String> objects) {
    public static final Gaps NONE = new Gaps(List.of(), List.of());

    Gaps plus(List<String> unreadable) {
        return unreadable.isEmpty()
                ? this
                : new Gaps(
                        namespaces,
                        Stream.concat(objects.stream(), unreadable.stream()).toList());
    }

    public List<String> all() {
        return Stream.concat(namespaces.stream(), objects.stream()).toList();
    }
}

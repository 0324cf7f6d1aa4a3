package io.operatorlib.internal.fields;

import com.google.common.collect.Sets;
import io.operatorlib.internal.kube.KindRef;
import java.util.Set;

/**
 * What a controller may take over from other programs.
 *
 * @param kinds the kinds whose objects it adopts if they have no owner
 * @param managers the field managers of the programs that it replaces
 */
public record Adoption(Set<KindRef> kinds, Set<String> managers) {
    public static final Adoption NONE = new Adoption(Set.of(), Set.of());

    /** What either of the two allows. */
    public Adoption and(Adoption more) {
        return new Adoption(Set.copyOf(Sets.union(kinds, more.kinds)), Set.copyOf(Sets.union(managers, more.managers)));
    }

    public boolean includes(KindRef kind) {
        return kinds.stream()
                .anyMatch(named ->
                        named.group().equals(kind.group()) && named.kind().equals(kind.kind()));
    }
}

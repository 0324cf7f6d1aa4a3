package io.operatorlib.internal.json;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Selects the components and constants that are written as if they had none of Jackson's annotations, as release 765abb2c wrote
 * all of them. Jackson's names are still read.
 *
 * @param selected accessors of components, and fields of constants
 */
public record JavaNames(boolean all, Set<AnnotatedElement> selected) {
    /** None: Jackson's annotations count everywhere. */
    public static final JavaNames DEFAULT = new JavaNames(false, Set.of());

    public static final JavaNames ALL = new JavaNames(true, Set.of());

    /** Selects further elements. */
    public JavaNames plus(Collection<AnnotatedElement> elements) {
        var both = new HashSet<>(selected);
        both.addAll(elements);
        return new JavaNames(all, Set.copyOf(both));
    }

    /** The element that stands for a constant. */
    public static Field fieldOf(Enum<?> constant) {
        try {
            return constant.getDeclaringClass().getField(constant.name());
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    public boolean include(AnnotatedElement element) {
        return all || selected.contains(element);
    }
}

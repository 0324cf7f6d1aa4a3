package io.operatorlib.internal.cache;

import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The children of one kind in one observation: an unmodifiable list that decodes each child at its first read, and records how much
 * of it was read. Thread-safe.
 */
public final class Children<V> extends AbstractList<V> implements RandomAccess {
    private final KindRef kind;
    private final List<StoredObject> stored;
    private final Function<StoredObject, V> decoder;
    private final @Nullable Object[] decoded;
    private final Read[] reads;
    private final Set<String> sought = new HashSet<>();
    private volatile boolean listed;
    private @Nullable RuntimeException failure;

    /** How much of a child's status a plan may depend on, in ascending order. */
    public enum Read {
        NOTHING,
        /** What its {@linkplain StoredObject#summary summary} shows. */
        SUMMARY,
        WHOLE
    }

    public Children(KindRef kind, List<StoredObject> stored, Function<StoredObject, V> decoder) {
        this.kind = kind;
        this.stored = stored;
        this.decoder = decoder;
        this.decoded = new Object[stored.size()];
        this.reads = new Read[stored.size()];
        Arrays.fill(reads, Read.NOTHING);
    }

    @Override
    public int size() {
        listed = true;
        return stored.size();
    }

    @Override
    public V get(int index) {
        return read(index, Read.WHOLE);
    }

    /** Reads some children, and leaves the others unread. */
    public List<V> read(Predicate<StoredObject> which, Read extent) {
        return IntStream.range(0, stored.size())
                .filter(index -> which.test(stored.get(index)))
                .mapToObj(index -> read(index, extent))
                .toList();
    }

    /** Reads the children with a name. */
    public synchronized List<V> readNamed(String name, Read extent) {
        if (extent == Read.WHOLE) {
            sought.add(name);
        }
        return read(child -> child.key().name().equals(name), extent);
    }

    /** Tells whether a reader has looked for a whole object, by its name or in the list, whether or not it was there. */
    public synchronized boolean wasSought(ObjectRef object) {
        return kind.equals(object.kind())
                && (listed || sought.contains(object.key().name()));
    }

    @SuppressWarnings("unchecked") // only the decoder fills the array
    private synchronized V read(int index, Read extent) {
        if (extent.compareTo(reads[index]) > 0) {
            reads[index] = extent;
        }
        Object value = decoded[index];
        if (value == null) {
            try {
                value = decoder.apply(stored.get(index));
            } catch (RuntimeException e) {
                failure = e;
                throw e;
            }
            decoded[index] = value;
        }
        return (V) value;
    }

    /** Passes on the UID of each child that was read. */
    public synchronized void forEachRead(BiConsumer<String, Read> receiver) {
        for (int i = 0; i < reads.length; i++) {
            if (reads[i] != Read.NOTHING) {
                receiver.accept(stored.get(i).uid(), reads[i]);
            }
        }
    }

    /** Why a read has failed, also if the reader has caught the exception. */
    public synchronized Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }
}

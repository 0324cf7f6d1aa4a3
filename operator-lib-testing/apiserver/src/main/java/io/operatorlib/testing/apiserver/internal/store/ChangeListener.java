package io.operatorlib.testing.apiserver.internal.store;

import io.operatorlib.testing.apiserver.ServedKind;

/** Is told by the verbs about each change of the store. Called without a lock. */
public interface ChangeListener {
    void stored(ServedKind kind, Stored object);

    void removed(ServedKind kind, Stored last);
}

package io.operatorlib.internal.engine.plan;

import com.google.gson.JsonObject;
import io.operatorlib.internal.engine.attempt.StepRefusedException;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;

/** Decides when the {@link Pruner} may delete the children that it has found for one step. */
public interface PruneRule {

    /** Tells whether the children of a kind are deleted before the others. */
    boolean goesFirst(KindRef kind);

    /** Tells whether {@link #admit} would not have to wait for a child of this kind. */
    boolean allows(KindRef kind);

    /** Throws {@link StepRefusedException} if a child has to wait for another step. */
    void check(ObjectRef child);

    /** Called before the first deletion. */
    void begin();

    /** Called right before a child is deleted. It returns false if only this child stays, and throws as {@link #check} does. */
    boolean admit(ObjectRef child, JsonObject live);

    /** Called after the last deletion. */
    default void end() {}
}

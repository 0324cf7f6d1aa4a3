package io.operatorlib.enginetests.engine.plan;

import org.junit.jupiter.api.AutoClose;

/** The kinds of deletion, with the simulated garbage collector. */
class CascadeCasesTest implements CascadeCases {
    @AutoClose
    private final Workshop shop = Workshop.simulatedWithGarbageCollector();

    @Override
    public Workshop shop() {
        return shop;
    }
}

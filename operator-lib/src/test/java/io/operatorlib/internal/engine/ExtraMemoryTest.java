package io.operatorlib.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.engine.places.ExtraMemory;
import org.junit.jupiter.api.Test;

class ExtraMemoryTest {
    private final ExtraMemory memory = new ExtraMemory();

    private int fill(int bytes) {
        int calls = 0;
        while (memory.reserve(ExtraMemory.OF_THREAD + bytes)) {
            calls++;
        }
        return calls;
    }

    @Test
    void hundredsOfSmallResourcesFitAndLeaveRoomForALargeFreshKey() {
        assertThat(fill(30_000)).isBetween(300, 400);
        assertThat(memory.reserveForFreshKey(ExtraMemory.OF_THREAD + 15_000_000))
                .isTrue();
    }

    @Test
    void fewLargeResourcesFitAndTheirRoomIsFreeAgainAfterwards() {
        assertThat(fill(15_000_000)).isEqualTo(3);

        memory.release(ExtraMemory.OF_THREAD + 15_000_000);

        assertThat(fill(15_000_000)).isEqualTo(1);
    }
}

package io.operatorlib.enginetests.clientjava;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.cache.Informer;
import java.util.ArrayList;
import java.util.List;

/** Informers on one server. Closing stops all of them, and the server. */
final class Informers implements AutoCloseable {
    final TrapServer server = new TrapServer();
    final List<Informer> all = new ArrayList<>();

    Informer started(Informer informer) {
        all.add(informer);
        informer.start();
        assertThat(TrapServer.comes(informer::synced)).isTrue();
        return informer;
    }

    @Override
    public void close() {
        all.forEach(Informer::stop);
        server.close();
    }
}

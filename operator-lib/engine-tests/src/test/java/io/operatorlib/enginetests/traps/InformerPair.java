package io.operatorlib.enginetests.traps;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.internal.cache.Informer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Informers of client-java and of this library on one server. Closing stops all of them, and the server. */
final class InformerPair implements AutoCloseable {
    final TrapServer server = new TrapServer();
    final SharedInformerFactory factory = new SharedInformerFactory(server.client());
    final List<Informer> ours = new ArrayList<>();

    SharedIndexInformer<V1ConfigMap> theirs(Duration resync) {
        return factory.sharedIndexInformerFor(server.maps(), V1ConfigMap.class, resync.toMillis(), "default");
    }

    Informer started(Informer informer) {
        ours.add(informer);
        informer.start();
        assertThat(TrapServer.comes(informer::synced)).isTrue();
        return informer;
    }

    void start(SharedIndexInformer<?> informer) {
        informer.run();
        assertThat(TrapServer.comes(informer::hasSynced)).isTrue();
    }

    /** A handler of client-java that counts its calls. */
    static class Counting implements ResourceEventHandler<V1ConfigMap> {
        final AtomicInteger told = new AtomicInteger();

        @Override
        public void onAdd(V1ConfigMap map) {
            told.incrementAndGet();
        }

        @Override
        public void onUpdate(V1ConfigMap before, V1ConfigMap after) {
            told.incrementAndGet();
        }

        @Override
        public void onDelete(V1ConfigMap map, boolean finalStateUnknown) {
            told.incrementAndGet();
        }
    }

    @Override
    public void close() {
        ours.forEach(Informer::stop);
        factory.stopAllRegisteredInformers(true);
        server.close();
    }
}

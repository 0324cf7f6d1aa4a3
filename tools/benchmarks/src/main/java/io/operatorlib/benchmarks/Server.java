package io.operatorlib.benchmarks;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;
import io.operatorlib.testing.apiserver.internal.http.ApiServerHttps;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The API server inside this JVM, over HTTPS. It counts the operator's writes. */
final class Server implements AutoCloseable {
    private static final Set<String> WRITING = Set.of("create", "update", "patch", "delete");

    private final ApiServer core;
    private final ApiServerHttps https;
    private final AtomicLong writes = new AtomicLong();

    Server() {
        var scheduler = new RealScheduler();
        core = ApiServer.create(scheduler);
        https = ApiServerHttps.start(core, scheduler, ApiServerHttps.Listen.loopback());
        core.observe(request -> {
            if (WRITING.contains(request.verb()) && ofOperator(request.resource(), request.subresource())) {
                writes.incrementAndGet();
            }
        });
    }

    private static boolean ofOperator(String resource, String subresource) {
        return resource.equals("configmaps") || (resource.equals("pages") && subresource.equals("status"));
    }

    KubeApi api() {
        return core.as(Caller.ADMIN);
    }

    String kubeconfig() {
        return https.kubeconfig();
    }

    /** Writes of ConfigMaps and of pages' statuses so far. */
    long writes() {
        return writes.get();
    }

    @Override
    public void close() {
        https.close();
    }
}

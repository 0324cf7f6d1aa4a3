package io.operatorlib.enginetests.crd.migration;

import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Counts the requests of an operator for notes, and cuts it off for good after a number of writes, as a kill does. */
final class MigrationTraffic {
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger dryRuns = new AtomicInteger();
    final AtomicInteger writes = new AtomicInteger();
    final AtomicInteger largestPage = new AtomicInteger();

    private final IntConsumer afterWrite;

    /** @param afterWrite receives the number of writes so far, in the thread of the migration */
    MigrationTraffic(IntConsumer afterWrite) {
        this.afterWrite = afterWrite;
    }

    KubeApi until(int lastWrite, KubeApi api) {
        return new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                if (writes.get() >= lastWrite) {
                    throw new NoReplyException("the process was killed");
                }
                ApiResponse response = api.send(request);
                if (request.method() == ApiRequest.Method.PATCH
                        && request.path().contains("/notes/")) {
                    if (request.query().containsKey("dryRun")) {
                        dryRuns.incrementAndGet();
                    } else {
                        afterWrite.accept(writes.incrementAndGet());
                    }
                } else if (request.method() == ApiRequest.Method.GET
                        && request.path().endsWith("/notes")) {
                    reads.incrementAndGet();
                    int limit = Integer.parseInt(request.query().getOrDefault("limit", "" + Integer.MAX_VALUE));
                    largestPage.accumulateAndGet(request.query().containsKey("fieldSelector") ? 1 : limit, Math::max);
                }
                return response;
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                return api.watch(request);
            }
        };
    }
}

package io.operatorlib.testing.contract;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.apiserver.ApiServer;
import io.operatorlib.testing.apiserver.Caller;

class InProcessIngressTest extends IngressContract {
    private final ApiServer server = ApiServer.create(new RealScheduler());

    @Override
    KubeApi api() {
        return server.as(Caller.ADMIN);
    }
}

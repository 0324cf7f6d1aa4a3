package com.example.remote;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.operatorlib.KubeApis;
import io.operatorlib.Operator;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.RunningOperator;
import io.operatorlib.Schedulers;
import io.operatorlib.spi.KubeApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The ways to real clusters. A simulation uses none of them. */
final class Clusters {
    private Clusters() {}

    // region remote-connections
    static Function<String, KubeApi> connections() {
        Cache<String, KubeApi> open = CacheBuilder.newBuilder()
                .expireAfterAccess(Duration.ofMinutes(10))
                .build();
        return kubeconfig -> open.asMap().computeIfAbsent(kubeconfig, KubeApis::fromUntrustedKubeconfig);
    }
    // endregion

    // region remote-fleet
    static List<RunningOperator> serveFleet(Supplier<Operator> operator, List<Path> kubeconfigs) {
        return kubeconfigs.stream()
                .map(file -> OperatorEnvironment.of(KubeApis.fromKubeconfig(file), Schedulers.system(Thread::new)))
                .map(cluster -> operator.get().withoutHttpServer().serve(cluster))
                .toList();
    }
    // endregion
}

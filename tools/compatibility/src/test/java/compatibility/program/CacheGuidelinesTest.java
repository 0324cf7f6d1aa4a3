package compatibility.program;

import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.OperatorContract;
import io.operatorlib.testing.chaos.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

class CacheGuidelinesTest extends OperatorContract<CacheWorld> {
    @Override
    protected Workload<CacheWorld> workload() {
        return CacheChaosTest.alone();
    }

    @Override
    protected List<String> earlierManifests() {
        return List.of("""
                {"apiVersion": "example.com/v1beta1", "kind": "Cache", "metadata": {"name": "old", "namespace": "default"},
                 "spec": {"copies": 1, "names": ["old.example.com"], "timeToLive": 90, "storage": "2Gi"}}""");
    }

    @Override
    protected Optional<Predicate<CacheWorld>> applicationServes() {
        return Optional.of(world -> !world.records().isEmpty());
    }

    @Override
    protected Chaos chaos() {
        return Chaos.of(2).every(50).faults(2).edits(1);
    }
}

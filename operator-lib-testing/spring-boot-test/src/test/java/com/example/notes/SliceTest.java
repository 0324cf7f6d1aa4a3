package com.example.notes;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.ResourceKey;
import io.operatorlib.RunningOperator;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spring.OperatorLifecycle;
import io.operatorlib.spring.test.OperatorTest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.TaskExecutor;
import org.springframework.test.context.TestPropertySource;

@OperatorTest
@TestPropertySource(properties = "operatorlib.leader-election=true")
class SliceTest {
    @Test
    void itHasNoClientOfARealClusterAndNoOtherBeans(ApplicationContext context) {
        for (Class<?> type : List.of(KubeApi.class, OperatorLifecycle.class, Billing.class, TaskExecutor.class)) {
            assertThat(context.getBeanNamesForType(type)).as(type.getName()).isEmpty();
        }
    }

    @RepeatedTest(2)
    void eachTestHasAnEmptyClusterAndAnOperatorWithTheProperties(Sim sim, SimCluster cluster, RunningOperator running) {
        assertThat(cluster.list(NotesTest.NOTES)).isEmpty();
        cluster.create(NotesTest.NOTES, NotesTest.TODO.formatted("milk"));
        sim.pass(Duration.ofMinutes(1));
        assertThat(running.election()).isPresent();
        assertThat(running.trigger(Notes.NOTE, new ResourceKey("default", "todo")))
                .isTrue();
        sim.quiet(Duration.ofMinutes(1));
    }
}

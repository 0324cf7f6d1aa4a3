package io.operatorlib.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RealSchedulerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static Thread findThreadOfRequest(Scheduler scheduler) throws InterruptedException {
        var used = new AtomicReference<Thread>();
        assertThat(RealScheduler.forkRequest(scheduler, "apply", () -> used.set(Thread.currentThread()))
                        .join(PATIENCE))
                .isTrue();
        return used.get();
    }

    @Test
    void aRequestGetsAVirtualThreadWithTheClassLoaderOfItsCaller() throws InterruptedException {
        Thread thread = findThreadOfRequest(new RealScheduler());

        assertThat(thread.isVirtual()).isTrue();
        assertThat(thread.getName()).isEqualTo("apply");
        assertThat(thread.getContextClassLoader())
                .isSameAs(Thread.currentThread().getContextClassLoader());
    }

    @Test
    void anyOtherTaskGetsADaemonThreadOfThePlatformThatNoSpinningTaskCanStarve() throws InterruptedException {
        var used = new AtomicReference<Thread>();

        assertThat(new RealScheduler()
                        .fork("lease", () -> used.set(Thread.currentThread()))
                        .join(PATIENCE))
                .isTrue();

        assertThat(used.get().isVirtual()).isFalse();
        assertThat(used.get().isDaemon()).isTrue();
    }

    @Test
    void theFactoryOfAProgramMakesAThreadForEachTask() throws InterruptedException {
        var made = new ArrayList<Thread>();
        var scheduler = new RealScheduler(
                body -> {
                    made.add(new Thread(body));
                    return made.getLast();
                },
                InstantSource.system());

        var used = List.of(findThreadOfRequest(scheduler), findThreadOfRequest(scheduler));

        assertThat(used).isEqualTo(made);
    }

    @Test
    void anInterruptedTaskIsJoinedOnlyWhenItsBodyHasEnded() throws InterruptedException {
        var mayEnd = new Semaphore(0);
        var interrupted = new AtomicBoolean();
        var task = RealScheduler.forkRequest(new RealScheduler(), "apply", () -> {
            mayEnd.acquireUninterruptibly();
            interrupted.set(Thread.currentThread().isInterrupted());
        });

        task.interrupt();

        assertThat(task.join(Duration.ofMillis(20))).isFalse();
        mayEnd.release();
        assertThat(task.join(PATIENCE)).isTrue();
        assertThat(interrupted).isTrue();
    }
}

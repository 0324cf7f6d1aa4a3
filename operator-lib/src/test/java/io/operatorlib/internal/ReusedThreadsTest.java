package io.operatorlib.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReusedThreadsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ReusedThreads threads = new ReusedThreads(new RealScheduler(), "apply");
    private final Set<Thread> used = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        threads.close();
    }

    private void runTasks(ReusedThreads on, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            assertThat(on.fork(() -> used.add(Thread.currentThread())).join(PATIENCE))
                    .isTrue();
        }
    }

    @Test
    void threadsAreReusedUntilTheEnd() throws InterruptedException {
        runTasks(threads, 200);
        assertThat(used).hasSizeLessThan(200).allMatch(Thread::isDaemon);

        threads.close();
        runTasks(threads, 1);

        for (Thread thread : used) {
            thread.join(Duration.ofSeconds(20).toMillis()); // less than a thread may be idle
        }
        assertThat(used).noneMatch(Thread::isAlive);
    }

    @Test
    void theFactoryOfAProgramMakesAThreadForEachTask() throws InterruptedException {
        runTasks(new ReusedThreads(new RealScheduler(Thread::new, InstantSource.system()), "apply"), 20);

        assertThat(used).hasSize(20);
    }

    @Test
    void anInterruptedTaskIsJoinedOnlyWhenItsBodyHasEnded() throws InterruptedException {
        var mayEnd = new Semaphore(0);
        var interrupted = new AtomicBoolean();
        var task = threads.fork(() -> {
            mayEnd.acquireUninterruptibly();
            interrupted.set(Thread.currentThread().isInterrupted());
        });

        task.interrupt();

        assertThat(task.join(Duration.ofMillis(20))).isFalse();
        mayEnd.release();
        assertThat(task.join(PATIENCE)).isTrue();
        assertThat(interrupted).isTrue();
    }

    @Test
    void anInterruptReachesNoLaterTask() throws InterruptedException {
        var interrupted = new AtomicBoolean();
        for (int i = 0; i < 200; i++) {
            var earlier = threads.fork(() -> Thread.currentThread().interrupt());
            assertThat(earlier.join(PATIENCE)).isTrue();
            var mayEnd = new Semaphore(0);
            var later = threads.fork(() -> {
                mayEnd.acquireUninterruptibly();
                interrupted.set(Thread.interrupted());
            });

            earlier.interrupt();

            mayEnd.release();
            assertThat(later.join(PATIENCE)).isTrue();
            assertThat(interrupted).isFalse();
        }
    }
}

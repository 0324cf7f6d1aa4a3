package io.operatorlib.testing.internal.cores;

import io.operatorlib.internal.RealScheduler;
import io.operatorlib.spi.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plays the numbered runs of a check on the processors that {@link Cores} gives it.
 *
 * <p><b>Guarantees.</b> Runs begin in their order, and a failure ends the later runs of its group. So the first failure of each
 * group is the same with any number of processors.
 *
 * <p><b>Limits.</b> A budget can end the check after any run. So the groups then take turns, and each spreads its runs over the scenario.
 */
public final class ParallelRuns {
    private final Cores.Share share;
    private final IntFunction<?> group;
    private final IntPredicate passes;
    private final Queue<Integer> queue;
    private final Runnable progress;
    private final Set<Object> failed = ConcurrentHashMap.newKeySet();
    private final Queue<Throwable> deaths = new ConcurrentLinkedQueue<>();
    private final AtomicInteger working = new AtomicInteger();

    /** Whether the check's thread was interrupted, and needs no processor any more. */
    private volatile boolean abandoned;

    private ParallelRuns(Cores.Share share, int count, IntFunction<?> group, IntPredicate passes) {
        this.share = share;
        this.group = group;
        this.passes = passes;
        this.progress = RunningCheck.countRuns(count);
        this.queue = new ConcurrentLinkedQueue<>(
                share.hasBudget()
                        ? spread(count, group)
                        : IntStream.range(0, count).boxed().toList());
    }

    /** Plays the numbers from 0, until one does not pass. */
    public static void play(int count, IntPredicate passes) {
        play(count, _ -> "", passes);
    }

    /** The same for each of several groups, whose failures have different causes. */
    public static void play(int count, IntFunction<?> group, IntPredicate passes) {
        Optional<Cores.Turn> own = RunningCheck.current().map(RunningCheck::turn);
        if (count > 0) {
            new ParallelRuns(own.map(Cores.Turn::share).orElseGet(Cores::forOneCheck), count, group, passes)
                    .playAll(own);
        }
    }

    /** The first run of each group, then the middle ones, then those at the quarters, and so on. */
    private static List<Integer> spread(int count, IntFunction<?> group) {
        var members = new HashMap<Object, List<Integer>>();
        for (int run = 0; run < count; run++) {
            members.computeIfAbsent(group.apply(run), _ -> new ArrayList<>()).add(run);
        }
        int[] round = new int[count];
        for (List<Integer> runs : members.values()) {
            List<Integer> order = IntStream.range(0, runs.size())
                    .boxed()
                    .sorted(Comparator.comparing(Integer::reverse, Integer::compareUnsigned))
                    .toList();
            for (int i = 0; i < order.size(); i++) {
                round[runs.get(order.get(i))] = i;
            }
        }
        return IntStream.range(0, count)
                .boxed()
                .sorted(Comparator.comparingInt(run -> round[run]))
                .toList();
    }

    /** The check's own thread lends its processor to the workers. The last of them requests it again, so that no other check begins in between. */
    private void playAll(Optional<Cores.Turn> own) {
        working.set(Math.min(queue.size(), share.processors()));
        List<Cores.Turn> turns =
                Stream.generate(share::request).limit(working.get()).toList();
        own.ifPresent(Cores.Turn::end);
        var scheduler = new RealScheduler();
        var workers = new ArrayList<Scheduler.Task>();
        turns.forEach(turn -> workers.add(scheduler.fork("chaos-" + workers.size(), () -> work(turn, own))));
        workers.forEach(this::join);
        own.ifPresent(Cores.Turn::await);
        if (!deaths.isEmpty()) {
            throw new AssertionError("a run has no result: " + deaths.peek(), deaths.peek());
        }
    }

    private void work(Cores.Turn turn, Optional<Cores.Turn> own) {
        try {
            turn.await();
            for (Integer run = queue.poll(); run != null; run = queue.poll()) {
                if (!failed.contains(group.apply(run)) && share.admitRun()) {
                    if (!passes.test(run)) {
                        failed.add(group.apply(run));
                    }
                    progress.run();
                    turn.enqueue();
                    turn.await();
                }
            }
        } catch (Throwable e) {
            deaths.add(e);
            queue.clear();
        } finally {
            if (working.decrementAndGet() == 0 && !abandoned) {
                own.ifPresent(Cores.Turn::enqueue);
            }
            turn.end();
        }
    }

    private void join(Scheduler.Task worker) {
        try {
            boolean ended = false;
            while (!ended) {
                ended = worker.join(Cores.LONG_WAIT);
            }
        } catch (InterruptedException e) {
            abandoned = true;
            queue.clear();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during the runs", e);
        }
    }
}

package io.operatorlib.testing;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.Controller;
import io.operatorlib.CustomObject;
import io.operatorlib.Kind;
import io.operatorlib.Meta;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import io.operatorlib.external.ExternalKind;
import io.operatorlib.testing.internal.SlowObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

/**
 * Puts an in-memory {@link ExternalClient} behind the simulated network. Each write is then a crash point and can lose its reply, and
 * {@code Checks} adds outages and lost objects, and looks for objects that a deletion leaves behind.
 *
 * <pre>{@code
 * var queues = new InMemoryObjects<Queue>();
 * var simulated = SimulatedKind.of(sim, QUEUE, queues);
 * var cluster = SimCluster.running(sim, ports -> QueueOperator.operator(simulated.client(ports)));
 * }</pre>
 *
 * <p>Create it outside the operator's function, because the system outlives a crash of the operator.
 */
public final class SimulatedKind<D> {
    private final Sim sim;
    private final ExternalKind<D> kind;
    private final ExternalClient<D> system;
    private final Duration delay;
    private final Optional<Slowness<D>> slowness;
    private final UnaryOperator<D> defaults;
    /** By owner, the listings from before the writes that do not show yet; the oldest first. */
    private final Map<String, Deque<Outdated<D>>> outdated = new HashMap<>();

    private record Outdated<D>(Map<String, D> objects, Duration until) {}

    private record Slowness<D>(Duration time, UnaryOperator<D> shown) {}

    private SimulatedKind(
            Sim sim,
            ExternalKind<D> kind,
            ExternalClient<D> system,
            Duration delay,
            Optional<Slowness<D>> slowness,
            UnaryOperator<D> defaults) {
        this.sim = sim;
        this.kind = kind;
        this.system = system;
        this.delay = delay;
        this.slowness = slowness;
        this.defaults = defaults;
    }

    /** @param system an {@link InMemoryObjects}, or an implementation of your own that neither waits nor does I/O */
    public static <D> SimulatedKind<D> of(Sim sim, ExternalKind<D> kind, ExternalClient<D> system) {
        return new SimulatedKind<>(sim, kind, system, Duration.ZERO, Optional.empty(), UnaryOperator.identity());
    }

    /** The same kind, whose listings show each write only after this time. */
    public SimulatedKind<D> listingDelay(Duration time) {
        return new SimulatedKind<>(sim, kind, system, time, slowness, defaults);
    }

    /**
     * The same kind, whose objects are busy for this time after each creation and each update. A busy object refuses updates and
     * passwords. A rule of {@code Checks} fails if the operator does not wait for it.
     *
     * <pre>{@code
     * simulated.busyFor(Duration.ofMinutes(2), cache -> new Cache(cache.nodes(), cache.window(), "creating"))
     * }</pre>
     *
     * @param shown gives the value that listings show meanwhile
     */
    public SimulatedKind<D> busyFor(Duration time, UnaryOperator<D> shown) {
        if (!time.isPositive()) {
            throw new IllegalArgumentException("the time of busyFor must be positive, not " + time);
        }
        return new SimulatedKind<>(
                sim, kind, system, delay, Optional.of(new Slowness<>(time, Objects.requireNonNull(shown))), defaults);
    }

    /**
     * The same kind, whose system fills in what it chooses: the defaults of missing settings, an ID, or the state of a usable object.
     * The checks then fail if the operator keeps updating an object because of such a value.
     *
     * <pre>{@code
     * simulated.fillsIn(cache -> new Cache(cache.nodes(), Objects.requireNonNullElse(cache.window(), "sunday"), "available"))
     * }</pre>
     *
     * @param stored gives the value that the system stores for a wanted one, at each creation and each update. So for a kind that is
     *     {@linkplain ExternalKind#identifiedBy identified by} its ID, fill in a constant, or choose the IDs in a client of your own
     */
    public SimulatedKind<D> fillsIn(UnaryOperator<D> stored) {
        return new SimulatedKind<>(sim, kind, system, delay, slowness, Objects.requireNonNull(stored));
    }

    private SlowObjects slowObjects() {
        return SimInternals.external(sim).slowObjects();
    }

    private SlowObjects.Id identify(ExternalCall call, String name) {
        return new SlowObjects.Id(call.owner(), kind + " " + name);
    }

    private void beginWork(ExternalCall call, String name, boolean creates) {
        slowness.ifPresent(slow -> slowObjects().begin(identify(call, name), slow.time(), creates));
    }

    private void requireIdle(ExternalCall call, String name) {
        if (slowObjects().isBusy(identify(call, name))) {
            slowObjects().addRefusal(identify(call, name));
            throw new ActionRejectedException("Busy", "the " + kind + " " + name + " is busy");
        }
    }

    /** The client for one run of the operator. */
    public ExternalClient<D> client(SimPorts ports) {
        return new Connection(ports);
    }

    private Deque<Outdated<D>> findOutdated(ExternalCall call) {
        Deque<Outdated<D>> listings = outdated.computeIfAbsent(call.owner(), _ -> new ArrayDeque<>());
        listings.removeIf(listing -> listing.until().compareTo(sim.elapsed()) <= 0);
        return listings;
    }

    private static <R> R unchecked(Callable<R> call) {
        try {
            return call.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new UncheckedIOException(e.getMessage(), new IOException(e));
        }
    }

    private interface Write {
        void run(ExternalCall call) throws Exception;
    }

    private final class Connection implements ExternalClient<D> {
        private final SimPorts ports;

        Connection(SimPorts ports) {
            this.ports = ports;
        }

        @Override
        public Map<String, D> list(ExternalCall call) {
            return ports.call("list " + kind + " of " + call.owner(), () -> {
                Outdated<D> oldest = findOutdated(call).peekFirst();
                return oldest == null ? listNow(call) : oldest.objects();
            });
        }

        private Map<String, D> listNow(ExternalCall call) {
            Map<String, D> objects = new TreeMap<>(unchecked(() -> system.list(new Repeatable(call))));
            slowness.ifPresent(slow -> objects.replaceAll((name, value) ->
                    slowObjects().isBusy(identify(call, name)) ? slow.shown().apply(value) : value));
            return objects;
        }

        @Override
        public void create(ExternalCall call, String name, D wanted) {
            write("create", name, call, each -> {
                system.create(each, name, defaults.apply(wanted));
                beginWork(each, name, /* creates= */ true);
            });
        }

        @Override
        public void update(ExternalCall call, String name, D wanted) {
            write("update", name, call, each -> {
                requireIdle(each, name);
                system.update(each, name, defaults.apply(wanted));
                beginWork(each, name, /* creates= */ false);
            });
        }

        @Override
        public void delete(ExternalCall call, String name) {
            write("delete", name, call, each -> {
                system.delete(each, name);
                slowObjects().forget(identify(each, name));
            });
        }

        @Override
        public void setPassword(ExternalCall call, String name) {
            write("set the password of", name, call, each -> {
                requireIdle(each, name);
                system.setPassword(each, name);
            });
        }

        private void write(String verb, String name, ExternalCall call, Write write) {
            Callable<Boolean> body = () -> {
                if (!delay.isZero()) {
                    findOutdated(call)
                            .add(new Outdated<>(listNow(call), sim.elapsed().plus(delay)));
                }
                write.run(new Repeatable(call));
                return true;
            };
            var _ = ports.effect(
                    verb + " " + kind + " " + name,
                    () -> unchecked(body),
                    () -> new UncheckedIOException(new IOException("no reply")));
        }
    }

    /** Checks repeat a call after its process has ended, so it must not wait for its turn. */
    private record Repeatable(ExternalCall call) implements ExternalCall {
        @Override
        public String owner() {
            return call.owner();
        }

        @Override
        public <S> S spec(Class<S> type) {
            return call.spec(type);
        }

        @Override
        public Meta meta() {
            return call.meta();
        }

        @Override
        public <H, U> CustomObject<H, U> host(Kind<H, U> kind) {
            return call.host(kind);
        }

        @Override
        public List<V1Pod> hostPods() {
            return call.hostPods();
        }

        @Override
        public String credential(String key) {
            return call.credential(key);
        }

        @Override
        public String password() {
            return call.password();
        }

        @Override
        public Duration beginRequest() {
            return Controller.ACT_DEADLINE;
        }
    }
}

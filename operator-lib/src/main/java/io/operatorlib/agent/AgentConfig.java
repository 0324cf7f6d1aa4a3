package io.operatorlib.agent;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ApiException;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.log.Loggers;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.spi.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;

/**
 * The versioned configuration that an operator gives to its agents: a record in a ConfigMap. The operator writes it with
 * {@link #write}; each agent polls it with {@link #follow}, also while the operator is away, and reads it at once when the
 * operator announces a newer revision.
 *
 * <p><b>Guarantees.</b> An agent never goes back to an earlier revision.
 *
 * <p><b>Limits.</b> The ConfigMap is polled, not watched: a dead watch looks like one without events, and an agent whose
 * network was interrupted must learn soon that it works again.
 */
public final class AgentConfig<T> {
    private static final Logger LOG = Loggers.get(AgentConfig.class);

    /** The key in the ConfigMap's data; stored in users' clusters. */
    private static final String ENTRY = "notice";

    private static final Codec CODEC = new Codec();

    /** How old the configuration may become when the operator does not announce a new revision. */
    private static final Duration PERIOD = Duration.ofSeconds(3);

    private static final Duration DEADLINE = Duration.ofSeconds(2);

    private final KubeClient client;
    private final ResourceKey map;
    private final Class<T> type;
    private final ToLongFunction<T> revision;
    private final Scheduler.Gate gate;
    private final Runnable changed;
    private volatile Optional<T> latest = Optional.empty();

    private AgentConfig(
            OperatorEnvironment environment,
            ResourceKey map,
            Class<T> type,
            ToLongFunction<T> revision,
            Runnable changed) {
        this.client = new KubeClient(environment.kubeApi());
        this.map = map;
        this.type = type;
        this.revision = revision;
        this.gate = environment.scheduler().gate();
        this.changed = changed;
    }

    /**
     * Starts to poll the configuration.
     *
     * @param map the ConfigMap
     * @param type the configuration's type, a record
     * @param revision counts its changes
     * @param changed called by another thread when a newer revision was read
     */
    public static <T> AgentConfig<T> follow(
            OperatorEnvironment environment,
            ResourceKey map,
            Class<T> type,
            ToLongFunction<T> revision,
            Runnable changed) {
        var config = new AgentConfig<>(environment, map, type, revision, changed);
        environment.scheduler().fork("agent-config", config::run);
        return config;
    }

    /**
     * Puts a configuration into a ConfigMap, for {@link io.operatorlib.Plan#apply}.
     *
     * @param config a record
     */
    public static V1ConfigMap write(V1ConfigMap map, Object config) {
        return map.data(Map.of(ENTRY, CODEC.encode(config).toString()));
    }

    /** Reads the configuration from a ConfigMap that {@link #write} made. */
    public static <T> T read(V1ConfigMap map, Class<T> type) {
        var data = Objects.requireNonNull(map.getData(), "the ConfigMap has no data");
        return CODEC.decode(type, Objects.requireNonNull(data.get(ENTRY), "the ConfigMap has no entry " + ENTRY));
    }

    /** The newest configuration that was read; empty until there is one. */
    public Optional<T> latest() {
        return latest;
    }

    /** Announces that this revision, or a newer one, exists: the ConfigMap is read at once, unless it is known already. */
    public void expect(long later) {
        if (later > known()) {
            gate.open();
        }
    }

    private long known() {
        return latest.map(revision::applyAsLong).orElse(0L);
    }

    private void run() {
        try {
            while (true) {
                long ticket = gate.ticket();
                poll();
                gate.await(ticket, PERIOD);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        var request = ApiRequest.of(
                ApiRequest.Method.GET, BuiltInKinds.of(V1ConfigMap.class).path(map));
        try {
            var found = client.send(request.within(DEADLINE));
            T next = CODEC.decode(type, Json.text(found, "data", ENTRY));
            if (revision.applyAsLong(next) > known()) {
                LOG.info("new configuration map={} revision={}", map, revision.applyAsLong(next));
                latest = Optional.of(next);
                changed.run();
            }
        } catch (ApiException | KubeApi.NoReplyException | CodecException e) {
            LOG.warn("cannot read the configuration map={} problem={}", map, e.toString());
        }
    }
}

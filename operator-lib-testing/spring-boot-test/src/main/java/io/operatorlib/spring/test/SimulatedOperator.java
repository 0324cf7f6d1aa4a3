package io.operatorlib.spring.test;

import io.operatorlib.Operator;
import io.operatorlib.RunningOperator;
import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.webhook.ConversionReviews;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Starts the operator of the application context in a new simulation before each test, and ends it afterwards. */
final class SimulatedOperator implements BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(SimulatedOperator.class);

    /** Virtual time, in which a CRD that was refused is tried again several times. */
    private static final Duration STARTUP = Duration.ofMinutes(1);

    /** Always the same, so that a test that fails does so every time. */
    private static final long SEED = 1;

    /** @param started the operator after each of its starts */
    private record Run(Sim sim, SimCluster cluster, Deque<RunningOperator> started) {}

    @Override
    public void beforeEach(ExtensionContext context) {
        ApplicationContext beans = SpringExtension.getApplicationContext(context);
        Operator operator = beans.getBeanProvider(Operator.class).getIfAvailable();
        if (operator == null) {
            throw new IllegalStateException(
                    "the test slice has no operator: declare a @Bean of the type Controller, or @Import its class");
        }
        var sim = Sim.seeded(SEED);
        var cluster = SimCluster.in(sim, SimCluster.OPERATOR);
        var started = new ArrayDeque<RunningOperator>();
        context.getStore(STORE).put(Run.class, new Run(sim, cluster, started));
        beans.getBeanProvider(AdmissionWebhook.class).forEach(cluster.server()::admission);
        beans.getBeanProvider(ConversionServer.class).ifUnique(server -> {
            var reviews = ConversionReviews.of(server.conversions());
            cluster.server().webhooks((_, review) -> reviews.answer(review));
        });
        cluster.operator(
                ports -> started.add(operator.start(ports.environment())),
                request -> !request.path().contains("/leases"));
        sim.describing(() ->
                started.isEmpty() ? "" : String.join("\n", started.getLast().problems()));
        sim.eventually(
                STARTUP,
                "the operator is ready",
                () -> !started.isEmpty() && started.getLast().ready());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Run run = context.getStore(STORE).remove(Run.class, Run.class);
        if (run != null) {
            run.sim().close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return List.of(Sim.class, SimCluster.class, RunningOperator.class)
                .contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Run run = context.getStore(STORE).get(Run.class, Run.class);
        if (run == null) {
            throw new ParameterResolutionException(
                    "each test has its own cluster: move the parameter to a test or a @BeforeEach method");
        }
        return Stream.of(run.sim(), run.cluster(), run.started().getLast())
                .filter(parameter.getParameter().getType()::isInstance)
                .findFirst()
                .orElseThrow();
    }
}

package com.example.broker;

import static com.example.broker.BrokerOperator.BROKER;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.example.broker.BrokerOperator.BrokerSpec;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.cluster.SimulatedWorkloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The Broker behaves as the guide to reconcilers shows it. */
class BrokerOperatorTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final String ORDERS = "/apis/example.com/v1/namespaces/default/brokers/orders";
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    private final Sim sim = Sim.seeded(1);
    private final SimCluster cluster = SimCluster.in(sim, SimCluster.OPERATOR);

    @BeforeEach
    void startTheOperator() {
        SimulatedWorkloads.addTo(cluster, _ -> false);
        cluster.operator(ports -> BrokerOperator.operator().start(ports.environment()));
        sim.pass(SOON);
    }

    @AfterEach
    void endSimulation() {
        sim.close();
    }

    @Test
    void waitsForTheSecretAndThenBecomesReady() throws IOException {
        createBroker();
        assertThat(cluster.get(V1StatefulSet.class, "orders")).isEmpty();
        String missing = readCondition("Ready");

        createSecret();

        assertThat(cluster.isReady(BROKER, "orders")).isTrue();
        System.out.println(cluster.get(ORDERS).orElseThrow().get("status")); // to copy from, when it has changed
        assertShown("watching-resources.md", missing);
        assertShown("reconcilers.md", readCondition("Ready"));
        assertShown("reconcilers.md", readCondition("Reconciled"));
    }

    @Test
    void aNewPasswordChangesThePodTemplate() {
        createSecret();
        createBroker();
        var before = cluster.get(V1StatefulSet.class, "orders").orElseThrow();

        cluster.patch(SECRETS + "/login", "{\"data\": {\"password\": \"bmV3\"}}");
        sim.pass(SOON);

        var after = cluster.get(V1StatefulSet.class, "orders").orElseThrow();
        assertThat(after.getSpec().getTemplate()).isNotEqualTo(before.getSpec().getTemplate());
    }

    @Test
    void reportsAServiceWhoseNameIsTaken() throws IOException {
        cluster.create("/api/v1/namespaces/default/services", """
                {"metadata": {"name": "orders"}, "spec": {"ports": [{"port": 80}]}}""");
        createSecret();
        createBroker();

        assertShown("reconcilers.md", readCondition("Reconciled"));
    }

    @Test
    void logsTheSecretsVersionInEachReconcileWithoutAnMdc() {
        List<String> lines = new CopyOnWriteArrayList<>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage() + " " + event.getMDCPropertyMap());
            }
        };
        appender.start();
        var logger = (Logger) LoggerFactory.getLogger(BrokerOperator.class);
        logger.addAppender(appender);
        logger.setLevel(Level.DEBUG);
        try {
            createSecret();
            createBroker();
        } finally {
            logger.setLevel(null);
            logger.detachAppender(appender);
        }

        System.out.println(lines); // to copy from, when it has changed
        assertThat(lines)
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.matches("found the Secret object=default/orders version=\\d+ \\{}"));
    }

    private void createBroker() {
        cluster.create(BROKER, "orders", new BrokerSpec("login", 1));
        sim.pass(SOON);
    }

    private void createSecret() {
        cluster.create(SECRETS, "{\"metadata\": {\"name\": \"login\"}, \"data\": {\"password\": \"b2xk\"}}");
        sim.pass(SOON);
    }

    private String readCondition(String type) {
        var status = cluster.get(ORDERS).orElseThrow().getAsJsonObject("status");
        JsonObject found = status.getAsJsonArray("conditions").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(condition -> condition.get("type").getAsString().equals(type))
                .findFirst()
                .orElseThrow();
        return "reason: " + found.get("reason").getAsString() + " message: "
                + found.get("message").getAsString();
    }

    private static void assertShown(String page, String text) throws IOException {
        System.out.println(text); // to copy from, when it has changed
        String shown = Files.readString(Path.of("../writing-operators", page))
                .replace("'", "") // YAML quotes a message with a colon
                .replaceAll("\\s+", " ");
        assertThat(shown.contains(text)).as("%s shows %s", page, text).isTrue();
    }
}

package io.operatorlib.enginetests.engine.caches;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.operatorlib.enginetests.Faults;
import io.operatorlib.enginetests.Seeds;
import io.operatorlib.enginetests.engine.caches.SecretsWorld.Way;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.ApiFault;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.LargeOnly;
import testsupport.Sampled;
import testsupport.Samples;

/** Users edit resources and Secrets while the API server fails and the operator crashes. */
@LargeOnly
@Sampled
class ReferencesUnderFaultsTest {
    private static final int NAMES = 4;
    private static final int ROUNDS = 8;

    @ParameterizedTest
    @EnumSource
    void eachResourceEndsWithTheSecretThatItNamesAndNoOtherContentIsKept(Way way) {
        Seeds.run("references", Samples.size(3, 30), List.of(), seed -> {
            try (var site = new SecretsWorld(seed)) {
                var random = new Random(seed);
                var sim = site.world.sim;
                site.start(way.controller());
                for (int round = 0; round < ROUNDS; round++) {
                    ApiFault fault = Faults.any(random);
                    sim.begin(fault);
                    if (random.nextInt(4) == 0) {
                        site.world.server.compact();
                    }
                    for (int i = random.nextInt(12); i >= 0; i--) {
                        edit(site, random);
                        site.pass(Duration.ofMillis(random.nextBoolean() ? random.nextInt(5) : random.nextInt(5_000)));
                    }
                    if (random.nextInt(6) == 0 && sim.operatorRuns()) {
                        sim.crash();
                    }
                    sim.end(fault);
                    if (random.nextBoolean()) {
                        settle(site);
                    }
                }
                settle(site);
                site.pass(Duration.ofMinutes(2));
                sim.quiet(Duration.ofMinutes(2));
                greetings(site)
                        .forEach(greeting ->
                                site.world.deleteGreeting(Json.key(greeting).name()));
                site.pass(Duration.ofMinutes(6));
                assertThat(site.retained("secrets")).isZero();
                return new Seeds.Run(sim.elapsed(), ROUNDS);
            }
        });
    }

    private static void edit(SecretsWorld site, Random random) {
        String greeting = "g" + random.nextInt(NAMES);
        String secret = "s" + random.nextInt(NAMES);
        boolean deletes = random.nextInt(4) == 0;
        if (random.nextBoolean()) {
            if (deletes && site.findSecret(secret).isPresent()) {
                site.deleteSecret(secret);
            } else {
                site.secret(secret, "x".repeat(1 + random.nextInt(200)));
            }
        } else if (site.world.greeting(greeting).isEmpty()) {
            site.world.greet(greeting, secret);
        } else if (deletes) {
            site.world.deleteGreeting(greeting);
        } else {
            site.world.patchGreeting(greeting, "{'spec':{'text':'" + secret + "'}}");
        }
    }

    private static List<JsonObject> greetings(SecretsWorld site) {
        return site.world.items("/apis/demo.operatorlib.io/v1/namespaces/default/greetings");
    }

    private static void settle(SecretsWorld site) {
        site.world.sim.eventually(
                Duration.ofMinutes(10),
                "each greeting shows its Secret",
                () -> greetings(site).stream().allMatch(greeting -> {
                    int length = site.findSecret(Json.text(greeting, "spec", "text"))
                            .map(secret -> Base64.getDecoder().decode(Json.text(secret, "data", "password")).length)
                            .orElse(0);
                    return Json.number(-1, greeting, "status", "pages") == length;
                }));
    }
}

package com.example.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.valkey.Valkey.Login;
import com.example.valkey.Valkey.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;
import testsupport.Slow;

/** What an account may do on a real server. */
class JedisValkeyIT {
    private static final Login CART = new Login("user-cart", "made-up");

    private final Valkey valkey = new JedisValkey();
    private final Server server = new Server(Loopback.host(), "made-up-too");

    @TempDir
    Path folder;

    @Test
    void anAccountLearnsNothingOfOtherKeysEvenIfItOnceCould() throws IOException {
        checkAccount("9.1", List.of("clusterscan 0"));
    }

    @Test
    @Slow
    void theOldestSupportedValkeyKnowsAllRules() throws IOException {
        checkAccount("9.0", List.of());
    }

    private void checkAccount(String version, List<String> newCommands) throws IOException {
        try (var _ = start(version);
                var administrator = connect(new Login("default", server.password()))) {
            administrator.aclSetUser(CART.name(), "on", ">" + CART.password(), "~cart:*", "+@read", "+@write");
            assertThat(valkey.findAccount(server, CART.name()))
                    .isPresent()
                    .get()
                    .isNotEqualTo("cart:");

            valkey.putAccount(server, CART, "cart:", Duration.ofMinutes(1));

            assertThat(valkey.findAccount(server, CART.name())).hasValue("cart:");
            try (var cart = connect(CART)) {
                List.of("set cart:1 a", "expire cart:1 9", "del cart:1", "hset cart:2 a b", "hscan cart:2 0", "ping")
                        .forEach(line -> send(cart, line));
                assertThat(List.of(
                                "get session:1",
                                "exists session:1",
                                "scan 0",
                                "randomkey",
                                "keys *",
                                "dbsize",
                                "client tracking on bcast",
                                "client list",
                                "cluster getkeysinslot 0 9",
                                "sort cart:1 by session:*",
                                "function flush",
                                "psubscribe __keyspace*",
                                "monitor"))
                        .allSatisfy(line -> assertRefused(cart, line));
                newCommands.forEach(line -> assertRefused(cart, line));
            }
        }
    }

    private static void assertRefused(Jedis client, String line) {
        assertThatThrownBy(() -> send(client, line), "%s is allowed", line).hasMessageStartingWith("NOPERM");
    }

    private static void send(Jedis client, String line) {
        String[] words = line.split(" ", -1);
        client.sendCommand(() -> words[0].getBytes(StandardCharsets.UTF_8), Arrays.copyOfRange(words, 1, words.length));
    }

    private ChildProcess start(String version) {
        ChildProcess process = Command.of(Programs.valkey(version), "--bind", server.address())
                .with("--requirepass", server.password(), "--save", "")
                .in(folder)
                .start();
        return process.await(() -> process.output().contains("Ready to accept connections"));
    }

    private Jedis connect(Login as) {
        var client = new Jedis(server.address(), Valkey.PORT, 60_000);
        client.auth(as.name(), as.password());
        return client;
    }
}

package com.example.valkey;

import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/** An application that writes one key after the other with a user's account, and repeats a write until it is acknowledged. */
final class Writer implements AutoCloseable {
    /** It leaves the machine's cores to the cluster. */
    private static final long PAUSE_MILLIS = 5;

    private final Supplier<List<String>> addresses;
    private final Valkey.Login login;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Thread thread = new Thread(this::run, "writer");

    Writer(Supplier<List<String>> addresses, Valkey.Login login) {
        this.addresses = addresses;
        this.login = login;
    }

    Writer start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (true) {
                try (RedisClusterClient client = connect()) {
                    while (true) {
                        client.set("cart:" + acknowledged.get(), "item " + acknowledged.get());
                        acknowledged.incrementAndGet();
                        Thread.sleep(PAUSE_MILLIS);
                    }
                } catch (JedisException _) {
                    Thread.sleep(100 * PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private RedisClusterClient connect() {
        Set<HostAndPort> members = addresses.get().stream()
                .map(address -> new HostAndPort(address, Valkey.PORT))
                .collect(Collectors.toSet());
        var config = DefaultJedisClientConfig.builder()
                .user(login.name())
                .password(login.password())
                .build();
        return RedisClusterClient.builder().nodes(members).clientConfig(config).build();
    }

    int acknowledged() {
        return acknowledged.get();
    }

    /** The numbers of the acknowledged keys that do not have their value. */
    List<Integer> findLost() {
        try (RedisClusterClient client = connect()) {
            return IntStream.range(0, acknowledged.get())
                    .filter(number -> !("item " + number).equals(client.get("cart:" + number)))
                    .boxed()
                    .toList();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

package com.example.valkey;

import com.example.valkey.ClusterNodes.Node;
import io.operatorlib.ActionRejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.args.ClusterResetType;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.resps.AccessControlUser;
import redis.clients.jedis.util.SafeEncoder;

/** Calls real members of Valkey 9 or later. Each change reads the cluster again, so it is safe to repeat. */
final class JedisValkey implements Valkey {
    /** For one read. A poll asks all members within its five seconds. */
    private static final Duration READ = Duration.ofSeconds(2);

    private static final List<String> ENDED = List.of("success", "failed", "cancelled");

    /**
     * What an account may do. Valkey checks the key prefix only for keys that a command names, so the categories {@code @read},
     * {@code @write} and {@code @connection} allow too much: SCAN, RANDOMKEY and CLIENT TRACKING tell the keys of other accounts.
     */
    private static final List<String> COMMANDS = List.of("""
            -@all +@string +@hash +@list +@set +@sortedset +@stream +@bitmap +@hyperloglog +@geo -@dangerous
            +del +unlink +exists +type +touch +rename +renamenx +copy +dump +object +memory|usage
            +expire +pexpire +expireat +pexpireat +expiretime +pexpiretime +persist +ttl +pttl
            +auth +hello +ping +echo +quit +reset +select +asking +readonly +readwrite +wait +waitaof +command
            +client|setinfo +client|setname +client|getname +client|id +client|info +client|capa
            +cluster|slots +cluster|shards""".split("\\s"));

    @Override
    public Ring ring(Servers servers) throws IOException {
        Map<Integer, ClusterNodes> views = readViews(servers);
        List<ClusterNodes> informed =
                views.values().stream().filter(ClusterNodes::knowsSlots).toList();
        if (informed.isEmpty() && (!servers.silent().isEmpty() || !views.containsKey(0))) {
            throw new IOException("no member that answers knows the slots");
        }
        var slots = new TreeMap<Integer, Integer>();
        for (ClusterNodes view : informed) {
            view.nodes().forEach(node -> slots.merge(node.member(), node.slots().cardinality(), Math::max));
        }
        var joined = new TreeSet<>(views.keySet());
        views.forEach((member, own) -> {
            if (!own.serves() || !informed.stream().allMatch(view -> view.agreesWith(own.myself()))) {
                joined.remove(member);
            }
        });
        return new Ring(slots, joined);
    }

    private static Map<Integer, ClusterNodes> readViews(Servers servers) throws IOException {
        var views = new TreeMap<Integer, ClusterNodes>();
        for (var member : servers.ready().entrySet()) {
            List<String> answers =
                    call(member.getValue(), READ, jedis -> List.of(jedis.clusterNodes(), jedis.clusterInfo()));
            views.put(member.getKey(), ClusterNodes.parse(answers.get(0), answers.get(1)));
        }
        return views;
    }

    @Override
    public void change(Servers servers, Change change, Duration timeout) throws IOException {
        switch (change) {
            case Change.Join(int member) -> join(servers, member, timeout);
            case Change.Move move -> move(servers, move, timeout);
            case Change.Remove(int member) -> remove(servers, member, timeout);
        }
    }

    private void join(Servers servers, int member, Duration timeout) throws IOException {
        Server server = servers.get(member);
        if (ring(servers).slots().isEmpty()) {
            call(servers.get(0), timeout, jedis -> jedis.clusterAddSlotsRange(0, Ring.SLOTS - 1));
            return;
        }
        String id = call(server, READ, Jedis::clusterMyId);
        for (var view : readViews(servers).entrySet()) {
            List<Node> known = view.getValue().find(member);
            if (view.getKey() != member && view.getValue().knowsSlots()) {
                Server other = servers.get(view.getKey());
                forget(
                        other,
                        known.stream().filter(node -> !node.id().equals(id)).toList(),
                        timeout);
                if (known.stream()
                        .noneMatch(
                                node -> node.id().equals(id) && node.address().equals(server.address()))) {
                    call(other, timeout, jedis -> jedis.clusterMeet(server.address(), PORT));
                }
            }
        }
    }

    private static void move(Servers servers, Change.Move move, Duration timeout) throws IOException {
        Server source = servers.get(move.from());
        String target = call(servers.get(move.to()), READ, Jedis::clusterMyId);
        if (isMoving(servers)) {
            return;
        }
        BitSet slots = ClusterNodes.parse(call(source, READ, Jedis::clusterNodes), "")
                .myself()
                .slots();
        var arguments = new ArrayList<>(List.of("MIGRATESLOTS", "SLOTSRANGE"));
        int left = move.slots();
        int first = slots.nextSetBit(0);
        while (first >= 0 && left > 0) {
            int end = Math.min(slots.nextClearBit(first), first + left);
            arguments.addAll(List.of(String.valueOf(first), String.valueOf(end - 1)));
            left -= end - first;
            first = slots.nextSetBit(end);
        }
        if (!slots.isEmpty()) {
            arguments.addAll(List.of("NODE", target));
            call(
                    source,
                    timeout,
                    jedis -> jedis.sendCommand(Protocol.Command.CLUSTER, arguments.toArray(String[]::new)));
        }
    }

    /** Valkey refuses the reset of a member that has keys. With its new ID, the member can join again at once. */
    private void remove(Servers servers, int member, Duration timeout) throws IOException {
        if (isMoving(servers) || ring(servers).slots().getOrDefault(member, 0) > 0) {
            throw new ActionRejectedException("SlotsMoving", "member " + member + " has slots, or may be getting some");
        }
        if (servers.ready().containsKey(member)) {
            call(servers.get(member), timeout, jedis -> jedis.clusterReset(ClusterResetType.HARD));
        }
        for (var view : readViews(servers).entrySet()) {
            if (view.getKey() != member) {
                forget(servers.get(view.getKey()), view.getValue().find(member), timeout);
            }
        }
    }

    private static void forget(Server server, List<Node> nodes, Duration timeout) throws IOException {
        for (Node node : nodes) {
            if (!node.slots().isEmpty()) {
                throw new ActionRejectedException(
                        "DataLost",
                        "member " + node.member() + " has lost the volume with its keys: restore its claim");
            }
            call(server, timeout, jedis -> jedis.clusterForget(node.id()));
        }
    }

    private static boolean isMoving(Servers servers) throws IOException {
        for (Server server : servers.ready().values()) {
            Object answer =
                    call(server, READ, jedis -> jedis.sendCommand(Protocol.Command.CLUSTER, "GETSLOTMIGRATIONS"));
            for (Object migration : (List<?>) SafeEncoder.encodeObject(answer)) {
                List<?> fields = (List<?>) migration;
                if (!ENDED.contains(String.valueOf(fields.get(fields.indexOf("state") + 1)))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public Optional<String> findAccount(Server server, String name) throws IOException {
        return call(server, READ, jedis -> Optional.ofNullable(jedis.aclGetUser(name)))
                .map(JedisValkey::describeAccess);
    }

    /** An account with other commands matches no wanted prefix, so the operator writes it again. */
    private static String describeAccess(AccessControlUser user) {
        String prefix = user.getKeys().replaceAll("^~|\\*$", "");
        boolean usual = Set.copyOf(List.of(user.getCommands().split(" "))).equals(Set.copyOf(COMMANDS));
        return usual ? prefix : prefix + " with other commands";
    }

    @Override
    public void putAccount(Server server, Login login, String keyPrefix, Duration timeout) throws IOException {
        var rules = new ArrayList<>(List.of("reset", "on", ">" + login.password(), "~" + keyPrefix + "*"));
        rules.addAll(COMMANDS);
        call(server, timeout, jedis -> jedis.aclSetUser(login.name(), rules.toArray(String[]::new)));
    }

    @Override
    public void deleteAccount(Server server, String name, Duration timeout) throws IOException {
        call(server, timeout, jedis -> jedis.aclDelUser(name));
    }

    private static <R> R call(Server server, Duration timeout, Function<Jedis, R> command) throws IOException {
        var config = DefaultJedisClientConfig.builder()
                .protocol(RedisProtocol.RESP2)
                .password(server.password())
                .timeoutMillis(Math.toIntExact(Math.max(1, timeout.toMillis())))
                .build();
        try (var jedis = new Jedis(new HostAndPort(server.address(), PORT), config)) {
            return command.apply(jedis);
        } catch (JedisException e) {
            throw new IOException(server + ": " + e.getMessage(), e);
        }
    }
}

package com.example.valkey;

import io.operatorlib.Operator;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Gives the upgrade test the operator for Valkey, of whichever release is on the class path. */
public final class ValkeyForUpgrade {
    private ValkeyForUpgrade() {}

    /** The operator, for a cluster of two members that share the slots already. */
    public static Operator operator() {
        return ValkeyOperator.operator(new TwoMembers());
    }

    /** The accounts end with the operator's process, as they do when Valkey restarts. */
    private static final class TwoMembers implements Valkey {
        private record Account(String address, String name) {}

        private final Map<Account, String> keyPrefixes = new ConcurrentHashMap<>();

        @Override
        public Ring ring(Servers servers) {
            return new Ring(Map.of(0, Ring.SLOTS / 2, 1, Ring.SLOTS / 2), Set.of(0, 1));
        }

        @Override
        public void change(Servers servers, Change change, Duration timeout) {
            throw new IllegalStateException("the ring needs no " + change);
        }

        @Override
        public Optional<String> findAccount(Server server, String name) {
            return Optional.ofNullable(keyPrefixes.get(new Account(server.address(), name)));
        }

        @Override
        public void putAccount(Server server, Login login, String keyPrefix, Duration timeout) {
            keyPrefixes.put(new Account(server.address(), login.name()), keyPrefix);
        }

        @Override
        public void deleteAccount(Server server, String name, Duration timeout) {
            keyPrefixes.remove(new Account(server.address(), name));
        }
    }
}

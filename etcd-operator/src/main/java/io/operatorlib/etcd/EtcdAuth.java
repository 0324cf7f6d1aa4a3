package io.operatorlib.etcd;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The users and roles of a cluster, from {@link Etcd#auth}. Calls block, and throw {@link EtcdException} when they fail. */
public interface EtcdAuth {
    /**
     * Reads the users and roles.
     *
     * @param users selects the users whose roles are read
     * @param roles selects the roles whose permissions are read
     */
    State read(Predicate<String> users, Predicate<String> roles);

    /** Makes one change. */
    void change(Change change, Duration atMost);

    /**
     * All users and roles.
     *
     * @param enabled whether etcd refuses clients without a user
     * @param users each with its roles; with none if it was not selected
     * @param roles each with its permissions; with none if it was not selected
     */
    record State(boolean enabled, Map<String, List<String>> users, Map<String, List<Permission>> roles) {
        public State {
            users = Collections.unmodifiableMap(new TreeMap<>(users));
            roles = Collections.unmodifiableMap(new TreeMap<>(roles));
        }
    }

    /**
     * A right on a range of keys. Keys are bytes, so both ends are in hexadecimal digits.
     *
     * @param end the first key after the range; {@code 00} if the range has no end, and empty for a single key
     */
    record Permission(String start, String end, boolean read, boolean write) {
        /** A right on all keys that begin with a text. */
        public static Permission ofPrefix(String prefix, boolean read, boolean write) {
            if (prefix.isEmpty()) {
                return new Permission("00", "00", read, write);
            }
            byte[] key = prefix.getBytes(StandardCharsets.UTF_8);
            String start = HexFormat.of().formatHex(key);
            key[key.length - 1]++; // UTF-8 has no byte 0xff
            return new Permission(start, HexFormat.of().formatHex(key), read, write);
        }

        /** Tells whether both are for the same keys. A role has one permission for each range. */
        public boolean hasRangeOf(Permission other) {
            return start.equals(other.start) && end.equals(other.end);
        }
    }

    /** One request that changes users or roles. Its text never contains a password. */
    sealed interface Change {}

    /** Creates a user without roles. */
    record AddUser(String user, String password) implements Change {
        @Override
        public String toString() {
            return "AddUser[user=" + user + "]";
        }
    }

    /** Replaces the password of a user, which ends its tokens. */
    record SetPassword(String user, String password) implements Change {
        @Override
        public String toString() {
            return "SetPassword[user=" + user + "]";
        }
    }

    /** Deletes a user. */
    record DeleteUser(String user) implements Change {}

    /** Creates a role without permissions. */
    record AddRole(String role) implements Change {}

    /** Deletes a role, and takes it from all users. */
    record DeleteRole(String role) implements Change {}

    /** Gives a user a role. */
    record GrantRole(String user, String role) implements Change {}

    /** Gives a role a permission, instead of the one that it has for the same range. */
    record Grant(String role, Permission permission) implements Change {}

    /** Takes a permission from a role. */
    record Revoke(String role, Permission permission) implements Change {}

    /** Turns authentication on or off. It needs the user {@code root} with the role {@code root}. */
    record Enable(boolean enabled) implements Change {}
}

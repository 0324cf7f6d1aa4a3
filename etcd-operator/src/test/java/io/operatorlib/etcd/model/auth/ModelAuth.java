package io.operatorlib.etcd.model.auth;

import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.internal.cluster.client.Logins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The users and roles of a cluster. {@code UsersOnRealEtcdIT} compares it with real etcd. */
public final class ModelAuth implements EtcdAuth {
    private static final String ROOT = "root";

    private final Map<String, String> passwords = new TreeMap<>();
    private final Map<String, Set<String>> users = new TreeMap<>();
    private final Map<String, List<Permission>> roles = new TreeMap<>();
    private boolean enabled;

    public boolean isEnabled() {
        return enabled;
    }

    /** The state of data that never had users, such as an early snapshot. */
    public void clear() {
        passwords.clear();
        users.clear();
        roles.clear();
        enabled = false;
    }

    public boolean accepts(String user, String password) {
        return password.equals(passwords.get(user));
    }

    /** Throws unless the first of the users that can log in has the role root. */
    public void requireRoot(Logins logins) {
        var fallback = logins.fallback();
        boolean known = accepts(logins.first().user(), logins.first().password());
        if (!known && fallback != null) {
            requireRoot(fallback);
        } else if (enabled && !(known && found(users, logins.first().user()).contains(ROOT))) {
            throw new EtcdException(EtcdException.Reason.AUTHENTICATION, EtcdException.AUTHENTICATION);
        }
    }

    @Override
    public State read(Predicate<String> someUsers, Predicate<String> someRoles) {
        var allUsers = new TreeMap<String, List<String>>();
        users.forEach((name, granted) -> allUsers.put(name, someUsers.test(name) ? List.copyOf(granted) : List.of()));
        var allRoles = new TreeMap<String, List<Permission>>();
        roles.forEach((name, granted) -> allRoles.put(name, someRoles.test(name) ? List.copyOf(granted) : List.of()));
        return new State(enabled, allUsers, allRoles);
    }

    @Override
    public void change(Change change, Duration atMost) {
        switch (change) {
            case AddUser add -> {
                require(users.putIfAbsent(add.user(), new TreeSet<>()) == null, change);
                passwords.put(add.user(), add.password());
            }
            case SetPassword set -> require(passwords.replace(set.user(), set.password()) != null, change);
            case DeleteUser delete -> {
                require(users.remove(delete.user()) != null, change);
                passwords.remove(delete.user());
            }
            case AddRole add -> require(roles.putIfAbsent(add.role(), new ArrayList<>()) == null, change);
            case DeleteRole delete -> {
                require(roles.remove(delete.role()) != null, change);
                users.values().forEach(granted -> granted.remove(delete.role()));
            }
            case GrantRole grant -> {
                require(grant.role().equals(ROOT) || roles.containsKey(grant.role()), change);
                found(users, grant.user()).add(grant.role());
            }
            case Grant grant -> {
                var granted = found(roles, grant.role());
                granted.removeIf(grant.permission()::hasRangeOf);
                granted.add(grant.permission());
                granted.sort(Comparator.comparing(Permission::start));
            }
            case Revoke revoke ->
                require(found(roles, revoke.role()).removeIf(revoke.permission()::hasRangeOf), change);
            case Enable enable -> {
                require(found(users, ROOT).contains(ROOT), change);
                enabled = enable.enabled();
            }
        }
    }

    private static <V> V found(Map<String, V> all, String name) {
        require(all.containsKey(name), name);
        return Objects.requireNonNull(all.get(name));
    }

    private static void require(boolean holds, Object what) {
        if (!holds) {
            throw new EtcdException(EtcdException.Reason.REFUSED, "etcd refuses " + what);
        }
    }
}

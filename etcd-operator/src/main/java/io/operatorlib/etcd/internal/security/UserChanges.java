package io.operatorlib.etcd.internal.security;

import io.operatorlib.etcd.EtcdAuth;
import io.operatorlib.etcd.EtcdAuth.Change;
import io.operatorlib.etcd.EtcdAuth.Permission;
import io.operatorlib.etcd.internal.cluster.secrets.OperatorUser;
import io.operatorlib.etcd.internal.cluster.secrets.Passwords;
import io.operatorlib.etcd.internal.cluster.spec.AuthSpec;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The changes that lead from the users in etcd to the declared ones. A pure function.
 *
 * <p><b>Flow.</b> The operator's user → {@code root} → removed users → declared users → authentication on or off.
 *
 * <p><b>Guarantees.</b> All state is in etcd, so the changes can stop after any of them. The role {@code etcd-operator:USER} has the
 * permissions of a user and marks it as declared: it is created first and deleted last. etcd does not return passwords, so an empty
 * role with a keyed hash in its name records the one that was set. Other users and roles are not touched. A user whose Secret cannot
 * be used keeps its password, and authentication is not turned on meanwhile.
 */
public final class UserChanges {
    private static final String RIGHTS = "etcd-operator:";
    private static final String PASSWORD = "etcd-operator-password:";
    private static final Set<String> RESERVED = Set.of(Passwords.ROOT, OperatorUser.NAME);

    private final EtcdAuth.State state;
    private final OperatorUser own;
    private final List<Change> changes = new ArrayList<>();

    private UserChanges(EtcdAuth.State state, OperatorUser own) {
        this.state = state;
        this.own = own;
    }

    /** Why the users of a spec cannot be carried out, with what to do; empty if they can. */
    public static Optional<String> problem(ClusterSpec spec, AuthSpec auth) {
        if (spec.userSecret() == null) {
            return Optional.of("spec.authentication needs spec.userSecret: name a Secret with the user root");
        }
        var names = new HashSet<String>();
        for (var user : auth.declared()) {
            if (RESERVED.contains(user.name())) {
                return Optional.of(
                        "spec.authentication.users has the reserved name " + user.name() + ": choose another");
            }
            if (!names.add(user.name())) {
                return Optional.of("spec.authentication.users has " + user.name() + " twice: join the two entries");
            }
        }
        return Optional.empty();
    }

    /** Reads what {@link #of} needs to know. */
    static EtcdAuth.State read(EtcdAuth etcd, @Nullable AuthSpec auth) {
        return auth == null
                ? etcd.read(_ -> false, _ -> false)
                : etcd.read(name -> RESERVED.contains(name) || declares(auth, name), role -> role.startsWith(RIGHTS));
    }

    private static boolean declares(AuthSpec auth, String name) {
        return auth.declared().stream().anyMatch(user -> user.name().equals(name));
    }

    /** The changes in their order, for a spec without a {@link #problem}. */
    public static List<Change> of(ClusterSpec spec, Passwords passwords, OperatorUser own, EtcdAuth.State state) {
        var auth = Objects.requireNonNull(spec.authentication());
        var all = new UserChanges(state, own);
        all.user(OperatorUser.NAME, own.password(), Passwords.ROOT);
        all.user(Passwords.ROOT, passwords.bySecret().get(Objects.requireNonNull(spec.userSecret())), Passwords.ROOT);
        state.roles().keySet().stream()
                .filter(role -> role.startsWith(RIGHTS))
                .map(role -> role.substring(RIGHTS.length()))
                .filter(name -> !RESERVED.contains(name) && !declares(auth, name))
                .forEach(all::remove);
        for (var user : auth.declared()) {
            // a user that etcd has created without a password can never get one, so it gets one that nobody knows
            String password = user.secret() == null
                    ? own.digest("unknown:" + user.name())
                    : passwords.bySecret().get(user.secret());
            all.rights(RIGHTS + user.name(), permissions(user));
            all.user(user.name(), password, RIGHTS + user.name());
        }
        if (auth.enabled() != state.enabled()
                && (!auth.enabled() || passwords.problems().isEmpty())) {
            all.changes.add(new EtcdAuth.Enable(auth.enabled()));
        }
        return List.copyOf(all.changes);
    }

    /** One permission for each prefix. */
    private static Collection<Permission> permissions(AuthSpec.User user) {
        var access = new TreeMap<String, AuthSpec.Access>();
        for (var permission : Objects.requireNonNullElse(user.permissions(), List.<AuthSpec.Permission>of())) {
            access.merge(
                    permission.prefix(),
                    permission.access(),
                    (one, other) -> one == other ? one : AuthSpec.Access.READ_WRITE);
        }
        return access.entrySet().stream()
                .map(entry -> Permission.ofPrefix(
                        entry.getKey(),
                        entry.getValue() != AuthSpec.Access.WRITE,
                        entry.getValue() != AuthSpec.Access.READ))
                .toList();
    }

    /** Grants come first, so that keys of an old and a new prefix stay accessible. */
    private void rights(String role, Collection<Permission> desired) {
        if (!state.roles().containsKey(role)) {
            changes.add(new EtcdAuth.AddRole(role));
        }
        var present = state.roles().getOrDefault(role, List.of());
        desired.stream()
                .filter(permission -> !present.contains(permission))
                .forEach(permission -> changes.add(new EtcdAuth.Grant(role, permission)));
        present.stream()
                .filter(permission -> desired.stream().noneMatch(permission::hasRangeOf))
                .forEach(permission -> changes.add(new EtcdAuth.Revoke(role, permission)));
    }

    /** @param password null if its Secret cannot be used */
    private void user(String name, @Nullable String password, String role) {
        boolean exists = state.users().containsKey(name);
        if (!exists && password == null) {
            return;
        }
        var roles = state.users().getOrDefault(name, List.of());
        if (!exists) {
            // the user cannot log in before it has its role: the operator would prefer its own user, and lack the right
            // to go on
            changes.add(new EtcdAuth.AddUser(name, own.digest("unknown:" + name)));
        }
        if (!roles.contains(role)) {
            changes.add(new EtcdAuth.GrantRole(name, role));
        }
        String record = PASSWORD + name + ":" + own.digest("password:" + name + ":" + password);
        if (password != null && !roles.contains(record)) {
            forgetPassword(name);
            changes.add(new EtcdAuth.SetPassword(name, password));
            changes.add(new EtcdAuth.AddRole(record));
            changes.add(new EtcdAuth.GrantRole(name, record));
        }
    }

    private void forgetPassword(String name) {
        state.roles().keySet().stream()
                .filter(role -> role.startsWith(PASSWORD + name + ":"))
                .forEach(role -> changes.add(new EtcdAuth.DeleteRole(role)));
    }

    private void remove(String name) {
        if (state.users().containsKey(name)) {
            changes.add(new EtcdAuth.DeleteUser(name));
        }
        forgetPassword(name);
        changes.add(new EtcdAuth.DeleteRole(RIGHTS + name));
    }

    /** The changes in words for a user, without passwords and their hashes. */
    public static String summary(List<Change> changes) {
        return changes.stream().map(UserChanges::text).distinct().collect(Collectors.joining(", "));
    }

    private static String text(Change change) {
        return switch (change) {
            case EtcdAuth.Enable(var enabled) -> "turning authentication " + (enabled ? "on" : "off");
            case EtcdAuth.AddUser add -> "adding " + add.user();
            case EtcdAuth.DeleteUser(var user) -> "deleting " + user;
            case EtcdAuth.SetPassword set -> "setting the password of " + set.user();
            case EtcdAuth.AddRole _, EtcdAuth.DeleteRole _, EtcdAuth.GrantRole _, EtcdAuth.Grant _, EtcdAuth.Revoke _ ->
                "updating roles";
        };
    }
}

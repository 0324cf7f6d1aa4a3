package io.operatorlib.etcd.internal.cluster.secrets;

import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.etcd.internal.cluster.spec.ClusterSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The passwords in the Secrets of the users that a spec declares, and in that of {@code root}.
 *
 * @param bySecret by the name of the Secret; without those that cannot be used
 * @param problems each with the name of a Secret
 */
public record Passwords(Map<String, String> bySecret, List<String> problems) {
    public static final String ROOT = "root";

    static final Passwords NONE = new Passwords(Map.of(), List.of());

    /** The limit of bcrypt, with which etcd hashes passwords. */
    private static final int LONGEST_BYTES = 72;

    public Passwords {
        bySecret = Map.copyOf(bySecret);
        problems = List.copyOf(problems);
    }

    /** The Secrets with passwords that the operator sets in etcd. */
    static List<String> named(ClusterSpec spec) {
        var auth = spec.authentication();
        return auth == null
                ? List.of()
                : Stream.concat(
                                Stream.ofNullable(spec.userSecret()),
                                auth.declared().stream().flatMap(user -> Stream.ofNullable(user.secret())))
                        .distinct()
                        .toList();
    }

    static Passwords read(ClusterSpec spec, Function<String, Optional<V1Secret>> secrets) {
        var passwords = new TreeMap<String, String>();
        var problems = new ArrayList<String>();
        for (String name : named(spec)) {
            var secret = secrets.apply(name);
            var data = secret.map(V1Secret::getData).orElse(Map.of());
            var problem =
                    secret.isEmpty() ? Optional.of("does not exist") : problem(data, name.equals(spec.userSecret()));
            problem.ifPresentOrElse(
                    text -> problems.add("the Secret " + name + " " + text),
                    () -> passwords.put(name, IssuedSecret.text(data, "password")));
        }
        return new Passwords(passwords, problems);
    }

    private static Optional<String> problem(Map<String, byte[]> data, boolean ofRoot) {
        String password = IssuedSecret.text(data, "password");
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (password.isBlank()) {
            return Optional.of("has no text in the key password");
        }
        if (bytes.length > LONGEST_BYTES || !Arrays.equals(bytes, data.get("password"))) {
            return Optional.of("needs at most " + LONGEST_BYTES + " bytes of UTF-8 in the key password");
        }
        return ofRoot && !IssuedSecret.text(data, "username").strip().equals(ROOT)
                ? Optional.of("needs root in the key username: etcd requires that user")
                : Optional.empty();
    }

    /** Never contains a password. */
    @Override
    public String toString() {
        return "Passwords[problems=" + problems + "]";
    }
}

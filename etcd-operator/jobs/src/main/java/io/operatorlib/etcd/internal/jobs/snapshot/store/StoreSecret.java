package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The credentials of a store: variables, and the keys of a Secret as files in the folder {@code STORE_SECRET_DIR}.
 *
 * <p>The author of the Secret need not be allowed to create pods. So only variables may name a file, and a value of the Secret
 * never does.
 */
record StoreSecret(Map<String, String> environment) {
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** The first of these keys that the Secret has, or else the first of these variables. */
    Optional<String> value(String... names) {
        return Stream.concat(Stream.of(names).map(this::key), Stream.of(names).map(this::variable))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The value of a key of the Secret, without the line break that editors and {@code echo} add. */
    Optional<String> key(String name) {
        return folder().filter(_ -> keys().contains(name))
                .map(folder -> read(folder.resolve(name)))
                .filter(value -> !value.isEmpty());
    }

    Optional<Path> folder() {
        return variable("STORE_SECRET_DIR").map(Path::of);
    }

    private List<String> keys() {
        return folder().map(folder -> folder.toFile().list()).stream()
                .flatMap(Stream::of)
                .filter(key -> !key.startsWith("..")) // the kubelet's own
                .sorted()
                .toList();
    }

    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new SnapshotException(Reason.WrongCredentials, "the file " + file + " cannot be read", e);
        }
    }

    /**
     * The error for credentials that are missing or incomplete.
     *
     * @param needed the keys that the Secret must have
     * @param otherwise what can be done without a Secret
     */
    SnapshotException missing(String store, String needed, String otherwise) {
        var keys = keys();
        String advice = variable("STORE_SECRET")
                .map(name -> keys.isEmpty()
                        ? "the Secret " + name + " does not exist in this namespace: create it, or correct store.secret"
                        : "the Secret " + name + " has the keys " + String.join(", ", keys) + ": it needs " + needed)
                .orElse("name a Secret in store.secret that has " + needed + "; or " + otherwise);
        return new SnapshotException(Reason.WrongCredentials, "there are no credentials for " + store + "; " + advice);
    }
}

package bench;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the driver tells an operator through its environment. */
final class Settings {
    private Settings() {}

    /** The namespaces to watch. */
    static List<String> namespaces() {
        return Stream.concat(Stream.of(System.getenv("POD_NAMESPACE")), find("OTHER_NAMESPACE").stream())
                .toList();
    }

    /** Empty for the library's own number. */
    static Optional<Integer> workers() {
        return find("WORKERS").map(Integer::valueOf);
    }

    static Optional<String> find(String variable) {
        return Optional.ofNullable(System.getenv(variable)).filter(value -> !value.isEmpty());
    }
}

package compatibility.gate;

import java.lang.reflect.Proxy;

/** Stands for an external system that cannot be reached. */
final class Unavailable {
    private Unavailable() {}

    static <T> T of(Class<T> system) {
        return system.cast(Proxy.newProxyInstance(system.getClassLoader(), new Class<?>[] {system}, (_, _, _) -> {
            throw new IllegalStateException("the gate has no " + system.getSimpleName());
        }));
    }
}

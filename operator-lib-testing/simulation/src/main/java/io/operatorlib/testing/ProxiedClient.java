package io.operatorlib.testing;

import com.google.common.base.Throwables;
import com.google.common.reflect.AbstractInvocationHandler;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The client that {@link SimPorts#proxy} returns. */
final class ProxiedClient extends AbstractInvocationHandler {
    /** In place of null, because checks take that for a call that has failed. */
    private enum Nothing {
        RETURNED
    }

    private final SimPorts ports;
    private final Object standIn;
    private final Set<String> reads;

    /** Carries a checked exception through the functions of {@link SimPorts}. */
    private static final class Carried extends UncheckedIOException {
        private static final long serialVersionUID = 1;

        private final Throwable original;

        Carried(Throwable original) {
            super(original.toString(), new IOException(original));
            this.original = original;
        }
    }

    private ProxiedClient(SimPorts ports, Object standIn, Set<String> reads) {
        this.ports = ports;
        this.standIn = standIn;
        this.reads = reads;
    }

    static <C> C create(SimPorts ports, Class<C> type, C standIn, Set<String> reads) {
        Set<String> methods =
                Stream.of(type.getMethods()).map(Method::getName).collect(Collectors.toCollection(TreeSet::new));
        if (!methods.containsAll(reads)) {
            throw new IllegalArgumentException("the reads " + new TreeSet<>(reads) + " must be methods of "
                    + type.getSimpleName() + ", which has " + methods);
        }
        return Reflection.newProxy(type, new ProxiedClient(ports, type.cast(standIn), reads));
    }

    @Override
    protected @Nullable Object handleInvocation(Object proxy, Method method, @Nullable Object[] arguments)
            throws Throwable {
        String name = Stream.concat(
                        Stream.of(method.getName()),
                        Stream.of(arguments)
                                .filter(argument -> !(argument instanceof Duration))
                                .map(String::valueOf))
                .collect(Collectors.joining(" "));
        Supplier<Object> body = () -> callStandIn(method, arguments);
        Supplier<RuntimeException> noReply = () -> {
            var lost = new IOException("no reply");
            return Stream.of(method.getExceptionTypes()).anyMatch(declared -> declared.isInstance(lost))
                    ? new Carried(lost)
                    : new UncheckedIOException(lost);
        };
        ports.noteArguments(method, Arrays.asList(arguments), !reads.contains(method.getName()));
        try {
            Object result = reads.contains(method.getName())
                    ? ports.call(name, body, noReply)
                    : ports.effect(name, body, noReply);
            return result instanceof Nothing ? null : result;
        } catch (Carried e) {
            throw e.original;
        }
    }

    private Object callStandIn(Method method, @Nullable Object[] arguments) {
        try {
            method.setAccessible(true); // the interface need not be public
            return Objects.requireNonNullElse(method.invoke(standIn, arguments), Nothing.RETURNED);
        } catch (InvocationTargetException e) {
            Throwable thrown = Objects.requireNonNull(e.getCause());
            Throwables.throwIfUnchecked(thrown);
            throw new Carried(thrown);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot call " + method, e);
        }
    }
}

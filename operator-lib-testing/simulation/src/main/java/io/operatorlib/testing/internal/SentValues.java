package io.operatorlib.testing.internal;

import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The texts in the arguments of the operator's calls through {@code SimPorts.proxy}, also those that a record hides from its {@code toString}. */
public final class SentValues {
    private record Call(Method method, boolean isWrite, Set<String> texts) {}

    private final List<Call> calls = new ArrayList<>();

    public void add(Method method, List<?> arguments, boolean isWrite) {
        var values = ExternalValue.listAll(
                "", "", arguments.stream().map(SentValues::decode).toList());
        calls.add(new Call(
                method, isWrite, values.stream().map(ExternalValue::text).collect(Collectors.toSet())));
    }

    private static Object decode(@Nullable Object argument) {
        if (argument instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        return argument instanceof char[] characters ? new String(characters) : argument == null ? "" : argument;
    }

    /** The number of calls so far. */
    public int size() {
        return calls.size();
    }

    /** Whether a call after that many had this text. */
    public boolean hasAfter(int skipped, String text) {
        return calls.stream().skip(skipped).anyMatch(call -> call.texts.contains(text));
    }

    /** The texts of the writes, apart from the operator's own logins. */
    public Set<String> listData() {
        return calls.stream()
                .filter(Call::isWrite)
                .flatMap(call -> call.texts.stream().filter(text -> !isLogin(call.method.getDeclaringClass(), text)))
                .collect(Collectors.toSet());
    }

    /** A login is in every call to a client. That tells nothing as long as only one of its methods was called. */
    private boolean isLogin(Class<?> client, String text) {
        List<Call> ofClient = calls.stream()
                .filter(call -> call.method.getDeclaringClass().equals(client))
                .toList();
        return ofClient.stream().allMatch(call -> call.texts.contains(text))
                && ofClient.stream().map(Call::method).distinct().count() > 1;
    }
}

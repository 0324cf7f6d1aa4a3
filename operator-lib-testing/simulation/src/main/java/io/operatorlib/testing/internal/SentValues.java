package io.operatorlib.testing.internal;

import com.google.common.collect.Sets;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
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
        var data = new HashSet<String>();
        var byClient = calls.stream().collect(Collectors.groupingBy(call -> call.method.getDeclaringClass()));
        for (List<Call> ofClient : byClient.values()) {
            Set<String> logins = findLogins(ofClient);
            ofClient.stream().filter(Call::isWrite).forEach(call -> data.addAll(Sets.difference(call.texts, logins)));
        }
        return data;
    }

    /** A login is in every call to a client. That tells nothing as long as only one of its methods was called. */
    private static Set<String> findLogins(List<Call> ofClient) {
        if (ofClient.stream().map(Call::method).distinct().count() == 1) {
            return Set.of();
        }
        var common = new HashSet<>(ofClient.get(0).texts);
        ofClient.forEach(call -> common.retainAll(call.texts));
        return common;
    }
}

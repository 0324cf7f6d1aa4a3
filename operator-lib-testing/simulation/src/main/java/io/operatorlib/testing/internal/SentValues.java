package io.operatorlib.testing.internal;

import com.google.common.collect.Sets;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The texts in the arguments of the operator's calls through {@code SimPorts.proxy}, also those that a record hides from its {@code toString}. */
public final class SentValues {
    private record Call(Method method, boolean isWrite, Set<String> texts) {}

    private final List<Call> calls = new ArrayList<>();

    public void add(Method method, List<?> arguments, boolean isWrite) {
        var values = ExternalValue.listAll("", "", arguments);
        calls.add(new Call(
                method, isWrite, values.stream().map(ExternalValue::text).collect(Collectors.toSet())));
    }

    /** The number of calls so far. */
    public int size() {
        return calls.size();
    }

    /** Whether a write after that many calls had this text, also within a longer one, such as a statement. */
    public boolean hasAfter(int skipped, String text) {
        return calls.stream()
                .skip(skipped)
                .filter(Call::isWrite)
                .flatMap(call -> call.texts.stream())
                .anyMatch(sent -> sent.contains(text));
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
        return Collections.unmodifiableSet(common);
    }
}

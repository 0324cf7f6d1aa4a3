package io.operatorlib.testing.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The texts in the arguments of the operator's calls through {@code SimPorts.proxy}, also those that a record hides from its {@code toString}. */
public final class SentValues {
    private final List<Set<String>> writes = new ArrayList<>();
    private final Set<String> all = new HashSet<>();

    public void add(List<?> arguments, boolean isWrite) {
        Set<String> texts = ExternalValue.listAll("", "", arguments).stream()
                .map(ExternalValue::text)
                .collect(Collectors.toSet());
        all.addAll(texts);
        if (isWrite) {
            writes.add(texts);
        }
    }

    /** Whether any call had this text. */
    public boolean has(String text) {
        return all.contains(text);
    }

    /** The texts that some writes had, and others had not. What is in every write is the operator's own address or login. */
    public Set<String> listData() {
        return writes.stream()
                .flatMap(Set::stream)
                .filter(text -> !writes.stream().allMatch(write -> write.contains(text)))
                .collect(Collectors.toSet());
    }
}

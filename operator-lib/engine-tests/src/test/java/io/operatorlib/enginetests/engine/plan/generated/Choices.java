package io.operatorlib.enginetests.engine.plan.generated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The random choices from which one desired object is built. They are remembered, and {@link #change} alters a few, so that
 * successive objects differ as after a user's edit.
 */
final class Choices {
    private final SplittableRandom random;
    private final boolean alternatives;
    private final Map<String, Integer> values = new HashMap<>();
    private final Map<String, List<Integer>> orders = new HashMap<>();
    private final Map<String, Runnable> edits = new TreeMap<>();

    /** @param alternatives whether to make the choices that a direct apply cannot take back */
    Choices(SplittableRandom random, boolean alternatives) {
        this.random = random;
        this.alternatives = alternatives;
    }

    /** One of the options. */
    String one(String name, String... options) {
        edits.put(
                name,
                () -> values.merge(name, 1 + random.nextInt(options.length - 1), (a, b) -> (a + b) % options.length));
        return options[values.computeIfAbsent(name, _ -> random.nextInt(options.length))];
    }

    /** A member with one of the values, or nothing. */
    String maybe(String name, String... options) {
        String value =
                one(name, Stream.concat(Stream.of(""), Stream.of(options)).toArray(String[]::new));
        return value.isEmpty() ? "" : "'" + name.substring(name.lastIndexOf(':') + 1) + "':" + value;
    }

    /** Like {@link #maybe}, for a member that leaves something behind when a direct apply changes it. */
    String alternative(String name, String... options) {
        return alternatives ? maybe(name, options) : "";
    }

    /** Some of the items, in some order. */
    String[] some(String name, String... items) {
        List<Integer> order = orders.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!edits.containsKey(name) && order.isEmpty()) {
            IntStream.range(0, random.nextInt(2 * items.length)).forEach(_ -> edit(order, items.length));
        }
        edits.put(name, () -> edit(order, items.length));
        return order.stream().map(index -> items[index]).toArray(String[]::new);
    }

    private void edit(List<Integer> order, int items) {
        Integer item = random.nextInt(items);
        boolean present = order.remove(/* element */ item);
        if (!present || random.nextBoolean()) {
            order.add(random.nextInt(order.size() + 1), item);
        }
    }

    /** A member that is a list of some of the items; an empty one is written or left out. */
    String list(String name, String... items) {
        return member(name, "[" + String.join(",", some(name, items)) + "]");
    }

    /** A member that is a map of some of the entries; an empty one is written or left out. */
    String map(String name, String... entries) {
        return member(name, object(some(name, entries)));
    }

    private String member(String name, String value) {
        boolean absent =
                value.length() == 2 && one("empty " + name, "absent", "written").equals("absent");
        return absent ? "" : "'" + name.substring(name.lastIndexOf(':') + 1) + "':" + value;
    }

    boolean alternatives() {
        return alternatives;
    }

    /** Alters a few choices, at most half of them. */
    void change() {
        var all = List.copyOf(edits.values());
        IntStream.rangeClosed(0, random.nextInt(all.size() / 2 + 1))
                .forEach(_ -> all.get(random.nextInt(all.size())).run());
    }

    /** An object of the members that are not empty. */
    static String object(String... members) {
        return Stream.of(members).filter(member -> !member.isEmpty()).collect(Collectors.joining(",", "{", "}"));
    }
}

package io.operatorlib.enginetests.engine.generated;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster of a program after all faults have ended.
 *
 * @param warnings the Warning Events of the whole run
 */
record EndState(List<Item> objects, List<Item> warnings) {
    boolean hasFailedPlan() {
        return objects.stream()
                .flatMap(item -> item.conditions("Reconciled").stream())
                .anyMatch(condition -> condition.at("status").equals("False"));
    }

    /** The objects, without what chance decides, such as pods, UIDs and passwords. */
    List<String> describe() {
        return describeWith(_ -> Set.of());
    }

    /**
     * The same, for a comparison with another run of two controllers. If both fail, {@code Reconciled} has the failure that came
     * first, and an Event has the other. So the reasons may differ if both runs have reported both.
     */
    List<String> describeBeside(EndState other) {
        return describeWith(item -> Sets.intersection(findFailures(item.path()), other.findFailures(item.path())));
    }

    private Set<String> findFailures(String path) {
        return objects.stream()
                .filter(item -> item.path().equals(path))
                .flatMap(item -> Stream.concat(
                        item.conditions("Reconciled").stream(),
                        warnings.stream()
                                .filter(event -> event.at("involvedObject.uid").equals(item.uid()))))
                .map(report -> report.at("reason"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private List<String> describeWith(Function<Item, Set<String>> equalFailures) {
        return objects.stream()
                .filter(item -> !item.is("pods"))
                .map(item -> describeObject(item, equalFailures.apply(item)))
                .toList();
    }

    private static String describeObject(Item item, Set<String> equalFailures) {
        var conditions = item.conditions("").stream()
                .map(each -> describeCondition(each, equalFailures))
                .sorted()
                .toList();
        return String.join(
                " ",
                item.path(),
                item.at("metadata.labels").replace(item.uid(), "its UID"),
                item.at(item.is("jobs") ? "spec.template.spec" : "spec"),
                item.is("secrets") ? "" : item.at("data"),
                conditions.toString());
    }

    private static String describeCondition(Item condition, Set<String> equalFailures) {
        String value = condition.at("type") + "=" + condition.at("status");
        String reason = condition.at("reason");
        return value + " "
                + (value.equals("Reconciled=False") && equalFailures.contains(reason) ? equalFailures : reason);
    }
}

package io.operatorlib.enginetests.programs;

import io.operatorlib.enginetests.programs.Program.Feature;
import io.operatorlib.enginetests.programs.Program.Option;
import io.operatorlib.enginetests.programs.Program.Part;
import io.operatorlib.enginetests.programs.Program.Trait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a program promises for the resource of one site. It knows the program, the user's moves and the objects of the
 * cluster, and no class, annotation or message of the library.
 *
 * <p><b>Flow.</b> {@link #check} holds at all times. After each move, {@link #pending} must become empty. Then {@link
 * #confirm} notes what must not be lost or repeated from then on.
 */
final class Model {
    /** A broken rule. Shrinking preserves the rule, and not the detail. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1;
        final String rule;

        Violation(String rule, String detail) {
            super(rule + ": " + detail, null, false, false);
            this.rule = rule;
        }
    }

    private record Once(String input, int runs) {}

    String site;
    boolean secretsLost;
    private final Situation now;
    private final Map<String, Part> parts;
    // all by the name of a part
    private final Map<String, String> passwords = new HashMap<>();
    private final Map<String, String> claims = new HashMap<>();
    private final Map<String, String> children = new HashMap<>();
    private final Map<String, Once> done = new HashMap<>();
    private final Map<String, Integer> runsBeforeCleanup = new TreeMap<>();
    /** The parts whose Secret has gone with its owner, while its claim stays. No other password may take its place. */
    private final Set<String> collected = new HashSet<>();

    private boolean replacedUnseen;
    private List<Item> cluster = List.of();

    Model(Situation now, String site) {
        this.now = now;
        this.site = site;
        this.parts = now.parts();
    }

    Optional<Item> resource() {
        return find("", "apps").findFirst();
    }

    private Stream<Item> find(String part, String plural) {
        return cluster.stream()
                .filter(item -> item.is(plural)
                        && item.site().equals(site)
                        && item.part().equals(part));
    }

    private String value(String part, String plural, String path) {
        return find(part, plural)
                .filter(item -> !item.deleting())
                .map(item -> item.at(path))
                .collect(Collectors.joining(","));
    }

    private boolean wanted(Part part) {
        return now.controllers().contains(part.controller()) && (now.spec.extras() || !part.is(Option.OPTIONAL));
    }

    private static String plural(Part part) {
        return switch (part.feature()) {
            case MAP, RENAMED, KEPT, CREATED, ROUTED, REMOTE -> "configmaps";
            case DATABASE -> "statefulsets";
            case SERVER -> "deployments";
            case MIGRATION, IMPORT -> "jobs";
            case BINDING -> "clusterrolebindings";
            case CLAIM, PASSWORD, BACKUP, REGISTRATION, LAST_BACKUP -> "";
        };
    }

    /** What stays the same as long as a part is wanted; empty if nothing has to. */
    private String identity(String name, Part part) {
        String uids = value(name, plural(part), "metadata.uid");
        return switch (part.feature()) {
            case RENAMED -> uids.isEmpty() ? "" : "one of its versions";
            case DATABASE, MIGRATION, IMPORT -> "";
            default -> uids;
        };
    }

    /** What a part runs once for. */
    private String input(Part part) {
        return switch (part.feature()) {
            case BACKUP -> wanted(part) ? "backup:" + now.spec.version() : "";
            case MIGRATION -> "migrate:" + now.release;
            case IMPORT -> "import";
            case REGISTRATION -> "register";
            default -> "";
        };
    }

    private int runs(String name, Part part) {
        return (int) now.inputs(site, name).stream()
                .filter(input -> input.startsWith(input(part)))
                .count();
    }

    /** Takes the present objects, among which the resource was read first. */
    void check(List<Item> objects) {
        cluster = objects;
        boolean alive = resource().filter(resource -> !resource.deleting()).isPresent();
        parts.forEach((name, part) -> {
            if (!alive || !wanted(part)) {
                children.remove(name);
            }
            require(
                    identity(name, part).equals(children.getOrDefault(name, identity(name, part))),
                    "a wanted child is lost",
                    name);
            checkData(name, part, alive);
            Once once = done.computeIfPresent(
                    name, (any, was) -> alive && was.input().equals(input(part)) ? was : null);
            require(once == null || once.runs() == runs(name, part), "what runs once has run again", name);
            require(!alive || !wanted(part) || !reports(name) || has(name, part), "reported as done, and is not", name);
        });
        if (resource().isEmpty()) {
            runsBeforeCleanup.forEach((name, before) -> require(
                    parts.get(name).feature() == Feature.BINDING
                            ? find(name, "clusterrolebindings").findAny().isEmpty()
                            : now.inputs(site, name).stream().skip(before).anyMatch(input -> !input.equals("register")),
                    "released without its cleanup",
                    name));
            runsBeforeCleanup.clear();
        }
    }

    private void checkData(String name, Part part, boolean alive) {
        // the claims of a StatefulSet outlive the resource
        if (!alive && part.feature() == Feature.CLAIM) {
            claims.remove(name);
            return;
        }
        require(stays(claims, name, value(name, "persistentvolumeclaims", "metadata.uid")), "a claim is lost", name);
        if (!alive && !now.program.is(Trait.RETAINED_SECRETS)) {
            if (!claims.containsKey(name)) {
                passwords.remove(name);
                return;
            }
            collected.add(name);
        }
        boolean excused = lacksPassword(name) && (secretsLost || collected.contains(name));
        require(
                excused || stays(passwords, name, value(name, "secrets", "data.password")),
                "a generated value is lost",
                name);
    }

    private boolean lacksPassword(String name) {
        return passwords.containsKey(name)
                && value(name, "secrets", "data.password").isEmpty();
    }

    private static boolean stays(Map<String, String> known, String name, String value) {
        return value.isEmpty() ? !known.containsKey(name) : value.equals(known.computeIfAbsent(name, any -> value));
    }

    private void require(boolean holds, String rule, String name) {
        if (!holds) {
            throw violation(rule + " (" + parts.get(name).feature() + ")");
        }
    }

    Violation violation(String rule) {
        return new Violation(
                rule,
                site + " has "
                        + resource().stream()
                                .flatMap(resource -> resource.conditions("").stream())
                                .map(it -> it.at("type") + "=" + it.at("status") + " " + it.at("reason") + " "
                                        + it.at("message"))
                                .toList());
    }

    /** Tells whether the present process has reported a condition as true. */
    private boolean reports(String type) {
        return resource().stream()
                .flatMap(resource -> resource.conditions(type).stream())
                .anyMatch(
                        it -> it.at("status").equals("True") && it.at("message").equals("start " + now.starts));
    }

    private List<String> reconciled() {
        return resource().stream()
                .flatMap(resource -> resource.conditions("Reconciled").stream())
                .map(condition -> condition.at("status"))
                .distinct()
                .toList();
    }

    boolean succeeds() {
        return reconciled().equals(List.of("True"))
                && now.controllers().stream().allMatch(number -> reports("Controller" + number));
    }

    /** Tells whether the cluster has what a part says. */
    private boolean has(String name, Part part) {
        String version = String.valueOf(now.spec.version());
        String images = value(name, "pods", "spec.containers.image");
        return switch (part.feature()) {
            case MAP, RENAMED, CREATED, ROUTED, REMOTE ->
                find(name, "configmaps").anyMatch(map -> map.at("data.version").equals(version));
            case KEPT, BINDING -> !identity(name, part).isEmpty();
            case CLAIM -> claims.containsKey(name);
            case PASSWORD ->
                passwords.containsKey(name)
                        && (now.release == 1
                                || value(name, "secrets", "metadata.labels.backup")
                                        .equals("yes"));
            case DATABASE ->
                passwords.containsKey(name)
                        && images.equals("database:" + now.release)
                        && find(name, "persistentvolumeclaims").allMatch(this::fitsOrIsReported);
            case SERVER -> images.equals("server:" + version);
            case MIGRATION, IMPORT, BACKUP, REGISTRATION -> runs(name, part) > 0;
            case LAST_BACKUP -> value("", "apps", "metadata.finalizers").contains(name);
        };
    }

    /** No claim has a storage class, so none can grow. A condition must name one that is too small. */
    private boolean fitsOrIsReported(Item claim) {
        return Integer.parseInt(claim.at("spec.resources.requests.storage").replace("Gi", "")) >= now.spec.version()
                || resource().orElseThrow().conditions("").stream()
                        .anyMatch(it -> it.at("status").equals("False")
                                && it.at("message").contains(claim.at("metadata.name")));
    }

    private boolean takesTime(Part part) {
        return switch (part.feature()) {
            case DATABASE, SERVER, IMPORT, BACKUP, REGISTRATION -> true;
            case MIGRATION -> now.release > 1;
            default -> false;
        };
    }

    /** What still has to happen while the operator runs. */
    Optional<Violation> pending() {
        if (resource().isEmpty()) {
            return Optional.empty();
        }
        boolean faults = now.hasFaults() || secretsLost;
        boolean stopped = reconciled().contains("False");
        if (resource().orElseThrow().deleting()) {
            boolean waits = !now.spec.open() && parts.values().stream().anyMatch(part -> part.is(Option.WHEN_OPEN));
            return waits || (faults && stopped) ? Optional.empty() : Optional.of(violation("a deletion hangs"));
        }
        if (stopped && (faults || parts.keySet().stream().anyMatch(this::needsUser))) {
            return Optional.empty();
        }
        return (succeeds() ? difference() : Optional.of("no progress")).map(this::violation);
    }

    /** The only reasons, besides injected faults, for which a resource may stay at {@code Reconciled=False}. */
    private boolean needsUser(String name) {
        Part part = parts.get(name);
        // without names, a child may be that of any controller
        List<Integer> authors = now.program.is(Trait.NAMED) ? List.of(part.controller()) : now.controllers();
        if (isLeftOver(name, part)
                && authors.stream().anyMatch(number -> !waiting(number).isEmpty())) {
            return true; // what waits may be its replacement
        }
        if (part.feature() == Feature.BACKUP
                && !wanted(part)
                && runs(name, part) > 0
                && !waiting(part.controller()).isEmpty()) {
            return true; // what waits may need the value that is to be forgotten
        }
        return wanted(part)
                && switch (part.feature()) {
                    case DATABASE -> lacksPassword(name);

                    case BINDING ->
                        cluster.stream()
                                .anyMatch(item ->
                                        item.part().equals(name) && !item.site().equals(site));
                    case CREATED -> isOrphan(name);
                    default -> false;
                };
    }

    /** {@code create} is for an object that must not exist yet, so it adopts none that a restore has left without an owner. */
    private boolean isOrphan(String name) {
        return find(name, "configmaps")
                .anyMatch(map -> map.at("metadata.ownerReferences.uid").isEmpty());
    }

    /** The wanted parts of a controller that cannot be done with the present spec. */
    private List<String> waiting(int controller) {
        var names = new ArrayList<String>();
        parts.forEach((name, part) -> {
            boolean waits =
                    (part.is(Option.WHEN_OPEN) && !now.spec.open()) || (part.is(Option.WHEN_READY) && !names.isEmpty());
            if (waits && wanted(part) && part.controller() == controller) {
                names.add(name);
            }
        });
        return names;
    }

    private Optional<String> difference() {
        for (String name : parts.keySet()) {
            Part part = parts.get(name);
            boolean missing = !has(name, part) || lacksPassword(name) || (takesTime(part) && !reports(name));
            boolean planned = wanted(part) && !(part.feature() == Feature.ROUTED && now.forbidding);
            if (missing && planned && !waiting(part.controller()).contains(name)) {
                return Optional.of("Reconciled=True, and a part is missing (" + part.feature() + ")");
            }
            if (isLeftOver(name, part)) {
                return Optional.of("Reconciled=True, and a child is left over (" + part.feature() + ")");
            }
        }
        return Optional.empty();
    }

    private boolean isLeftOver(String name, Part part) {
        boolean removed = switch (part.feature()) {
            case CREATED -> !isOrphan(name);
            case BINDING -> false;
            default -> now.program.is(Trait.PRUNES);
        };
        return removed
                && find(name, plural(part))
                        .anyMatch(child -> !wanted(part)
                                || (part.feature() == Feature.RENAMED
                                        && !child.path().endsWith("-" + now.spec.version())));
    }

    /** Called when nothing is pending. */
    void confirm() {
        if (!succeeds() || resource().orElseThrow().deleting()) {
            return;
        }
        replacedUnseen &= now.refusingMetadata;
        parts.forEach((name, part) -> {
            if (wanted(part) && !identity(name, part).isEmpty()) {
                children.put(name, identity(name, part));
            }
            if (wanted(part) && reports(name) && !input(part).isEmpty()) {
                done.put(name, new Once(input(part), runs(name, part)));
            }
        });
    }

    void onReplace() {
        replacedUnseen = true;
    }

    void onDelete() {
        parts.keySet().stream()
                .filter(value("", "apps", "metadata.finalizers")::contains)
                .forEach(name ->
                        runsBeforeCleanup.put(name, now.inputs(site, name).size()));
    }

    /** Gives the objects their new UIDs. */
    void onRestore(Map<String, String> uids) {
        claims.replaceAll((name, uid) -> uids.getOrDefault(uid, uid));
        children.replaceAll((name, uid) -> uids.getOrDefault(uid, uid));
        children.values().removeIf(String::isEmpty);
        if (replacedUnseen) {
            // the replace has erased the metadata, and the restore the status
            done.clear();
        }
    }
}

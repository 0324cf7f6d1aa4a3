package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Part;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a program promises for the resource of one site. It knows the program, the user's moves and the objects of the
 * cluster, and no class of the library.
 *
 * <p><b>Flow.</b> {@link #check} holds at all times. After each move, {@link #pending} must become empty. Then {@link
 * #confirm} notes what must not be lost or repeated from then on. {@link Cleanups}, {@link Volumes} and {@link Rotations} have the
 * rules for their subjects. {@link StepOrder} finds a step that runs too early, and {@link Forecast} a step
 * that waits needlessly.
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

    final Site site;
    final Volumes volumes;
    final Rotations rotations;
    boolean secretsLost;
    /** Whether the user has just applied an export with records under the same name. */
    boolean mayAsk;
    /** The parts whose Secret an export may have left behind, while it has brought the record of that Secret. */
    final Set<String> secretsLeftBehind = new HashSet<>();

    private final Cleanups cleanups;
    private final StepOrder order;
    private final Situation now;
    private final Map<String, Part> parts;
    // all by the name of a part
    private final Map<String, String> passwords = new HashMap<>();
    private final Map<String, String> claims = new HashMap<>();
    private final Map<String, String> children = new HashMap<>();
    private final Map<String, Once> done = new HashMap<>();
    /** The parts whose Secret has gone with its owner, while its claim stays. No other password may take its place. */
    private final Set<String> collected = new HashSet<>();

    private boolean replacedUnseen;

    Model(Situation now, String siteName) {
        this.now = now;
        this.site = new Site(now, siteName);
        this.cleanups = new Cleanups(now, site);
        this.volumes = new Volumes(now, site);
        this.rotations = new Rotations(now, site);
        this.order = new StepOrder(now, site, volumes);
        this.parts = now.parts();
    }

    private static String plural(Part part) {
        return switch (part.feature()) {
            case MAP, RENAMED, KEPT, CREATED, ROUTED, REMOTE -> "configmaps";
            case DATABASE, LOADED, INITIALIZED -> "statefulsets";
            case SERVER, ACCOUNT -> "deployments";
            case MIGRATION, IMPORT, FILLED, COPIED -> "jobs";
            case BINDING -> "clusterrolebindings";
            case CLAIM, PASSWORD, ROTATED, BACKUP, REGISTRATION, LAST_BACKUP -> "";
        };
    }

    /** What stays the same as long as a part is wanted; empty if nothing has to. */
    private String identity(String name, Part part) {
        String uids = site.value(name, plural(part), "metadata.uid");
        return switch (part.feature()) {
            case RENAMED -> uids.isEmpty() ? "" : "one of its versions";
            case DATABASE, MIGRATION, IMPORT, FILLED, COPIED -> "";
            default -> uids;
        };
    }

    /** What a part runs once for. */
    private String input(Part part) {
        return switch (part.feature()) {
            case BACKUP -> now.wants(part) ? "backup:" + now.spec.version() : "";
            case MIGRATION -> "migrate:" + now.release;
            case IMPORT -> "import";
            case FILLED -> "fill";
            case REGISTRATION, ACCOUNT -> "register";
            default -> "";
        };
    }

    private int runs(String name, Part part) {
        return (int) site.inputs(name).stream()
                .filter(input -> input.startsWith(input(part)))
                .count();
    }

    /** Takes the present objects, among which the resource was read first. */
    void check(List<Item> objects) {
        site.update(objects);
        secretsLeftBehind.removeIf(
                name -> !site.isAlive() || site.find(name, "secrets").findAny().isPresent());
        volumes.check();
        rotations.check();
        boolean alive = site.isAlive();
        parts.forEach((name, part) -> {
            if (!alive || !now.wants(part)) {
                children.remove(name);
            }
            site.require(
                    identity(name, part).equals(children.getOrDefault(name, identity(name, part))),
                    "a wanted child is lost",
                    name);
            checkData(name, part, alive);
            if (plural(part).equals("jobs") && site.mayBePruned(part)) {
                done.remove(name);
            }
            Once once =
                    done.computeIfPresent(name, (_, was) -> alive && was.input().equals(input(part)) ? was : null);
            site.require(once == null || once.runs() == runs(name, part), "what runs once has run again", name);
            site.require(
                    !alive || !now.wants(part) || !site.reports(name) || has(name, part),
                    "reported as done, and is not",
                    name);
        });
        cleanups.check();
        if (now.simulated) {
            order.check();
        }
        if (!mayAsk && !site.choices().isEmpty()) {
            throw site.violation("a needless question");
        }
    }

    private void checkData(String name, Part part, boolean alive) {
        if (part.feature().fillsClaim() || part.feature() == Feature.ROTATED) {
            return; // their claims and passwords change by design: see Volumes and Rotations
        }
        // the claims of a StatefulSet outlive the resource
        if (part.feature() == Feature.CLAIM && (!alive || (now.program.prunesClaims() && site.mayBePruned(part)))) {
            claims.remove(name);
            return;
        }
        site.require(
                stays(claims, name, site.value(name, "persistentvolumeclaims", "metadata.uid")),
                "a claim is lost",
                name);
        if (!alive && !now.program.retainsSecretOf(part.feature())) {
            if (!claims.containsKey(name)) {
                passwords.remove(name);
                return;
            }
            collected.add(name);
        }
        boolean excused = lacksPassword(name) && (secretsLost || collected.contains(name));
        site.require(
                excused || stays(passwords, name, site.value(name, "secrets", "data.password")),
                "a generated value is lost",
                name);
    }

    private boolean lacksPassword(String name) {
        return passwords.containsKey(name)
                && site.value(name, "secrets", "data.password").isEmpty();
    }

    private static boolean stays(Map<String, String> known, String name, String value) {
        return value.isEmpty() ? !known.containsKey(name) : value.equals(known.computeIfAbsent(name, _ -> value));
    }

    /** Tells whether the cluster has what a part says. */
    private boolean has(String name, Part part) {
        String version = String.valueOf(now.spec.version());
        String images = site.value(name, "pods", "spec.containers.image");
        return switch (part.feature()) {
            case MAP, RENAMED, CREATED, ROUTED, REMOTE ->
                site.find(name, "configmaps")
                        .anyMatch(map -> map.at("data.version").equals(version));
            case KEPT, BINDING -> !identity(name, part).isEmpty();
            case CLAIM ->
                !site.value(name, "persistentvolumeclaims", "metadata.uid").isEmpty();
            case ROTATED -> rotations.isCurrent(name);
            case FILLED, COPIED -> volumes.isFilled(name, part);
            case LOADED, INITIALIZED ->
                volumes.isFilled(name, part) && !identity(name, part).isEmpty();
            case ACCOUNT -> runs(name, part) > 0 && images.equals("server:" + version);
            case PASSWORD ->
                passwords.containsKey(name)
                        && (now.release == 1
                                || site.value(name, "secrets", "metadata.labels.backup")
                                        .equals("yes"));
            case DATABASE ->
                passwords.containsKey(name)
                        && images.equals("database:" + now.release)
                        && site.find(name, "persistentvolumeclaims").allMatch(this::fitsOrIsReported);
            case SERVER -> images.equals("server:" + version);
            case MIGRATION, IMPORT, BACKUP, REGISTRATION -> runs(name, part) > 0;
            case LAST_BACKUP -> site.hasFinalizer(name);
        };
    }

    /** No claim has a storage class, so none can grow. A condition must name one that is too small, while its pods are available. */
    private boolean fitsOrIsReported(Item claim) {
        return Integer.parseInt(claim.at("spec.resources.requests.storage").replace("Gi", "")) >= now.spec.version()
                || site.hasFailedPod(claim.part())
                || site.resource().orElseThrow().conditions("").stream()
                        .anyMatch(it -> it.at("status").equals("False")
                                && it.at("message").contains(claim.at("metadata.name")));
    }

    private boolean takesTime(Part part) {
        return switch (part.feature()) {
            case DATABASE, SERVER, IMPORT, BACKUP, REGISTRATION, FILLED, COPIED, ACCOUNT, LOADED, INITIALIZED -> true;
            case MIGRATION -> now.release > 1;
            default -> false;
        };
    }

    /** What still has to happen while the operator runs. */
    Optional<Violation> pending() {
        if (site.resource().isEmpty()) {
            return Optional.empty();
        }
        boolean faults = now.hasFaults() || secretsLost;
        boolean stopped = site.reconciled().contains("False");
        if (site.resource().orElseThrow().deleting()) {
            return cleanups.mayWait() || (faults && stopped)
                    ? Optional.empty()
                    : Optional.of(site.violation("a deletion hangs"));
        }
        return new Forecast(now, this).findDifference().map(site::violation);
    }

    /** {@code create} is for an object that must not exist yet, so it adopts none that a restore has left without an owner. */
    boolean isOrphan(String name) {
        return site.find(name, "configmaps")
                .anyMatch(map -> map.at("metadata.ownerReferences.uid").isEmpty());
    }

    /** Tells whether the plan has a part whose result the cluster or the status lacks. */
    boolean isMissing(String name, Part part) {
        return isMissing(name, part, true);
    }

    boolean isMissing(String name, Part part, boolean mustReport) {
        boolean planned = now.wants(part) && !(part.feature() == Feature.ROUTED && now.forbidding);
        boolean unreported = mustReport && takesTime(part) && !site.reports(name) && !site.hasFailedPod(name);
        return planned && (!has(name, part) || lacksPassword(name) || unreported);
    }

    boolean isLeftOver(String name, Part part) {
        if (now.program.prunesClaims()
                && !plural(part).equals("statefulsets")
                && site.find(name, "persistentvolumeclaims").anyMatch(claim -> site.isObsolete(claim, part))) {
            return true;
        }
        boolean removed = switch (part.feature()) {
            case CREATED -> !isOrphan(name);
            case BINDING -> false;
            default -> now.program.is(Trait.PRUNES);
        };
        Stream<Item> jobs = part.feature() == Feature.LOADED ? site.find(name, "jobs") : Stream.empty();
        return removed
                && Stream.concat(site.find(name, plural(part)), jobs).anyMatch(child -> site.isObsolete(child, part));
    }

    /** Called when nothing is pending. */
    void confirm() {
        if (!site.succeeds() || site.resource().orElseThrow().deleting()) {
            return;
        }
        rotations.confirm();
        replacedUnseen &= now.refusingMetadata;
        parts.forEach((name, part) -> {
            if (now.wants(part) && !identity(name, part).isEmpty()) {
                children.put(name, identity(name, part));
            }
            if (now.wants(part) && site.reports(name) && !input(part).isEmpty()) {
                done.put(name, new Once(input(part), runs(name, part)));
            }
        });
    }

    void onReplace() {
        replacedUnseen = true;
    }

    void onDelete(String finalizers, List<Run> runsBefore) {
        cleanups.onDelete(finalizers, runsBefore);
    }

    void onVolumeLost(Item claim) {
        claims.remove(claim.part());
        done.remove(claim.part());
        volumes.onVolumeLost(claim.part());
        order.onVolumeLost(claim);
    }

    /** The user has deleted the password of a part on purpose. */
    void onPasswordRetired(String name) {
        passwords.remove(name);
    }

    /** Tells whether an export certainly carries the record of a Job or of an action. */
    boolean hasRecords() {
        return !replacedUnseen && done.keySet().stream().anyMatch(name -> !now.marksClaimOf(name));
    }

    /** Gives the objects their new UIDs. Those that the backup lacks get an empty one. */
    void onRestore(Map<String, String> uids) {
        volumes.onRestore(uids);
        claims.replaceAll((_, uid) -> uids.getOrDefault(uid, uid));
        children.replaceAll((_, uid) -> uids.getOrDefault(uid, uid));
        children.keySet()
                .removeIf(name -> site.find(name, plural(parts.get(name)))
                        .allMatch(child -> uids.get(child.uid()).isEmpty()));
        if (replacedUnseen) {
            // the replace has erased the metadata, and the restore the status
            done.clear();
        }
    }
}

package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.enginetests.crd.generated.Field.Form;
import io.operatorlib.enginetests.crd.generated.Sequence.Move;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The API of one release, as plain data.
 *
 * @param versions the oldest one first
 * @param dropped the fields that the team has given up for good
 * @param oldestRevision the oldest one from which users may upgrade directly
 */
record Release(
        int revision,
        List<Version> versions,
        int hubNumber,
        List<String> shortNames,
        List<Field> dropped,
        int oldestRevision,
        int acceptedNarrowing) {
    /** The kind's singular, which is therefore not free as a short name. */
    static final String SINGULAR = "app";

    /** An old version that is being retired, the hub, and its successor. */
    private static final int MOST_VERSIONS = 3;

    static final Release FIRST = new Release(
            1, List.of(new Version(1, Map.of(), Stage.SERVED, 0).add(Field.MESSAGE)), 1, List.of(), List.of(), 1, 0);

    enum Stage {
        /** Not served before its promotion. */
        PREPARED,
        SERVED,
        DEPRECATED,
        UNSERVED,
        REMOVED;

        Stage next() {
            return switch (this) {
                case PREPARED -> SERVED;
                case SERVED -> DEPRECATED;
                case DEPRECATED -> UNSERVED;
                case UNSERVED, REMOVED -> REMOVED;
            };
        }
    }

    /** @param rules how often its validation was narrowed */
    record Version(int number, Map<Field, Form> fields, Stage stage, int rules) {
        Version {
            fields = new TreeMap<>(fields);
        }

        String name() {
            return "v" + number;
        }

        boolean isServed() {
            return stage == Stage.SERVED || stage == Stage.DEPRECATED;
        }

        /** Tells whether a release with this version works while a later CRD serves the version. */
        boolean isSupported() {
            return isServed() || stage == Stage.PREPARED;
        }

        private Version at(Stage next) {
            return new Version(number, fields, next, rules);
        }

        boolean has(Field field) {
            return fields.containsKey(field);
        }

        boolean hasDefault(Field field) {
            return !fields.getOrDefault(field, new Form("", "")).preset().isEmpty();
        }

        /** Empty if this version lacks the field. */
        String nameOf(Field field) {
            return fields.getOrDefault(field, new Form("", "")).name();
        }

        /** Tells whether this version has all fields of the other one, under the same names. */
        private boolean covers(Version other) {
            return other.fields.keySet().stream()
                    .allMatch(field -> nameOf(field).equals(other.nameOf(field)));
        }

        Version keep(Predicate<Field> which) {
            return change(all -> all.keySet().removeIf(which.negate()));
        }

        private Version add(Field field) {
            return change(all -> all.putIfAbsent(field, new Form(field.id(), "")));
        }

        private Version change(Consumer<Map<Field, Form>> edit) {
            var changed = new TreeMap<>(fields);
            edit.accept(changed);
            return new Version(number, changed, stage, rules);
        }
    }

    Version hub() {
        return version(hubNumber);
    }

    /** A version that this release lacks counts as removed, and has no fields. */
    Version version(int number) {
        return versions.stream()
                .filter(version -> version.number() == number)
                .findFirst()
                .orElse(new Version(number, Map.of(), Stage.REMOVED, 0));
    }

    List<Version> spokes() {
        return versions.stream()
                .filter(version -> version.number() != hubNumber)
                .toList();
    }

    boolean has(Field field) {
        return versions.stream().anyMatch(version -> version.has(field));
    }

    /** The draft of the next release. */
    Release next() {
        return new Release(revision + 1, versions, hubNumber, shortNames, dropped, oldestRevision, acceptedNarrowing);
    }

    Release upgradesFrom(int oldest) {
        return new Release(revision, versions, hubNumber, shortNames, dropped, oldest, acceptedNarrowing);
    }

    Release acceptNarrowing(int number) {
        return new Release(revision, versions, hubNumber, shortNames, dropped, oldestRevision, number);
    }

    Release edit(Move move) {
        Field field = move.field();
        Version chosen = move.select(versions);
        Version oldest = versions.get(0);
        Version newest = versions.get(versions.size() - 1);
        return switch (move.verb()) {
            case ADD_FIELD -> dropped.contains(field) ? this : with(chosen.add(field));
            case ADD_FIELD_EVERYWHERE ->
                dropped.contains(field)
                        ? this
                        : new Release(
                                revision,
                                versions.stream().map(each -> each.add(field)).toList(),
                                hubNumber,
                                shortNames,
                                dropped,
                                oldestRevision,
                                acceptedNarrowing);
            case RENAME_FIELD ->
                with(chosen.change(all -> all.computeIfPresent(
                        field, (_, form) -> new Form(toggle(form.name(), field.id()), form.preset()))));
            case REMOVE_FIELD -> with(chosen.change(all -> all.remove(field)));
            case CHANGE_DEFAULT ->
                field == Field.ZONES
                        ? this
                        : with(chosen.change(all -> all.computeIfPresent(
                                field, (_, form) -> new Form(form.name(), toggle(form.preset(), Field.PRESET)))));
            case DROP_FIELD -> has(field) ? drop(field) : this;
            case ADD_SHORT_NAME -> withShortName("ap");
            case ADD_TAKEN_SHORT_NAME -> withShortName(SINGULAR);
            case ADD_RULE -> with(new Version(chosen.number(), chosen.fields(), chosen.stage(), chosen.rules() + 1));
            case ADD_VERSION, ADD_UNSERVED_VERSION ->
                versions.size() == MOST_VERSIONS
                        ? this
                        : with(new Version(
                                newest.number() + 1,
                                newest.fields(),
                                move.verb() == Sequence.Verb.ADD_VERSION ? Stage.SERVED : Stage.PREPARED,
                                newest.rules()));
            case PROMOTE -> promote(version(Math.min(hubNumber + 1, newest.number())));
            case RETIRE ->
                oldest.number() == hubNumber
                        ? this
                        : with(oldest.at(oldest.stage().next()));
            default -> throw new IllegalArgumentException(move + " is no edit of a release");
        };
    }

    private Release promote(Version next) {
        return new Release(revision, versions, next.number(), shortNames, dropped, oldestRevision, acceptedNarrowing)
                .with(next.at(Stage.SERVED));
    }

    private Release drop(Field field) {
        var without = versions.stream().map(each -> each.change(all -> all.remove(field)));
        var more = Stream.concat(dropped.stream(), Stream.of(field));
        return new Release(
                revision, without.toList(), hubNumber, shortNames, more.toList(), oldestRevision, acceptedNarrowing);
    }

    /** The dropped fields under each name that they can have had. */
    String[] listDroppedPaths() {
        return dropped.stream()
                .flatMap(field -> Stream.of(field.id(), toggle(field.id(), field.id())))
                .map(name -> ".spec." + name)
                .toArray(String[]::new);
    }

    private static String toggle(String text, String first) {
        return text.equals(first) ? first + "New" : first;
    }

    private Release with(Version changed) {
        var all = Stream.concat(versions.stream().filter(each -> each.number() != changed.number()), Stream.of(changed))
                .filter(each -> each.stage() != Stage.REMOVED)
                .sorted(Comparator.comparingInt(Version::number));
        return new Release(revision, all.toList(), hubNumber, shortNames, dropped, oldestRevision, acceptedNarrowing);
    }

    private Release withShortName(String name) {
        return new Release(
                revision,
                versions,
                hubNumber,
                Stream.concat(shortNames.stream(), Stream.of(name)).distinct().toList(),
                dropped,
                oldestRevision,
                acceptedNarrowing);
    }

    /** Tells whether an upgrade from an earlier release leaves out a step of a version's retirement. */
    private boolean skipsRetirementAfter(Release earlier) {
        return earlier.versions.stream()
                .anyMatch(old ->
                        version(old.number()).stage().compareTo(old.stage().next()) > 0);
    }

    /** Tells whether the manual allows all changes since the last release, so that the build must accept them. */
    boolean followsTheManualAfter(Release last, boolean converted) {
        return !skipsRetirementAfter(last)
                && !shortNames.contains(SINGULAR)
                && last.version(hubNumber).isSupported()
                && versions.stream()
                        .allMatch(each ->
                                each.covers(last.version(each.number()).keep(field -> !dropped.contains(field))))
                && (converted || (isUniform() && last.isUniform()));
    }

    private boolean isUniform() {
        return versions.stream().allMatch(each -> each.fields().equals(hub().fields()));
    }

    /** Tells whether this release can read the resources under the CRD of a later one. */
    boolean canRunUnder(Release later) {
        return version(later.hubNumber).isSupported()
                && later.version(hubNumber).isServed();
    }
}

package io.operatorlib.enginetests.crd.generated;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.operatorlib.enginetests.crd.generated.Release.Stage;
import io.operatorlib.enginetests.crd.generated.Release.Version;
import io.operatorlib.enginetests.crd.generated.Sequence.Move;
import io.operatorlib.enginetests.crd.generated.Sequence.Trait;
import io.operatorlib.spi.ApiRequest.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One run of a sequence.
 *
 * <p><b>Flow.</b> Install the first release and create two resources → the moves, which leave the second resource alone → upgrade to
 * the last release. After each move the operator must be ready, and the cluster must agree with the {@link Model}s.
 *
 * <p><b>Limits.</b> Two starts may fail, as the manual says: an upgrade from a revision that is too old, and a rollback to a release
 * that cannot read the stored version. They must lose no value and prune no child, and the administrator then installs the right releases.
 */
final class Trial {
    private static final Duration FIRST_LOOK = Duration.ofMillis(250);

    /** The time that an operator gets for a wrong write, when nothing tells that it has finished. */
    private static final Duration EXPOSURE = Duration.ofSeconds(3);

    /** Twice this size exceeds the limit of an object's annotations. */
    private static final int LARGE_TITLE = 140_000;

    private static final Pattern ADVICE = Pattern.compile("add \\.upgradesFrom\\((\\d+)\\)");

    private final Site site;
    private final Project project;
    private final Cluster cluster;
    private final Users users;
    private final Users bystander;
    private final List<Release> built = new ArrayList<>();

    /** The releases to which a rollback leads, the latest one first. */
    private final Deque<Release> earlier = new ArrayDeque<>();

    private boolean undecodable;
    private Release draft = Release.FIRST;
    private Release running = Release.FIRST;

    /** The release whose CRD is in the cluster. A rollback leaves it there. */
    private Release installed = Release.FIRST;

    Trial(Site site, Project project) {
        this.site = site;
        this.project = project;
        this.cluster = new Cluster(site.api(), project.id());
        this.users = new Users(cluster, new Model("a", this::reachesStorage), "first");
        this.bystander =
                new Users(cluster, new Model("b", this::reachesStorage), "x".repeat(is(Trait.LARGE) ? LARGE_TITLE : 1));
    }

    private boolean is(Trait trait) {
        return project.sequence().is(trait);
    }

    Optional<Violation> play() throws InterruptedException {
        String during = "the first release";
        try {
            begin();
            for (Move move : project.sequence().moves()) {
                during = move.verb().name();
                make(move);
            }
            during = "the last upgrade";
            upgrade();
            return Optional.empty();
        } catch (Violation found) {
            return Optional.of(new Violation(
                    found.rule, "after " + during + " with revision " + running.revision() + ", " + found.details));
        } finally {
            site.stop();
        }
    }

    private void begin() throws InterruptedException {
        cluster.write(Method.POST, "/api/v1/namespaces", Cluster.parse("{metadata: {name: " + project.id() + "}}"));
        build();
        startWithCrd(running);
        await(this::checkReady);
        for (Users each : List.of(users, bystander)) {
            await(() -> each.apply(running.hub(), Field.MESSAGE, "hello"));
        }
        bystander.applyExport(running.hub(), running.hub());
        settle();
    }

    private void make(Move move) throws InterruptedException {
        switch (move.verb()) {
            case ADD_FIELD,
                    ADD_FIELD_EVERYWHERE,
                    RENAME_FIELD,
                    REMOVE_FIELD,
                    CHANGE_DEFAULT,
                    DROP_FIELD,
                    ADD_SHORT_NAME,
                    ADD_TAKEN_SHORT_NAME,
                    ADD_VERSION,
                    ADD_UNSERVED_VERSION,
                    ADD_RULE,
                    PROMOTE,
                    RETIRE -> draft = draft.edit(move);
            case STORE_UNDECODABLE -> undecodable = true;
            case SKIP_RELEASE -> build();
            case RELEASE -> {
                build();
                upgrade();
            }
            case ROLL_BACK -> rollBack();
            case RESTART -> {
                restartAs(running);
                settle();
            }
            case DRY_RUN -> checkDryRun();
            case LABEL_UNDER_OLDER_CRD, EDIT_UNDER_OLDER_CRD -> writeUnderOlderCrd(move);
            case REMOVE_UNKNOWN_FIELDS -> {
                for (Field field : users.model.findUnknown(running, installed)) {
                    users.patch(
                            installed.version(
                                    installed.hub().has(field) ? users.model.locate(field) : running.hubNumber()),
                            field,
                            "");
                }
                finishRemovals();
                settle();
            }
            default -> {
                // a replace can conflict with the operator's status
                var versions = listUsableVersions().stream()
                        .map(each -> each.keep(field -> users.model.isWritableIn(each, field)))
                        .toList();
                await(() -> users.make(move, versions));
                finishRemovals();
                settle();
            }
        }
    }

    /**
     * After a rollback, the API server can still have a resource in its cache as the newer release converted it. The next write then
     * moves a field that the older release does not convert to the annotation, and only that release's hub shows the field.
     */
    private void finishRemovals() throws InterruptedException {
        if (running.hubNumber() != installed.hubNumber()) {
            Version former = installed.version(running.hubNumber());
            await(() -> users.removeReported(former.keep(field -> !reachesStorage(former, field))));
        }
    }

    /** The team accepts a narrowing and names the oldest supported revision if its build asks for that, and reverts the edits that it still refuses. */
    private void build() {
        Optional<String> refusal = project.build(draft);
        if (refusal.orElse("").contains("add .acceptNarrowing(" + draft.revision() + ")")) {
            draft = draft.acceptNarrowing(draft.revision());
            refusal = project.build(draft);
        }
        var advice = ADVICE.matcher(refusal.orElse(""));
        if (advice.find()) {
            draft = draft.upgradesFrom(Integer.parseInt(advice.group(1)));
            refusal = project.build(draft);
        }
        if (refusal.isEmpty()) {
            built.add(draft);
        } else if (built.isEmpty() || draft.followsTheManualAfter(latest(), !is(Trait.UNCONVERTED))) {
            throw new Violation("the build refuses a safe change", refusal.get());
        }
        draft = latest().next();
    }

    private Release latest() {
        return built.get(built.size() - 1);
    }

    private void upgrade() throws InterruptedException {
        if (installed.revision() < latest().oldestRevision()) {
            restartAs(latest());
            site.pass(EXPOSURE);
            for (Release step : built.subList(installed.revision(), built.size())) {
                upgradeTo(step);
            }
        } else if (!running.equals(latest())) {
            upgradeTo(latest());
        }
    }

    private void upgradeTo(Release release) throws InterruptedException {
        Version stored = installed.hub();
        earlier.push(running);
        running = release;
        installed = release;
        if (!site.convertsManagedFields()) {
            release.versions().forEach(users::distrustManagersOfRenamedFields);
        }
        users.expectFrozenManagers(false);
        users.model.upgradeTo(release);
        bystander.model.upgradeTo(release);
        // nothing checks the CRD that an administrator applies
        if (undecodable && project.appliesCrd()) {
            startBesideUndecodable(release, stored);
        } else {
            startWithCrd(release);
        }
        settle();
        if (users.declareAmbiguousAgain(release.hub())) {
            settle();
        }
    }

    /** The release runs, or leaves the storage version alone. In both cases the resource can be corrected and deleted. */
    private void startBesideUndecodable(Release release, Version stored) throws InterruptedException {
        undecodable = false;
        String path = cluster.resources(stored) + "/typo";
        await(() -> cluster.apply(
                path,
                Cluster.parse("{apiVersion: '%s', kind: App, metadata: {name: typo}, spec: {title: %s}}"
                                .formatted(cluster.apiVersion(stored), SpecTypes.UNDECODABLE))
                        .toString()));
        startWithCrd(release);
        site.pass(EXPOSURE);
        await(() -> {
            if (!Cluster.text(cluster.get(cluster.crd()), "status", "storedVersions")
                    .equals(stored.name())) {
                site.findProblem().ifPresent(problem -> {
                    throw new Violation("one resource stops a promoted release", problem);
                });
            }
        });
        await(() -> cluster.write(Method.PATCH, path, Cluster.parse("{spec: {title: value}}")));
        await(() -> cluster.write(Method.DELETE, path, new JsonObject()));
    }

    private void startWithCrd(Release release) throws InterruptedException {
        site.stop();
        if (!project.appliesCrd() && !is(Trait.LATE_CRD)) {
            applyCrd(release);
        }
        site.start(project, release);
        if (!project.appliesCrd() && is(Trait.LATE_CRD)) {
            site.pass(EXPOSURE);
            applyCrd(release);
        }
    }

    private void applyCrd(Release release) {
        cluster.apply(cluster.crd(), project.printCrd(release));
    }

    private void restartAs(Release release) throws InterruptedException {
        site.stop();
        site.start(project, release);
    }

    private void rollBack() throws InterruptedException {
        if (earlier.isEmpty()) {
            return;
        }
        if (earlier.getFirst().canRunUnder(installed)) {
            running = earlier.pop();
            boolean lacksVersion = installed.versions().stream()
                    .anyMatch(each -> running.version(each.number()).stage() == Stage.REMOVED);
            users.expectFrozenManagers(lacksVersion && site.convertsManagedFields() && !is(Trait.UNCONVERTED));
        } else {
            restartAs(earlier.getFirst());
            site.pass(EXPOSURE);
        }
        restartAs(running);
        if (!project.appliesCrd()
                && project.webhook(running).isEmpty()
                && project.webhook(installed).isPresent()) {
            await(this::stopServingSpokes);
            restartAs(running);
        }
        settle();
    }

    /** As the manual says: a release without a webhook leaves this to the administrator who applies the CRD. */
    private void stopServingSpokes() {
        JsonObject crd = cluster.get(cluster.crd());
        for (JsonElement version : Cluster.items(crd, "spec", "versions")) {
            version.getAsJsonObject().add("served", version.getAsJsonObject().get("storage"));
        }
        cluster.write(Method.PUT, cluster.crd(), crd);
    }

    private void checkDryRun() throws InterruptedException {
        String writes = site.dryRun(project.operator(running));
        if (writes.contains("DELETE ")) {
            throw new Violation("a dry run shows a deletion that the operator does not make", writes);
        }
    }

    private void writeUnderOlderCrd(Move move) throws InterruptedException {
        Release older = earlier.peek();
        if (older == null
                || !running.equals(installed)
                || older.hubNumber() != running.hubNumber()
                || older.versions().size() != running.versions().size()) {
            return;
        }
        applyCrd(older);
        // the operator does not replace a revision from which it supports no upgrade
        boolean repairsCrd = project.appliesCrd() && older.revision() >= running.oldestRevision();
        if (!repairsCrd) {
            site.pass(EXPOSURE);
        }
        await(() -> users.make(move, List.of(older.hub())));
        if (!repairsCrd) {
            applyCrd(running);
        }
        site.pass(EXPOSURE);
        await(() -> {
            checkReady();
            users.model.pruned.clear();
            users.notePruned(running.hub(), older.hub());
            check();
        });
        users.declarePrunedAgain(running.hub());
        if (project.appliesCrd()) {
            settle();
            restartAs(running); // an older CRD that is only more permissive stays until then
        }
        settle();
    }

    /** The versions that clients can rely on, as the installed CRD has them. */
    private List<Version> listUsableVersions() {
        return installed.versions().stream()
                .filter(each ->
                        each.isServed() && running.version(each.number()).isSupported())
                .filter(each -> !is(Trait.HUB_CLIENTS) || each.equals(installed.hub()))
                .toList();
    }

    /** False for a field that only a later release than the running one converts. */
    private boolean reachesStorage(Version version, Field field) {
        return is(Trait.UNCONVERTED)
                || version.number() == installed.hubNumber()
                || !installed.hub().has(field)
                || Stream.of(version.number(), running.hubNumber(), installed.hubNumber())
                        .allMatch(number -> running.version(number).has(field));
    }

    private void settle() throws InterruptedException {
        await(this::checkReady);
        site.pass(FIRST_LOOK);
        await(this::check);
        if (running.equals(installed) && !running.spokes().isEmpty() && !isMigrated()) {
            await(() -> {
                if (!isMigrated()) {
                    throw new Violation("the storage migration does not end", "storedVersions has a spoke");
                }
            });
            await(this::check);
        }
    }

    private boolean isMigrated() {
        return Cluster.text(cluster.get(cluster.crd()), "status", "storedVersions")
                .equals(installed.hub().name());
    }

    private void checkReady() {
        site.findProblem().ifPresent(problem -> {
            throw new Violation("not ready", problem);
        });
    }

    private void check() {
        var models = List.of(users.model, bystander.model);
        Map<String, JsonObject> stored = cluster.list(cluster.resources(installed.hub()));
        noteMovedValues(stored.getOrDefault(users.model.name, new JsonObject()));
        for (Version version : listUsableVersions()) {
            var resources = version.equals(installed.hub()) ? stored : cluster.list(cluster.resources(version));
            models.forEach(model -> model.checkValues(
                    version.keep(running.version(version.number())::has).keep(field -> reachesStorage(version, field)),
                    resources.getOrDefault(model.name, new JsonObject())));
        }
        var children = cluster.list(cluster.children());
        models.forEach(model ->
                model.checkOperator(running, installed, stored.getOrDefault(model.name, new JsonObject()), children));
    }

    /** The write that {@link #finishRemovals} describes can be the operator's, of a status. The next upgrade must bring the value back. */
    private void noteMovedValues(JsonObject stored) {
        Version former = installed.version(running.hubNumber());
        Version hub = installed.hub();
        for (Field field : former.fields().keySet()) {
            if (running.version(hub.number()).has(field) && !reachesStorage(former, field)) {
                JsonObject shown = cluster.get(cluster.resources(former) + "/" + users.model.name);
                users.model.noteMoved(field, hub, stored, former, shown);
            }
        }
    }

    /** Repeats a step until it breaks no rule. */
    private void await(Runnable step) throws InterruptedException {
        for (Duration waited = Duration.ZERO; ; ) {
            try {
                step.run();
                return;
            } catch (Violation found) {
                if (waited.compareTo(Site.PATIENCE) > 0) {
                    throw found;
                }
            }
            Duration pause = FIRST_LOOK.plus(waited.dividedBy(4));
            site.pass(pause);
            waited = waited.plus(pause);
        }
    }
}

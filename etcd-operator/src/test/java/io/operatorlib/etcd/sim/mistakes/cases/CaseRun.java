package io.operatorlib.etcd.sim.mistakes.cases;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.DeleteOptions;
import io.operatorlib.internal.kube.KindRef;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Plays the user of a case, while a {@link Judge} watches.
 *
 * <p><b>Flow.</b> The cluster enters its state. The user makes the mistake, and waits until nothing changes any more. The user
 * repairs the spec, and then ends the fault of the state. At last, members on volumes lose their pods, which brings out a mistake
 * that the operator has stored.
 */
public final class CaseRun {
    private static final int QUOTA_MIB = 24;

    /** More than the quota of {@link WrongEdits#SMALL_QUOTA}. */
    private static final int DATA_MIB = 17;

    private static final String ROLLED = "snapshot-count=20000";

    /** The operator sees the repair before the fault ends. */
    private static final int TICKS_AFTER_REPAIR = 3;

    private final Case played;
    private final WrongEdit edit;
    private final Testbed testbed;
    private final Judge judge;

    /** The spec without the mistake. */
    private JsonObject spec;

    private JsonObject declared = new JsonObject();
    private BooleanSupplier endFault = () -> true;
    private boolean mustServe;

    private CaseRun(Case played, Testbed testbed) {
        this.played = played;
        this.edit = played.edit();
        this.testbed = testbed;
        this.judge = new Judge(played, testbed);
        this.spec = edit.given();
    }

    /** Plays a case in an empty namespace. */
    public static List<Finding> play(Case played, Testbed testbed) {
        var run = new CaseRun(played, testbed);
        try {
            run.enterPhase();
            run.makeMistake();
            run.repair();
        } catch (AssertionError | RuntimeException e) {
            var lines = Objects.toString(e.getMessage(), e.toString())
                    .strip()
                    .lines()
                    .limit(4)
                    .toList();
            run.judge.report(
                    lines.get(0).replaceAll("db-[-\\w]+", "MEMBER"),
                    lines.stream().skip(1).toArray(String[]::new));
        }
        return run.judge.findings();
    }

    private void enterPhase() {
        create(BuiltInKinds.of(V1ConfigMap.class), Testbed.CONFIG_MAP, "data: {percent: '80'}");
        int first = played.phase() == Phase.RESIZING ? (played.size() == 1 ? 3 : 1) : played.size();
        change("size: %d, version: '%s', options: {quotaBackendBytes: %dMi}".formatted(first, Case.VERSION, QUOTA_MIB));
        change("legacyDefaults: true"); // the testbeds' clients speak plain text
        change(played.volumes() ? "storage: {persistent: {size: 1Gi}}" : "");
        change(played.phase() == Phase.CORRUPT ? "maintenance: {corruptionCheck: {intervalSeconds: 20}}" : "");
        if (played.phase() == Phase.BOOTSTRAPPING) {
            return;
        }
        declare(WrongEdit.Patch.NONE);
        await("the cluster does not start", judge::isWell);
        var pods = sight().pods();
        if (edit.equals(WrongEdits.SMALL_QUOTA)) {
            testbed.fill(pods.get(0), DATA_MIB);
        }
        switch (played.phase()) {
            case ROLLING -> {
                judge.expectMark(ROLLED, true);
                begin("options: {snapshotCount: 20000}", () -> sight().anyShows(ROLLED));
            }
            case RESIZING ->
                begin("size: " + played.size(), () -> sight().pods().size() != first);
            case FULL -> {
                testbed.fill(pods.get(0), 2 * QUOTA_MIB);
                endFault = () -> sight().endpoints().stream().anyMatch(testbed::free);
            }
            case CORRUPT -> corrupt(pods);
            case RESTORING -> beginRestore();
            case HIBERNATED -> {
                begin("size: 0", () -> sight().pods().isEmpty());
                change("size: " + played.size());
            }
            case NO_QUORUM -> freezeMajority(pods);
            default -> {}
        }
    }

    private void begin(String fields, BooleanSupplier begun) {
        change(fields);
        declare(WrongEdit.Patch.NONE);
        await("the cluster does not enter the state", begun);
    }

    private void corrupt(List<JsonObject> pods) {
        if (pods.size() > 1) {
            testbed.damageLeader(pods);
        } else {
            await("the alarm is not raised", () -> testbed.setCorruptAlarm(pods.get(0), true));
            endFault = () -> sight().pods().stream().anyMatch(pod -> testbed.setCorruptAlarm(pod, false));
        }
    }

    private void beginRestore() {
        String fields = "spec: {cluster: db, store: " + testbed.store() + "}";
        judge.expectRestore();
        create(Sight.BACKUPS, "backup", fields);
        await("no snapshot is taken", () -> testbed.list(Sight.BACKUPS).stream().anyMatch(Sight::isReady));
        String key = Json.text(testbed.list(Sight.BACKUPS).get(0), "status", "snapshot", "key");
        create(
                Sight.RESTORES,
                "restore",
                "spec: {cluster: db, clusterId: '%s', snapshot: '%s', store: %s}"
                        .formatted(
                                Json.text(sight().cluster(), "status", "clusterId"),
                                key.substring(key.lastIndexOf('/') + 1),
                                testbed.store()));
        await("the restore does not begin", () -> sight().anyShows("restore-snapshot"));
    }

    private void freezeMajority(List<JsonObject> pods) {
        var frozen =
                pods.stream().limit(pods.size() / 2 + 1).map(testbed::freeze).toList();
        endFault = () -> {
            frozen.forEach(Runnable::run);
            return true;
        };
        await("the quorum is not lost", () -> sight().endpoints().isEmpty());
    }

    private void makeMistake() {
        judge.begin("after the mistake");
        var before = sight().podUids();
        declare(edit.wrong());
        judge.expectMark(edit.wrong().mark(), true);
        mustServe = played.canServe();
        var pods = before;
        var began = testbed.elapsed();
        var changed = began;
        var quiet = testbed.patience().quiet();
        while ((judge.hasDoubts() || !hasPassed(quiet, changed))
                && !hasPassed(testbed.patience().work().plus(quiet), began)) {
            tick();
            judgeMistake(before);
            if (!pods.equals(sight().podUids())) {
                pods = sight().podUids();
                changed = testbed.elapsed();
            }
        }
        if (played.phase() == Phase.HIBERNATING) {
            hibernate();
        }
    }

    private void judgeMistake(Set<String> podsBefore) {
        var fate = edit.fate();
        boolean tried = sight().anyShows(edit.wrong().mark());
        // the size of the data is not known without a quorum
        boolean knowable = played.phase() != Phase.NO_QUORUM || !edit.dependsOnData();
        boolean due = switch (fate) {
            case APPLIED -> false;
            case NOT_RESTORED -> played.phase() == Phase.BOOTSTRAPPING;
            case EDIT_REFUSED, PAUSED -> knowable;
            default -> tried || !played.hasLastingFault();
        };
        // restored members start with the declared version, so there is no upgrade that could miss its backup
        boolean harmless =
                played.phase() == Phase.RESTORING && edit.wrong().json().has("upgradeBackup");
        // the operator may first finish what it has begun
        judge.doubt(
                "the status does not name the mistake",
                due && !harmless && !isNamed(),
                testbed.patience().grace().multipliedBy(3));
        judge.doubt(
                "Ready is true without a declared security setting",
                fate == Fate.NOT_SECURED && sight().has("Ready", "True"));
        judge.doubt(
                "SpecAccepted is not false for an invalid spec",
                fate == Fate.EDIT_REFUSED && knowable && !sight().has("SpecAccepted", "False"));
        boolean replaced = played.phase() == Phase.SERVING && !podsBefore.equals(sight().podUids());
        if ((fate == Fate.EDIT_REFUSED || fate == Fate.POD_REFUSED) && (tried || replaced)) {
            judge.report("an edit that must be refused has changed a pod");
        }
    }

    private boolean isNamed() {
        return Json.objects(sight().cluster(), "status", "conditions").stream()
                .anyMatch(condition ->
                        edit.named().matcher(Json.text(condition, "message")).find());
    }

    private void hibernate() {
        judge.begin("after the mistake and size 0");
        mustServe = false;
        declare(new WrongEdit.Patch(Json.with(edit.wrong().json(), "size", new JsonPrimitive(0)), ""));
        boolean mayStay = edit.fate() == Fate.PAUSED || edit.fate() == Fate.EDIT_REFUSED;
        if (!waitFor(
                        mayStay
                                ? testbed.patience().quiet()
                                : testbed.patience().work(),
                        () -> sight().pods().isEmpty())
                && !mayStay) {
            judge.report("the cluster does not hibernate");
        }
    }

    private void repair() {
        judge.begin("after the repair");
        var patch = played.reverts() ? WrongEdit.Patch.NONE : edit.meant();
        boolean resumes = played.phase() == Phase.HIBERNATING && sight().pods().isEmpty();
        declare(patch);
        judge.expectMark(edit.wrong().mark(), false);
        judge.expectMark(patch.mark(), true);
        for (int i = 0; i < TICKS_AFTER_REPAIR; i++) {
            tick();
            if (resumes
                    && edit.fate().breaksPod()
                    && !edit.wrong().json().has("storage")
                    && sight().anyShows(edit.wrong().mark())) {
                judge.report("a member resumes with a mistake that the spec no longer has");
            }
        }
        await("the cluster does not recover", endFault);
        await("the cluster does not recover", () -> mustBeRecreated() || hasRecovered());
        boolean onVolumes = Json.at(declared, "storage", "persistent") != null;
        if (onVolumes && !edit.wrong().mark().isEmpty() && !mustBeRecreated()) {
            judge.begin("after the repair and the loss of all pods");
            mustServe = false;
            sight().pods().forEach(pod -> testbed.client().delete(Sight.PODS, Json.key(pod), DeleteOptions.DEFAULT));
            await("lost pods do not come back", this::hasRecovered);
        }
    }

    /** An operator cannot always tell that an etcd which has run has no data. */
    private boolean mustBeRecreated() {
        return !judge.hasWritten()
                && edit.fate() == Fate.CRASHING
                && sight().isCurrent()
                && sight().has("SpecAccepted", "False")
                && sight().message("SpecAccepted").contains("delete");
    }

    private boolean hasRecovered() {
        return judge.isWell()
                && (played.phase() != Phase.RESTORING
                        || testbed.list(Sight.RESTORES).stream().allMatch(Sight::isReady))
                && sight().pods().stream().noneMatch(testbed::isDamaged)
                && judge.checkWrites();
    }

    private Sight sight() {
        return judge.sight();
    }

    private void change(String fields) {
        spec = Json.merged(spec, Json.parse("{" + fields + "}")).getAsJsonObject();
    }

    /** Writes the spec with this patch, and without any earlier one. */
    private void declare(WrongEdit.Patch patch) {
        var next = Json.merged(spec, patch.json()).getAsJsonObject();
        if (declared.isEmpty()) {
            create(Sight.CLUSTERS, Sight.NAME, "spec: " + next);
        } else {
            testbed.client()
                    .mergePatch(
                            Sight.CLUSTERS,
                            new ResourceKey(testbed.namespace(), Sight.NAME),
                            Json.with(new JsonObject(), "spec", Json.diff(declared, next)),
                            "user");
        }
        declared = next;
    }

    private void create(KindRef kind, String name, String fields) {
        var object = Json.parse("{apiVersion: '%s', kind: %s, metadata: {name: %s}, %s}"
                .formatted(kind.apiVersion(), kind.kind(), name, fields));
        testbed.client().create(kind, testbed.namespace(), object, "user");
    }

    private void tick() {
        testbed.tick();
        judge.look();
        judge.doubt("the cluster has stopped serving", mustServe && !judge.reads());
    }

    private void await(String otherwise, BooleanSupplier condition) {
        if (!waitFor(testbed.patience().work(), condition)) {
            throw new AssertionError(otherwise);
        }
    }

    private boolean waitFor(Duration atMost, BooleanSupplier condition) {
        var began = testbed.elapsed();
        while (!hasPassed(atMost, began)) {
            tick();
            if (condition.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private boolean hasPassed(Duration time, Duration since) {
        return testbed.elapsed().minus(since).compareTo(time) >= 0;
    }
}

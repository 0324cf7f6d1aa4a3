package io.operatorlib.enginetests.engine.generated;

import io.operatorlib.enginetests.engine.generated.Program.Feature;
import io.operatorlib.enginetests.engine.generated.Program.Move;
import io.operatorlib.enginetests.engine.generated.Program.Trait;
import io.operatorlib.enginetests.engine.generated.Situation.Run;
import io.operatorlib.enginetests.engine.generated.Situation.Spec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the moves of a history, and tells the models what they cannot see in the cluster. */
final class User {
    private static final Pattern SECRET_ADVICE =
            Pattern.compile("(part\\d+) has been deleted.*?remove the annotation (\\S+)");

    /** The UIDs of the resources that the user has deleted. */
    final Set<String> deleted = new HashSet<>();

    private final Trial trial;
    private final Cluster cluster;
    private final Situation now;
    private final Model twin;
    private final Model copy;
    private Model first;

    /** Whether the operator may not know that the first resource was deleted in the foreground. Its held children then stay. */
    private boolean deletedUnseen;

    User(Trial trial, Cluster cluster, Situation now) {
        this.trial = trial;
        this.cluster = cluster;
        this.now = now;
        this.first = new Model(now, now.namespace("a"));
        this.twin = new Model(now, now.namespace("b"));
        this.copy = new Model(now, Site.nameOf(now.namespace("a"), "copy"));
    }

    List<Model> models() {
        return List.of(first, twin, copy);
    }

    void deleteAll() {
        delete(first, "Background");
        trial.settle();
        delete(twin, "Background");
        delete(copy, "Background");
        trial.settle();
    }

    void make(Move move) {
        Spec spec = now.spec;
        boolean namespaced = !now.program.is(Trait.CLUSTER_SCOPED);
        switch (move) {
            case NEXT_VERSION -> edit(new Spec(spec.version() + 1, spec.extras(), spec.open(), spec.typo()));
            case TOGGLE_EXTRAS -> edit(new Spec(spec.version(), !spec.extras(), spec.open(), spec.typo()));
            case TOGGLE_OPEN -> edit(new Spec(spec.version(), spec.extras(), !spec.open(), spec.typo()));
            case TOGGLE_TYPO -> edit(new Spec(spec.version(), spec.extras(), spec.open(), !spec.typo()));
            case REVERT -> edit(Spec.FIRST);
            case REFUSE -> now.refusing = true;
            case REFUSE_METADATA -> now.refusingMetadata = true;
            case FORBID -> trial.whileStopped(() -> now.forbidding = true);
            case END_FAULTS -> {
                now.refusing = false;
                now.refusingMetadata = false;
                now.forbidding = false;
                healPods(Feature.values());
            }
            case REPLACE -> replace();
            case RESTORE -> trial.whileStopped(() -> restore(false));
            case RESTORE_ELSEWHERE ->
                trial.whileStopped(
                        () -> restore(namespaced && twin.site.resource().isEmpty()));
            case DELETE_FINISHED_JOBS ->
                trial.objects().stream()
                        .filter(item -> item.is("jobs")
                                && !item.at("status.completionTime").isEmpty())
                        .forEach(this::deleteJob);
            case LOSE_VOLUMES -> loseVolumes();
            case REINSTALL -> reinstall();
            case FAIL_PODS -> failPods();
            case LOSE_SECRETS -> loseSecrets();
            case DELETE_UNUSED_SECRETS -> deleteUnusedSecrets();
            case DELETE -> delete(first, "Background");
            case DELETE_IN_FOREGROUND -> {
                deletedUnseen |= !trial.isOperatorRunning() || now.hasFaults();
                delete(first, "Foreground");
            }
            case DELETE_COPY -> delete(copy, "Background");
            case EXPORT_AS_COPY -> exportAsCopy();
            case EXPORT_AS_TWIN, EXPORT_TO_EMPTY_CLUSTER, EXPORT_WITH_DATA, EXPORT_DELETE_AND_APPLY ->
                exportUnderSameName(move);
            case HURRY -> {}
            case CREATE -> create(first);
            case CREATE_TWIN -> create(namespaced ? twin : first);
            case STOP -> trial.stop();
            case START -> trial.start();
            case NEXT_RELEASE -> {
                healPods(Feature.DATABASE);
                trial.whileStopped(() -> now.release++);
            }
            case REORDER_CONTROLLERS -> trial.whileStopped(() -> now.reordered = !now.reordered);
            case ADD_CONTROLLER -> trial.whileStopped(() -> now.secondController = true);
        }
    }

    private String spec() {
        return "'spec':{'version':%s,'extras':%s,'open':%s,'typo':%s}"
                .formatted(now.spec.version(), now.spec.extras(), now.spec.open(), now.spec.typo());
    }

    private String manifest(Model model) {
        return "{'apiVersion':'%s/v1','kind':'App','metadata':{'name':'app','labels':{'run':'%s','site':'%s'}},%s}"
                .formatted(now.group(), now.id, model.site.name, spec());
    }

    private void create(Model model) {
        if (model.site.resource().isEmpty()) {
            if (deletedUnseen && model.equals(first)) {
                deleteHeldChildren();
                deletedUnseen = false;
            }
            cluster.create(cluster.resources(model.site.name), manifest(model));
        }
    }

    /** Starts afresh, as the manual advises. Otherwise the new resource would ask whether it may take these children. */
    private void deleteHeldChildren() {
        trial.await("the held children stay", () -> {
            trial.look();
            List<Item> held = first.site.objects().stream()
                    .filter(item -> item.at("metadata.ownerReferences.uid").equals(item.uid()))
                    .toList();
            held.forEach(cluster::delete);
            return held.isEmpty();
        });
    }

    private void edit(Spec spec) {
        if (spec.version() != now.spec.version()) {
            healPods(Feature.SERVER, Feature.ACCOUNT, Feature.DATABASE);
        } else if (spec.typo() != now.spec.typo()) {
            healPods(Feature.SERVER, Feature.ACCOUNT);
        }
        now.spec = spec;
        trial.objects().stream()
                .filter(item -> item.is("apps"))
                .forEach(item -> cluster.patch(item.path(), "{" + spec() + "}"));
    }

    private void replace() {
        first.onReplace();
        trial.await("the resource keeps changing", () -> {
            trial.look();
            // a replace also removes the finalizers, which would end a deletion
            return first.site
                    .resource()
                    .filter(item -> !item.deleting())
                    .map(item -> cluster.replace(item, manifest(first)))
                    .orElse(true);
        });
    }

    private void deleteJob(Item job) {
        cluster.delete(job);
        models().stream()
                .filter(model -> model.site.name.equals(job.site()))
                .forEach(model -> model.volumes.onJobLost(job.part()));
    }

    private void loseVolumes() {
        List<Item> claims = first.site.objects().stream()
                .filter(item ->
                        item.is("persistentvolumeclaims") && featureOf(item).writesVolume())
                .toList();
        for (Item claim : claims) {
            cluster.patch(claim.path(), "{'metadata':{'finalizers':null}}");
            cluster.delete(claim);
            first.onVolumeLost(claim);
        }
        // no status can be right before the operator has heard of the loss
        trial.pause();
        // a StatefulSet creates a claim only together with a pod
        claims.stream().flatMap(claim -> findServerPods(claim.part())).forEach(cluster::delete);
    }

    private void reinstall() {
        delete(first, "Background");
        trial.settle();
        trial.whileStopped(() -> create(first));
    }

    private void failPods() {
        if (now.hasFaults() || !first.site.isAlive()) {
            return;
        }
        now.parts().forEach((name, part) -> {
            if (now.wants(part) && first.site.reports(name) && !first.site.hasFailedPod(name)) {
                findServerPods(name).forEach(pod -> Readiness.toggle(cluster, pod));
            }
        });
    }

    private void healPods(Feature... features) {
        trial.objects().stream()
                .filter(item -> item.is("pods")
                        && Readiness.fails(item)
                        && List.of(features).contains(featureOf(item)))
                .forEach(pod -> Readiness.toggle(cluster, pod));
    }

    private Stream<Item> findServerPods(String part) {
        return first.site
                .find(part, "pods")
                .filter(pod -> pod.at("spec.restartPolicy").equals("Always"));
    }

    private Feature featureOf(Item child) {
        return now.parts().get(child.part()).feature();
    }

    private void loseSecrets() {
        if (now.hasFaults() || !first.site.succeeds()) {
            return;
        }
        var secrets = trial.objects().stream()
                .filter(item -> item.is("secrets") && item.site().equals(first.site.name))
                .toList();
        first.secretsLost = true;
        secrets.forEach(cluster::delete);
        trial.settle();
        secrets.forEach(secret -> cluster.restore(secret, first.site.name));
        first.secretsLost = false;
    }

    private void deleteUnusedSecrets() {
        if (now.hasFaults() || now.spec.typo() || !first.site.succeeds() || !now.program.is(Trait.PRUNES)) {
            return;
        }
        now.parts().forEach((name, part) -> {
            if (part.feature() == Feature.PASSWORD && !now.wants(part)) {
                first.site.find(name, "secrets").forEach(cluster::delete);
                first.onPasswordRetired(name);
            }
        });
    }

    private void delete(Model model, String propagation) {
        model.site.resource().ifPresent(resource -> {
            deleted.add(resource.uid());
            List<Run> runsBefore = List.copyOf(now.runs);
            model.onDelete(cluster.delete(resource, propagation), runsBefore);
        });
    }

    /** Loses the first resource with all its objects, and restores them from a backup that has no Jobs and pods. */
    private void restore(boolean elsewhere) {
        trial.look();
        if (!first.site.isAlive()) {
            return;
        }
        String from = first.site.name;
        String to = elsewhere ? twin.site.name : from;
        loseAndRestore(
                to, item -> !item.is("jobs") && !item.is("pods") && !(elsewhere && item.is("clusterrolebindings")));
        if (elsewhere) {
            first.site.name = to;
            twin.site.name = from;
            now.runs.replaceAll(run -> run.site().equals(from) ? new Run(to, run.part(), run.input()) : run);
        }
    }

    private void loseAndRestore(String to, Predicate<Item> inBackup) {
        var saved = new ArrayList<>(first.site.objects());
        Collections.reverse(saved);
        cluster.patch(first.site.resource().orElseThrow().path(), "{'metadata':{'finalizers':null}}");
        trial.await("the lost objects stay", () -> {
            var left = trial.list().stream()
                    .filter(item -> item.site().equals(first.site.name))
                    .toList();
            left.forEach(cluster::delete);
            return left.isEmpty();
        });
        var uids = new HashMap<String, String>();
        for (Item item : saved) {
            uids.put(item.uid(), inBackup.test(item) && !item.deleting() ? cluster.restore(item, to) : "");
        }
        first.onRestore(uids);
    }

    private void exportAsCopy() {
        if (first.site.isAlive() && copy.site.resource().isEmpty()) {
            applyWithoutData(first.site.resource().orElseThrow(), copy);
        }
    }

    private void applyWithoutData(Item export, Model target) {
        now.runs.removeIf(run -> run.site().equals(target.site.name));
        cluster.applyExport(export, target.site.name);
    }

    private void exportUnderSameName(Move move) {
        boolean twinFits =
                !now.program.is(Trait.CLUSTER_SCOPED) && twin.site.resource().isEmpty();
        if (!first.site.isAlive()
                || now.hasFaults()
                || !trial.isOperatorRunning()
                || (move == Move.EXPORT_AS_TWIN && !twinFits)) {
            return;
        }
        Item export = first.site.resource().orElseThrow();
        boolean withData = move == Move.EXPORT_WITH_DATA;
        boolean mustAsk = first.hasRecords() && !withData;
        boolean mayAsk =
                now.runs.stream().anyMatch(run -> run.site().equals(first.site.name) && !now.marksClaimOf(run.part()))
                        || (move == Move.EXPORT_AS_TWIN
                                && now.program.parts().stream()
                                        .anyMatch(part -> part.feature().hasSecret()));
        switch (move) {
            case EXPORT_AS_TWIN -> applyWithoutData(export, twin);
            case EXPORT_WITH_DATA ->
                trial.whileStopped(() -> {
                    trial.look();
                    Item latest = first.site.resource().orElseThrow();
                    loseAndRestore(first.site.name, item -> item.is("secrets") || item.is("persistentvolumeclaims"));
                    cluster.applyExport(latest, first.site.name);
                });
            case EXPORT_TO_EMPTY_CLUSTER ->
                trial.whileStopped(() -> {
                    loseAndRestore(first.site.name, _ -> false);
                    first = new Model(now, first.site.name);
                    applyWithoutData(export, first);
                });
            default -> {
                delete(first, "Background");
                trial.settle();
                if (first.site.resource().isPresent()) {
                    return;
                }
                applyWithoutData(export, first);
            }
        }

        Model target = move == Move.EXPORT_AS_TWIN ? twin : first;
        target.mayAsk = mayAsk;
        if (!answer(target.site, mustAsk, withData) && !withData) {
            target.secretsLeftBehind.addAll(now.parts().keySet());
        }
        target.mayAsk = false;
    }

    /** Says whether the data has come along with an export, if {@code Reconciled} asks, and tells whether it has asked. */
    private boolean answer(Site site, boolean mustAsk, boolean withData) {
        trial.await("an export is not reconciled", () -> {
            trial.look();
            return !site.choices().isEmpty() || site.allControllersReport();
        });
        if (site.choices().isEmpty()) {
            if (mustAsk) {
                throw site.violation("an export with records causes no question");
            }
            return false;
        }
        boolean hasBegun = now.runs.stream().anyMatch(run -> run.site().equals(site.name))
                || site.objects().stream()
                        .anyMatch(
                                item -> item.at("metadata.ownerReferences.uid").equals(site.uid()));
        if (hasBegun && !withData) {
            throw site.violation("a step has run before the answer");
        }
        String annotation = site.choices().stream()
                .filter(choice -> choice.contains(withData ? "keep" : "discard"))
                .findFirst()
                .orElseThrow(() -> site.violation("the question lacks a choice"));
        cluster.patch(
                site.resource().orElseThrow().path(),
                "{'metadata':{'annotations':{'%s':'%s'}}}".formatted(annotation, site.uid()));
        trial.await("the answer does not end the question", () -> {
            trial.look();
            return site.choices().isEmpty();
        });
        return true;
    }

    /** Follows the advice of {@code SecretLost}, which replaces the question if an export keeps its namespace and has only records of Secrets. */
    void acceptNewSecrets() {
        for (Model model : models()) {
            SECRET_ADVICE
                    .matcher(model.site.messages())
                    .results()
                    .filter(advice -> model.secretsLeftBehind.contains(advice.group(1)))
                    .forEach(advice -> cluster.patch(
                            model.site.resource().orElseThrow().path(),
                            "{'metadata':{'annotations':{'%s':null}}}".formatted(advice.group(2))));
        }
    }
}

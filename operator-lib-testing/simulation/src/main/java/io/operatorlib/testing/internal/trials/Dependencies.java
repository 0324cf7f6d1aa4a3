package io.operatorlib.testing.internal.trials;

import com.google.gson.JsonObject;
import io.operatorlib.conversion.Conversion;
import io.operatorlib.internal.json.Json;
import io.operatorlib.testing.SimInternals;
import io.operatorlib.testing.internal.SimCallers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What an operator depends on in an undisturbed run.
 *
 * @param resourcePaths the API paths of the objects that it reconciles at any time
 * @param given the other objects of the setup, without storage
 * @param references those of them that it gets, or whose kind it watches
 * @param readsExternal whether it reads an external system through {@code SimPorts}
 * @param asksExternal the same, or by a command in a pod
 * @param polls whether it polls an external system
 * @param hasSlowObjects whether it writes objects of a simulated kind that is slow
 * @param editsObjects whether its webhook changes an object with {@code edits}
 * @param effectsOfSetup the number of its effects from the setup to the first edit
 * @param sentBySetup the data in its external writes during the setup
 */
public record Dependencies(
        List<String> resourcePaths,
        List<Reference> given,
        List<Reference> references,
        boolean readsExternal,
        boolean asksExternal,
        boolean polls,
        boolean hasSlowObjects,
        boolean editsObjects,
        int effectsOfSetup,
        Set<String> sentBySetup,
        List<Conversion<?, ?>> conversions) {

    /** A referenced object as it is after the setup. */
    public record Reference(ObjectKey id, String path, JsonObject object) {
        /** The merge patch that gives a key of a ConfigMap or Secret a similar value. */
        public JsonObject toEdit(String key) {
            var data = new JsonObject();
            data.addProperty(key, SimilarValues.changeData(object, key));
            return Json.with(new JsonObject(), "data", data);
        }
    }

    /** Follows the undisturbed run. */
    static final class Recorder {
        private final Stage stage;
        private final Set<ObjectKey> fetched = new HashSet<>();
        private final Set<ObjectKey> created = new LinkedHashSet<>();
        private final Set<ObjectKey> resources = new LinkedHashSet<>();
        private final List<Reference> given = new ArrayList<>();
        private int effectsOfInstallation;
        private int effectsOfSetup;
        private Set<String> sentBySetup = Set.of();
        private boolean setUp;

        Recorder(Stage stage) {
            this.stage = stage;
            stage.cluster.server().observe(request -> {
                if (stage.cluster.isByOperator(request) && request.verb().equals("get")) {
                    fetched.add(ObjectKey.of(request));
                }
                if (!stage.history.isSetUp()) {
                    effectsOfInstallation = countEffects();
                }
            });
            stage.history.listen(change -> {
                if (change.before() == null && change.request().caller().equals(SimCallers.USER.name())) {
                    created.add(change.id());
                }
            });
        }

        private int countEffects() {
            return SimInternals.journal(stage.sim).size();
        }

        void endPhase() {
            resources.addAll(stage.history.resources());
            if (!setUp) {
                setUp = true;
                effectsOfSetup = countEffects() - effectsOfInstallation;
                sentBySetup = stage.external().sent().listData();
                created.forEach(id -> stage.history
                        .get(id)
                        .ifPresent(object -> given.add(new Reference(id, stage.api.path(id), object))));
            }
        }

        Dependencies finish(Set<String> watched) {
            given.removeIf(one -> resources.contains(one.id()) || one.id().isStorage());
            List<Reference> references = given.stream()
                    .filter(one -> fetched.contains(one.id())
                            || watched.contains(one.id().resource()))
                    .toList();
            return new Dependencies(
                    resources.stream().map(stage.api::path).toList(),
                    List.copyOf(given),
                    references,
                    stage.external().hasReads(),
                    stage.external().wasAsked(),
                    !stage.external().polled().isEmpty(),
                    stage.external().slowObjects().wereUsed(),
                    SimInternals.secondEdits(stage.cluster).wereTried(),
                    effectsOfSetup,
                    sentBySetup,
                    SimInternals.conversions(stage.cluster));
        }
    }
}

package io.operatorlib.testing.neighbours;

import static io.operatorlib.testing.neighbours.Stores.pod;
import static io.operatorlib.testing.neighbours.Stores.report;
import static io.operatorlib.testing.neighbours.Stores.scenario;
import static io.operatorlib.testing.neighbours.Stores.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapEnvSource;
import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvFromSource;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimVolumeSource;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1SecretVolumeSource;
import io.kubernetes.client.openapi.models.V1Volume;
import io.operatorlib.Condition;
import io.operatorlib.ControllerOptions;
import io.operatorlib.GeneratedSecret;
import io.operatorlib.Resources;
import io.operatorlib.testing.SimCluster;
import io.operatorlib.testing.chaos.Chaos;
import io.operatorlib.testing.chaos.ChaosFailure;
import io.operatorlib.testing.chaos.ChaosScenario;
import io.operatorlib.testing.chaos.UserAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import testsupport.LargeOnly;
import testsupport.Slow;

/** Operators with one mistake that only a user's action reveals, each beside its corrected twin. */
@LargeOnly
class UserActionsTest {
    @TempDir
    Path folder;

    private String run(UserAction only, ChaosScenario<SimCluster> scenario) {
        for (UserAction other : UserAction.values()) {
            scenario = other == only ? scenario : scenario.withoutUserAction(other, "another test has it");
        }
        var report = Chaos.of(1).into(folder).userActions(scenario);
        assertThat(report.times()).containsOnlyKeys(only.name());
        return report.table();
    }

    /** Returns the table of the corrected twin. */
    private String assertFound(
            UserAction action, String headline, Function<Boolean, ChaosScenario<SimCluster>> operator) {
        Throwable failure = catchThrowable(() -> run(action, operator.apply(false)));
        assertThat(failure).isInstanceOf(ChaosFailure.class);
        List<String> lines =
                String.valueOf(failure.getMessage()).lines().limit(10).toList();
        assertThat(lines.get(0)).contains("failed after " + action, headline);
        assertThat(lines.get(1)).startsWith("  user action: ");
        assertThat(String.join("\n", lines)).contains("replay: mvn test ", "store/" + action + "/");
        return run(action, operator.apply(true));
    }

    @Test
    void aPartThatReturnsEmptyNeedsItsJobAgain() {
        assertFound(
                UserAction.OFF_AND_ON,
                "jobs.batch default/books-fill does not run again",
                sound -> scenario(sound ? Stores::withSearch : Stores::withSearchFilledOnce));
    }

    @Test
    void aPartThatIsOffLeavesNoChild() {
        assertFound(
                UserAction.OFF_AND_ON,
                "books-settings is left behind after spec.banner is removed",
                sound -> scenario(seen -> {
                    String banner = seen.spec().banner();
                    var plan = banner == null ? report(seen) : report(seen).apply(settings(seen, banner));
                    return sound ? plan.prune() : plan;
                }));
    }

    @Test
    void aPartThatReturnsIsRegisteredAgain() {
        assertFound(
                UserAction.OFF_AND_ON,
                "is not made again",
                sound -> scenario(seen -> {
                    boolean on = seen.spec().search();
                    return !on && seen.remembered("search").isEmpty()
                            ? report(seen)
                            : report(seen)
                                    .runOnce(
                                            sound || on ? "search" : "removal",
                                            String.valueOf(on),
                                            new Stores.Register(on));
                }));
    }

    @Test
    void aUserMayBringTheObjectOfAPartThatIsOff() {
        assertFound(
                UserAction.OFF_AND_ON,
                "deleted configmaps default/books-settings",
                sound -> scenario(seen -> seen.spec().banner() != null
                        ? report(seen).apply(settings(seen, "x"))
                        : (sound ? seen.owned(V1ConfigMap.class) : seen.lookedUp(V1ConfigMap.class))
                                .stream().findFirst().map(report(seen)::delete).orElse(report(seen))));
    }

    @Test
    void podsMustGetTheirChangedVariables() {
        assertFound(
                UserAction.VARIABLE_CHANGED,
                "old variables of configmaps default/books-settings",
                sound -> scenario(seen -> {
                    var settings = settings(seen, seen.spec().image());
                    var template = new V1PodTemplateSpec()
                            .spec(Stores.podSpec("db:1"))
                            .metadata(new V1ObjectMeta()
                                    .putAnnotationsItem("hash", sound ? Resources.contentHash(settings) : "none"));
                    template.getSpec()
                            .getContainers()
                            .get(0)
                            .addEnvFromItem(new V1EnvFromSource()
                                    .configMapRef(new V1ConfigMapEnvSource().name("books-settings")));
                    return report(seen)
                            .apply(settings)
                            .apply(Resources.deployment(seen.childMeta("web"), Map.of("app", "web"), 1, template));
                }));
    }

    @Test
    void aCopyNeedsChildrenWithOtherNames() {
        assertFound(
                UserAction.EXPORTED_COPY,
                "collides with its original in configmaps default/settings",
                sound -> scenario(seen -> {
                    var settings = settings(seen, seen.meta().name());
                    if (!sound) {
                        settings.getMetadata().setName("settings");
                    }
                    return report(seen).apply(settings);
                }));
    }

    @Test
    void aDeletedChildMustReturnUnlessAConditionNamesIt() {
        String table = assertFound(
                UserAction.CHILD_DELETED,
                "configmaps default/books-settings is not created again",
                sound -> scenario(seen -> seen.remembered("made").isEmpty()
                        ? report(seen).apply(settings(seen, "x")).remember("made", "yes")
                        : report(seen)
                                .condition(Condition.ready(
                                        !seen.owned(V1ConfigMap.class).isEmpty(),
                                        "Checked",
                                        sound ? "needs books-settings" : "starting"))));
        assertThat(table).contains("passed only by reporting Ready=False");
    }

    @Test
    void aDeletedRecordMustNotStartAnew() {
        assertFound(
                UserAction.CHILD_DELETED,
                "returns with other content",
                sound -> scenario(seen -> {
                    String first = seen.remembered("first").orElse(seen.spec().image());
                    var plan = sound ? report(seen).remember("first", first) : report(seen);
                    return seen.owned(V1ConfigMap.class).isEmpty() ? plan.create(settings(seen, first)) : plan;
                }));
    }

    @Test
    void aVolumeNeedsItsPassword() {
        String table = assertFound(
                UserAction.CHILD_DELETED,
                "returns with a new value of data.password",
                sound -> scenario(seen -> {
                    var login = new V1Secret().metadata(seen.childMeta("login"));
                    var server = pod(seen, "db:1");
                    server.getSpec()
                            .addVolumesItem(new V1Volume()
                                    .name("login")
                                    .secret(new V1SecretVolumeSource().secretName("books-login")))
                            .addVolumesItem(new V1Volume()
                                    .name("data")
                                    .persistentVolumeClaim(
                                            new V1PersistentVolumeClaimVolumeSource().claimName("data")));
                    var plan = report(seen);
                    if (sound) {
                        plan = plan.generate(
                                GeneratedSecret.of(login).password("password").retained());
                    } else if (seen.owned(V1Secret.class).isEmpty()) {
                        plan = plan.create(login.putStringDataItem("password", Long.toHexString(seen.nonce())));
                    }
                    return plan.apply(server);
                }));
        assertThat(table).contains("passed only by reporting Reconciled=False: SecretLost");
    }

    @Test
    void aRefusedWriteMustNotKeepALostPodAway() {
        assertFound(
                UserAction.EDIT_REFUSED,
                "books-server is lost and not replaced while a write of configmaps default/books-settings is refused",
                sound -> scenario(seen -> {
                    var settings = settings(seen, seen.spec().image());
                    return (sound
                                    ? report(seen).independently(part -> part.apply(settings))
                                    : report(seen).apply(settings))
                            .apply(pod(seen, "db:1"));
                }));
    }

    @Test
    void aPodIsNotGivenUpForARefusedSuccessor() {
        assertFound(
                UserAction.EDIT_REFUSED,
                "deleted pods default/books-server, although its successor is refused",
                sound -> scenario(seen -> {
                    var desired = pod(seen, seen.spec().image());
                    if (seen.owned(V1Pod.class).isEmpty()) {
                        return report(seen).create(desired);
                    }
                    V1Pod running = seen.owned(V1Pod.class).get(0);
                    return seen.spec()
                                    .image()
                                    .equals(running.getSpec()
                                            .getContainers()
                                            .get(0)
                                            .getImage())
                            ? report(seen)
                            : (sound ? report(seen).dryRun(desired) : report(seen)).delete(running);
                }));
    }

    @Test
    void aCopyDoesItsOwnWorkOrAsks() {
        var options = ControllerOptions.of(Stores.KIND);
        String table = assertFound(
                UserAction.EXPORTED_COPY,
                "the copy takes the work for the original as its own",
                sound -> scenario(
                        sound ? options : options.keepsWhenRecreated("registered"),
                        () -> seen -> seen.remembered("registered").isPresent()
                                ? report(seen)
                                : report(seen).run(new Stores.Register(true)).remember("registered", "yes")));
        assertThat(table).contains("applied again (passed only by reporting");
    }

    @Test
    void aRestartChangesNoChild() {
        var starts = new AtomicInteger();
        assertFound(
                UserAction.OPERATOR_RESTART,
                "changed configmaps default/books-settings",
                sound -> scenario(ControllerOptions.of(Stores.KIND), () -> {
                    String value = sound ? "fixed" : "start " + starts.incrementAndGet();
                    return seen -> report(seen).apply(settings(seen, value));
                }));
    }

    @Test
    void anOperatorWhosePlanAlwaysFailsIsNotGreen() {
        var failing = scenario(seen -> report(seen).apply(settings(seen, "x").putDataItem("no spaces", "x")))
                .ignoreEffects("*");
        assertThat(catchThrowable(() -> Chaos.of(1).userActions(failing)))
                .hasMessageContainingAll(
                        "fails with no user action", "Reconciled=False", "last refused write: PATCH", "no spaces");
    }

    @Slow
    @Test
    void aSoundOperatorPassesAllActions() {
        assertThat(Chaos.of(1)
                        .into(folder)
                        .userActions(scenario(Stores::withSearch))
                        .missing())
                .containsExactly("VARIABLE_CHANGED: no edit changes settings while pods run");
    }

    @Test
    void aServiceSelectsOnlyThePodsOfItsResource() {
        assertFound(
                UserAction.EXPORTED_COPY,
                "services default/books-web also matches pods default/books-copy",
                sound -> scenario(seen -> report(seen)
                        .apply(Stores.web(seen))
                        .apply(Resources.service(
                                seen.childMeta("web"),
                                sound ? Map.of("store", seen.meta().name()) : Map.of("app", "web"),
                                Map.of("http", 80)))));
    }

    @Test
    void aResourceWithoutPodsIsNotReady() {
        assertFound(
                UserAction.PODS_NEVER_START,
                "has Ready=True, although deployments.apps default/books-web has no ready pod",
                sound -> scenario(seen -> report(seen)
                        .apply(Stores.web(seen))
                        .condition(sound ? Stores.web(seen).readyCondition() : Condition.ready(true, "Applied", ""))));
    }

    @Test
    void aRevertDoesNotWaitForPendingPods() {
        assertFound(
                UserAction.PODS_NEVER_START,
                "the revert does not reach deployments.apps default/books-web",
                sound -> scenario(seen -> {
                    boolean ready = seen.owned(V1Deployment.class).stream()
                            .allMatch(web -> web.getStatus() != null
                                    && Objects.equals(
                                            web.getStatus().getReadyReplicas(),
                                            web.getStatus().getReplicas()));
                    return report(seen).waitUntil(sound || ready, "ready pods").apply(Stores.web(seen));
                }));
    }

    @Test
    void aRevertDoesNotWaitForTheBrokenRollout() {
        assertFound(
                UserAction.PODS_NEVER_START,
                "the revert does not reach deployments.apps default/books-web",
                sound -> scenario(seen -> {
                    boolean rolledOut = seen.owned(V1Deployment.class).stream()
                            .allMatch(web -> web.getStatus() != null
                                    && Objects.equals(web.getStatus().getUpdatedReplicas(), 1));
                    return report(seen)
                            .waitUntil(sound || rolledOut, "the last rollout")
                            .apply(Stores.web(seen));
                }));
    }
}

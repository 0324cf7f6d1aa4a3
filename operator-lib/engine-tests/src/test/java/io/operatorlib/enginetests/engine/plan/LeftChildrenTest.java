package io.operatorlib.enginetests.engine.plan;

import static io.operatorlib.enginetests.engine.Apps.APP;
import static io.operatorlib.enginetests.engine.Apps.FINALIZER;
import static io.operatorlib.enginetests.engine.Apps.claim;
import static io.operatorlib.enginetests.engine.Apps.login;
import static io.operatorlib.enginetests.engine.Apps.plan;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Secret;
import io.operatorlib.Controller;
import io.operatorlib.Observed;
import io.operatorlib.Plan;
import io.operatorlib.Selection;
import io.operatorlib.enginetests.engine.Apps;
import io.operatorlib.enginetests.engine.Apps.Spec;
import io.operatorlib.enginetests.engine.Apps.Status;
import io.operatorlib.internal.json.Json;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new resource meets the claims and Secrets that have stayed because a user removed the finalizer of its predecessor. */
class LeftChildrenTest {
    @AutoClose
    private final Apps apps = new Apps();

    private static Plan<Status> reconcile(Observed<Spec, Status> seen) {
        return switch (seen.spec().text()) {
            case "claim" -> plan().apply(claim(seen, "data")).remember("filled", "yes");
            case "password" -> plan().generate(login(seen));
            default -> plan().prune(V1PersistentVolumeClaim.class);
        };
    }

    @BeforeEach
    void start() {
        apps.start(Apps.controller()
                .cleanup(FINALIZER, _ -> plan().waitUntil(false, "the backup"))
                .reconcile(LeftChildrenTest::reconcile));
    }

    /** Returns the export of the former resource. */
    private JsonObject leave(String child) {
        apps.declare("a", child);
        JsonObject export = apps.export("a", "a");
        apps.delete("a");
        apps.patchMetadata("a", "{'finalizers':null}");
        return export;
    }

    private void keepData() {
        apps.patchMetadata("a", "{'annotations':{'operatorlib.io/keep-remembered':'" + Json.uid(apps.get("a")) + "'}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"claim", "password"})
    void itTakesThemOnlyIfTheUserSaysSo(String child) {
        leave(child);

        apps.declare("a", child);
        assertThat(apps.reconciled("a")).startsWith("False Recreated").contains("keep-remembered", "delete");

        keepData();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void itStartsAfreshOnceTheyAreDeleted() {
        leave("password");
        String former = apps.readSecret("a-login", "password");
        apps.declare("a", "password");

        apps.cluster.delete(V1Secret.class, "a-login");
        apps.settle();

        assertThat(apps.reconciled("a")).startsWith("True");
        assertThat(apps.readSecret("a-login", "password")).isNotEqualTo(former);
    }

    @Test
    void itAsksEvenIfItsReleaseNoLongerOwnsTheirKind() {
        leave("claim");
        apps.start(Controller.of(APP).reconcile(LeftChildrenTest::reconcile));

        apps.declare("a", "claim");

        assertThat(apps.reconciled("a")).startsWith("False Recreated");
    }

    @Test
    void whatItTakesGoesWithItEvenIfItsReleaseHasNoCleanup() {
        leave("password");
        apps.start(LeftChildrenTest::reconcile);
        apps.declare("a", "password");
        keepData();

        apps.delete("a");

        assertThat(apps.has(V1Secret.class, "a-login")).isFalse();
    }

    @Test
    void itPrunesNoneOfThem() {
        leave("claim");
        // the library reads such a child from the API server, with the managed fields of its hold
        apps.start(Controller.of(APP)
                .owns(Selection.of(V1PersistentVolumeClaim.class).transform(String.class, _ -> ""))
                .reconcile(LeftChildrenTest::reconcile));

        apps.declare("a", "nothing");

        assertThat(apps.has(V1PersistentVolumeClaim.class, "a-data")).isTrue();
        assertThat(apps.reconciled("a")).startsWith("True");
    }

    @Test
    void theyDoNotConfirmTheRecordsOfAnExport() {
        apps.create(leave("claim"));

        assertThat(apps.reconciled("a")).startsWith("False Recreated").contains("discard-remembered");
    }
}

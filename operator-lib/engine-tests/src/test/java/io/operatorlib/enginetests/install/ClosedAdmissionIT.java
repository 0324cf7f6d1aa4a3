package io.operatorlib.enginetests.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.enginetests.install.InstalledRooms.Build;
import io.operatorlib.enginetests.install.InstalledRooms.Replica;
import io.operatorlib.enginetests.install.InstalledRooms.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Await;
import testsupport.Slow;

/** The steps of the manual for an operator whose manifest lists its webhooks, with kubectl and Helm on a real kube-apiserver. */
@Slow
class ClosedAdmissionIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private int edits;

    private static void awaitReady(InstalledRooms rooms, String expected) {
        String ready = ".status.conditions[?(@.type==\"Ready\")]";
        Await.within(PATIENCE).untilAsserted(() -> {
            String[] fields = rooms.kubectl(
                            "get room a -o jsonpath={.metadata.generation}|{%s.observedGeneration}|{%s.reason}|{%s.message}"
                                    .formatted(ready, ready, ready))
                    .successful()
                    .split("\\|", 3);
            assertThat(fields[1]).isEqualTo(fields[0]);
            assertThat(fields[2]).contains(expected);
        });
    }

    private void editRoom(InstalledRooms rooms) {
        String title = "edit " + ++edits;
        Await.within(PATIENCE).untilAsserted(() -> rooms.declare("a", title).successful());
    }

    private void assertThatItWorks(InstalledRooms rooms) {
        editRoom(rooms);
        awaitReady(rooms, "Created");
        Await.within(PATIENCE)
                .untilAsserted(() -> assertThat(rooms.kubectl(
                                        "patch room a --dry-run=server --type=merge -p {\"spec\":{\"title\":\"\"}}")
                                .output())
                        .contains("must not be empty"));
    }

    private void move(InstalledRooms rooms, Build build) throws IOException {
        rooms.apply(build).successful();
        rooms.rollOut(build);
        assertThatItWorks(rooms);
    }

    @ParameterizedTest
    @EnumSource
    void aRunningOperatorMovesFromAnEarlierLibraryAndBackWithoutTouchingAnything(Tool tool) throws Exception {
        Build former = Build.onLastRelease();
        Build today = Build.ofToday("v1");
        Path topic = folder.resolve("a.topic");
        try (var rooms = new InstalledRooms(folder, tool)) {
            rooms.apply(former).successful();
            rooms.rollOut(former);
            assertThatItWorks(rooms);

            move(rooms, today);
            move(rooms, former);
            Files.move(topic, folder.resolve("backup"));
            awaitReady(rooms, "it has existed");
            Files.move(folder.resolve("backup"), topic);
            move(rooms, today);
            Files.writeString(topic, "the ID of a topic that a producer has created");
            awaitReady(rooms, "it has another ID");

            assertThat(rooms.kubectl("get deployment a-chat -o jsonpath={.metadata.generation}")
                            .successful())
                    .as("the generation of the Deployment")
                    .isEqualTo("1");
            assertThat(folder.resolve(RoomOperator.WRITES)).hasContent("create a");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"KUBECTL_SERVER_SIDE", "HELM_4"})
    void aResourceThatHoldsUpANewHubIsCorrectedAfterARollback(Tool tool) throws Exception {
        Build first = Build.ofToday("v1");
        Build promoted = Build.ofToday("v2");
        try (var rooms = new InstalledRooms(folder, tool)) {
            rooms.apply(first).successful();
            rooms.rollOut(first);
            assertThatItWorks(rooms);
            rooms.declare("a", "typo").successful();

            rooms.apply(promoted).successful();
            Replica held = rooms.start(promoted);
            Await.within(PATIENCE)
                    .untilAsserted(() -> assertThat(held.probe()).contains("keeps its storage version", "default/a"));
            assertThat(rooms.declare("a", "corrected").expect(1))
                    .contains("apply the manifest of the previous release");

            rooms.apply(first).successful();
            rooms.stop(held);
            assertThatItWorks(rooms);
            rooms.apply(promoted).successful();
            rooms.rollOut(promoted);

            assertThatItWorks(rooms);
            assertThat(rooms.kubectl("get crd -o jsonpath={..versions[?(@.storage==true)].name}")
                            .successful())
                    .isEqualTo("v2");
        }
    }
}

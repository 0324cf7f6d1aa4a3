package io.operatorlib.enginetests.crd.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdCompatibility;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.testing.CrdRevisions;
import io.operatorlib.testing.internal.revisions.ReleaseCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the build says about the releases of {@link Notes}. */
class RecordedReleasesTest {
    private static final Notes NOTES = new Notes("example.com");
    private static final String LOST = "v1 .spec.message: lost when an object is stored in v2 without a conversion";

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("crd-revisions.txt");
    }

    private Path manifest(int revision) {
        return folder.resolve("crd-revisions.d/notes.example.com-" + revision + ".yaml");
    }

    private static Crd converted(Crd crd) {
        return crd.convertedBy(ConversionWebhook.service("default", "notes", 443, "/convert"));
    }

    private void verify(Crd crd) {
        CrdRevisions.verify(Operator.named("notes").crd(crd), file());
    }

    private void assertFails(Crd crd, String... texts) {
        assertThatThrownBy(() -> verify(crd)).isInstanceOf(AssertionError.class).hasMessageContainingAll(texts);
    }

    private void release(Crd... crds) {
        for (Crd crd : crds) {
            if (Files.exists(file())) {
                assertFails(crd, "commit the file");
            }
            verify(crd);
        }
    }

    /** Leaves what release 0.2.0 of the library recorded. */
    private void keepOnlyLines() throws IOException {
        List<String> lines = Files.readAllLines(file()).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        Files.write(file(), lines);
        for (int revision = 1; revision <= lines.size(); revision++) {
            Files.delete(manifest(revision));
        }
    }

    @Test
    void aRetirementMustNameTheOldestRevisionThatCanBeUpgraded() {
        release(NOTES.first(), converted(NOTES.added()), converted(NOTES.promoted()));
        assertFails(converted(NOTES.unserved()), "its revision 2", "clients were not warned", "add .upgradesFrom(3)");
        release(converted(NOTES.unserved()).upgradesFrom(3));
        assertFails(NOTES.removed().upgradesFrom(3), "removed while it is served", "add .upgradesFrom(4)");
        assertFails(NOTES.removed().upgradesFrom(6), "cannot have .upgradesFrom(6)");
        release(NOTES.removed().upgradesFrom(4));
    }

    @Test
    void aRemovedFieldMustBeDeclared() {
        release(NOTES.first());
        Crd next = Crd.hub(NOTES.kind("v1", Notes.Spec.class)).revision(2);
        assertFails(next, "v1 .spec.message: field removed");
        assertFails(next.dropping(".spec.mess"), "field removed");
        release(next.dropping(".spec.message"));
        assertFails(next, "field removed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "spec.message", ".spec", ".spec.a,.spec.b", ".spec.pages[0].style"})
    void aDroppedFieldNeedsAPath(String text) {
        assertThatThrownBy(() -> NOTES.first().dropping(text)).hasMessageContaining("not the path of a field");
    }

    @Test
    void versionsWithDifferentFieldsNeedAConversionAndKeepIt() {
        release(NOTES.first());
        assertFails(NOTES.added(), "a client's write loses .spec.message, .spec.text");
        release(converted(NOTES.added()));
        assertFails(NOTES.added(), "not converted any more");
    }

    @Test
    void aNewHubNeedsAConversionForAnotherType() {
        record Retyped(@Nullable String message, @Nullable String size) {}
        var v2 = NOTES.kind("v2", Retyped.class);
        release(NOTES.first().spoke(CrdVersion.of(v2)));

        assertFails(
                Crd.hub(v2).spoke(CrdVersion.of(NOTES.v1())).revision(2),
                "v1 .spec.size: type changed",
                "What to do: add a conversion between the versions. ");
        assertFails(
                Crd.hub(NOTES.kind("v1", Retyped.class))
                        .spoke(CrdVersion.of(v2))
                        .revision(2),
                "What to do: keep what that revision allows, or convert to a new version. ");
    }

    @Test
    void aPromotionExcusesOnlyWhatTheLibraryAdds() {
        record Demanding(String text, @Nullable Integer size) {}
        release(converted(NOTES.added()));
        Crd next = Crd.hub(NOTES.kind("v2", Demanding.class)).spoke(CrdVersion.of(NOTES.v1()));

        assertFails(
                converted(next.revision(3)),
                ":\n  v2 .spec.text: required now\nWhat to do",
                "prefer @Nullable or @Default");
    }

    @Test
    void aFileWithoutManifestsPassesUnchangedAndStillShowsALosingHub() throws IOException {
        release(NOTES.first(), converted(NOTES.added()));
        keepOnlyLines();
        String before = Files.readString(file());

        assertFails(NOTES.promoted(), LOST);
        verify(converted(NOTES.added()));

        assertThat(file()).hasContent(before);
        assertThat(manifest(2)).exists();
        assertFails(NOTES.promoted(), LOST);
        release(converted(NOTES.promoted()));
    }

    @Test
    void aRetirementThatWasRecordedWithoutManifestsStillPasses() throws IOException {
        release(NOTES.first(), converted(NOTES.added()), converted(NOTES.promoted()));
        release(converted(NOTES.unserved()).upgradesFrom(3), NOTES.removed().upgradesFrom(4));
        keepOnlyLines();

        verify(NOTES.removed());
        verify(NOTES.removed());
    }

    @Test
    void aManifestThatIsMissingOrEditedIsNamed() throws IOException {
        release(NOTES.first());
        Crd next = converted(NOTES.added());
        for (String damaged : List.of(next.yaml(), "a: [")) {
            Files.writeString(manifest(1), damaged);
            assertFails(next, manifest(1) + " is not the manifest of revision 1");
        }
        Files.delete(manifest(1));
        assertFails(next, "restore " + manifest(1));
    }

    @Test
    void onlyAManifestTellsThatThereIsNoConversion() {
        String before = NOTES.added().json();

        assertThat(CrdCompatibility.between(before, NOTES.promoted().json()).toString())
                .contains("breaking " + LOST);
        assertThat(CrdCompatibility.between(before, NOTES.promoted()).toString())
                .contains("risky " + LOST)
                .doesNotContain("breaking");
    }

    @Test
    void aNarrowerValidationIsAcceptedOnceAndTheCallStays() {
        Crd bounded = Crd.hub(NOTES.kind("v1", NarrowingCases.Bounded.class)).revision(2);
        Crd patterned =
                Crd.hub(NOTES.kind("v1", NarrowingCases.Patterned.class)).revision(4);
        release(NOTES.first());

        assertFails(bounded, "v1 .spec.size: minimum", "add .acceptNarrowing(2)");
        assertFails(bounded.acceptNarrowing(20), "cannot have .acceptNarrowing(20)");
        release(bounded.acceptNarrowing(2));
        assertFails(bounded.revision(3), "keep .acceptNarrowing(2)");
        release(bounded.revision(3).acceptNarrowing(2));
        assertFails(patterned.acceptNarrowing(2), "add .acceptNarrowing(4)");
        release(patterned.acceptNarrowing(4));
    }

    @Test
    void aNewVersionThatIsHalfServedOrUnconvertedGetsAWarning() {
        var notes = new Notes("warned.example.com");
        Crd added = notes.added().printerColumn("Size", ".spec.size").scale(".spec.size", ".status.size");
        try (var warnings = new Warnings(ReleaseCheck.class.getName(), notes.group())) {
            release(converted(added.serving(_ -> false)));
            assertThat(warnings.text()).isEmpty();

            release(converted(added.revision(3)));
            assertThat(warnings.text()).contains("kubectl prefers", "version=v2 settings=[columns, scale]");

            CrdRevisions.verify(Operator.named("notes").crd(notes.prepared()), folder.resolve("other.txt"));
            assertThat(warnings.text()).contains("has no conversion", "[.spec.message]");
        }
    }

    @Test
    void manifestsWithoutTheirFileFailTheCheck() throws IOException {
        release(NOTES.first());
        Files.delete(file());

        assertThatThrownBy(() -> CrdRevisions.verifyWithoutRecording(
                        Operator.named("notes").crd(NOTES.removed()), file()))
                .hasMessageContaining("is missing: restore it");
    }
}

package io.operatorlib.enginetests.crd;

import static io.operatorlib.enginetests.crd.RollbackTest.NEW;
import static io.operatorlib.enginetests.crd.RollbackTest.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdVersion;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.testing.CrdRevisions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrdRevisionsTest {
    @TempDir
    Path folder;

    private static Operator operator(Crd crd) {
        return Operator.named("shops").crd(crd);
    }

    private void verify(Crd crd) {
        CrdRevisions.verify(operator(crd), folder.resolve("revisions"));
    }

    private void assertFails(Crd crd, String message) {
        assertThatThrownBy(() -> verify(crd)).isInstanceOf(AssertionError.class).hasMessageContaining(message);
    }

    @Test
    void aRevisionChangesFreelyUntilItIsRecorded() {
        Path file = folder.resolve("revisions");
        CrdRevisions.verifyWithoutRecording(operator(NEW.revision(1)), file);
        CrdRevisions.verifyWithoutRecording(operator(OLD.revision(1)), file);
        assertThat(folder).isEmptyDirectory();

        CrdRevisions.record(operator(OLD.revision(1)), file);
        assertThatThrownBy(() -> CrdRevisions.verifyWithoutRecording(operator(NEW.revision(1)), file))
                .hasMessageContaining("set .revision(2)");
        CrdRevisions.verifyWithoutRecording(operator(NEW.revision(2)), file);
        CrdRevisions.verifyWithoutRecording(operator(OLD.revision(2)), file);
    }

    @Test
    void aReleaseIsRecordedWithoutAFailureUnlessItIsBreaking() {
        Path file = folder.resolve("revisions");
        verify(OLD.revision(1));
        CrdRevisions.record(operator(NEW.revision(2)), file);

        assertThatThrownBy(() -> CrdRevisions.record(operator(OLD.revision(3)), file))
                .hasMessageContaining("cannot replace its revision 2");
        verify(NEW.revision(2));
    }

    @Test
    void aChangedSchemaNeedsAHigherRevisionThatIsRecorded() {

        verify(OLD);
        verify(OLD.revision(1));
        assertFails(NEW.revision(1), "set .revision(2)");
        assertFails(NEW.revision(1), "set .revision(2)");
        assertFails(NEW.revision(2), "commit the file");
        verify(NEW.revision(2));
        assertFails(OLD.revision(1), "set .revision(3)");
    }

    @Test
    void aFileThatNotepadHasSavedIsRead() throws IOException {
        verify(OLD.revision(1));
        Path file = folder.resolve("revisions");
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        verify(OLD.revision(1));
        assertFails(NEW.revision(1), "set .revision(2)");
    }

    @Test
    void descriptionsAndReleasesNeedNoRevision() {
        verify(OLD.revision(1));
        verify(OLD.revision(1).description("A shop.").release("2.0.0"));
    }

    @Test
    void aVersionIsASpokeBeforeItBecomesTheHub() {
        verify(Crd.hub(Websites.V1).revision(1));
        assertFails(Websites.CRD.revision(2), "release v2 as a spoke first");
        var webhook = ConversionWebhook.service("default", "websites", 443, "/convert");
        assertFails(
                Crd.hub(Websites.V1)
                        .spoke(CrdVersion.of(Websites.V2))
                        .convertedBy(webhook)
                        .revision(2),
                "commit the file");
        assertFails(Websites.CRD.convertedBy(webhook).revision(3), "commit the file");
        verify(Websites.CRD.convertedBy(webhook).revision(3));
    }

    @Test
    void aDamagedFileAndARevisionBelowOneAreRefused() throws IOException {
        Files.writeString(folder.resolve("revisions"), "<<<<<<< HEAD\n");

        assertFails(OLD.revision(1), "damaged line");
        assertThatThrownBy(() -> OLD.revision(0)).hasMessageContaining("start at 1");
    }
}

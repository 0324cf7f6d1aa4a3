package com.example.notes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.spring.test.OperatorTest;
import io.operatorlib.testing.Sim;
import io.operatorlib.testing.SimCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;

// region slice
@OperatorTest
class NotesTest {
    static final String NOTES = "/apis/example.com/v1/namespaces/default/notes";
    static final String TEXT = "/api/v1/namespaces/default/configmaps/todo-text";
    static final String TODO = """
            {"apiVersion": "example.com/v1", "kind": "Note", "metadata": {"name": "todo"}, "spec": {"text": "%s"}}""";

    @Test
    void aNoteGetsItsConfigMapDespiteACrash(Sim sim, SimCluster cluster) {
        cluster.create(NOTES, TODO.formatted("milk"));
        sim.crash();
        sim.eventually(
                Duration.ofMinutes(1),
                "the ConfigMap exists",
                () -> cluster.get(TEXT).isPresent());
    }

    @Test
    void aBlankNoteIsRefused(SimCluster cluster) {
        assertThatThrownBy(() -> cluster.create(NOTES, TODO.formatted(" "))).hasMessageContaining("is blank");
    }
}
// endregion

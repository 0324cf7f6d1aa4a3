package compatibility.releases;

import static com.google.gson.JsonParser.parseString;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class CorrectionsTest {
    private static final String LIST = """
            # a comment
            Corrected: a binding stayed,
            and kept its access.
            Nobody relied on it: it went later anyway.
              in waiting:.* prune
                edited binding: was present, is absent
            """;
    private static final Difference LISTED =
            new Difference("waiting:job prune", "edited binding: was present, is absent");

    @Test
    void eachMissingAddedOrChangedValueIsADifference() {
        assertThat(Difference.find(
                        "prune",
                        parseString("{edited: {binding: {}, same: 1, pods: [{image: a}], finalizers: [f]}}"),
                        parseString("{edited: {same: 1, pods: [{image: b}], finalizers: [], call: made}}")))
                .extracting(Difference::text)
                .containsExactly(
                        "edited binding: was present, is absent",
                        "edited pods 0 image: was a, is b",
                        "edited finalizers: was [\"f\"], is []",
                        "edited call: was absent, is made");
    }

    @Test
    void anEntryAllowsOnlyItsDifferenceInItsPrograms() {
        var corrections = Corrections.parse(LIST);
        var otherProgram = new Difference("job prune", LISTED.text());
        var otherObject = new Difference(LISTED.program(), "edited claim: was present, is absent");

        assertThat(corrections.findUnlisted(List.of(LISTED, otherObject))).containsExactly(otherObject);
        assertThat(corrections.findUnlisted(List.of(otherProgram))).containsExactly(otherProgram);
        assertThat(corrections.findUnused(List.of(LISTED))).isEmpty();
        assertThat(corrections.findUnused(List.of(otherProgram))).hasSize(1);
    }

    @Test
    void consequencesAreAllowedOnlyFromThePhaseOfTheirCause() {
        var corrections = Corrections.parse(LIST.replace("edited", "from edited"));
        var earlier = new Difference(LISTED.program(), "created claim: was present, is absent");
        var later = new Difference(LISTED.program(), "deleted claim: was present, is absent");

        assertThat(corrections.findUnlisted(List.of(earlier, LISTED, later))).containsExactly(earlier);
        assertThat(corrections.findUnlisted(List.of(later))).containsExactly(later);
    }

    @Test
    void anEntryNeedsAReasonItsProgramsAndAValidExpression() {
        assertThatThrownBy(() -> Corrections.parse(LIST + "\n  in job\n    .*")).hasMessageContaining("line 8: begin");
        assertThatThrownBy(() -> Corrections.parse(LIST.replace("Corrected", "Safer")))
                .hasMessageContaining("line 2: begin");
        assertThatThrownBy(() -> Corrections.parse("Corrected: all\n    .*"))
                .hasMessageContaining("line 2: first name");
        assertThatThrownBy(() -> Corrections.parse(LIST + "    (")).hasMessageContaining("line 7: correct");
        assertThatThrownBy(() -> Corrections.parse(LIST.replace("it went later anyway.", "")))
                .hasMessageContaining("line 6: first say why");
    }

    @Test
    void indentationLineEndsAndAByteOrderMarkChangeNothing() {
        for (long seed = 1; seed <= 50; seed++) {
            var random = new SplittableRandom(seed);
            var saved = new StringBuilder(random.nextBoolean() ? "\uFEFF" : "");
            LIST.lines()
                    .forEach(line -> saved.append(random.nextBoolean() ? line.replace("  ", "\t") : line)
                            .append(" ".repeat(random.nextInt(3)))
                            .append(random.nextBoolean() ? "\r\n" : "\n"));

            assertThat(Corrections.parse(saved.toString()))
                    .as("seed %d", seed)
                    .hasToString(Corrections.parse(LIST).toString());
        }
    }
}

package io.operatorlib.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

class TextCursorTest {
    private static final List<String> PIECES =
            List.of("a;b: ;- ; ;\t;\n;\n  ;\r;\r\n;\u0085;\u2028;\u2029;\uFEFF;😀;€;';\";\\x41;|;>;#;[;];,;---;&a;!t"
                    .split(";"));

    @Test
    void randomTextsHaveTheSameTokensAndPositionsAsWithSnakeYamlsReader() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            String text =
                    random.ints(i % 20, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            assertThat(scan(new TextCursor(text))).as(text).isEqualTo(scan(new StreamReader(text)));
        }
    }

    private static List<Object> scan(StreamReader reader) {
        var scanner = new ScannerImpl(reader, new LoaderOptions());
        var seen = new ArrayList<Object>();
        try {
            while (!scanner.checkToken(Token.ID.StreamEnd)) {
                Token token = scanner.getToken();
                Mark end = token.getEndMark();
                seen.add(token instanceof ScalarToken scalar ? scalar.getValue() : token.getTokenId());
                seen.add(List.of(end.getIndex(), end.getLine(), end.getColumn()));
            }
        } catch (MarkedYAMLException e) {
            seen.add(e.getProblem() + e.getProblemMark().getLine());
        }
        return seen;
    }

    /** A method that a later SnakeYAML adds would read an empty text. */
    @Test
    void everyMethodOfSnakeYamlsReaderIsOverridden() {
        assertThat(TextCursor.class.getMethods())
                .filteredOn(method -> !Modifier.isStatic(method.getModifiers()))
                .noneMatch(method -> method.getDeclaringClass() == StreamReader.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: %s", "a: '%s'", "a: |\n  %s", "a: b # %s"})
    void aLongValueIsCopiedOnlyAFewTimes(String form) {
        String text = form.formatted("x".repeat(1 << 20));
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(YamlReader.KUBECTL.documents(text)).hasSize(1);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(50L * text.length());
    }
}

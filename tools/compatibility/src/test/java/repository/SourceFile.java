package repository;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** A Java source file, as the size limits see it. The JDK's compiler parses it. */
final class SourceFile {
    /** The compiler's trees have no comments. Literals are matched too, because they can contain the start of a comment. */
    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(String.join(
            "|",
            "(//[^\\n]*+|/\\*(?s:.*?)\\*/)",
            "\"\"\"(?:[^\"\\\\]++|\\\\(?s:.)|\"(?!\"\"))*+\"\"\"",
            "\"(?:[^\"\\\\]++|\\\\.)*+\"",
            "'(?:[^'\\\\]++|\\\\.)*+'"));

    /** Shared, because each new one opens all jars of the class path. */
    private static final JavaFileManager FILES =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);

    private final String text;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;

    SourceFile(String text) {
        var source = new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, FILES, diagnostic -> {}, List.of("-proc:none"), null, List.of(source));
        this.text = text;
        this.positions = Trees.instance(task).getSourcePositions();
        try {
            this.unit = task.parse().iterator().next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The number of lines without comments, blank lines, imports and deprecated delegates. A deprecated delegate is a
     * method or constructor with {@code @Deprecated} and one statement.
     */
    long linesOfCode() {
        var code = new StringBuilder(text);
        COMMENT_OR_LITERAL
                .matcher(text)
                .results()
                .filter(match -> match.group(1) != null)
                .forEach(comment -> erase(code, comment.start(), comment.end()));
        var uncounted = new ArrayList<Tree>(unit.getImports());
        uncounted.addAll(deprecatedDelegates());
        uncounted.forEach(
                tree -> erase(code, positions.getStartPosition(unit, tree), positions.getEndPosition(unit, tree)));
        return code.toString().lines().filter(line -> !line.isBlank()).count();
    }

    /** Tells whether the file declares types, and all of them are deprecated. */
    boolean isDeprecatedType() {
        return !unit.getTypeDecls().isEmpty()
                && unit.getTypeDecls().stream()
                        .allMatch(tree -> tree instanceof ClassTree type && isDeprecated(type.getModifiers()));
    }

    private List<Tree> deprecatedDelegates() {
        var delegates = new ArrayList<Tree>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethod(MethodTree method, Void unused) {
                if (isDeprecated(method.getModifiers())
                        && method.getBody() != null
                        && method.getBody().getStatements().size() == 1) {
                    delegates.add(method);
                }
                return super.visitMethod(method, null);
            }
        }.scan(unit, null);
        return delegates;
    }

    private static boolean isDeprecated(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream()
                .map(annotation -> annotation.getAnnotationType().toString())
                .anyMatch(Set.of("Deprecated", "java.lang.Deprecated")::contains);
    }

    /** Replaces a range by spaces, and keeps its line breaks. */
    private static void erase(StringBuilder code, long start, long end) {
        for (int i = (int) start; i < end; i++) {
            if (code.charAt(i) != '\n') {
                code.setCharAt(i, ' ');
            }
        }
    }
}

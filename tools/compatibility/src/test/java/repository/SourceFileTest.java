package repository;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the size limits count. */
class SourceFileTest {
    private static long count(String... lines) {
        return new SourceFile(String.join("\n", lines)).linesOfCode();
    }

    @Test
    void commentsBlankLinesAndImportsDoNotCount() {
        assertThat(count(
                        "package p;",
                        "",
                        "import static java.util.List",
                        "        .of;",
                        "import java.util.Map;",
                        "/**",
                        " * It's a \"class.",
                        " */",
                        "class A {",
                        "    // a comment /*",
                        "    int a;",
                        "    /* another */",
                        "}"))
                .isEqualTo(4);
    }

    @Test
    void codeBesideACommentCounts() {
        assertThat(count("class A { // one", "/* two */ int a; /* three", "*/ }"))
                .isEqualTo(3);
    }

    @Test
    void aLiteralStartsNoComment() {
        assertThat(count(
                        "class A {",
                        "    char quote = '\"'; String glob = \"\\\"/*\";",
                        "    String block = \"\"\"",
                        "        // \"text\" \\\"\"\"",
                        "        import text;",
                        "        /* text */",
                        "        \"\"\";",
                        "    // a comment",
                        "}"))
                .isEqualTo(8);
    }

    @Test
    void deprecatedDelegatesDoNotCount() {
        assertThat(count(
                        "class A {",
                        "    @Deprecated A() { this(1); }",
                        "    class B {",
                        "        @Override",
                        "        @Deprecated(since = \"0.1.0\")",
                        "        public int former(",
                        "                int a) {",
                        "            return current(a, \"}\");",
                        "        }",
                        "    }",
                        "}"))
                .isEqualTo(4);
    }

    @Test
    void otherDelegatesAndDeprecatedLogicCount() {
        assertThat(count(
                        "@Deprecated class A {",
                        "    int delegate() { return current(); }",
                        "    @Deprecated int former() {",
                        "        prepare();",
                        "        return current();",
                        "    }",
                        "}"))
                .isEqualTo(7);
    }

    @Test
    void aTypeIsDeprecatedOnlyByItsOwnAnnotation() {
        assertThat(new SourceFile("@Deprecated(since = \"1\") public record A() {}").isDeprecatedType())
                .isTrue();
        assertThat(new SourceFile("/** Not @Deprecated. */ class A { @Deprecated class B {} }").isDeprecatedType())
                .isFalse();
        assertThat(new SourceFile("package p;").isDeprecatedType()).isFalse();
    }
}

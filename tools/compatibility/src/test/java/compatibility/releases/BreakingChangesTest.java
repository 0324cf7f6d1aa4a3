package compatibility.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The gate can fail: it tells changes that break users' programs from those that do not. */
class BreakingChangesTest {
    private static final String UNSTABLE = "@interface InternalApi { boolean stable(); } @InternalApi(stable = false) ";

    private record Change(String name, String before, String after) {
        /** Public types are nested, since a source file can have only one of its own. */
        private String source(String types) {
            return "package " + itsPackage() + "; import java.util.*; import java.io.*; import java.lang.annotation.*;"
                    + " public interface Api { " + types + " }";
        }

        private String itsPackage() {
            return "sample" + Integer.toHexString(name.hashCode());
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Change> breaking() {
        return Stream.of(
                change("a method is gone", "class A { public void a() {} }", "class A {}"),
                change(
                        "a return type changes",
                        "class A { public long a() { return 0; } }",
                        "class A { public int a() { return 0; } }"),
                change(
                        "a parameter changes",
                        "class A { public void a(int i) {} }",
                        "class A { public void a(long i) {} }"),
                change(
                        "a type argument changes",
                        "class A { public void a(List<String> i) {} }",
                        "class A { public void a(List<Long> i) {} }"),
                change(
                        "a method becomes static",
                        "class A { public void a() {} }",
                        "class A { public static void a() {} }"),
                change(
                        "a method becomes final",
                        "class A { public void a() {} }",
                        "class A { public final void a() {} }"),
                change(
                        "a method is for subclasses only",
                        "class A { public void a() {} }",
                        "class A { protected void a() {} }"),
                change(
                        "a method throws a checked exception",
                        "class A { public void a() {} }",
                        "class A { public void a() throws IOException {} }"),
                change(
                        "a method throws no checked exception any more",
                        "class A { public void a() throws IOException {} }",
                        "class A { public void a() {} }"),
                change(
                        "a constructor throws a checked exception",
                        "class A { public A() {} }",
                        "class A { public A() throws IOException {} }"),
                change(
                        "varargs become an array",
                        "class A { public void a(int... i) {} }",
                        "class A { public void a(int[] i) {} }"),
                change(
                        "an interface gets an abstract method",
                        "interface A { void a(); }",
                        "interface A { void a(); void b(); }"),
                change("an interface without methods gets one", "interface A {}", "interface A { void b(); }"),
                change(
                        "an interface inherits an abstract method",
                        "interface A { void a(); }",
                        "interface B { void b(); } interface A extends B { void a(); }"),
                change(
                        "a class inherits an abstract method",
                        "abstract class A {}",
                        "interface B { void b(); } abstract class A implements B {}"),
                change(
                        "a default method is gone",
                        "interface A { void a(); default void b() {} }",
                        "interface A { void a(); }"),
                change(
                        "a default method becomes abstract",
                        "interface A { void a(); default void b() {} }",
                        "interface A { void a(); void b(); }"),
                change(
                        "an inherited method loses its default",
                        "interface B { void b(); } interface A extends B { default void b() {} }",
                        "interface B { void b(); } interface A extends B {}"),
                change(
                        "an interface is none for lambdas any more",
                        "interface A { void a(); }",
                        "interface A { default void a() {} }"),
                change(
                        "an interface becomes sealed",
                        "interface A {}",
                        "sealed interface A {} final class B implements A {}"),
                change(
                        "a record gets a component",
                        "record A(int a) {}",
                        "record A(int a, int b) { public A(int a) { this(a, 0); } }"),
                change("a record's components change places", "record A(int a, int b) {}", "record A(int b, int a) {}"),
                change(
                        "a record becomes a class",
                        "record A(int a) {}",
                        "final class A { public A(int a) {} public int a() { return 0; } }"),
                change("a class becomes final", "class A {}", "final class A {}"),
                change("a class becomes sealed", "class A {}", "sealed class A {} final class B extends A {}"),
                change("a class loses its constructors", "class A {}", "class A { private A() {} }"),
                change("a class becomes abstract", "class A {}", "abstract class A {}"),
                change("a class becomes an interface", "class A {}", "interface A {}"),
                change(
                        "type variables change places",
                        "interface A<S, T> { S a(T t); }",
                        "interface A<T, S> { S a(T t); }"),
                // harmless, but japicmp compares the names
                change(
                        "type variables get other names",
                        "interface A<S, T extends List<S>> { <R> R a(S s, T t, List<? super R> r); }",
                        "interface A<X, S extends List<X>> { <T> T a(X s, S t, List<? super T> r); }"),
                change(
                        "a method returns another type variable",
                        "interface A<S, T> { S a(); }",
                        "interface A<S, T> { T a(); }"),
                change(
                        "a supertype gets another type argument",
                        "interface A extends List<String> {}",
                        "interface A extends List<Long> {}"),
                change(
                        "a class gets a protected abstract method",
                        "abstract class A {}",
                        "abstract class A { protected abstract void a(); }"),
                change(
                        "a released type is declared unstable",
                        "class A { public void a() {} }",
                        UNSTABLE + "class A {}"),
                change("a type is gone", "class A {}", ""),
                change("a type gets a parameter", "class A {}", "class A<T> {}"),
                change("a type parameter gets a bound", "class A<T> {}", "class A<T extends Number> {}"),
                change(
                        "an interface is not implemented any more",
                        "class A implements Closeable { public void close() {} }",
                        "class A { public void close() {} }"),
                change(
                        "a constant changes",
                        "class A { public static final int A = 1; }",
                        "class A { public static final int A = 2; }"),
                change(
                        "a constant is computed",
                        "class A { public static final String A = \"a\"; }",
                        "class A { public static final String A = \"a\".trim(); }"),
                change("a field becomes final", "class A { public int a; }", "class A { public final int a = 1; }"),
                change("an enum constant is gone", "enum A { A, B }", "enum A { A }"),
                change("an annotation needs an element", "@interface A {}", "@interface A { int a(); }"),
                change(
                        "an annotation's element loses its default",
                        "@interface A { int a() default 1; }",
                        "@interface A { int a(); }"),
                change(
                        "an annotation's default changes",
                        "@interface A { int[] a() default {1, 2}; }",
                        "@interface A { int[] a() default 1; }"),
                change(
                        "an annotation fits fewer places",
                        "@Target({ElementType.FIELD, ElementType.METHOD}) @interface A {}",
                        "@Target(ElementType.FIELD) @interface A {}"),
                change(
                        "an annotation is not kept at run time",
                        "@Retention(RetentionPolicy.RUNTIME) @interface A {}",
                        "@interface A {}"),
                change(
                        "a method that moves up takes another type in class files",
                        "class B<T> {} class A extends B<String> { public void a(String a) {} }",
                        "class B<T> { public void a(T a) {} } class A extends B<String> {}"));
    }

    private static Stream<Change> compatible() {
        return Stream.of(
                change(
                        "a method moves to a public supertype",
                        "class B {} class A extends B { public void a() {} }",
                        "class B { public void a() {} } class A extends B {}"),
                change(
                        "a method moves to a new interface",
                        "class A { public void a() {} }",
                        "interface B { default void a() {} } class A implements B {}"),
                change(
                        "a method overrides no more what is inherited",
                        "class A { public String toString() { return null; } }",
                        "class A {}"),
                change(
                        "a signature gets an annotation",
                        "class A { public void a(int a) {} }",
                        "@Deprecated class A { @Deprecated public void a(@Deprecated int a) {} }"),
                change(
                        "a method declares an unchecked exception",
                        "class A { public void a() {} }",
                        "class A { public void a() throws IllegalStateException {} }"),
                change(
                        "a class gets members",
                        "class A {}",
                        "class A { public static final int B = 1; public A() {} public A(int a) {} public void a() {} protected void b() {} }"),
                change("a final class opens", "final class A { public void a() {} }", "class A { public void a() {} }"),
                change(
                        "an abstract class becomes concrete",
                        "abstract class A { public abstract void a(); }",
                        "class A { public void a() {} }"),
                change(
                        "a class implements one more interface",
                        "abstract class A { public void close() {} }",
                        "abstract class A implements Closeable { public void close() {} }"),
                change(
                        "an exception gets a more special supertype",
                        "class A extends Exception {}",
                        "class B extends Exception {} class A extends B {}"),
                change(
                        "an interface gets a default method",
                        "interface A { void a(); }",
                        "interface A { void a(); default void b() {} }"),
                change(
                        "one of two abstract methods gets a default",
                        "interface A { void a(); void b(); void c(); }",
                        "interface A { void a(); void b(); default void c() { a(); } }"),
                // SealedTypesTest refuses the subtype
                change(
                        "a sealed interface gets a method and a subtype",
                        "sealed interface A {} record B() implements A {}",
                        "sealed interface A { void a(); } record B() implements A { public void a() {} } record C() implements A { public void a() {} }"),
                change(
                        "a sealed interface opens",
                        "sealed interface A { void a(); } record B() implements A { public void a() {} }",
                        "interface A { void a(); } record B() implements A { public void a() {} }"),
                change(
                        "a record gets a method and a constructor",
                        "record A(int a) {}",
                        "record A(int a) { public A() { this(0); } public void b() {} }"),
                change(
                        "a final class becomes a record",
                        "final class A { public A(int a) {} public int a() { return 0; } }",
                        "record A(int a) {}"),
                change(
                        "an unstable type changes",
                        UNSTABLE + "class A { public void a() {} }",
                        UNSTABLE + "class A {}"),
                change("an enum gets a constant", "enum A { A }", "enum A { A, B }"),
                change(
                        "an annotation gets a default and an element",
                        "@interface A { int a(); }",
                        "@interface A { int a() default 1; int b() default 2; }"),
                change(
                        "an array becomes varargs",
                        "class A { public void a(int[] a) {} }",
                        "class A { public void a(int... a) {} }"));
    }

    private static Change change(String name, String before, String after) {
        return new Change(name, before, after);
    }

    private static List<String> found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        found = ApiComparison.findBreaks(
                List.of(build(folder.resolve("before"), Change::before)),
                List.of(build(folder.resolve("after"), Change::after)),
                List.of());
    }

    /** One jar for all cases, because a compiler takes longer to start than to work. */
    private static Path build(Path folder, Function<Change, String> types) throws IOException {
        for (Change change : Stream.concat(breaking(), compatible()).toList()) {
            Path source =
                    Files.createDirectories(folder.resolve(change.itsPackage())).resolve("Api.java");
            Files.writeString(source, change.source(types.apply(change)));
        }
        Javac.compile(List.of(folder), List.of(folder), folder);
        Path jar = Path.of(folder + ".jar");
        int exitCode = java.util.spi.ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", folder.toString(), ".");
        assertThat(exitCode).isZero();
        return jar;
    }

    @ParameterizedTest
    @MethodSource("breaking")
    void a_change_that_breaks_users_programs_is_found(Change change) {
        assertThat(breaks(change)).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("compatible")
    void a_change_that_breaks_nothing_passes(Change change) {
        assertThat(breaks(change)).isEmpty();
    }

    private static List<String> breaks(Change change) {
        return found.stream()
                .filter(line -> line.startsWith(change.itsPackage() + "."))
                .toList();
    }
}

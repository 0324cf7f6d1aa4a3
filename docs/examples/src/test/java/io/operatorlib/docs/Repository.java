package io.operatorlib.docs;

import static testsupport.Checkout.ROOT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of this repository, as tests of pages need them.
 *
 * @param pages Markdown, by its path
 * @param java Java sources without their comments, by their path
 * @param others manifests, poms, scripts and resources, by their path
 */
record Repository(Map<Path, String> pages, Map<Path, String> java, Map<Path, String> others) {
    private static final Pattern FENCED = Pattern.compile("(?ms)^```.*?^```$");

    /** A string is matched first, so that the slashes of a URL are no comment. */
    private static final Pattern STRING_OR_COMMENT =
            Pattern.compile("(\"(?:\\\\.|[^\"\\\\\\n])*+\")|/[*].*?[*]/|//[^\\n]*", Pattern.DOTALL);

    private static final Pattern WORD = Pattern.compile("[A-Za-z_$][\\w$]*");

    private static final Set<String> TEXTS = Set.of("xml", "yaml", "yml", "properties", "contract", "html", "tpl");

    static Repository read() throws IOException {
        var files = files();
        var java =
                new TreeMap<>(texts(files.stream().filter(file -> ending(file).equals("java"))));
        java.replaceAll((_, text) -> STRING_OR_COMMENT.matcher(text).replaceAll("$1 "));
        return new Repository(
                texts(files.stream().filter(file -> ending(file).equals("md"))),
                java,
                texts(files.stream().filter(file -> TEXTS.contains(ending(file)) || isScript(file))));
    }

    /** All files but those that a build makes, relative to the root. */
    static List<Path> files() throws IOException {
        var files = new ArrayList<Path>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = folder.getFileName().toString();
                return name.equals("target") || name.equals(".git")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && !file.endsWith(".git")) {
                    files.add(ROOT.relativize(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(null);
        return files;
    }

    private static Map<Path, String> texts(Stream<Path> files) {
        var texts = new TreeMap<Path, String>();
        files.forEach(file -> {
            try {
                texts.put(file, Files.readString(ROOT.resolve(file)));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + file, e);
            }
        });
        return texts;
    }

    /** By its first line, because on Windows every file is executable. */
    private static boolean isScript(Path file) {
        try (var in = Files.newInputStream(ROOT.resolve(file))) {
            return in.read() == '#' && in.read() == '!';
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static String ending(Path file) {
        String name = file.getFileName().toString();
        return name.substring(name.lastIndexOf('.') + 1);
    }

    /** A page without its fenced blocks. */
    static String prose(String page) {
        return FENCED.matcher(page).replaceAll("");
    }

    /** The types that are declared in a file of their own, by their simple name. */
    Map<String, String> types() {
        return java.entrySet().stream()
                .collect(Collectors.toMap(
                        source -> source.getKey().getFileName().toString().replace(".java", ""),
                        Map.Entry::getValue,
                        (one, another) -> one + another));
    }

    /** All words of the code, in whatever role. A constant {@code ALL_SERVING} also gives the reason {@code AllServing}. */
    Set<String> words() {
        var words = new HashSet<String>();
        Stream.concat(java.values().stream(), others.values().stream())
                .forEach(text -> WORD.matcher(text).results().forEach(word -> words.add(word.group())));
        words.addAll(words.stream()
                .filter(word -> word.matches("[A-Z]+(_[A-Z]+)+"))
                .map(Repository::camelCase)
                .toList());
        return words;
    }

    private static String camelCase(String constant) {
        return Stream.of(constant.split("_", -1))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}

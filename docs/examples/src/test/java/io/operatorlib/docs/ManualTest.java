package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/**
 * Holds manifests and build files on the pages of the manual against the files that are tested: the image runs on the
 * local cluster, and the build files are those of the samples and of the archetype.
 */
class ManualTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:xml|yaml|kotlin|dockerfile)\\n(.*?)^```$");
    private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>\\s*<packaging>pom");

    private static final List<String> PAGES = List.of(
            "crds-and-versions/schema-annotations.md",
            "getting-started/installation.md",
            "operations/deploy.md",
            "operations/security.md",
            "operations/troubleshooting.md",
            "writing-operators/agents-in-pods.md");

    @Test
    void eachBuildFileAndManifestOfAPageIsPartOfATestedFile() throws IOException {
        var sources = sources();
        for (String page : PAGES) {
            for (MatchResult block :
                    matches(BLOCK, Files.readString(Checkout.file("docs").resolve(page)))) {
                List<String> lines = block.group(1).stripIndent().lines().toList();
                assertThat(sources)
                        .as("a block of %s:\n%s", page, block.group(1))
                        .anyMatch(source -> has(source, lines));
            }
        }
    }

    /** The dependencies of the plain sample, which Maven builds, in Gradle's words. */
    @Test
    void gradleGetsTheDependenciesThatMavenGets() throws IOException {
        Set<String> maven = new TreeSet<>();
        var dependency = Pattern.compile("<groupId>([^<]+)</groupId>\\s*<artifactId>([^<]+)</artifactId>");
        String pom = Files.readString(Checkout.file("docs/samples/plain/pom.xml"));
        for (MatchResult found : matches(dependency, pom.substring(0, pom.indexOf("<build>")))) {
            maven.add(found.group(1) + ":" + found.group(2));
        }
        maven.remove("com.example:samples");
        Set<String> gradle = new TreeSet<>();
        String build = Files.readString(Checkout.file("docs/samples/plain/build.gradle.kts"));
        for (MatchResult found : matches(Pattern.compile("\"([\\w.-]+:[\\w.-]+)(:[^\"]+)?\""), build)) {
            gradle.add(found.group(1));
        }
        gradle.remove("org.junit.platform:junit-platform-launcher"); // Maven's Surefire brings it by itself
        assertThat(gradle).isEqualTo(maven);
        assertThat(build).contains("operator-lib-bom:" + first(VERSION, "operator-lib/bom/pom.xml") + "\"");
    }

    private static List<List<String>> sources() throws IOException {
        var sources = new ArrayList<List<String>>();
        for (String folder :
                List.of("docs/examples/src/main/deploy", "docs/samples", "operator-lib/archetype/src/main/resources")) {
            try (Stream<Path> all = Files.walk(Checkout.ROOT.resolve(folder))) {
                for (Path file : all.filter(Files::isRegularFile)
                        .filter(each -> !each.toString()
                                .replace(File.separatorChar, '/')
                                .contains("/target/"))
                        .toList()) {
                    sources.add(generated(Files.readString(file)).lines().toList());
                }
            }
        }
        return sources;
    }

    /** A template as it is for the project of the manual's example. */
    private static String generated(String template) throws IOException {
        return template.replace("@project.version@", first(VERSION, "operator-lib/bom/pom.xml"))
                .replace("${package}.${kind}Operator", "com.example.site.SiteOperator")
                .replace("${artifactId}", "site-operator")
                .replace("${version}", "1");
    }

    private static String first(Pattern pattern, String file) throws IOException {
        return matches(pattern, Files.readString(Checkout.ROOT.resolve(file)))
                .get(0)
                .group(1);
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    /** Whether the lines stand in a file one after the other, all indented by the same. */
    private static boolean has(List<String> source, List<String> lines) {
        for (int i = 0; i + lines.size() <= source.size(); i++) {
            String first = source.get(i);
            int indentation = first.length() - first.stripLeading().length();
            List<String> there = source.subList(i, i + lines.size()).stream()
                    .map(line -> line.isBlank() ? "" : line.substring(Math.min(indentation, line.length())))
                    .toList();
            if (there.equals(lines)) {
                return true;
            }
        }
        return false;
    }
}

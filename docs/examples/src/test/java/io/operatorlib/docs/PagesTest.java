package io.operatorlib.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/**
 * Holds the pages against the code: a Java block of a page is a region of a compiled file, between
 * {@code // region name} and {@code // endregion}, letter by letter but for the indentation. A region may contain others.
 */
class PagesTest {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?ms)^```java\\n(.*?)^```$");
    private static final Pattern REGION_LINE = Pattern.compile("^ *// (region [\\w-]+|endregion)$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(#[^)]*)?\\)");

    private static final Pattern CLASS_LINK = Pattern.compile("\\[`?([A-Z]\\w+)`?\\]\\(([^)]+\\.java)\\)");

    /** The README promises an operator of fewer lines than this. */
    private static final int LINES_OF_A_WHOLE_OPERATOR = 45;

    /** Readers skip warnings if there are many. */
    private static final int MAX_WARNING_BOXES = 15;

    @Test
    void theManualStaysWithinItsLimitOfWarningBoxes() throws IOException {
        assertThat(countInManual(Pattern.compile("(?i)> *\\[!(WARNING|CAUTION|IMPORTANT)]")))
                .as("warning boxes in docs: remove a trap from the product instead of describing it")
                .isBetween(1, MAX_WARNING_BOXES);
    }

    private static int countInManual(Pattern pattern) throws IOException {
        int count = 0;
        for (Path page : files(".md")) {
            if (page.startsWith(Checkout.file("docs"))) {
                count += (int) pattern.matcher(Files.readString(page)).results().count();
            }
        }
        return count;
    }

    @Test
    void everyJavaBlockOfAPageIsARegionOfACompiledFile() throws IOException {
        var regions = new ArrayList<String>();
        for (Path file : files(".java")) {
            regions.addAll(regions(Files.readAllLines(file)));
        }
        for (Path page : files(".md")) {
            var matcher = JAVA_BLOCK.matcher(Files.readString(page));
            while (matcher.find()) {
                assertThat(regions)
                        .as("a Java block of %s", Checkout.ROOT.relativize(page))
                        .contains(matcher.group(1).stripIndent().strip());
            }
        }
    }

    /** The texts of all regions. One may contain others, whose first and last lines are left out of it. */
    private static List<String> regions(List<String> lines) {
        var regions = new ArrayList<String>();
        var open = new ArrayDeque<StringBuilder>();
        for (String line : lines) {
            if (!REGION_LINE.matcher(line).matches()) {
                open.forEach(region -> region.append(line).append('\n'));
            } else if (line.endsWith("endregion")) {
                // a last line that is empty would count as one that is not indented
                regions.add(open.pop().toString().stripTrailing().stripIndent().strip());
            } else {
                open.push(new StringBuilder());
            }
        }
        return regions;
    }

    @Test
    void everyPageHasOneTitleAndItsLinksLeadSomewhere() throws IOException {
        for (Path page : files(".md")) {
            String text = Repository.prose(Files.readString(page)).replaceAll("`[^`\n]*`", "code");
            assertThat(text.lines().filter(line -> line.startsWith("# ")))
                    .as("titles of %s", Checkout.ROOT.relativize(page))
                    .hasSize(1);
            var links = LINK.matcher(text);
            while (links.find()) {
                Path target = links.group(1).isEmpty() ? page : page.resolveSibling(links.group(1));
                assertThat(target)
                        .as("a link of %s", Checkout.ROOT.relativize(page))
                        .exists();
                if (links.group(2) != null) {
                    assertThat(anchors(target))
                            .as(
                                    "headings of %s, to one of which %s links",
                                    links.group(1), Checkout.ROOT.relativize(page))
                            .contains(links.group(2).substring(1));
                }
            }
        }
    }

    /** What GitHub makes of headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Repository.prose(Files.readString(page))
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .toList();
    }

    @Test
    void everyPageIsInTheIndex() throws IOException {
        String index = Files.readString(Checkout.file("docs/README.md"));
        for (Path page : files(".md")) {
            Path path = Checkout.file("docs").relativize(page);
            if (!path.startsWith("..") && path.getNameCount() == 2) {
                assertThat(index).as("docs/README.md").contains("](" + path.getName(0) + "/" + path.getName(1) + ")");
            }
        }
    }

    @Test
    void everyToolIsInTheIndexOfTools() throws IOException {
        var links = Repository.files().stream()
                .filter(file -> file.startsWith("tools"))
                .map(file -> file.getName(1).toString())
                .filter(name -> !name.equals("README.md") && !name.startsWith("."))
                .map(name -> "[" + name + "](")
                .distinct()
                .toList();
        assertThat(Checkout.file("tools/README.md")).content().contains(links);
    }

    @Test
    void aClassThatIsNamedIsTheOneThatTheLinkLeadsTo() throws IOException {
        for (Path page : files(".md")) {
            var links = CLASS_LINK.matcher(Files.readString(page));
            while (links.find()) {
                assertThat(links.group(2))
                        .as("the class %s of %s", links.group(1), Checkout.ROOT.relativize(page))
                        .endsWith("/" + links.group(1) + ".java");
            }
        }
    }

    @Test
    void theReadmeShowsAWholeOperatorInFewLines() throws IOException {
        String readme = Files.readString(Checkout.file("README.md"));
        var block = JAVA_BLOCK.matcher(readme);

        assertThat(block.find(readme.indexOf("## A whole operator"))).isTrue();
        assertThat(block.group(1)).contains("static void main(");
        assertThat(block.group(1).lines()).hasSizeLessThan(LINES_OF_A_WHOLE_OPERATOR);
        assertThat(Checkout.file("operator-lib/src/main/javadoc/overview.html"))
                .content()
                .contains(block.group(1));
        assertThat(Checkout.file("docs/samples/plain/src/main/java/com/example/greeting/GreetingOperator.java"))
                .content()
                .contains(block.group(1));
    }

    private static List<Path> files(String ending) throws IOException {
        return Repository.files().stream()
                .filter(file -> file.toString().endsWith(ending))
                .map(Checkout.ROOT::resolve)
                .toList();
    }
}

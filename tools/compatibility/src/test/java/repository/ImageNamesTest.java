package repository;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import testsupport.Checkout;

/**
 * The names of the project's images in manifests, defaults, scripts and pages. A node that lacks an image asks the registry in
 * its name, so the owner of that domain could choose the program of a pod that reads Secrets.
 */
class ImageNamesTest {
    /** One of our images with a registry and a tag, or as the value of a field, where no registry means Docker Hub. */
    private static final Pattern IMAGE =
            Pattern.compile("(?<![\\w./-])[\\w-]+\\.[\\w./:-]+/OURS:[\\w$]|image: \"?([\\w./:-]+/)?OURS\\b"
                    .replace("OURS", "(etcd-operator|postgres-operator|postgres-instance|crash-test)"));

    /** Nobody can register these names (RFC 2606). */
    private static final Pattern RESERVED = Pattern.compile("(image: \"?)?(localhost|([\\w-]+\\.)*example(\\.com)?)/");

    @Test
    void noImageOfTheProjectIsOnADomainThatOthersCanHave() throws IOException {
        var files = new ArrayList<Path>();
        collectFiles(Checkout.ROOT, files);
        assertThat(files).contains(Checkout.file("etcd-operator/deploy/install.yaml"));
        var found = new ArrayList<String>();
        for (Path file : files) {
            findForeignImages(Files.readString(file, ISO_8859_1))
                    .forEach(image -> found.add(Sources.name(file) + ": " + image));
        }
        assertThat(found).as("name these images below localhost/").isEmpty();
    }

    @Test
    void aDomainAndDockerHubAreFoundAndReservedNamesAreNot() {
        assertThat(findForeignImages("""
                        --image=operatorlib.io/etcd-operator:1
                        image: etcd-operator
                        image: "localhost/postgres-operator:1"
                        IMAGE=registry.example.com/team/crash-test:1
                        """)).containsExactly("operatorlib.io/etcd-operator:1", "image: etcd-operator");
    }

    private static List<String> findForeignImages(String text) {
        return text.lines()
                .filter(line -> line.contains(":") && line.contains("-")) // spares most lines the pattern
                .flatMap(line -> IMAGE.matcher(line).results())
                .map(MatchResult::group)
                .filter(image -> !RESERVED.matcher(image).lookingAt())
                .toList();
    }

    /** Tests and the changelog may name the images of earlier releases. */
    private static void collectFiles(Path folder, List<Path> files) throws IOException {
        try (var entries = Files.newDirectoryStream(folder, "[!.]*")) {
            for (Path entry : entries) {
                if (entry.endsWith("target") || entry.endsWith("src/test") || entry.endsWith("CHANGELOG.md")) {
                    continue;
                }
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    collectFiles(entry, files);
                } else if (Files.isRegularFile(entry)) {
                    files.add(entry);
                }
            }
        }
    }
}

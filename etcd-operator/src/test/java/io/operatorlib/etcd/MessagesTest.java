package io.operatorlib.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Messages are for people: the operator and the plugin decide by types, reasons and fields. */
final class MessagesTest {
    private static final String SEARCH =
            "(\\.|::)(contains|startsWith|endsWith|indexOf|split|matches|replaceFirst|replaceAll|compile)\\b";

    /** The description of a gRPC error, a search in a message or a step, or a search for several words in any text. */
    private static final Pattern PARSING = Pattern.compile("getDescription"
            + "|([mM]essage|step\\()[\"()\\s]*" + SEARCH
            + "|" + SEARCH + "\\(\\s*\"[^\"\\n]*[a-z]{2} [a-z]{2}");

    /** One class for each program that tells its causes only in words: etcd's API, etcd's log, the API server, kubectl and etcdctl. */
    private static final Set<String> TRANSLATORS =
            Set.of("EtcdErrors.java", "TerminationCause.java", "ApiRefusals.java", "Kubectl.java", "Etcdctl.java");

    @Test
    void onlyTheTranslatorsOfOtherProgramsSearchAMessageForACause() throws IOException {
        var found = new ArrayList<String>();
        for (String sources : List.of("src/main/java", "jobs/src/main/java", "kubectl-etcd/src/main/java")) {
            try (var files = Files.walk(Path.of(sources))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = file.getFileName().toString();
                    if (!TRANSLATORS.contains(name)) {
                        PARSING.matcher(Files.readString(file))
                                .results()
                                .forEach(match -> found.add(name + ": " + match.group()));
                    }
                }
            }
        }
        assertThat(found)
                .as("these only avoid printing a text twice")
                .containsExactlyInAnyOrder(
                        "Summary.java: message().contains",
                        "StatusCommand.java: message().contains",
                        "StatusCommand.java: message\").contains");
    }
}

package io.operatorlib.etcd.internal.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import testsupport.Command;
import testsupport.Programs;

/** The table of flags against the programs of etcd. With {@code --version}, etcd reads its flags and starts nothing. */
final class KnownFlagsIT {
    private static final String ACCEPTED = "etcd Version";
    private static final String UNKNOWN = "flag provided but not defined";
    private static final Map<String, String> TEXTS =
            Map.of("feature-gates", "CompactHashCheck=true", "v2-deprecation", "write-only");

    private static String etcd(int minor, List<String> arguments) {
        return Command.of(Programs.etcd(minor).resolve("etcd"), "--version", arguments)
                .run()
                .output();
    }

    private static String argument(KnownFlags.Flag flag) {
        String value = switch (flag.type()) {
            case BOOLEAN -> "true";
            case NUMBER -> "17";
            case DURATION -> "1m30s";
            case ORIGINS -> "http://localhost:80,https://localhost:443";
            case TEXT -> TEXTS.getOrDefault(flag.name(), "text");
        };
        assertThat(flag.type().expected(value)).isEmpty();
        return "--" + flag.name() + "=" + value;
    }

    @ParameterizedTest(name = "3.{0}")
    @ValueSource(ints = {4, 5, 6, 7})
    void etcdTakesTheFlagsOfTheTableAndNoOthers(int minor) throws IOException {
        var listed = KnownFlags.ALL.stream().filter(flag -> flag.isIn(minor)).toList();
        assertThat(etcd(minor, listed.stream().map(KnownFlagsIT::argument).toList()))
                .contains(ACCEPTED);

        // the help names some flags that the program lacks, and omits others
        String help = etcd(minor, List.of("--help"));
        var others = new TreeSet<String>();
        Pattern.compile("(?m)^ +--([-a-z0-9]+)").matcher(help).results().forEach(found -> others.add(found.group(1)));
        assertThat(others).hasSizeGreaterThan(50);
        KnownFlags.ALL.forEach(flag -> others.add(flag.name()));
        listed.forEach(flag -> others.remove(flag.name()));
        others.removeIf(name -> ExtraFlags.refusal(name).isPresent());
        for (String name : others) {
            assertThat(etcd(minor, List.of("--" + name + "=1"))).as(name).contains(UNKNOWN);
        }

        var gates = new TreeSet<>(minor < 6 ? List.<String>of() : ExtraFlags.GATES);
        gates.addAll(minor < KnownFlags.NEWEST ? List.of() : ExtraFlags.NEWEST_GATES);
        assertThat(Pattern.compile("(\\w+)=true\\|false")
                        .matcher(help)
                        .results()
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrderElementsOf(gates);
    }
}

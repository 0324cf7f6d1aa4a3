package io.operatorlib.enginetests.crd.generated;

import io.operatorlib.spi.KubeApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Runs sequences, and explains their failures. The sequences share the compiled types. */
final class Trials {
    /** Nothing listens in a simulation. */
    private static final int SIMULATED_PORT = 9443;

    private final Path folder;
    private final SpecTypes types;

    /** @param folder an empty one */
    Trials(Path folder) throws IOException, URISyntaxException {
        this.folder = folder;
        this.types = new SpecTypes(folder);
    }

    Optional<Violation> simulate(Sequence sequence) {
        return simulate(sequence, UnaryOperator.identity());
    }

    /** @param connection changes the requests of the operator */
    Optional<Violation> simulate(Sequence sequence, UnaryOperator<KubeApi> connection) {
        try (var site = new SimulatedSite(connection)) {
            return run(sequence, site, "sim", SIMULATED_PORT);
        }
    }

    Optional<Violation> run(Sequence sequence, Site site, String id, int port) {
        try {
            return new Trial(
                            site,
                            new Project(
                                    sequence, types, id, port, Files.createTempDirectory(folder, id), new HashMap<>()))
                    .play();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Describes a failure with the smallest sequence that breaks the same rule in the simulation. */
    String explain(long seed, Violation found) {
        Predicate<Sequence> fails = sequence -> simulate(sequence)
                .filter(other -> other.rule.equals(found.rule))
                .isPresent();
        Sequence sequence = Sequence.seeded(seed);
        if (!fails.test(sequence)) {
            return "seed " + seed + ", but not in the simulation: " + found.getMessage() + "\n" + sequence;
        }
        Sequence least = sequence.shrink(fails);
        return "seed " + seed + ": " + simulate(least).orElse(found).getMessage() + "\nassertThat(trials.simulate("
                + least + ")).isEmpty();";
    }
}

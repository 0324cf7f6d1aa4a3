package io.operatorlib.testing.chaos;

import io.operatorlib.testing.internal.Counts;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Provides the {@link Chaos} parameter of a {@link ChaosTest}. */
final class ChaosExtension implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Chaos.class;
    }

    @Override
    public Chaos resolveParameter(ParameterContext parameter, ExtensionContext context) {
        var test = context.getRequiredTestMethod().getAnnotation(ChaosTest.class);
        return Chaos.of(Counts.read(Chaos.SEEDS).orElse(test.seeds()))
                .faults(test.faults())
                .edits(test.edits())
                .over(Duration.ofMinutes(test.minutes()))
                .into(Path.of("target", "chaos"));
    }
}

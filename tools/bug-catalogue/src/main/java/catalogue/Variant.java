package catalogue;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** An operator with one bug switched on, or with none: the repaired twin of all its bugs. */
public record Variant(Bug.Host host, @Nullable Bug bug) {
    /** The JUnit configuration parameter that names the variant under test. */
    static final String PARAMETER = "catalogue.variant";

    static List<Variant> all() {
        return Stream.concat(
                        Stream.of(Bug.Host.values()).map(host -> new Variant(host, null)),
                        Stream.of(Bug.values()).map(bug -> new Variant(bug.host, bug)))
                .toList();
    }

    /** The variants with this name, or on this framework. */
    static List<Variant> select(String word) {
        List<Variant> selected = all().stream()
                .filter(each -> each.name().equals(word) || each.framework().equals(word))
                .toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException(word + " is unknown. Name josdk, library, or one of "
                    + all().stream().map(Variant::name).toList());
        }
        return selected;
    }

    public boolean has(Bug planted) {
        return bug == planted;
    }

    /** The manifest of this operator with this name. */
    public Path file(String name) {
        return Path.of("k8s", host.name().toLowerCase(Locale.ROOT), name);
    }

    String name() {
        return bug == null ? host.name() : bug.name();
    }

    String framework() {
        return switch (host) {
            case TENANT, BINDING, POOL -> "josdk";
            case APP, PROXY, EXPORT -> "library";
        };
    }

    /** Passes the variant under test to a test. */
    public static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Variant.class;
        }

        @Override
        public Variant resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return select(context.getConfigurationParameter(PARAMETER).orElseThrow())
                    .get(0);
        }
    }
}

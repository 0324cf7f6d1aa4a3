package io.operatorlib.conversion;

import io.operatorlib.internal.kube.Names;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/** The configured values of a {@link ConversionServer}, whose methods of the same names describe them. */
@Value.Immutable(builder = false)
abstract class ServerSettings {
    @Value.Parameter
    abstract String service();

    @Value.Parameter
    abstract String url();

    @Value.Parameter
    abstract int port();

    @Value.Parameter
    abstract String secret();

    @Value.Default
    String namespace() {
        return "";
    }

    @Value.Default
    boolean certificatesFromElsewhere() {
        return false;
    }

    abstract Optional<Path> certificateFolder();

    @Value.Default
    Duration authorityValidity() {
        return ConversionServer.AUTHORITY_VALIDITY;
    }

    @Value.Default
    Duration servingValidity() {
        return ConversionServer.SERVING_VALIDITY;
    }

    abstract List<Conversion<?, ?>> conversions();

    @Value.Check
    void check() {
        if (service().isEmpty() == url().isEmpty()) {
            throw new IllegalArgumentException("a webhook needs either a Service or a URL");
        }
        Names.requireLabelOrEmpty("a Service", service());
        Names.requireLabelOrEmpty("a namespace", namespace());
        Names.requireObject("a Secret", secret());
    }
}

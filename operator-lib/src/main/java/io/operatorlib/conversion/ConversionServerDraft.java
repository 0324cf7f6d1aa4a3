package io.operatorlib.conversion;

import java.time.Duration;
import java.util.List;
import org.immutables.value.Value;

/** The components of a {@link ConversionServer} that is being changed. A record has no copy methods of its own. */
@Value.Immutable(builder = false)
@Value.Style(allParameters = true)
abstract class ConversionServerDraft {
    abstract String service();

    abstract String url();

    abstract String namespace();

    abstract int port();

    abstract String secret();

    abstract boolean certificatesFromElsewhere();

    abstract Duration authorityValidity();

    abstract Duration servingValidity();

    abstract List<Conversion<?, ?>> conversions();

    ConversionServer build() {
        return new ConversionServer(
                service(),
                url(),
                namespace(),
                port(),
                secret(),
                certificatesFromElsewhere(),
                authorityValidity(),
                servingValidity(),
                conversions());
    }
}

package io.operatorlib.etcd.internal.jobs.snapshot.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import okhttp3.HttpUrl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxyRulesTest {
    @ParameterizedTest
    @CsvSource({
        "'', .example.org, false",
        "'', .example.com, true",
        "'', example.com, true",
        "'a, .example.com', '', true"
    })
    void aDomainWithALeadingDotIncludesTheHostItself(String field, String variable, boolean direct) {
        var options = new StoreOptions(
                null,
                null,
                false,
                null,
                null,
                null,
                "proxy:3128",
                field,
                false,
                Map.of("NO_PROXY", variable),
                () -> Duration.ZERO);
        assertThat(new ProxyRules(options)
                        .of(HttpUrl.get("https://example.com"))
                        .isEmpty())
                .isEqualTo(direct);
    }
}

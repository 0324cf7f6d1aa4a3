package io.operatorlib.etcd.internal.jobs.snapshot.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where requests would go. None is sent. */
final class StoreAddressesTest {
    private static StoreOptions options(Map<String, String> environment) {
        return new StoreOptions(
                null, null, false, null, null, null, null, null, false, environment, () -> Duration.ofSeconds(1));
    }

    private static boolean isDirect(String exceptions, String url) {
        return new ProxyRules(options(Map.of("https_proxy", "proxy:3128", "NO_PROXY", exceptions)))
                .of(HttpUrl.get(url))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                 | https://example.com         | false
            ''                 | http://example.com          | true
            *                  | https://10.0.0.1            | true
            a, Example.com     | https://s3.example.com      | true
            example.com        | https://notexample.com      | false
            .svc               | https://minio.shop.svc:9000 | true
            *.example.com      | https://s3.example.com      | true
            .                  | https://example.com.        | false
            example.com:9000   | https://example.com         | false
            example.com:443    | https://example.com         | true
            0.0.1              | https://10.0.0.1            | false
            10.0.0.0/9         | https://10.127.0.1          | true
            10.0.0.0/9         | https://10.128.0.1          | false
            10.0.0.0/33        | https://10.0.0.0            | false
            0.0.0.0/0          | https://example.com         | false
            fd00::/8           | https://[fd12::1]           | true
            fd00:0::1          | https://[fd00::1]           | true
            """)
    void exceptionsAreHostsDomainsAndRanges(String exceptions, String url, boolean direct) {
        assertThat(isDirect(exceptions, url)).isEqualTo(direct);
    }

    @Test
    void noTextInTheExceptionsHidesAValidEntryOrMatchesAnotherHost() {
        var random = new Random(1);
        String letters = "ab1.:/[]-%, ";
        for (int i = 0; i < 500; i++) {
            String text = random.ints(random.nextInt(12), 0, letters.length())
                    .mapToObj(at -> letters.substring(at, at + 1))
                    .collect(Collectors.joining());
            assertThat(isDirect(text, "https://example.com")).as(text).isFalse();
            assertThat(isDirect(text + ",10.0.0.0/8", "https://10.2.3.4"))
                    .as(text)
                    .isTrue();
        }
    }

    @Test
    void aProxyThatCannotBeUsedIsRefusedWithoutItsPassword() {
        assertThatThrownBy(() -> new ProxyRules(options(Map.of("HTTPS_PROXY", "socks5://user:hidden@proxy"))))
                .hasMessageContaining("HTTPS_PROXY")
                .hasMessageNotContaining("hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "'', blob.core.windows.net",
        "AzureChinaCloud, blob.core.chinacloudapi.cn",
        "AZUREUSGOVERNMENTCLOUD, blob.core.usgovcloudapi.net"
    })
    void theAccountAndTheCloudOfACoreOsSecretMakeTheEndpoint(String cloud, String domain, @TempDir Path secret)
            throws IOException {
        Files.writeString(secret.resolve("storage-account"), "shop");
        Files.writeString(secret.resolve("cloud"), cloud);
        var options = options(Map.of("STORE_SECRET_DIR", secret.toString()));
        try (var http = new StoreHttp(options, null)) {
            assertThat(new AzureAccess(options, http).endpoint()).isEqualTo("https://shop." + domain);
        }
    }
}

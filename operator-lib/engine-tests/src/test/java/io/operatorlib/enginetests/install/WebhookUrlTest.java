package io.operatorlib.enginetests.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.enginetests.conversion.Websites;
import io.operatorlib.internal.install.InstallOptions;
import java.net.URL;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookUrlTest {
    private static final String URL = "https://127.0.0.1:8443";
    private static final ConversionServer DECLARED = ConversionServer.behindService("sites");

    private static ConversionServer withVariable(String url, ConversionServer declared) {
        return InstallOptions.webhookServer(Map.of(InstallOptions.WEBHOOK_URL, url), declared);
    }

    @Test
    void theVariableReplacesOnlyAService() {
        assertThat(withVariable(URL, DECLARED.namespace("own").converting(Websites.CONVERSION)))
                .isEqualTo(ConversionServer.at(URL, "sites").namespace("own").converting(Websites.CONVERSION));
        assertThat(withVariable(" ", DECLARED)).isEqualTo(DECLARED);
        var ofATest = ConversionServer.at("https://127.0.0.1:1234", "sites");
        assertThat(withVariable(URL, ofATest)).isEqualTo(ofATest);
    }

    @Test
    void aTunnelMayLeadToAnotherPort() {
        var variables = Map.of(InstallOptions.WEBHOOK_URL, URL, InstallOptions.WEBHOOK_PORT, "9000");
        assertThat(InstallOptions.webhookServer(variables, DECLARED))
                .isEqualTo(ConversionServer.at(URL, "sites").port(9000));
    }

    @Test
    void theSecretOfAnotherProgramIsNotUsed() {
        assertThat(withVariable(URL, DECLARED.certificatesFrom("sites")))
                .isEqualTo(ConversionServer.at(URL, "sites-local"));
    }

    @Test
    void aWrongValueNamesTheVariable() {
        for (String url : List.of(
                "127.0.0.1:9443",
                "http://a",
                "https://a b",
                "https://a:0",
                "https://a:70000",
                "https://a:x",
                URL + "/a")) {
            assertThatThrownBy(() -> withVariable(url, DECLARED))
                    .hasMessageStartingWith("OPERATORLIB_WEBHOOK_URL needs");
        }
    }
}

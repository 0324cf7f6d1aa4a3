package compatibility.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.Operator;
import io.operatorlib.crd.ConversionWebhook;
import io.operatorlib.crd.Crd;
import io.operatorlib.crd.CrdChange.Impact;
import io.operatorlib.crd.CrdVerdict;
import io.operatorlib.crd.CrdVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CacheManifestsTest {
    private static final Operator OPERATOR =
            CacheOperator.operator(new HostsFolder(Path.of(".")), seen -> new CacheAgent.Members(new TreeMap<>()));

    @Test
    void theManifestsHaveTheDefinitionTheRolesAndTheFence() {
        assertThat(CacheOperator.manifests(OPERATOR))
                .contains("kind: CustomResourceDefinition", "name: caches.example.com", "name: v1beta1")
                .contains("kind: ClusterRole", "name: cache-operator")
                .contains("kind: ValidatingAdmissionPolicyBinding");
    }

    @Test
    void theProgramPrintsThemForItsArguments() {
        assertThat(printed("definitions")).contains("name: caches.example.com");
        assertThat(printed("roles")).contains("name: cache-operator-plans");
    }

    private static String printed(String argument) {
        PrintStream before = System.out;
        var bytes = new ByteArrayOutputStream();
        System.setOut(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        try {
            CacheOperator.main(new String[] {argument});
        } finally {
            System.setOut(before);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aVersionThatIsTakenAwayIsABreakingChange() {
        Crd webhook =
                Cache.DEFINITION.convertedBy(ConversionWebhook.service("default", "cache-operator", 443, "/convert"));
        CrdVerdict verdict = CrdVerdict.between(webhook.json(), Crd.hub(Cache.KIND));
        assertThat(verdict.bearable()).isFalse();
        assertThat(verdict.of(Impact.BREAKING)).isNotEmpty();
        assertThat(CrdVerdict.between(webhook.json(), webhook).same()).isTrue();
        assertThat(CrdVerdict.between(
                                webhook.json(),
                                Crd.hub(Cache.KIND)
                                        .spoke(CrdVersion.of(Cache.OLD))
                                        .convertedBy(ConversionWebhook.url("https://192.0.2.7:9443/convert")))
                        .of(Impact.SAFE))
                .isNotEmpty();
    }
}

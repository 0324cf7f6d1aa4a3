package io.operatorlib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.operatorlib.admission.AdmissionWebhook;
import io.operatorlib.conversion.ConversionServer;
import io.operatorlib.internal.webhook.AdmissionRules;
import io.operatorlib.leader.LeaderElection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name that no API server accepts is refused when the operator is put together. */
class InvalidNamesTest {
    record Spec(String text) {}

    private static final Kind<Spec, Void> PAGE = Kind.of("example.com", "v1", "Page", Spec.class, Void.class);
    private static final LeaderElection LEASE = LeaderElection.lease("pages");
    private static final ConversionServer SERVER = ConversionServer.behindService("pages");

    private static void assertRefused(String what, String name, Runnable use) {
        assertThatIllegalArgumentException().isThrownBy(use::run).withMessageContainingAll(what, name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PagesOperator", "pages_operator", "pages operator", "-pages", "pages.", "a..b", "a/b"})
    void theNamesOfObjectsAndNamespaces(String name) {
        var webhooks = List.<AdmissionWebhook<?>>of(AdmissionWebhook.of(PAGE).defaults(request -> request.spec()));

        assertRefused("Lease", name, () -> LeaderElection.lease(name));
        assertRefused("namespace", name, () -> LEASE.namespace(name));
        assertRefused("namespace", name, () -> Operator.named("pages").namespaces(List.of("a", name)));
        assertRefused("namespace", name, () -> SERVER.namespace(name));
        assertRefused("Service", name, () -> ConversionServer.behindService(name));
        assertRefused("Secret", name, () -> SERVER.certificatesFrom(name));
        assertRefused("webhook configuration", name, () -> new AdmissionRules(name, webhooks, List.of(), Map.of()));
    }

    @Test
    void theLongestNamesAreAccepted() {
        assertThat(LeaderElection.lease("a." + "b".repeat(251)).namespace("c".repeat(63)))
                .isNotNull();
        assertRefused("Lease", "253", () -> LeaderElection.lease("a".repeat(254)));
        assertRefused("namespace", "63", () -> LEASE.namespace("a".repeat(64)));
        assertRefused("namespace", "a.b", () -> LEASE.namespace("a.b"));
    }

    @Test
    void anOperatorMayHaveAnyNameThatAFieldManagerMayHave() {
        assertThat(Operator.named("Pages Operator").name()).isEqualTo("Pages Operator");
        assertRefused("operator", "printable", () -> Operator.named(" "));
        assertRefused("operator", "printable", () -> Operator.named("pages\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Example.com/pages", "example.com/", "example.com/a/b", "example.com/clean up"})
    void finalizers(String name) {
        assertRefused("finalizer", name, () -> Controller.of(PAGE).cleanup(name, _ -> Plan.withoutStatus()));
    }
}

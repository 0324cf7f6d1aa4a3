package com.example.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.site.Dns.DnsChange;
import com.example.site.Dns.DnsRecord;
import com.example.site.SiteOperator.SiteSpec;
import com.example.site.SiteOperator.SiteStatus;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.operatorlib.Condition;
import io.operatorlib.ExternalState;
import io.operatorlib.Observed;
import io.operatorlib.Operator;
import io.operatorlib.testing.PlannedSteps;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteReconcilerTest {
    // region unit-test
    private static final String HOST = "www.example.com";
    private static final String ADDRESS = "hello.default.svc.cluster.local";

    /** It is never started, so nothing calls its DNS client. */
    private static final Operator OPERATOR = SiteOperator.operator(new HttpDns(URI.create("http://dns.invalid")));

    /** A new Site whose ConfigMap exists. */
    private static Observed.Builder<SiteSpec, SiteStatus> site() {
        return Observed.by(OPERATOR, SiteOperator.SITE, "default", "hello", new SiteSpec("pages", HOST, 2))
                .watched(V1ConfigMap.class, List.of(new V1ConfigMap().data(Map.of("index.html", "Hello"))));
    }

    // region first-test
    @Test
    void registersAHostNameThatIsFree() {
        var seen = site().externalState(DnsRecord.class, ExternalState.known(new DnsRecord("")))
                .build();

        var plan = SiteOperator.reconcile(seen);

        assertThat(PlannedSteps.of(plan).actions()).containsExactly(new DnsChange.Register(HOST, ADDRESS));
        assertThat(plan.conditions()).extracting(Condition::reason).containsExactly("Registering");
    }
    // endregion

    @Test
    void leavesAHostNameToItsOwner() {
        var seen = site().externalState(DnsRecord.class, ExternalState.known(new DnsRecord("elsewhere")))
                .build();

        var plan = SiteOperator.reconcile(seen);

        assertThat(PlannedSteps.of(plan).actions()).isEmpty();
        assertThat(plan.events()).extracting(event -> event.reason()).containsExactly("HostTaken");
    }
    // endregion

    @Test
    void unregistersTheHostNameOfADeletedSite() {
        var plan = SiteOperator.unregister(site().deleting().build());

        assertThat(PlannedSteps.of(plan).actions()).containsExactly(new DnsChange.Unregister(HOST, ADDRESS));
    }

    @Test
    void reportsThatTheDnsServiceDoesNotAnswer() {
        var seen = site().externalState(DnsRecord.class, ExternalState.unknown("connection refused"))
                .build();

        assertThat(SiteOperator.reconcile(seen).conditions())
                .containsExactly(Condition.unknown(Condition.READY, "DnsUnknown", "connection refused"));
    }
}

package io.operatorlib.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.ScriptedApi;
import io.operatorlib.leader.LeaderElection;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeaseClientTest {
    /** The API server lets a request queue for a quarter of its timeout. */
    @Test
    void aRenewalMayQueueForAsLongAsTheClientWaits() {
        String stored = "{\"metadata\":{\"name\":\"web\",\"namespace\":\"ns\",\"resourceVersion\":\"7\"}}";
        var api = new ScriptedApi().reply(200, stored);
        var client = new LeaseClient(api, LeaderElection.lease("web").namespace("ns"), LeaseScope.ALL);

        var _ = client.write(new Lease(Json.parse(stored)), Duration.ofSeconds(6));

        assertThat(api.requests).singleElement().satisfies(renewal -> {
            assertThat(renewal.query()).containsEntry("timeout", "24000ms");
            assertThat(renewal.deadline()).isEqualTo(Duration.ofSeconds(6));
            assertThat(Json.resourceVersion(Json.parse(renewal.body()))).isEqualTo("7");
        });
    }
}

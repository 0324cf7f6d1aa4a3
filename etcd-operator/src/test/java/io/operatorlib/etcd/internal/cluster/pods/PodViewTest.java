package io.operatorlib.etcd.internal.cluster.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.internal.json.Codec;
import io.operatorlib.internal.json.Json;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What is read of a member's pod that has further containers. */
final class PodViewTest {
    private static final String RUNS = "{name: etcd, image: 'etcd:v1', restartCount: 1, state: {running: {}}}";
    private static final String WAITS = "{name: etcd, state: {waiting: {reason: PodInitializing}}}";
    private static final String PROXY_RUNS = "{name: proxy, image: 'proxy:1', restartCount: 7, state: {running: {}}}";
    private static final String PROXY_FAILS =
            "{name: proxy, restartCount: 7, state: {waiting: {reason: CrashLoopBackOff}},"
                    + " lastState: {terminated: {message: 'panic: no certificate'}}}";

    private static PodView pod(String initContainers, String containers) {
        String json = "{spec: {nodeName: n}, status: {initContainerStatuses: [%s], containerStatuses: [%s]}}"
                .formatted(initContainers, containers);
        return PodView.of(Codec.SHARED.decode(V1Pod.class, Json.parse(json)));
    }

    @Test
    void theRestartsAndTheImageOfASidecarAreNotThoseOfEtcd() {
        var pod = pod("", PROXY_RUNS + "," + RUNS);

        assertThat(pod.restarts()).isEqualTo(1);
        assertThat(pod.runs("etcd:v1")).isTrue();
        assertThat(pod.runs("proxy:1")).isFalse();
    }

    @Test
    void aSidecarThatRunsDoesNotHideThatEtcdNeverRan() {
        assertThat(pod("", PROXY_RUNS + ",{name: etcd, state: {waiting: {reason: ErrImagePull}}}")
                        .neverRan())
                .isTrue();
        assertThat(pod("", "{name: proxy, state: {waiting: {reason: ErrImagePull}}}")
                        .neverRan())
                .isFalse();
    }

    @Test
    void theTroubleOfAnotherContainerNamesIt() {
        assertThat(pod("", PROXY_FAILS + "," + RUNS).trouble()).contains("container proxy: CrashLoopBackOff");
        assertThat(pod(PROXY_FAILS, WAITS).trouble()).contains("container proxy: CrashLoopBackOff");
        assertThat(pod("", PROXY_FAILS + ",{name: etcd, state: {waiting: {reason: ErrImagePull}}}")
                        .trouble())
                .contains("ErrImagePull");
    }

    @Test
    void afterALongDownloadTheKubeletHasTimeToStartTheNextContainer() {
        var ended = Instant.parse("2027-01-01T00:10:00Z");
        var pod = PodView.of(Codec.SHARED.decode(V1Pod.class, Json.parse("""
                {spec: {nodeName: n}, status: {
                  conditions: [{type: Ready, status: 'False', lastTransitionTime: '2027-01-01T00:00:00Z'}],
                  initContainerStatuses: [{name: fetch-snapshot, state: {terminated: {exitCode: 0, finishedAt: '%s'}}}],
                  containerStatuses: [%s]}}""".formatted(ended, WAITS))));

        assertThat(pod.findObstacle(ended.plusSeconds(1))).isEmpty();
        assertThat(pod.findObstacle(ended.plus(PodStart.PATIENCE)).orElseThrow())
                .contains("waits for its image");
    }

    @Test
    void etcdHasNotRunBehindAnInitContainerThatFails() {
        assertThat(pod(PROXY_FAILS, WAITS).neverRan()).isTrue();
        assertThat(pod(PROXY_RUNS, WAITS).neverRan()).isFalse();
        assertThat(pod(PROXY_FAILS, "{name: etcd, state: {running: {}}}").neverRan())
                .isFalse();
    }
}

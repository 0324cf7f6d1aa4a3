package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.CommandResult;
import io.operatorlib.ControllerOptions;
import io.operatorlib.Kind;
import io.operatorlib.PodClient;
import io.operatorlib.PodCommand;
import io.operatorlib.ResourceKey;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.ApiResponse;
import io.operatorlib.spi.ApiWatch;
import io.operatorlib.spi.KubeApi;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ApiPodClientTest {
    private static final ResourceKey POD = new ResourceKey("default", "db");
    private static final PodCommand LOGIN =
            PodCommand.of(POD, "main", "login", "s3cret/1").input("s3cret");

    @Test
    void noTextShowsAnArgumentTheInputOrTheOutput() {
        assertThat(LOGIN + " " + PodRequests.exec(ApiRequest.Method.POST, LOGIN)
                        + new CommandResult(1, "s3cret", "s3cret"))
                .doesNotContain("s3cret");
        assertThatThrownBy(() -> answering(400, "denied [login s3cret/1] at ?command=s3cret%2F1&x")
                        .exec(LOGIN))
                .hasMessage(
                        "login in container main of pod default/db was refused: denied [login ***] at ?command=***&x")
                .hasNoCause();
    }

    @Test
    void aReplyWithoutAnExitCodeIsNoSuccess() {
        assertThatThrownBy(() -> answering(200, "{}").exec(LOGIN)).hasMessageContaining("no known result");
        assertThatThrownBy(() -> answering(504, "timeout").exec(LOGIN)).hasMessageContaining("no known result");
    }

    @Test
    void aRepeatedErrorOfTheRuntimeKeepsItsMessage() {
        assertThatThrownBy(() -> answering(500, "exec " + "1f".repeat(32) + ": not found")
                        .exec(LOGIN))
                .hasMessageEndingWith("exec ...: not found");
    }

    @Test
    void aLogIsLimitedLikeAnOutput() {
        String most = "x".repeat(PodRequests.MOST_OUTPUT_BYTES);
        assertThat(answering(200, most).log(POD, "main", 1)).hasSameSizeAs(most);
        assertThatThrownBy(() -> answering(200, most + "x").log(POD, "main", 1))
                .hasMessageContaining("more than 4 MiB");
    }

    @Test
    void mistakesAreNamedBeforeARequestIsSent() {
        assertThatThrownBy(() -> PodCommand.of(POD, "ls")).hasMessageContaining("name the program");
        assertThatThrownBy(() -> PodCommand.of(new ResourceKey("", "db"), "main", "ls"))
                .hasMessageContaining("namespace");
        assertThatThrownBy(() -> PodCommand.of(new ResourceKey("a", "../b"), "main", "ls"))
                .hasMessageContaining("name of a pod");
        assertThatThrownBy(() -> PodCommand.of(POD, "main", "ls", "\0")).hasMessageContaining("NUL");
        assertThatThrownBy(() -> LOGIN.waitAtMost(Duration.ZERO)).hasMessageContaining("positive");
        assertThatThrownBy(() -> answering(200, "").log(POD, "main", 0)).hasMessageContaining("at least one line");
        assertThatThrownBy(() -> ControllerOptions.of(Kind.builtIn(V1Pod.class)).podClientMay("logs"))
                .hasMessageContaining("exec, log or both");
    }

    private static PodClient answering(int status, String body) {
        var api = new KubeApi() {
            @Override
            public ApiResponse send(ApiRequest request) {
                return ApiResponse.of(status, body);
            }

            @Override
            public ApiWatch watch(ApiRequest request) {
                throw new UnsupportedOperationException();
            }
        };
        return new KubeClient(api).podsForPoll();
    }
}

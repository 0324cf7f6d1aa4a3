package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Answer;
import io.operatorlib.etcd.internal.jobs.snapshot.Stores.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Slow;

/** Stores and identity providers that fail for a while, or permit little. All of them are on loopback. */
@ExtendWith(Stores.Resolver.class)
@Slow
final class StoreFaultsIT {
    private final Stores stores;

    StoreFaultsIT(Stores stores) {
        this.stores = stores;
    }

    @Test
    void anEmptyStartNeedsPermissionsOnlyBelowThePath() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            job.front.answer(call -> !call.target().contains("shop"), job.error(403, "AccessDenied"));

            assertThat(job.run("fetch", "--or-file", "--or-empty").reason()).contains("an empty database");
            assertThat(job.run("fetch", "--or-file").text("message"))
                    .contains("no snapshot of shop/db", job.target(), "403");

            job.front.answer(_ -> true, job.error(403, "AccessDenied"));
            assertThat(job.run("fetch", "--or-file", "--or-empty").reason()).isEqualTo("AccessDenied");
        }
    }

    @Test
    void anEncodedSnapshotIsDownloadedOnlyOnceForItsVerification() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            job.large();

            assertThat(job.save("--compression=gzip").verified()).isTrue();

            assertThat(job.front.calls)
                    .filteredOn(
                            call -> call.method().equals("GET") && call.target().contains(".db.gz"))
                    .hasSize(1);
        }
    }

    @Test
    void credentialsThatMayNotListChangesGetOnlyANamedSnapshot() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            var saved = job.save();
            job.front.answer(call -> call.target().contains("changes"), job.error(403, "AccessDenied"));

            var refused = job.run("fetch", "--or-empty");

            assertThat(refused.reason()).isEqualTo("AccessDenied");
            assertThat(refused.text("message")).contains("may not list", "set snapshot: ");
            assertThat(job.run("fetch", "--from=" + saved.text("url")).number("revision"))
                    .isEqualTo(saved.number("revision"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void aDownloadThatBreaksOffGoesOn(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.front.cuts.set(1);
            var saved = job.save();
            job.front.cuts.set(2);

            assertThat(job.run("fetch").result()).isEqualTo(saved.result());
            assertThat(job.front.cuts).hasNegativeValue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void theErrorsOfAProxyAreTriedFourTimes(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            var tries = new AtomicInteger();
            job.front.answer(call -> call.method().equals("GET"), new Answer(504, Map.of(), ""));
            job.front.answer(
                    call -> call.method().equals("GET") && tries.incrementAndGet() == 1, new Answer(502, Map.of(), ""));

            assertThat(job.run("list").reason()).isEqualTo("StoreUnavailable");
            assertThat(tries).hasValue(4);
        }
    }

    /** Removes the keys, and points every source of an identity at the front. */
    private static void useIdentity(StoreJob job) {
        String front = "127.0.0.1:" + job.front.plainPort();
        job.login(Map.of());
        job.environment.put("AWS_EC2_METADATA_DISABLED", "true");
        job.environment.put("AWS_ENDPOINT_URL_STS", "http://" + front);
        job.environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", "http://" + front + "/token");
        job.environment.put("GCE_METADATA_HOST", front);
    }

    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, WrongCredentials",
        "400, IDPCommunicationError, StoreUnavailable",
        "503, Busy, StoreUnavailable"
    })
    void anErrorOfStsIsNotBlamedOnTheBucket(int status, String code, String reason) throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            useIdentity(job);
            job.environment.put("AWS_ROLE_ARN", "arn:aws:iam::1:role/backups");
            job.environment.put(
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                    Files.writeString(job.file("token"), "pod-token").toString());
            job.front.answer(
                    call -> call.target().equals("/"),
                    new Answer(
                            status,
                            Map.of(),
                            "<ErrorResponse><Error><Code>" + code
                                    + "</Code><Message>its own words</Message></Error></ErrorResponse>"));

            var failed = job.run("save");

            assertThat(failed.text("message"))
                    .contains("127.0.0.1:" + job.front.plainPort(), "role/backups", "its own words")
                    .doesNotContain("bucket");
            assertThat(failed.reason()).isEqualTo(reason);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GOOGLE, 503, 2, success",
        "GOOGLE, 503, 99, StoreUnavailable",
        "GOOGLE, 403, 1, WrongCredentials",
        "S3, 503, 99, StoreUnavailable",
        "S3, 400, 1, WrongCredentials"
    })
    void onlyARefusalOfTheNodesAgentIsFinal(Kind kind, int status, int times, String reason) throws Exception {
        try (var job = new StoreJob(stores, kind)) {
            useIdentity(job);
            var tries = new AtomicInteger();
            job.front.answer(call -> call.target().endsWith("/token"), Answer.json(200, StoreJob.GOOGLE_TOKEN));
            job.front.answer(
                    call -> call.target().endsWith("/token") && tries.incrementAndGet() <= times,
                    Answer.json(status, "{}"));

            var run =
                    job.runInProcess("-XX:TieredStopAtLevel=1", "list", "--workload-identity=" + (kind == Kind.GOOGLE));

            assertThat(run.reason()).as(run.result().toString()).startsWith(reason);
        }
    }
}

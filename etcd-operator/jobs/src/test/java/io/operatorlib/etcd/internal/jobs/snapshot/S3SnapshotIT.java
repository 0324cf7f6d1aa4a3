package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import testsupport.Programs;

/** Snapshots of real etcd on a real S3 server. */
final class S3SnapshotIT {
    @TempDir
    static Path work;

    private static EtcdServer etcd;
    private static S3Server s3;

    /** A prefix for each test. */
    private String prefix = "";

    @BeforeAll
    static void startServers() throws IOException, InterruptedException {
        s3 = S3Server.start(Programs.s3Server(), work);
        etcd = EtcdServer.start(work);
        var random = new Random(1);
        var large = new byte[1 << 20];
        for (int i = 0; i < 20; i++) { // three parts
            random.nextBytes(large);
            etcd.put("large" + i, ByteString.copyFrom(large));
        }
    }

    @AfterAll
    static void stopServers() {
        if (s3 != null) {
            s3.close();
            etcd.close();
        }
    }

    @BeforeEach
    void choosePrefix(TestInfo test) {
        prefix = test.getTestMethod().orElseThrow().getName()
                + test.getDisplayName().hashCode();
    }

    private Run save(Map<String, String> environment, String endpoint, String bucket, String... more) {
        var arguments = Stream.concat(
                Stream.of(
                        "save",
                        "--cluster=shop/db",
                        "--endpoints=" + etcd.url(),
                        "--target=s3://" + bucket + "/" + prefix,
                        "--s3-endpoint=" + endpoint,
                        "--s3-path-style"),
                Stream.of(more));
        return Run.snapshot(environment, arguments.toArray(String[]::new));
    }

    private Run save(String... more) {
        return save(S3Server.CREDENTIALS, s3.url(), S3Server.BUCKET, more);
    }

    private long stored() {
        return s3.keys().stream().filter(key -> key.startsWith(prefix)).count();
    }

    @Test
    void savesInThreeParts() {
        assertThat(save().verified()).isTrue();
        assertThat(stored()).isEqualTo(2);
    }

    @Test
    void refusesWrongCredentialsAndAMissingBucket() {
        var wrong = Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "wrong");
        assertThat(save(wrong, s3.url(), S3Server.BUCKET).reason()).isEqualTo("WrongCredentials");
        var unknown = Map.of("AWS_ACCESS_KEY_ID", "nobody", "AWS_SECRET_ACCESS_KEY", "wrong");
        assertThat(save(unknown, s3.url(), S3Server.BUCKET).reason()).isEqualTo("WrongCredentials");
        assertThat(save(Map.of(), s3.url(), S3Server.BUCKET).reason()).isEqualTo("WrongCredentials");
        var missing = save(S3Server.CREDENTIALS, s3.url(), "nowhere");
        assertThat(missing.reason()).isEqualTo("BucketMissing");
        assertThat(missing.text("message")).contains("nowhere", "create it");
    }

    @ParameterizedTest
    @CsvSource({
        "?uploads, 500, InternalError, StoreUnavailable",
        "partNumber=2, 503, SlowDown, StoreUnavailable",
        "partNumber=3, 500, InternalError, StoreUnavailable",
        "partNumber=2, 507, XMinioStorageFull, StoreFull",
        "GET /, 503, ServiceUnavailable, StoreUnavailable",
        ".json, 403, AccessDenied, AccessDenied"
    })
    void leavesNothingBehindWhenTheStoreFails(String request, int status, String code, String reason)
            throws IOException {
        try (var proxy = FaultyProxy.before(s3, request, status, code)) {
            var failed = save(S3Server.CREDENTIALS, proxy.url(), S3Server.BUCKET);
            assertThat(failed.reason()).as(failed.result().toString()).isEqualTo(reason);
        }
        assertThat(stored()).isZero();
        assertThat(s3.unfinishedUploads()).isZero();
    }

    @Test
    void givesUpAStoreThatDoesNotAnswerInTime() throws IOException {
        try (var proxy = FaultyProxy.before(s3, "partNumber=2", FaultyProxy.SILENCE, "")) {
            var failed = save(S3Server.CREDENTIALS, proxy.url(), S3Server.BUCKET, "--timeout=3");
            assertThat(failed.reason()).as(failed.result().toString()).isEqualTo("Timeout");
        }
        assertThat(stored()).isZero();
        assertThat(s3.unfinishedUploads()).isZero();
    }

    @Test
    void reportsAStoreThatIsNotThere() {
        var failed = save(S3Server.CREDENTIALS, "http://127.0.0.1:1", S3Server.BUCKET);
        assertThat(failed.reason()).isEqualTo("StoreUnavailable");
        assertThat(failed.text("message")).contains("http://127.0.0.1:1", "check the endpoint");
    }

    @Test
    void readsCredentialsFromTheFilesOfCoreOsSecrets() throws IOException {
        var credentials = Files.writeString(
                work.resolve("credentials"),
                "[default]\naws_access_key_id = tester\naws_secret_access_key = tester-secret\n");
        var config = Files.writeString(work.resolve("config"), "[default]\nregion = us-east-1\n");
        var environment =
                Map.of("AWS_SHARED_CREDENTIALS_FILE", credentials.toString(), "AWS_CONFIG_FILE", config.toString());
        assertThat(save(environment, s3.url(), S3Server.BUCKET).exitCode()).isZero();
    }

    @Test
    void exchangesAWebIdentityForCredentials() throws IOException {
        var asked = new AtomicReference<>("");
        var sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sts.createContext("/", exchange -> {
            asked.set(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            var answer = ("<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>"
                            + "<AccessKeyId>tester</AccessKeyId><SecretAccessKey>tester-secret</SecretAccessKey>"
                            + "<SessionToken>session</SessionToken><Expiration>2099-01-01T00:00:00Z</Expiration>"
                            + "</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        sts.start();
        try {
            var token = Files.writeString(work.resolve("token"), "the-token\n");
            var environment = Map.of(
                    "AWS_ROLE_ARN",
                    "arn:aws:iam::1:role/backup",
                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                    token.toString(),
                    "AWS_ENDPOINT_URL_STS",
                    "http://127.0.0.1:" + sts.getAddress().getPort());
            var saved = save(environment, s3.url(), S3Server.BUCKET);
            assertThat(asked.get())
                    .contains("WebIdentityToken=the-token", "RoleArn=arn%3Aaws%3Aiam%3A%3A1%3Arole%2Fbackup");
            // the server got the session's token, which it has not issued
            assertThat(saved.text("message")).contains("InvalidToken");
        } finally {
            sts.stop(0);
        }
    }
}

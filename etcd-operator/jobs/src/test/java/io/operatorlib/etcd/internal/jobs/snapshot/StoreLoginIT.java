package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.sas.BlobContainerSasPermission;
import com.azure.storage.blob.sas.BlobServiceSasSignatureValues;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.sun.net.httpserver.HttpServer;
import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Answer;
import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Call;
import io.operatorlib.etcd.internal.jobs.snapshot.Stores.Kind;
import io.operatorlib.etcd.internal.jobs.snapshot.store.TunnelProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;
import testsupport.Slow;
import testsupport.StoreEmulator;

/** The credentials and identities of each store, and the rules of S3 buckets. Identity providers are mocks on loopback. */
@ExtendWith(Stores.Resolver.class)
@Slow
final class StoreLoginIT {
    private static final String ENTRA = "/tenant/oauth2/v2.0/token";

    private final Stores stores;

    StoreLoginIT(Stores stores) {
        this.stores = stores;
    }

    private static void assertRefused(StoreJob job, String... words) throws IOException {
        var refused = job.run("list");
        assertThat(refused.reason()).as(refused.result().toString()).isEqualTo("WrongCredentials");
        assertThat(refused.text("message")).contains(words);
    }

    @ParameterizedTest
    @CsvSource({
        "S3, AWS_ACCESS_KEY_ID",
        "S3, AWS_SECRET_ACCESS_KEY",
        "AZURE, AZURE_STORAGE_ACCOUNT",
        "AZURE, AZURE_STORAGE_KEY",
        "GOOGLE, credentials.json"
    })
    void aMisspeltSecretOrKeyIsNamedWithItsRepair(Kind kind, String key) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.secret.put("misspelt", Objects.requireNonNull(job.secret.remove(key)));
            assertRefused(job, "the Secret store has the keys ", "misspelt", ": it needs ", key);

            job.secret.clear(); // the kubelet mounts an empty folder
            assertRefused(job, "the Secret store does not exist in this namespace", "correct store.secret");
            assertThat(job.front.calls).isEmpty();
        }
    }

    @Test
    void aMissingForcePathStyleIsNamed() throws Exception {
        try (var job = new StoreJob(stores, Kind.S3);
                var proxy = new TunnelProxy(job.front.port())) {
            job.options.clear();
            job.address = "localhost:" + job.front.port();
            String advice = "no host name backups.localhost, set store.forcePathStyle to true";
            assertThat(job.runInProcess("", "list").text("message")).contains("UnknownHostException", advice);

            job.secret.putAll(TunnelProxy.LOGIN);
            assertThat(job.runInProcess("", "list", "--proxy=" + proxy.url()).text("message"))
                    .contains(advice);
        }
    }

    @Test
    void s3TrustsTheCaWhereAmazonsToolsHaveIt() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            job.secret.remove("ca.crt");
            job.secret.put("AWS_CA_BUNDLE", stores.ca);
            job.save();

            job.secret.remove("AWS_CA_BUNDLE");
            var outside = Files.writeString(job.file("company.pem"), stores.ca);
            job.secret.put("config", "[default]\nca_bundle = " + outside);
            assertThat(job.run("list").text("message"))
                    .as("a Secret names no file")
                    .contains("the key company.pem of the Secret");
            job.secret.put("company.pem", stores.ca);
            job.save();
        }
    }

    @Test
    void s3RunsNoProgramAndReadsNoFileThatAProfileNames() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            var token = Files.writeString(job.file("token"), "token");
            job.login(Map.of(
                    "config",
                    "[default]\ncredential_process = touch " + job.file("ran")
                            + "\nrole_arn = role\nweb_identity_token_file = " + token));
            assertRefused(job, "there are no credentials");
            assertThat(job.file("ran")).doesNotExist();

            job.login(Map.of("credentials", "aws_access_key_id: tester"));
            assertRefused(job, "is not a file of the AWS command line");
        }
    }

    @Test
    void aBucketWithObjectLockTakesSnapshotsAndRetentionSaysThatVersionsStay() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            job.bucket = "locked";
            stores.s3.createLockedBucket(job.bucket);
            job.front.answer(
                    call -> call.method().equals("PUT")
                            && call.header("Content-MD5").isEmpty(),
                    job.error(400, "InvalidRequest"));
            job.save("--keep=1");
            job.large();
            job.save("--keep=1");
            job.etcd = stores.small;

            var last = job.save("--keep=1");

            assertThat(last.result().toString()).contains("warning", "only added delete markers", "lifecycle rule");
            assertThat(job.objects()).hasSize(4);
            assertThat(stores.s3.versions(job.bucket)).isEqualTo(6);
        }
    }

    @ParameterizedTest
    @CsvSource({"--s3-encryption=AES256, AES256, ''", "--s3-kms-key-id=alias/etcd, aws:kms, alias/etcd"})
    void aBucketPolicyGetsTheEncryptionHeadersThatItRequires(String option, String encryption, String key)
            throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            Predicate<Call> creates = call -> call.target().contains("?uploads")
                    ? call.method().equals("POST")
                    : call.method().equals("PUT") && !call.target().contains("partNumber");
            job.front.answer(
                    creates.and(
                            call -> !call.header("x-amz-server-side-encryption").equals(encryption)
                                    || !call.header("x-amz-server-side-encryption-aws-kms-key-id")
                                            .equals(key)),
                    job.error(403, "AccessDenied"));
            assertThat(job.run("save").text("message")).contains("store.serverSideEncryption", "store.kmsKeyId");

            job.large();
            job.save(option);
            assertThat(job.front.calls)
                    .filteredOn(creates.negate())
                    .allMatch(
                            call -> call.header("x-amz-server-side-encryption").isEmpty());
        }
    }

    private static String sas(String permissions) {
        var values = new BlobServiceSasSignatureValues(
                OffsetDateTime.now(ZoneOffset.UTC).plusDays(1), BlobContainerSasPermission.parse(permissions));
        return new BlobContainerClientBuilder()
                .endpoint("https://127.0.0.1:1/" + StoreEmulator.AZURE_ACCOUNT + "/" + StoreEmulator.BUCKET)
                .credential(new StorageSharedKeyCredential(StoreEmulator.AZURE_ACCOUNT, StoreEmulator.AZURE_KEY))
                .httpClient(_ -> Mono.empty()) // signing sends nothing
                .buildClient()
                .generateSas(values);
    }

    @Test
    void azureTakesTheKeysOfCoreOsSecretsConnectionStringsAndSasTokens() throws IOException {
        try (var job = new StoreJob(stores, Kind.AZURE)) {
            job.login(Map.of("storage-account", StoreEmulator.AZURE_ACCOUNT, "storage-key", StoreEmulator.AZURE_KEY));
            job.save();
            job.login(Map.of("AZURE_STORAGE_SAS_TOKEN", "?" + sas("rwdl")));
            job.save("--keep=1");
            assertThat(job.objects()).hasSize(2);

            String readOnly = sas("rl");
            job.login(Map.of("AZURE_STORAGE_SAS_TOKEN", readOnly));
            var denied = job.run("save");
            assertThat(denied.reason()).isEqualTo("AccessDenied");
            assertThat(denied.text("message")).doesNotContain("sig=");

            String account =
                    "DefaultEndpointsProtocol=https;AccountName=tester;BlobEndpoint=" + job.endpoint() + ";AccountKey=";
            for (String connection : List.of(
                    account + StoreEmulator.AZURE_KEY,
                    "BlobEndpoint=" + job.endpoint() + ";SharedAccessSignature=" + sas("rwdl"))) {
                job.login(Map.of("AZURE_STORAGE_CONNECTION_STRING", connection));
                job.save("--store-endpoint=");
            }
            job.login(Map.of("AZURE_STORAGE_CONNECTION_STRING", "my-password"));
            assertRefused(job, "is not a connection string");
            job.login(Map.of("AZURE_STORAGE_CONNECTION_STRING", account + "my-password"));
            assertRefused(job, "the account key is not in Base64");
        }
    }

    /** Lets the front issue tokens to clients that send this proof. */
    private static void playEntra(StoreJob job, String proof) {
        job.front.answer(
                call -> call.target().startsWith(ENTRA),
                Answer.json(
                        401, "{'error':'invalid_client','error_description':'AADSTS7000215: Invalid client secret'}"));
        job.front.answer(
                call -> call.target().startsWith(ENTRA)
                        && Stream.of(proof, "client_id=client", "https://storage.azure.com/.default")
                                .allMatch(call.form()::contains),
                Answer.json(
                        200,
                        "{'token_type':'Bearer','expires_in':3600,'access_token':'" + StoreEmulator.azureToken()
                                + "'}"));
    }

    @Test
    void azureTakesAServicePrincipal() throws IOException {
        try (var job = new StoreJob(stores, Kind.AZURE)) {
            playEntra(job, "client_secret=right");
            job.login(Map.of(
                    "AZURE_TENANT_ID",
                    "tenant",
                    "AZURE_CLIENT_ID",
                    "client",
                    "AZURE_CLIENT_SECRET",
                    "wrong",
                    "AZURE_AUTHORITY_HOST",
                    "https://" + job.address));
            assertRefused(job, "refuses the client client", "AADSTS7000215");

            job.secret.put("AZURE_CLIENT_SECRET", "right");
            job.front.calls.clear();
            job.save();
            assertThat(job.front.calls)
                    .filteredOn(call -> call.target().startsWith(ENTRA))
                    .hasSize(1);
        }
    }

    @Test
    void aSecretCannotNameTheTokenFileOfAzure() throws IOException {
        try (var job = new StoreJob(stores, Kind.AZURE)) {
            var token = Files.writeString(job.file("token"), "token");
            job.login(Map.of(
                    "AZURE_TENANT_ID",
                    "tenant",
                    "AZURE_CLIENT_ID",
                    "client",
                    "AZURE_FEDERATED_TOKEN_FILE",
                    token.toString(),
                    "AZURE_AUTHORITY_HOST",
                    "https://" + job.address));
            assertRefused(job, "there are no credentials");
            job.options.add("--workload-identity");
            assertRefused(job, "the pod has no workload identity", "azure.workload.identity/client-id");
            assertThat(job.front.calls).isEmpty();
        }
    }

    @Test
    void googleTakesATokenAndNoCredentialFileThatNamesFilesOrPrograms() throws IOException {
        try (var job = new StoreJob(stores, Kind.GOOGLE)) {
            var token = Files.writeString(job.file("token"), "token");
            for (String source :
                    List.of("{'file':'" + token + "'}", "{'executable':{'command':'touch " + job.file("ran") + "'}}")) {
                String federation =
                        "{'type':'external_account','audience':'a','subject_token_type':'t','token_url':'TOKEN_URL','credential_source':%s}"
                                .formatted(source);
                job.login(Map.of("credentials.json", federation.replace('\'', '"')));
                assertRefused(job, "must have the type service_account");
            }
            for (String broken :
                    List.of("[]", "{", "{\"type\":\"service_account\"}", stores.googleKey.replace("MII", "AAA"))) {
                job.login(Map.of("credentials.json", broken));
                assertRefused(job, "is not the key of a service account");
            }
            assertThat(job.front.calls).isEmpty();
            assertThat(job.file("ran")).doesNotExist();

            job.login(Map.of("access-token", "expired"));
            assertRefused(job, "refuses the credentials");
            job.login(Map.of("access-token", "google-token"));
            job.save();
        }
    }

    @Test
    void googleGetsS3RequestsIfTheSecretHasAnHmacKey() throws IOException {
        try (var job = new StoreJob(stores, Kind.S3)) {
            job.secret.put("credentials.json", stores.googleKey);
            var earlier = job.save();
            String target = job.target().replace("s3://", "gs://");

            assertThat(job.run("fetch", "--from=" + target).text("sha256")).isEqualTo(earlier.text("sha256"));
            assertThat(job.save("--target=" + target).text("url")).startsWith(target);
        }
    }

    @Test
    void googleGetsTheRestOfAPartOfWhichItHasKeptTheBeginning() throws IOException {
        try (var job = new StoreJob(stores, Kind.GOOGLE);
                var store = job.open()) {
            job.front.answer(call -> call.method().equals("PUT"), new Answer(308, Map.of("Range", "bytes=0-2"), ""));
            assertThatThrownBy(() -> store.put("a", new byte[] {1, 2, 3, 4, 5}))
                    .hasMessageContaining("has not kept the bytes from 3 on");

            var again = job.front.calls.get(job.front.calls.size() - 1);
            assertThat(again.header("Content-Range")).isEqualTo("bytes 3-4/5");
            assertThat(again.body()).containsExactly(4, 5);
        }
    }

    /** Each platform adds its variables to the pod. A proxy is set in every usual way, and cannot reach the node's agent. */
    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void theIdentityOfThePodSavesBehindAProxy(Kind kind) throws Exception {
        var agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve(
                agent,
                "/v1/credentials",
                "Authorization",
                "pod-token",
                "{'AccessKeyId':'tester','SecretAccessKey':'tester-secret','Expiration':'2099-01-01T00:00:00Z'}");
        serve(
                agent,
                "/computeMetadata/v1/instance/service-accounts/default/token",
                "Metadata-Flavor",
                "Google",
                StoreJob.GOOGLE_TOKEN);
        agent.start();
        try (var job = new StoreJob(stores, kind);
                var proxy = new TunnelProxy(job.front.port())) {
            String token = Files.writeString(job.file("token"), "pod-token").toString();
            String node = "127.0.0.1:" + agent.getAddress().getPort();
            playEntra(job, "client_assertion=pod-token");
            job.login(TunnelProxy.LOGIN);
            job.etcd = Stores.MEGABYTES > Stores.TWO_PARTS ? stores.large : stores.small;
            job.address = TunnelProxy.HIDDEN;
            job.environment.putAll(Map.of(
                    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                    "http://" + node + "/v1/credentials",
                    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                    token,
                    "AZURE_TENANT_ID",
                    "tenant",
                    "AZURE_CLIENT_ID",
                    "client",
                    "AZURE_FEDERATED_TOKEN_FILE",
                    token,
                    "AZURE_AUTHORITY_HOST",
                    "https://" + TunnelProxy.HIDDEN + "/",
                    "GCE_METADATA_HOST",
                    node,
                    "HTTPS_PROXY",
                    proxy.url(),
                    "http_proxy",
                    proxy.url()));
            if (kind != Kind.S3) {
                job.options.add("--workload-identity");
            }

            var saved = job.runInProcess(
                    "-Dhttps.proxyHost=127.0.0.1 -Dhttp.nonProxyHosts= -Dhttps.proxyPort=" + proxy.port(), "save");

            assertThat(saved.exitCode()).as(saved.result().toString()).isZero();
            assertThat(saved.verified()).isTrue();
            assertThat(proxy.targets).containsOnly(TunnelProxy.HIDDEN);
        } finally {
            agent.stop(0);
        }
    }

    private static void serve(HttpServer agent, String path, String header, String value, String json) {
        agent.createContext(path, exchange -> {
            byte[] body = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(
                    value.equals(exchange.getRequestHeaders().getFirst(header)) ? 200 : 403, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }
}

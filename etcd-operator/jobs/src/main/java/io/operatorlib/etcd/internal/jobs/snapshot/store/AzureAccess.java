package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenCredential;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.microsoft.aad.msal4j.ClientCredentialFactory;
import com.microsoft.aad.msal4j.ClientCredentialParameters;
import com.microsoft.aad.msal4j.ConfidentialClientApplication;
import com.microsoft.aad.msal4j.IClientCredential;
import com.microsoft.aad.msal4j.MsalServiceException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.MalformedURLException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Account and credentials for Azure Blob Storage. Azure's own search is not used: it runs command line tools, and asks the
 * cloud's metadata address for the identity of the node.
 */
final class AzureAccess {
    private static final String STORE = "Azure Blob Storage";

    /** Fixed, because the library would ask for any scope that the endpoint names. */
    private static final Set<String> SCOPE = Set.of("https://storage.azure.com/.default");

    /** Old enough for Azure Stack and for emulators; nothing newer is used. */
    private static final BlobServiceVersion VERSION = BlobServiceVersion.V2019_12_12;

    /** {@link StoreHttp} repeats requests. The library would not repeat those that a proxy answers with 502 or 504. */
    private static final RequestRetryOptions ONE_ATTEMPT =
            new RequestRetryOptions(RetryPolicyType.FIXED, 1, (Duration) null, null, null, null);

    private record Cloud(String storage, String login) {}

    /** By the names that the key {@code cloud} has in Secrets for the CoreOS operator. */
    private static final Map<String, Cloud> CLOUDS = Map.of(
            "azurepubliccloud", new Cloud("blob.core.windows.net", "https://login.microsoftonline.com"),
            "azureusgovernmentcloud", new Cloud("blob.core.usgovcloudapi.net", "https://login.microsoftonline.us"),
            "azurechinacloud", new Cloud("blob.core.chinacloudapi.cn", "https://login.chinacloudapi.cn"));

    private final StoreOptions options;
    private final StoreSecret secret;
    private final StoreHttp http;

    AzureAccess(StoreOptions options, StoreHttp http) {
        this.options = options;
        this.secret = options.secret();
        this.http = http;
    }

    /** In this order: the workload identity, a connection string, an account key, a SAS token, a service principal. */
    BlobServiceClient client() {
        var builder = new BlobServiceClientBuilder()
                .httpClient(new AzureTransport(http))
                .serviceVersion(VERSION)
                .retryOptions(ONE_ATTEMPT);
        if (options.workloadIdentity()) {
            return withToken(builder, workloadIdentity());
        }
        var connection = secret.value("AZURE_STORAGE_CONNECTION_STRING");
        if (connection.isPresent()) {
            return connect(builder, connection.get());
        }
        var key = secret.value("AZURE_STORAGE_KEY", "storage-key");
        if (key.isPresent()) {
            var credential = new StorageSharedKeyCredential(account().orElseThrow(this::missing), key.get());
            return builder.endpoint(endpoint()).credential(check(credential)).buildClient();
        }
        var sas = secret.value("AZURE_STORAGE_SAS_TOKEN");
        if (sas.isPresent()) {
            return builder.endpoint(endpoint()).sasToken(sas.get()).buildClient();
        }
        return withToken(builder, servicePrincipal());
    }

    private BlobServiceClient connect(BlobServiceClientBuilder builder, String connection) {
        try {
            builder.connectionString(connection);
            Optional.ofNullable(options.endpoint()).map(URI::toString).ifPresent(builder::endpoint);
            var client = builder.buildClient();
            Optional.ofNullable(StorageSharedKeyCredential.getSharedKeyCredentialFromPipeline(client.getHttpPipeline()))
                    .ifPresent(AzureAccess::check);
            return client;
        } catch (IllegalArgumentException | IllegalStateException _) {
            throw wrong("AZURE_STORAGE_CONNECTION_STRING is not a connection string: copy it from the storage account");
        }
    }

    private static StorageSharedKeyCredential check(StorageSharedKeyCredential credential) {
        try {
            credential.computeHmac256("");
            return credential;
        } catch (RuntimeException _) { // the library has no narrower type for it
            throw wrong("the account key is not in Base64: copy it from the storage account");
        }
    }

    private Optional<String> account() {
        var account = secret.value("AZURE_STORAGE_ACCOUNT", "storage-account");
        if (account.filter(name -> !name.matches("[a-z0-9]{3,24}")).isPresent()) {
            throw wrong("the name of a storage account has 3 to 24 small letters and digits: correct it in the Secret");
        }
        return account;
    }

    private Cloud cloud() {
        var cloud = CLOUDS.get(secret.key("cloud").orElse("AzurePublicCloud").toLowerCase(Locale.ROOT));
        if (cloud == null) {
            throw wrong("the key cloud of the Secret is AzurePublicCloud, AzureUSGovernmentCloud or AzureChinaCloud;"
                    + " for another cloud, remove it and set store.endpoint");
        }
        return cloud;
    }

    String endpoint() {
        return Optional.ofNullable(options.endpoint())
                .map(URI::toString)
                .or(() -> account().map(name -> "https://" + name + "." + cloud().storage()))
                .orElseThrow(() -> new SnapshotException(
                        Reason.BadArgument,
                        "the storage account is not known: set store.endpoint to https://ACCOUNT.blob.core.windows.net,"
                                + " or add AZURE_STORAGE_ACCOUNT to the Secret"));
    }

    private BlobServiceClient withToken(BlobServiceClientBuilder builder, TokenCredential credential) {
        String endpoint = endpoint();
        if (!endpoint.startsWith("https://")) {
            throw new SnapshotException(
                    Reason.BadArgument, "tokens of Microsoft Entra are sent only over https: correct store.endpoint");
        }
        return builder.endpoint(endpoint).credential(credential).buildClient();
    }

    private TokenCredential servicePrincipal() {
        String password = secret.value("AZURE_CLIENT_SECRET").orElseThrow(this::missing);
        return login(secret::value, this::missing, () -> ClientCredentialFactory.createFromSecret(password));
    }

    /** Only from the variables that Azure's webhook adds: a Secret must not choose a file, nor where the pod's token goes. */
    private TokenCredential workloadIdentity() {
        Supplier<SnapshotException> missing = () -> wrong(
                "the pod has no workload identity of Azure: install its webhook,"
                        + " and name a ServiceAccount with the annotation azure.workload.identity/client-id in serviceAccountName");
        var token = Path.of(secret.variable("AZURE_FEDERATED_TOKEN_FILE").orElseThrow(missing));
        // read again each time, because Kubernetes renews the token
        return login(
                secret::variable,
                missing,
                () -> ClientCredentialFactory.createFromClientAssertion(StoreSecret.read(token)));
    }

    private TokenCredential login(
            Function<String, Optional<String>> source,
            Supplier<SnapshotException> missing,
            Supplier<IClientCredential> proof) {
        String client = source.apply("AZURE_CLIENT_ID").orElseThrow(missing);
        String tenant = source.apply("AZURE_TENANT_ID").orElseThrow(missing);
        String host = source.apply("AZURE_AUTHORITY_HOST").orElseGet(() -> cloud().login());
        String authority = host.replaceFirst("/+$", "") + "/" + tenant + "/";
        return _ -> Mono.fromCallable(() -> token(authority, client, proof.get()));
    }

    private AccessToken token(String authority, String client, IClientCredential proof) {
        try {
            var result = ConfidentialClientApplication.builder(client, proof)
                    .authority(authority)
                    .validateAuthority(false)
                    .instanceDiscovery(false) // it would ask the public cloud about every other one
                    .httpClient(new AzureTransport(http))
                    .build()
                    .acquireToken(ClientCredentialParameters.builder(SCOPE).build())
                    .join();
            return new AccessToken(
                    result.accessToken(), result.expiresOnDate().toInstant().atOffset(ZoneOffset.UTC));
        } catch (MalformedURLException | IllegalArgumentException _) {
            throw wrong("AZURE_AUTHORITY_HOST and AZURE_TENANT_ID make no https URL: correct them");
        } catch (CompletionException e) {
            if (e.getCause() instanceof MsalServiceException refusal
                    && !Attempts.isTransient(Objects.requireNonNullElse(refusal.statusCode(), 0))) {
                throw wrong(authority + " refuses the client " + client + " (" + StoreErrors.quote(refusal.getMessage())
                        + "); correct its secret, or its federated credential");
            }
            throw new StoreErrors("", "", http, "").unreachable(authority, e);
        }
    }

    private SnapshotException missing() {
        return secret.missing(
                STORE,
                "AZURE_STORAGE_CONNECTION_STRING, or AZURE_STORAGE_ACCOUNT with one of AZURE_STORAGE_KEY,"
                        + " AZURE_STORAGE_SAS_TOKEN, and all of AZURE_TENANT_ID, AZURE_CLIENT_ID and AZURE_CLIENT_SECRET",
                "set store.workloadIdentity to true");
    }

    private static SnapshotException wrong(String message) {
        return new SnapshotException(Reason.WrongCredentials, message);
    }
}

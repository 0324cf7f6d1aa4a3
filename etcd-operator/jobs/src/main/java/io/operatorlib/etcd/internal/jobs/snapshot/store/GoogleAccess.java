package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.api.client.http.HttpResponseException;
import com.google.api.services.storage.StorageScopes;
import com.google.auth.oauth2.AccessToken;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.OAuth2Credentials;
import com.google.auth.oauth2.OAuth2CredentialsWithRefresh;
import com.google.auth.oauth2.ServiceAccountCredentials;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Credentials for Google Cloud Storage. Google's own search is not used: some types of its credential files name a file to
 * read or a program to run, and it ends at the cloud's metadata address without being asked to.
 */
record GoogleAccess(StoreOptions options, StoreHttp http) {
    private static final List<String> SCOPE = List.of(StorageScopes.DEVSTORAGE_READ_WRITE);
    private static final String SERVICE_ACCOUNT = "service_account";
    private static final String KEY_FILE = "credentials.json";

    /** In this order: the workload identity, a token, the key of a service account. The keys are those of the CoreOS operator. */
    OAuth2Credentials credentials() {
        if (options.workloadIdentity()) {
            var pod = ComputeEngineCredentials.newBuilder()
                    .setHttpTransportFactory(() -> new GoogleTransport(this::askMetadataServer))
                    .build();
            return renewed(() -> workloadToken(pod));
        }
        var secret = options.secret();
        var token = secret.key("access-token");
        if (token.isPresent()) {
            return OAuth2Credentials.create(new AccessToken(token.get(), null));
        }
        var account = serviceAccount(secret.key(KEY_FILE)
                .or(() -> secret.variable("GOOGLE_APPLICATION_CREDENTIALS")
                        .map(Path::of)
                        .map(StoreSecret::read))
                .orElseThrow(() -> secret.missing(
                        "Google Cloud Storage",
                        KEY_FILE + " with the key of a service account, or an HMAC key as AWS_ACCESS_KEY_ID and"
                                + " AWS_SECRET_ACCESS_KEY",
                        "set store.workloadIdentity to true")));
        return renewed(() -> token(account));
    }

    /** Takes only tokens from the library's credentials, which would otherwise look up further services. */
    private static OAuth2Credentials renewed(OAuth2CredentialsWithRefresh.OAuth2RefreshHandler source) {
        return OAuth2CredentialsWithRefresh.newBuilder()
                .setRefreshHandler(source)
                .build();
    }

    private ServiceAccountCredentials serviceAccount(String json) {
        try {
            var type = JsonParser.parseString(json).getAsJsonObject().get("type");
            if (!new JsonPrimitive(SERVICE_ACCOUNT).equals(type)) {
                throw new SnapshotException(
                        Reason.WrongCredentials,
                        KEY_FILE + " must have the type " + SERVICE_ACCOUNT + ", because other types can name files and"
                                + " programs: create a key for a service account, or set store.workloadIdentity to true");
            }
            return ServiceAccountCredentials.fromStream(
                            new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)),
                            () -> new GoogleTransport(http::send))
                    .toBuilder()
                    .setScopes(SCOPE)
                    .build();
        } catch (IOException
                | JsonParseException
                | IllegalStateException
                | IllegalArgumentException
                | ClassCastException _) {
            throw new SnapshotException( // not quoted, because it contains a key
                    Reason.WrongCredentials,
                    KEY_FILE + " is not the key of a service account: store the JSON file as Google has issued it");
        }
    }

    private AccessToken token(ServiceAccountCredentials account) {
        String server = String.valueOf(account.getTokenServerUri());
        try {
            return account.refreshAccessToken();
        } catch (IOException | IllegalArgumentException e) {
            if (e.getCause() instanceof HttpResponseException refusal
                    && !Attempts.isTransient(refusal.getStatusCode())) {
                throw new SnapshotException(
                        Reason.WrongCredentials,
                        server + " refuses the key of " + account.getClientEmail() + " (" + refusal.getStatusCode()
                                + "); put a valid key into the Secret");
            }
            throw new StoreErrors("", "", http, "").unreachable(server, e);
        }
    }

    /** The library reports a refusal and an outage alike, so only refusals are left to it. */
    private Response askMetadataServer(Request request) {
        String cause;
        try {
            var answer = http.askAgent(request);
            if (!Attempts.isTransient(answer.code())) {
                return answer;
            }
            cause = "status " + answer.code();
        } catch (IOException e) {
            cause = StoreErrors.quote(e.toString());
        }
        throw new SnapshotException(
                Reason.StoreUnavailable,
                "the metadata server of GKE is unavailable (" + cause
                        + "); check that it runs on the node, and that network policies admit it");
    }

    private static AccessToken workloadToken(ComputeEngineCredentials pod) {
        try {
            return pod.refreshAccessToken();
        } catch (IOException e) {
            throw new SnapshotException(
                    Reason.WrongCredentials,
                    "the metadata server of GKE gives no token (" + StoreErrors.quote(e.getMessage())
                            + "); enable Workload Identity on the node pool, and check serviceAccountName",
                    e);
        }
    }
}

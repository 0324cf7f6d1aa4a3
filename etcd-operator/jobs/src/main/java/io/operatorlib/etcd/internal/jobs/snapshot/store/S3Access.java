package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.common.base.Throwables;
import com.google.common.net.InetAddresses;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import okhttp3.HttpUrl;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;
import software.amazon.awssdk.services.sts.model.IdpCommunicationErrorException;

/**
 * Region and credentials for S3, from the environment and the files that it names. The SDK's own search is not used: it runs
 * the programs and reads the files that a profile names, and it ends at the cloud's metadata address, with the rights of the node.
 */
record S3Access(StoreOptions options) {
    /** Fixed, because with {@code defaults_mode = auto} in a profile the SDK asks the metadata address. */
    static final DefaultsMode DEFAULTS = DefaultsMode.LEGACY;

    private static final String POD_IDENTITY = "AWS_CONTAINER_CREDENTIALS_FULL_URI";

    static void limitAttempts(ClientOverrideConfiguration.Builder client) {
        client.retryStrategy(retries -> retries.maxAttempts(Attempts.OF_STORE));
    }

    Region region() {
        return Region.of(Optional.ofNullable(options.region())
                .or(() -> variable("AWS_REGION"))
                .or(() -> variable("AWS_DEFAULT_REGION"))
                .or(() -> property("region"))
                .orElse("us-east-1"));
    }

    private Optional<String> endpoint() {
        return Optional.ofNullable(options.endpoint()).map(URI::toString).or(() -> property("endpoint_url"));
    }

    String where() {
        return endpoint().orElseGet(() -> "https://s3." + region() + ".amazonaws.com");
    }

    /** The SDK puts the bucket into the host name, unless the endpoint is an IP address. Many stores have no such names. */
    String addressAdvice(String bucket) {
        return endpoint()
                .map(HttpUrl::parse)
                .filter(url -> !options.pathStyle() && !InetAddresses.isInetAddress(url.host()))
                .map(url -> "; if the store has no host name " + bucket + "." + url.host()
                        + ", set store.forcePathStyle to true (--s3-path-style)")
                .orElse("");
    }

    private Optional<String> variable(String name) {
        return options.secret().variable(name);
    }

    /** The access key, if the environment or the files have one with its secret. */
    Optional<AwsCredentials> keys() {
        return keys(this::variable).or(() -> keys(name -> property(name.toLowerCase(Locale.ROOT))));
    }

    private static Optional<AwsCredentials> keys(Function<String, Optional<String>> source) {
        return source.apply("AWS_ACCESS_KEY_ID")
                .flatMap(key -> source.apply("AWS_SECRET_ACCESS_KEY")
                        .map(secret -> source.apply("AWS_SESSION_TOKEN")
                                .<AwsCredentials>map(token -> AwsSessionCredentials.create(key, secret, token))
                                .orElseGet(() -> AwsBasicCredentials.create(key, secret))));
    }

    /** In this order: keys in variables, a web identity, keys in files, EKS Pod Identity. */
    AwsCredentialsProvider credentials(StoreHttp http) {
        if (variable("AWS_ACCESS_KEY_ID").isPresent()) {
            return StaticCredentialsProvider.create(keys(this::variable).orElseThrow(this::missing));
        }
        var token = variable("AWS_WEB_IDENTITY_TOKEN_FILE");
        if (token.isPresent()) {
            return webIdentity(Path.of(token.get()), http);
        }
        return keys().<AwsCredentialsProvider>map(StaticCredentialsProvider::create)
                .or(() -> variable(POD_IDENTITY).map(S3Access::podIdentity))
                .orElseThrow(this::missing);
    }

    private SnapshotException missing() {
        return options.secret()
                .missing(
                        "S3",
                        "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a file credentials with the profile default, or,"
                                + " for the type OSS, accessKeyID and accessKeySecret",
                        "name a ServiceAccount with a web identity or with EKS Pod Identity in serviceAccountName");
    }

    /** Asks the agent on the node. The SDK takes its address and the pod's token from the variables that EKS adds. */
    private static AwsCredentialsProvider podIdentity(String agent) {
        var provider = ContainerCredentialsProvider.builder().build();
        return () -> {
            var attempts = new Attempts(Attempts.OF_AGENT);
            while (true) {
                try {
                    return provider.resolveCredentials();
                } catch (SdkException e) {
                    boolean outage = Throwables.getCausalChain(e).stream().anyMatch(S3Access::isOutage);
                    if (!outage || !attempts.awaitNext()) {
                        throw new SnapshotException(
                                outage ? Reason.StoreUnavailable : Reason.WrongCredentials,
                                "the EKS Pod Identity agent at " + agent + " gives no credentials ("
                                        + StoreErrors.quote(
                                                Throwables.getRootCause(e).getMessage())
                                        + "); check the agent, and the association of the ServiceAccount",
                                e);
                    }
                }
            }
        };
    }

    private static boolean isOutage(Throwable error) {
        return error instanceof SdkServiceException answer
                ? answer.isThrottlingException()
                        || Attempts.isTransient(answer.statusCode())
                        || answer instanceof IdpCommunicationErrorException
                : error instanceof IOException && !(error instanceof FileSystemException);
    }

    /** Exchanges the pod's token for credentials, and renews them during a long upload. */
    private AwsCredentialsProvider webIdentity(Path token, StoreHttp http) {
        String role = variable("AWS_ROLE_ARN")
                .orElseThrow(() -> new SnapshotException(
                        Reason.WrongCredentials, "AWS_WEB_IDENTITY_TOKEN_FILE is set without AWS_ROLE_ARN"));
        var client = StsClient.builder()
                .region(region())
                .defaultsMode(DEFAULTS)
                .overrideConfiguration(S3Access::limitAttempts)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .applyMutation(builder ->
                        variable("AWS_ENDPOINT_URL_STS").map(URI::create).ifPresent(builder::endpointOverride))
                .httpClient(new S3Transport(http))
                .build();
        var provider = StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(client)
                // read again each time, because Kubernetes renews the token
                .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                        .roleArn(role)
                        .roleSessionName(variable("AWS_ROLE_SESSION_NAME").orElse("etcd-operator"))
                        .webIdentityToken(StoreSecret.read(token))
                        .build())
                .build();
        return () -> {
            try {
                return provider.resolveCredentials();
            } catch (SdkException e) {
                throw translateSts(role, http, e);
            }
        };
    }

    private SnapshotException translateSts(String role, StoreHttp http, SdkException error) {
        String sts = variable("AWS_ENDPOINT_URL_STS").orElseGet(() -> "https://sts." + region() + ".amazonaws.com");
        if (!(error instanceof AwsServiceException answer)) {
            return new StoreErrors("", "", http, "").unreachable(sts, error);
        }
        var details = Optional.ofNullable(answer.awsErrorDetails());
        String text = sts + " gives no credentials for the role " + role + " ("
                + StoreErrors.quote(answer.statusCode()
                        + details.map(AwsErrorDetails::errorCode)
                                .map(" "::concat)
                                .orElse("")
                        + details.map(AwsErrorDetails::errorMessage)
                                .map(": "::concat)
                                .orElse(""))
                + "); ";
        return isOutage(answer)
                ? new SnapshotException(Reason.StoreUnavailable, text + "try again later")
                : new SnapshotException(
                        Reason.WrongCredentials,
                        text
                                + "check that the trust policy of the role admits the namespace and the ServiceAccount of this pod");
    }

    /** A property of the chosen profile in the files {@code credentials} and {@code config}. */
    Optional<String> property(String name) {
        return property("AWS_SHARED_CREDENTIALS_FILE", ProfileFile.Type.CREDENTIALS, name)
                .or(() -> property("AWS_CONFIG_FILE", ProfileFile.Type.CONFIGURATION, name));
    }

    private Optional<String> property(String variable, ProfileFile.Type type, String name) {
        return variable(variable)
                .map(Path::of)
                .filter(Files::isRegularFile)
                .flatMap(path ->
                        parse(path, type).profile(variable("AWS_PROFILE").orElse("default")))
                .flatMap(found -> found.property(name))
                .filter(value -> !value.isBlank());
    }

    private static ProfileFile parse(Path path, ProfileFile.Type type) {
        try {
            return ProfileFile.builder().content(path).type(type).build();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new SnapshotException(
                    Reason.WrongCredentials,
                    path + " is not a file of the AWS command line: write [default], and below it NAME = VALUE",
                    e);
        }
    }
}

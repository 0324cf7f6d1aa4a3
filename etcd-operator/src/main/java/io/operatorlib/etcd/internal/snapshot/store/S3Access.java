package io.operatorlib.etcd.internal.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/**
 * Region and credentials for S3, from the environment and the files that it names. The SDK's own search is not used: it ends
 * at the cloud's metadata address, and so with the rights of the node.
 */
record S3Access(Region region, AwsCredentialsProvider credentials, String where) {
    private static final String KEY = "aws_access_key_id";
    private static final String SECRET = "aws_secret_access_key";
    private static final String TOKEN = "aws_session_token";

    private static final String SOURCES = "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
            + " AWS_SHARED_CREDENTIALS_FILE, or AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE";

    private static final String GOOGLE = "storage.googleapis.com";

    /** Manifests of the CoreOS operator name a Secret with the file credentials.json, which signs no S3 requests. */
    private static final String HMAC_KEY = "Google Cloud Storage takes S3 requests with an HMAC key: create one for the"
            + " service account, and add it to the Secret as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";

    static S3Access of(Target.S3Options options) {
        var environment = options.environment();
        var region = Region.of(Optional.ofNullable(options.region())
                .or(() -> value(environment, "AWS_REGION"))
                .or(() -> value(environment, "AWS_DEFAULT_REGION"))
                .or(() -> property(environment, "region"))
                .orElse("us-east-1"));
        URI endpoint = options.endpoint();
        boolean google = endpoint != null && GOOGLE.equals(endpoint.getHost());
        return new S3Access(
                region,
                credentials(environment, region, google ? HMAC_KEY : advice(environment)),
                endpoint == null ? "Amazon S3 in " + region : endpoint.toString());
    }

    /** What to do without credentials. The pods of the operator have the name of their Secret, and its keys as files. */
    private static String advice(Map<String, String> environment) {
        var secret = value(environment, "STORE_SECRET");
        var files = value(environment, "AWS_SHARED_CREDENTIALS_FILE")
                .map(file -> Path.of(file).toFile());
        if (secret.isEmpty() || files.isEmpty()) {
            return "name a Secret in store.secret, or " + SOURCES;
        }
        var keys = Stream.ofNullable(files.get().getParentFile().list())
                .flatMap(Stream::of)
                .filter(key -> !key.startsWith(".."))
                .sorted()
                .toList();
        return keys.isEmpty()
                ? "the Secret " + secret.get() + " does not exist in this namespace: create it, or correct store.secret"
                : "the Secret " + secret.get() + " has the keys " + String.join(", ", keys)
                        + ": it needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a file credentials with the profile"
                        + " default, or, for the type OSS, accessKeyID and accessKeySecret";
    }

    private static Optional<String> value(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** @param advice what to do if there are none */
    private static AwsCredentialsProvider credentials(Map<String, String> environment, Region region, String advice) {
        var key = value(environment, "AWS_ACCESS_KEY_ID");
        if (key.isPresent()) {
            return keys(
                    key.get(),
                    value(environment, "AWS_SECRET_ACCESS_KEY").orElse(null),
                    value(environment, "AWS_SESSION_TOKEN").orElse(null));
        }
        var token = value(environment, "AWS_WEB_IDENTITY_TOKEN_FILE");
        if (token.isPresent()) {
            return webIdentity(environment, region, Path.of(token.get()));
        }
        return property(environment, KEY)
                .map(found -> keys(
                        found,
                        property(environment, SECRET).orElse(null),
                        property(environment, TOKEN).orElse(null)))
                .orElseThrow(() ->
                        new SnapshotException(Reason.WrongCredentials, "there are no credentials for S3; " + advice));
    }

    private static AwsCredentialsProvider keys(String key, @Nullable String secret, @Nullable String token) {
        if (secret == null) {
            throw new SnapshotException(
                    Reason.WrongCredentials, "the credentials for S3 have an access key without its secret access key");
        }
        return StaticCredentialsProvider.create(
                token == null
                        ? AwsBasicCredentials.create(key, secret)
                        : AwsSessionCredentials.create(key, secret, token));
    }

    /** Exchanges the pod's token for credentials, and renews them during a long upload. */
    private static AwsCredentialsProvider webIdentity(Map<String, String> environment, Region region, Path token) {
        String role = value(environment, "AWS_ROLE_ARN")
                .orElseThrow(() -> new SnapshotException(
                        Reason.WrongCredentials, "AWS_WEB_IDENTITY_TOKEN_FILE is set without AWS_ROLE_ARN"));
        var client = StsClient.builder()
                .region(region)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .applyMutation(builder -> value(environment, "AWS_ENDPOINT_URL_STS")
                        .map(URI::create)
                        .ifPresent(builder::endpointOverride))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
        return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(client)
                // read again each time, because Kubernetes renews the token
                .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                        .roleArn(role)
                        .roleSessionName(
                                value(environment, "AWS_ROLE_SESSION_NAME").orElse("etcd-operator"))
                        .webIdentityToken(read(token))
                        .build())
                .build();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new SnapshotException(Reason.WrongCredentials, "the file " + file + " cannot be read", e);
        }
    }

    /** A property of the chosen profile in the files {@code credentials} and {@code config}. */
    private static Optional<String> property(Map<String, String> environment, String name) {
        String profile = value(environment, "AWS_PROFILE").orElse("default");
        return property(value(environment, "AWS_SHARED_CREDENTIALS_FILE"), ProfileFile.Type.CREDENTIALS, profile, name)
                .or(() ->
                        property(value(environment, "AWS_CONFIG_FILE"), ProfileFile.Type.CONFIGURATION, profile, name));
    }

    private static Optional<String> property(
            Optional<String> file, ProfileFile.Type type, String profile, String name) {
        return file.map(Path::of)
                .filter(Files::isRegularFile)
                .map(path -> ProfileFile.builder().content(path).type(type).build())
                .flatMap(content -> content.profile(profile))
                .flatMap(found -> found.property(name));
    }
}

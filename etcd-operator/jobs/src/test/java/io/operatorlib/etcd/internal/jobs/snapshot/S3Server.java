package io.operatorlib.etcd.internal.jobs.snapshot;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;
import testsupport.ChildProcess;
import testsupport.Loopback;
import testsupport.Servers;

/** A process of a real S3 server on a loopback address of its own, with the bucket {@value #BUCKET}. */
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "backups";
    public static final int PORT = Servers.S3_PORT;
    public static final Map<String, String> CREDENTIALS = Servers.S3_CREDENTIALS;

    private final ChildProcess process;
    private final Path data;
    private final S3Client client;
    public final String host;

    private S3Server(ChildProcess process, Path data, String host) {
        this.process = process;
        this.data = data;
        this.host = host;
        this.client = S3Client.builder()
                .endpointOverride(URI.create(url()))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(Servers.S3_KEY, Servers.S3_SECRET)))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    public static S3Server start(Path program, Path folder) throws IOException, InterruptedException {
        String host = Loopback.host();
        var versions = Files.createDirectories(folder.resolve("s3/versions"));
        var process = Servers.startS3(program, host, folder.resolve("s3"), "--versioning-dir=" + versions);
        var server = new S3Server(process, folder.resolve("s3/data"), host);
        server.client.createBucket(request -> request.bucket(BUCKET));
        return server;
    }

    public String url() {
        return "http://" + host + ":" + PORT;
    }

    /** The file in which the server keeps an object. */
    public Path file(String key) {
        return data.resolve(BUCKET).resolve(key);
    }

    public List<String> keys() {
        return client.listObjectsV2(request -> request.bucket(BUCKET)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    /** Creates a bucket in which no version can be deleted for a day. */
    public void createLockedBucket(String bucket) {
        client.createBucket(request -> request.bucket(bucket).objectLockEnabledForBucket(true));
        client.putObjectLockConfiguration(request -> request.bucket(bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                time -> time.mode("COMPLIANCE").days(1)))));
    }

    public int versions(String bucket) {
        return client.listObjectVersions(request -> request.bucket(bucket))
                .versions()
                .size();
    }

    public int unfinishedUploads() {
        return client.listMultipartUploads(request -> request.bucket(BUCKET))
                .uploads()
                .size();
    }

    public void beginUpload(String key) {
        client.createMultipartUpload(request -> request.bucket(BUCKET).key(key));
    }

    @Override
    public void close() {
        client.close();
        process.close();
    }
}

package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/** A bucket of Amazon S3 or of a store with the same interface. */
final class S3Store implements SnapshotStore {
    private final Target target;
    private final String bucket;
    private final StoreOptions options;
    private final StoreHttp http;
    private final S3Client client;
    private final StoreErrors errors;
    private boolean versioned;

    S3Store(Target target, StoreOptions options) {
        this.target = target;
        this.bucket = target.bucket();
        this.options = options;
        var access = new S3Access(options);
        this.http = new StoreHttp(options, access.property("ca_bundle").orElse(null));
        this.errors = new StoreErrors(bucket, access.where(), http, access.addressAdvice(bucket));
        this.client = S3Client.builder()
                .applyMutation(
                        builder -> Optional.ofNullable(options.endpoint()).ifPresent(builder::endpointOverride))
                .region(access.region())
                .defaultsMode(S3Access.DEFAULTS)
                .overrideConfiguration(S3Access::limitAttempts)
                .serviceConfiguration(S3Configuration.builder()
                        .pathStyleAccessEnabled(options.pathStyle())
                        // Alibaba Cloud and others refuse bodies in the chunks of Amazon
                        .chunkedEncodingEnabled(false)
                        .build())
                .credentialsProvider(access.credentials(http))
                // many stores refuse the SDK's own checksums; ours are stronger
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .httpClient(new S3Transport(http))
                .build();
    }

    private <T> T call(Supplier<T> request) {
        try {
            return request.get();
        } catch (SdkException e) {
            throw translate(errors, e);
        }
    }

    static SnapshotException translate(StoreErrors errors, SdkException error) {
        if (!(error instanceof AwsServiceException answer)) {
            return errors.unreachable(error);
        }
        var details = Optional.ofNullable(answer.awsErrorDetails());
        return errors.refused(
                answer.isThrottlingException() && answer.statusCode() < Attempts.SERVER_ERROR
                        ? Attempts.TOO_MANY
                        : answer.statusCode(),
                details.map(AwsErrorDetails::errorCode).orElse(null),
                details.map(AwsErrorDetails::errorMessage).orElse(null));
    }

    @Override
    public Upload create(String key) {
        return new PartUpload(new S3Upload(client, target.object(key), options, errors));
    }

    @Override
    public void put(String key, byte[] content) {
        new S3Upload(client, target.object(key), options, errors).send(1, content, content.length, true);
    }

    private GetObjectRequest.Builder object(String key) {
        return GetObjectRequest.builder().bucket(bucket).key(target.object(key));
    }

    @Override
    public InputStream open(String key) {
        return new ResumingDownload(done -> call(() -> client.getObject(
                object(key).range(ResumingDownload.rangeAfter(done)).build())));
    }

    @Override
    public byte[] read(String key, long offset, int length) {
        var range = "bytes=" + offset + "-" + (offset + length - 1);
        return call(() -> client.getObjectAsBytes(object(key).range(range).build()))
                .asByteArray();
    }

    @Override
    public Optional<byte[]> get(String key) {
        return call(() -> {
            try {
                return Optional.of(client.getObjectAsBytes(object(key).build()).asByteArray());
            } catch (NoSuchKeyException _) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void scan(String folder, Consumer<Item> each) {
        call(() -> {
            client
                    .listObjectsV2Paginator(request -> request.bucket(bucket)
                            .prefix(target.object(folder) + "/")
                            .delimiter("/"))
                    .contents()
                    .stream()
                    .map(object -> new Item(target.key(object.key()), object.size(), object.lastModified()))
                    .forEach(each);
            return true;
        });
    }

    @Override
    public List<String> listFolders(String folder) {
        return call(() -> client
                .listObjectsV2Paginator(request -> request.bucket(bucket)
                        .prefix(target.object(folder) + "/")
                        .delimiter("/"))
                .commonPrefixes()
                .stream()
                .map(found -> target.folder(found.prefix()))
                .toList());
    }

    @Override
    public void delete(String key) {
        // One by one: deleting many at once takes a checksum that some stores refuse. Without a version: a bucket keeps
        // versions so that a deletion can be undone.
        var answer =
                call(() -> client.deleteObject(request -> request.bucket(bucket).key(target.object(key))));
        versioned |= Boolean.TRUE.equals(answer.deleteMarker());
    }

    @Override
    public Optional<String> deletionWarning() {
        return versioned
                ? Optional.of("the bucket " + bucket + " keeps versions, so retention only added delete markers: a"
                        + " lifecycle rule for noncurrent versions frees the space")
                : Optional.empty();
    }

    @Override
    public void deleteUnfinished(String folder, Instant before) {
        var uploads = call(() -> client.listMultipartUploads(
                        request -> request.bucket(bucket).prefix(target.object(folder) + "/"))
                .uploads());
        for (MultipartUpload upload : uploads) {
            if (upload.initiated().isBefore(before)) {
                call(() -> client.abortMultipartUpload(
                        request -> request.bucket(bucket).key(upload.key()).uploadId(upload.uploadId())));
            }
        }
    }

    @Override
    public SnapshotException failed(IOException error) {
        return errors.unreachable(error);
    }

    @Override
    public String url(String key) {
        return target.url(key);
    }

    @Override
    public void close() {
        client.close();
        http.close();
    }
}

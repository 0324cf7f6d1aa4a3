package io.operatorlib.etcd.internal.jobs.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A multipart upload to S3. An object of a single part is put at once. */
final class S3Upload implements PartUpload.Parts {
    private final S3Client client;
    private final String bucket;
    private final String key;
    private final StoreOptions options;
    private final StoreErrors errors;
    private final List<CompletedPart> parts = new ArrayList<>();
    private @Nullable String uploadId;

    S3Upload(S3Client client, String key, StoreOptions options, StoreErrors errors) {
        this.client = client;
        this.bucket = errors.bucket();
        this.key = key;
        this.options = options;
        this.errors = errors;
    }

    @Override
    public void send(int number, byte[] bytes, int size, boolean last) {
        String md5 = Base64.getEncoder().encodeToString(StoreHttp.md5(bytes, size));
        // the bytes themselves, where other bodies copy them; opened again for each retry
        var body =
                RequestBody.fromContentProvider(() -> new ByteArrayInputStream(bytes, 0, size), size, PartUpload.TYPE);
        try {
            if (number == 1 && last) {
                client.putObject(
                        request -> request.bucket(bucket)
                                .key(key)
                                .contentType(PartUpload.TYPE)
                                .contentMD5(md5)
                                .serverSideEncryption(options.encryption())
                                .ssekmsKeyId(options.kmsKeyId()),
                        body);
                return;
            }
            if (number == 1) {
                begin();
            }
            var answer = client.uploadPart(
                    request -> request.bucket(bucket)
                            .key(key)
                            .uploadId(uploadId)
                            .partNumber(number)
                            .contentMD5(md5),
                    body);
            parts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(answer.eTag())
                    .build());
            if (last) {
                client.completeMultipartUpload(request ->
                        request.bucket(bucket).key(key).uploadId(uploadId).multipartUpload(all -> all.parts(parts)));
            }
        } catch (SdkException e) {
            throw withAdvice(S3Store.translate(errors, e));
        }
    }

    private void begin() {
        uploadId = client.createMultipartUpload(request -> request.bucket(bucket)
                        .key(key)
                        .contentType(PartUpload.TYPE)
                        .serverSideEncryption(options.encryption())
                        .ssekmsKeyId(options.kmsKeyId()))
                .uploadId();
    }

    /** S3 does not tell which condition of a bucket policy has denied a request. */
    private SnapshotException withAdvice(SnapshotException error) {
        return error.reason() != Reason.AccessDenied
                ? error
                : new SnapshotException(
                        error.reason(),
                        error.getMessage()
                                + "; if the bucket policy requires encryption, store.serverSideEncryption and"
                                + " store.kmsKeyId must be what it names, and the credentials must permit using that key",
                        error);
    }

    @Override
    public void abort() {
        if (uploadId == null) {
            return;
        }
        try {
            client.abortMultipartUpload(
                    request -> request.bucket(bucket).key(key).uploadId(uploadId));
        } catch (SdkException e) {
            throw S3Store.translate(errors, e);
        }
    }
}

package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import org.jspecify.annotations.Nullable;

/**
 * The object store of snapshots.
 */
public record StoreSpec(
        @Description(
                "Type of the object store. S3: Amazon S3 or a compatible one. GCS: Google Cloud Storage, with an HMAC key in"
                        + " the Secret. OSS: Alibaba Cloud. ABS, Azure Blob Storage, is accepted for manifests of the CoreOS"
                        + " operator, and answered with what to write instead.")
        @Nullable
        Type type,

        @Description("Bucket, a slash, and the prefix of the objects' names, for example backups/db.") @Nullable
        String path,

        @Description(
                "Name of the Secret with the credentials: either the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or"
                        + " the files credentials and config of the AWS command line; with OSS, the keys accessKeyID and"
                        + " accessKeySecret. Default: the web identity of the ServiceAccount.")
        @Nullable
        String secret,

        @Description("URL of the object store. Default: that of the provider.") @Nullable
        String endpoint,

        @Description("Whether the bucket is part of the URL's path rather than of its host name. Default: false.")
        @Nullable
        Boolean forcePathStyle,

        @Description(
                "Region of the bucket, for example eu-central-1. Default: that of the file config in the Secret, or"
                        + " us-east-1.")
        @MaxLength(63)
        @Nullable
        String region) {

    /** The types of object stores that the CoreOS operator supported. */
    public enum Type {
        S3,
        ABS,
        GCS,
        OSS
    }
}

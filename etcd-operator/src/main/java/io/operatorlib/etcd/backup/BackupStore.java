package io.operatorlib.etcd.backup;

import io.operatorlib.crd.Description;
import org.jspecify.annotations.Nullable;

/**
 * The object store in {@link EtcdBackupSpec} and {@link EtcdRestoreSpec}, without the field {@code region}.
 *
 * @param path the bucket or container, a slash, and the name of the object or its prefix
 * @param secret name of the Secret with the credentials
 * @param endpoint by default that of the provider
 * @deprecated The operator uses an internal record with all fields. No public type replaces it. Write the resource as YAML, or declare a
 *     record with the fields that you need and a {@link io.operatorlib.Kind} for it. The fields are in
 *     {@code kubectl explain etcdbackup.spec.store}.
 */
@Deprecated(since = "0.1.0")
public record BackupStore(
        @Description("Type of the object store. S3: Amazon S3 or a compatible one. ABS: Azure Blob Storage. GCS: Google"
                + " Cloud Storage. OSS: Alibaba Cloud.")
        @Nullable
        Type type,

        @Description("Bucket or container, a slash, and the name of the object or its prefix, for example backups/db.")
        @Nullable
        String path,

        @Description("Name of the Secret with the credentials for the object store.") @Nullable
        String secret,

        @Description("URL of the object store. Default: that of the provider.") @Nullable
        String endpoint,

        @Description("Whether the bucket is part of the URL's path rather than of its host name. Default: false.")
        @Nullable
        Boolean forcePathStyle) {

    /** The types of object stores that the CoreOS operator supported. */
    public enum Type {
        /** Amazon S3, and other stores with its protocol. */
        S3,
        /** Azure Blob Storage. */
        ABS,
        /** Google Cloud Storage. */
        GCS,
        /** Alibaba Cloud Object Storage Service. */
        OSS
    }
}

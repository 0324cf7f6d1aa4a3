package io.operatorlib.etcd.internal.cluster.spec;

import io.operatorlib.crd.Description;
import io.operatorlib.crd.MaxLength;
import org.jspecify.annotations.Nullable;

/** The object store of snapshots. An empty text means that a field is not set. */
public record StoreSpec(
        @Description("Provider: S3 (Amazon S3 or compatible), ABS (Azure Blob Storage), GCS (Google Cloud Storage) or"
                + " OSS (Alibaba Cloud).")
        @Nullable
        Type type,

        @Description("Bucket or container and key prefix, for example backups/db.") @Nullable
        String path,

        @Description("Name of the Secret with the credentials, unless you use workload identity. S3:"
                + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the AWS CLI files credentials and config. ABS:"
                + " AZURE_STORAGE_CONNECTION_STRING, or AZURE_STORAGE_ACCOUNT with a key, SAS token or service"
                + " principal. GCS: credentials.json, or an HMAC key as for S3. OSS: accessKeyID and"
                + " accessKeySecret. Add ca.crt for a private CA.")
        @Nullable
        String secret,

        @Description("URL of the object store, or of the storage account for ABS. Default: the provider's endpoint.")
        @Nullable
        String endpoint,

        @Description("Whether to use path-style instead of virtual-hosted-style URLs. Default: false.") @Nullable
        Boolean forcePathStyle,

        @Description("Region of the bucket, for example eu-central-1. Default: AWS_REGION, the Secret's config file,"
                + " or us-east-1.")
        @MaxLength(63)
        @Nullable
        String region,

        @Description("Whether to authenticate to ABS or GCS with the ServiceAccount's workload identity. S3 detects"
                + " it automatically. Default: false.")
        @Nullable
        Boolean workloadIdentity,

        @Description("PEM bundle of CAs to trust in addition to the public ones.") @Nullable
        Ca ca,

        @Description("HTTP proxy for the store and its identity provider, for example http://proxy:3128. Its"
                + " credentials are the Secret's proxy-username and proxy-password keys. Default: the pod's"
                + " HTTPS_PROXY and HTTP_PROXY.")
        @MaxLength(300)
        @Nullable
        String proxy,

        @Description("Comma-separated hosts, domains and CIDR ranges that bypass the proxy.") @MaxLength(4096) @Nullable
        String noProxy,

        @Description("S3 server-side encryption: AES256 (SSE-S3), aws:kms (SSE-KMS) or aws:kms:dsse. Default: aws:kms"
                + " if kmsKeyId is set, otherwise the bucket's default.")
        @MaxLength(63)
        @Nullable
        String serverSideEncryption,

        @Description("ARN, ID or alias of the KMS key for S3 server-side encryption.") @MaxLength(2048) @Nullable
        String kmsKeyId) {

    /** The bucket and the prefix, without a scheme and without slashes at the ends. */
    public String plainPath() {
        return path == null
                ? ""
                : path.strip()
                        .replaceFirst("^(s3|gs|azblob)://", "")
                        .replaceFirst("^/+", "")
                        .replaceFirst("/+$", "");
    }

    public StoreSpec withServerSideEncryption(@Nullable String mode, @Nullable String key) {
        return new StoreSpec(
                type, path, secret, endpoint, forcePathStyle, region, workloadIdentity, ca, proxy, noProxy, mode, key);
    }

    /** The types of object stores that the CoreOS operator supported. */
    public enum Type {
        S3,
        ABS,
        GCS,
        OSS
    }

    /** Where the certificates of private CAs are. */
    public record Ca(
            @Description("Name of a ConfigMap with the certificates. Set either this or secret.")
            @MaxLength(253)
            @Nullable
            String configMap,

            @Description("Name of a Secret with the certificates. Only the selected key is mounted. Default: the"
                    + " store's Secret.")
            @MaxLength(253)
            @Nullable
            String secret,

            @Description("The key with the certificates. Default: ca.crt.") @MaxLength(253) @Nullable
            String key) {}
}

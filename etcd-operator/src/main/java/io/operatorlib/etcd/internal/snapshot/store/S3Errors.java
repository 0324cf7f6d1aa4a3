package io.operatorlib.etcd.internal.snapshot.store;

import io.operatorlib.etcd.internal.snapshot.store.SnapshotException.Reason;
import java.net.UnknownHostException;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates errors of an S3-compatible store, by their codes. */
final class S3Errors {
    private static final Set<String> UNKNOWN_USER = Set.of(
            "InvalidAccessKeyId",
            "SignatureDoesNotMatch",
            "InvalidToken",
            "ExpiredToken",
            "TokenRefreshRequired",
            "InvalidClientTokenId",
            "InvalidIdentityToken",
            "ExpiredTokenException",
            "XAdminUserNotFound"); // Versity's

    private static final Set<String> OTHER_REGION =
            Set.of("PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException");

    /** The names that several stores have for it. */
    private static final Set<String> FULL =
            Set.of("QuotaExceeded", "XMinioStorageFull", "InsufficientStorage", "ServiceQuotaExceededException");

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int SERVER_ERROR = 500;
    private static final int INSUFFICIENT_STORAGE = 507;

    private final String bucket;
    private final String where;

    S3Errors(String bucket, String where) {
        this.bucket = bucket;
        this.where = where;
    }

    SnapshotException translate(SdkException error) {
        if (error instanceof ApiCallTimeoutException) {
            return new SnapshotException(
                    Reason.Timeout,
                    where + " did not answer in the time that was left; allow more time, or look at the store",
                    error);
        }
        if (!(error instanceof AwsServiceException answer)) {
            return unreachable(error);
        }
        var details = answer.awsErrorDetails();
        String code = details == null || details.errorCode() == null ? "" : details.errorCode();
        int status = answer.statusCode();
        String said = " (" + status + " " + code + ")";
        if (code.equals("NoSuchBucket")) {
            return new SnapshotException(
                    Reason.BucketMissing,
                    "there is no bucket " + bucket + " at " + where + "; create it, or correct the name",
                    error);
        }
        if (UNKNOWN_USER.contains(code)) {
            return new SnapshotException(
                    Reason.WrongCredentials,
                    where + " refuses the credentials" + said + "; correct them in their Secret",
                    error);
        }
        if (OTHER_REGION.contains(code)) {
            return new SnapshotException(
                    Reason.WrongRegion,
                    "the bucket " + bucket + " is in another region" + said + "; name that one",
                    error);
        }
        if (FULL.contains(code) || status == INSUFFICIENT_STORAGE) {
            return new SnapshotException(
                    Reason.StoreFull,
                    where + " has no room" + said + "; enlarge the store or its quota, or keep fewer snapshots",
                    error);
        }
        if (code.equals("InvalidObjectState")) {
            return new SnapshotException(
                    Reason.StoreRefused,
                    "the object is archived" + said + "; restore it in the bucket " + bucket + " first",
                    error);
        }
        if (status == FORBIDDEN) {
            return new SnapshotException(
                    Reason.AccessDenied,
                    "the credentials do not permit a request for the bucket " + bucket + said
                            + "; permit reading, writing, listing and deleting objects and parts",
                    error);
        }
        if (status == NOT_FOUND) {
            return new SnapshotException(
                    Reason.SnapshotMissing, "there is no such object in the bucket " + bucket + said, error);
        }
        return status >= SERVER_ERROR || answer.isThrottlingException()
                ? new SnapshotException(
                        Reason.StoreUnavailable, where + " answers with an error" + said + "; try again later", error)
                : new SnapshotException(
                        Reason.StoreRefused, where + " refuses the request" + said + ": " + error.getMessage(), error);
    }

    SnapshotException unreachable(Exception error) {
        Throwable cause = error;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof UnknownHostException
                && String.valueOf(cause.getMessage()).startsWith(bucket + ".")) {
            return new SnapshotException(
                    Reason.StoreUnavailable,
                    "the host " + cause.getMessage() + " is unknown: if " + where
                            + " has no host name for each bucket, set"
                            + " store.forcePathStyle to true (--s3-path-style); otherwise correct store.endpoint",
                    error);
        }
        return new SnapshotException(
                Reason.StoreUnavailable,
                where + " cannot be reached, or broke off: " + cause + "; check the endpoint and the network",
                error);
    }
}

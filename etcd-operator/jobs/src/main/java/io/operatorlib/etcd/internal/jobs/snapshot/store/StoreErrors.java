package io.operatorlib.etcd.internal.jobs.snapshot.store;

import com.google.common.base.Throwables;
import io.operatorlib.etcd.internal.snapshot.SnapshotException;
import io.operatorlib.etcd.internal.snapshot.SnapshotException.Reason;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates the errors of object stores, by their codes. The text of a library's exception is not passed on, because it may
 * contain a signed URL.
 *
 * @param where the URL of the store
 * @param addressAdvice what else to try if the bucket is not found there; empty if there is nothing
 */
record StoreErrors(String bucket, String where, StoreHttp http, String addressAdvice) {
    static final String NO_BUCKET = "NoSuchBucket";

    private static final Set<String> UNKNOWN_USER = Set.of(
            "InvalidAccessKeyId",
            "SignatureDoesNotMatch",
            "InvalidToken",
            "ExpiredToken",
            "TokenRefreshRequired",
            "InvalidClientTokenId",
            "InvalidIdentityToken",
            "ExpiredTokenException",
            "XAdminUserNotFound", // Versity's
            "AuthenticationFailed", // Azure's
            "InvalidAuthenticationInfo");

    private static final Set<String> OTHER_REGION =
            Set.of("PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException");

    /** The names that several stores have for it. */
    private static final Set<String> FULL =
            Set.of("QuotaExceeded", "XMinioStorageFull", "InsufficientStorage", "ServiceQuotaExceededException");

    private static final Set<String> LOCKED = Set.of(
            "ObjectLocked",
            "BlobImmutableDueToPolicy",
            "BlobImmutableDueToLegalHold",
            "retentionPolicyNotMet",
            "RetentionPolicyNotMet",
            "objectUnderActiveHold",
            "ObjectUnderActiveHold");

    private static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    private static final int PROXY_LOGIN = 407;
    private static final int INSUFFICIENT_STORAGE = 507;

    /** A condition has room for a sentence of the store, not for a page. */
    private static final int LONGEST_QUOTE = 300;

    /** The meaning of an answer. Its text is quoted only if its code is not known. */
    SnapshotException refused(int status, @Nullable String errorCode, @Nullable String text) {
        String code = quote(errorCode);
        String said = " (" + (status + " " + code).strip() + ")";
        if (code.equals(NO_BUCKET) || code.equals("ContainerNotFound")) {
            return new SnapshotException(
                    Reason.BucketMissing,
                    "there is no " + (code.equals(NO_BUCKET) ? "bucket " : "container ") + bucket + " at " + where
                            + "; create it, or correct the name" + addressAdvice);
        }
        if (UNKNOWN_USER.contains(code) || status == UNAUTHORIZED) {
            return new SnapshotException(
                    Reason.WrongCredentials,
                    where + " refuses the credentials" + said + "; correct them in their Secret");
        }
        if (code.equals("AuthorizationFailure")) {
            return new SnapshotException(
                    Reason.WrongCredentials,
                    where + " refuses the credentials" + said
                            + "; correct them in their Secret, or let the firewall of the account admit this cluster");
        }
        if (OTHER_REGION.contains(code)) {
            return new SnapshotException(
                    Reason.WrongRegion, "the bucket " + bucket + " is in another region" + said + "; name that one");
        }
        if (FULL.contains(code) || status == INSUFFICIENT_STORAGE) {
            return new SnapshotException(
                    Reason.StoreFull,
                    where + " has no room" + said + "; enlarge the store or its quota, or keep fewer snapshots");
        }
        if (code.equals("InvalidObjectState") || code.equals("BlobArchived")) {
            return new SnapshotException(
                    Reason.StoreRefused,
                    "the object is archived" + said + "; restore it in the bucket " + bucket + " first");
        }
        if (LOCKED.contains(code)) {
            return new SnapshotException(
                    Reason.StoreRefused,
                    "the object is locked by a retention policy or a hold" + said
                            + "; it is deleted when the lock has ended, so keep enough snapshots to cover that time");
        }
        return byStatus(status, said, text);
    }

    private SnapshotException byStatus(int status, String said, @Nullable String text) {
        if (status == FORBIDDEN) {
            return new SnapshotException(
                    Reason.AccessDenied,
                    "the credentials do not permit a request for the bucket " + bucket + said
                            + "; permit reading, writing, listing and deleting objects and parts");
        }
        if (status == NOT_FOUND) {
            return new SnapshotException(
                    Reason.SnapshotMissing, "there is no such object in the bucket " + bucket + said);
        }
        if (status == PROXY_LOGIN) {
            return new SnapshotException(
                    Reason.StoreUnavailable, where + " cannot be reached" + said + proxyAdvice(where));
        }
        return Attempts.isTransient(status)
                ? new SnapshotException(
                        Reason.StoreUnavailable,
                        where + " answers with an error" + said + "; try again later" + proxyAdvice(where)
                                + addressAdvice)
                : new SnapshotException(
                        Reason.StoreRefused,
                        where + " refuses the request" + said + (text == null ? "" : ": " + quote(text)));
    }

    static String quote(@Nullable String text) {
        String line = text == null ? "" : text.lines().findFirst().orElse("");
        return line.substring(0, Math.min(line.length(), LONGEST_QUOTE));
    }

    SnapshotException unreachable(Exception error) {
        return unreachable(where, error);
    }

    /** The meaning of a request that got no answer, from the store or from its identity provider. */
    SnapshotException unreachable(String url, Exception error) {
        var causes = Throwables.getCausalChain(error);
        for (var cause : causes) {
            if (cause instanceof SnapshotException known && known.reason() != Reason.Timeout) {
                return known;
            }
        }
        var timeout = http.describeTimeout();
        if (timeout.isPresent()) {
            return new SnapshotException(
                    Reason.Timeout, url + " does not answer in time: " + timeout.get() + proxyAdvice(url), error);
        }
        String advice =
                "; check the endpoint and the network" + proxyAdvice(url) + (url.equals(where) ? addressAdvice : "");
        // its cause is only the socket that the timer has closed
        if (causes.stream().anyMatch(SocketTimeoutException.class::isInstance)) {
            return new SnapshotException(Reason.StoreUnavailable, url + " does not answer" + advice, error);
        }
        var cause = Throwables.getRootCause(error);
        String what = cause.getClass().getName() + ": " + quote(cause.getMessage());
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return new SnapshotException(
                    Reason.StoreUnavailable,
                    "the certificate of " + url + " is not trusted (" + what + "); " + http.trustAdvice(),
                    error);
        }
        return new SnapshotException(
                Reason.StoreUnavailable, url + " cannot be reached, or broke off: " + what + advice, error);
    }

    private String proxyAdvice(String url) {
        return http.proxy(url)
                .map(proxy -> "; the request went to the proxy " + proxy + ": check store.proxy and store.noProxy, and"
                        + " proxy-username and proxy-password in the Secret")
                .orElse("");
    }
}

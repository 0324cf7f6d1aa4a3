package io.operatorlib.etcd.internal.jobs.snapshot.store;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How to reach an object store.
 *
 * @param endpoint null for that of the provider
 * @param encryption the value of the header {@code x-amz-server-side-encryption}
 * @param ca a file with further CAs to trust
 * @param proxy instead of those that the environment names
 * @param noProxy the hosts that are reached without it, with commas between them
 * @param workloadIdentity whether Azure or Google is asked for the identity of the pod
 * @param remaining the time that is left for a request; it throws when there is none
 */
public record StoreOptions(
        @Nullable URI endpoint,
        @Nullable String region,
        boolean pathStyle,
        @Nullable String encryption,
        @Nullable String kmsKeyId,
        @Nullable Path ca,
        @Nullable String proxy,
        @Nullable String noProxy,
        boolean workloadIdentity,
        Map<String, String> environment,
        Supplier<Duration> remaining) {

    StoreSecret secret() {
        return new StoreSecret(environment);
    }

    StoreOptions withDefaultEndpoint(URI url) {
        return new StoreOptions(
                endpoint == null ? url : endpoint,
                region,
                pathStyle,
                encryption,
                kmsKeyId,
                ca,
                proxy,
                noProxy,
                workloadIdentity,
                environment,
                remaining);
    }
}

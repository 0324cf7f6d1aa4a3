package io.operatorlib.etcd.internal.cluster.client;

import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Status;
import io.operatorlib.etcd.EtcdException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The answers of one endpoint; null if it did not answer. */
public record Answer(@Nullable RangeResponse read, @Nullable StatusResponse status, String why, List<Status> errors) {

    public static Answer none(String why) {
        return new Answer(null, null, why, List.of());
    }

    /** Tells whether all requests were lost. */
    public boolean lost() {
        return !errors.isEmpty()
                && read == null
                && status == null
                && errors.stream().allMatch(error -> error.getCode() == Status.Code.DEADLINE_EXCEEDED);
    }

    /** Tells whether a member that could issue a token has refused the user. */
    public boolean needsUser() {
        return refusesUser() && errors.stream().noneMatch(EtcdErrors.Known.FROM_LEARNER::matches);
    }

    /** Tells whether a learner is reached, and refuses its status. Without a token, it takes the name in the certificate for a user. */
    public boolean withholdsStatus() {
        return status == null && (refusesUser() || errors.stream().anyMatch(EtcdErrors.Known.FROM_LEARNER::matches));
    }

    private boolean refusesUser() {
        return errors.stream().anyMatch(error -> EtcdErrors.reason(error) == EtcdException.Reason.AUTHENTICATION);
    }

    public Optional<ResponseHeader> header() {
        if (read != null) {
            return Optional.of(read.getHeader());
        }
        return status == null ? Optional.empty() : Optional.of(status.getHeader());
    }
}

package io.operatorlib.etcd.internal.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.operatorlib.etcd.EtcdException.Reason;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd's errors as its releases send them, and their reasons. */
final class EtcdErrorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UNKNOWN             | etcdserver: re-configuration failed due to not enough started members | UNHEALTHY
            FAILED_PRECONDITION | etcdserver: re-configuration failed due to not enough started members | UNHEALTHY
            UNAVAILABLE         | etcdserver: unhealthy cluster            | UNHEALTHY
            UNKNOWN             | something else                           | NO_ANSWER
            UNKNOWN             | open /var/etcd/db: file already exists   | NO_ANSWER
            FAILED_PRECONDITION | etcdserver: Peer URLs already exists     | ALREADY
            FAILED_PRECONDITION | etcdserver: can only promote a learner member | ALREADY
            FAILED_PRECONDITION | etcdserver: can only promote a learner member which is in sync with leader | NOT_IN_SYNC
            UNAVAILABLE         | etcdserver: rpc not supported for learner | NO_ANSWER
            FAILED_PRECONDITION | etcdserver: rpc not supported for learner | REFUSED
            UNAVAILABLE         | etcdserver: request timed out            | NO_ANSWER
            INVALID_ARGUMENT    | etcdserver: user name is empty           | AUTHENTICATION
            PERMISSION_DENIED   | etcdserver: permission denied            | AUTHENTICATION
            UNAUTHENTICATED     | etcdserver: invalid auth token           | AUTHENTICATION
            """)
    void anErrorHasItsReasonRegardlessOfItsCode(Status.Code code, String message, Reason reason) {
        assertThat(EtcdErrors.reason(code.toStatus().withDescription(message))).isEqualTo(reason);
    }
}

package io.operatorlib.benchmarks.etcd;

import io.operatorlib.tls.Certificate;
import java.util.List;

/** A cluster of three whose encryption and authentication {@link TlsMeasurement} changes. Each method returns when all members have changed. */
interface SecuredCluster {
    /** The name of the application's user, and the common name of all certificates. */
    String USER = "application";

    /** The address of each member as {@code host:port/run}, where the run differs after each restart. */
    List<String> members();

    /** Replaces the certificate and the authorities of the members. This alone does not wait for them. */
    void store(Certificate certificate, String authorities) throws Exception;

    /** Members accept clients with and without TLS. */
    void acceptTls() throws Exception;

    /** All connections need TLS. */
    void requireTls() throws Exception;

    /** Replaces the authorities, for which the members restart. */
    void trust(Certificate certificate, String authorities) throws Exception;

    /** Creates {@code root} and {@link #USER}, and turns authentication on. */
    void requireUsers(String prefix) throws Exception;
}

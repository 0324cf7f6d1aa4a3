// region dns
package com.example.site;

import io.operatorlib.ExternalAction;
import java.io.IOException;
import java.time.Duration;

/** The DNS service: an external system, behind an interface so that tests can replace it. */
interface Dns {
    /** External state: the address that a host name points to, or an empty string. */
    record DnsRecord(String address) {}

    /** External actions. */
    sealed interface DnsChange extends ExternalAction {
        String host();

        String address();

        record Register(String host, String address) implements DnsChange {}

        record Unregister(String host, String address) implements DnsChange {}
    }

    DnsRecord get(String host) throws IOException, InterruptedException;

    void put(String host, String address, Duration timeout) throws IOException, InterruptedException;

    void delete(String host, Duration timeout) throws IOException, InterruptedException;
}
// endregion

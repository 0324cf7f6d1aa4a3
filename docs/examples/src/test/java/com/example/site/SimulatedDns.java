// region simulated-dns
package com.example.site;

import io.operatorlib.testing.SimPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;

/** The DNS service in a simulation. Its records outlive the operator's process, and each change is a crash point. */
final class SimulatedDns implements Dns {
    private final Map<String, String> records;
    private final SimPorts ports;

    SimulatedDns(Map<String, String> records, SimPorts ports) {
        this.records = records;
        this.ports = ports;
    }

    @Override
    public DnsRecord get(String host) {
        return ports.call(
                "dns get " + host, () -> new DnsRecord(records.getOrDefault(host, "")), SimulatedDns::noReply);
    }

    @Override
    public void put(String host, String address, Duration timeout) {
        var _ = ports.effect("dns put " + host, () -> records.put(host, address), SimulatedDns::noReply);
    }

    @Override
    public void delete(String host, Duration timeout) {
        var _ = ports.effect("dns delete " + host, () -> records.remove(host), SimulatedDns::noReply);
    }

    private static RuntimeException noReply() {
        return new UncheckedIOException(new IOException("no reply"));
    }
}
// endregion

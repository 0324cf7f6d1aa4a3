package io.operatorlib.etcd.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The last process of each member that served linearizable reads, and when it stopped. */
final class ServiceHistory {
    private final Map<String, Service> members = new TreeMap<>();

    /** @param until in nanoseconds; empty while the process serves */
    private record Service(EtcdProcess process, OptionalLong until) {}

    /** Records which processes serve from now on. */
    void update(List<EtcdProcess> serving, long now) {
        members.replaceAll((name, service) ->
                service.until().isEmpty() ? new Service(service.process(), OptionalLong.of(now)) : service);
        serving.forEach(process -> members.put(process.flags.name(), new Service(process, OptionalLong.empty())));
    }

    /** The processes that serve, or did within this time; at most one of each member. */
    List<EtcdProcess> within(Duration time, long now) {
        return members.values().stream()
                .filter(service -> now - service.until().orElse(now) < time.toNanos())
                .map(Service::process)
                .toList();
    }
}

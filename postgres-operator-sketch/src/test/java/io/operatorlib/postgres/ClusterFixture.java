package io.operatorlib.postgres;

import io.operatorlib.postgres.InstanceState.Data;
import io.operatorlib.postgres.InstanceState.Role;
import io.operatorlib.postgres.PodTemplate.Change;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The input of the planner in tests: three healthy instances, the first of which is the primary. */
final class ClusterFixture {
    static final String SYSTEM = "7001";
    static final long POSITION = 100L << 20;

    static final PodTemplate TEMPLATE = template(null, ClusterSpec.LEASE_SECONDS);

    private final Map<String, PodState> pods = new TreeMap<>();
    private boolean volumes;
    private String consent = "";
    private final SortedMap<String, InstanceState> states = new TreeMap<>();
    private Designation designation = Designation.first("db-1", Map.of())
            .withSystem(SYSTEM)
            .withMember("db-2")
            .withMember("db-3");
    private ClusterSpec spec = spec(3, false, Map.of(), null);

    static PodTemplate template(@Nullable String image, int leaseSeconds) {
        return new PodTemplate(image, leaseSeconds, Map.of(), Map.of(), Map.of());
    }

    ClusterFixture() {
        for (String name : List.of("db-1", "db-2", "db-3")) {
            pods.put(name, pod(TEMPLATE, false, true, ""));
            states.put(name, state(name, name.equals("db-1") ? Role.PRIMARY : Role.REPLICA));
        }
    }

    private static InstanceState state(String name, Role role) {
        boolean replica = role == Role.REPLICA;
        var data = new Data(replica, SYSTEM, 1, POSITION, replica ? POSITION : 0, replica, false, "");
        return new InstanceState(name, role, data, false, 1, Long.MAX_VALUE, 1, true, "");
    }

    ClusterFixture spec(UnaryOperator<ClusterSpec> change) {
        spec = change.apply(spec);
        return this;
    }

    ClusterFixture designation(UnaryOperator<Designation> change) {
        designation = change.apply(designation);
        return this;
    }

    private static PodState pod(PodTemplate template, boolean deleting, boolean ready, String trouble) {
        return new PodState(template, Change.NONE, deleting, false, ready, trouble);
    }

    ClusterFixture pod(String name, boolean deleting) {
        pods.put(name, pod(TEMPLATE, deleting, !deleting, ""));
        return this;
    }

    /** An instance whose pod was made from this template, and runs. */
    ClusterFixture made(String name, PodTemplate template) {
        pods.put(name, pod(template, false, true, ""));
        return this;
    }

    /** An instance whose pod was made from this template, and does not run. */
    ClusterFixture stuck(String name, PodTemplate template, String trouble) {
        pods.put(name, pod(template, false, false, trouble));
        return unreachable(name);
    }

    /** The data of all instances is on volumes. */
    ClusterFixture onVolumes() {
        volumes = true;
        return this;
    }

    private Change change(PodTemplate template, PodTemplate desired) {
        var change = template.changeTo(desired);
        return change == Change.POD && !volumes ? Change.INSTANCE : change;
    }

    /** The pods as they compare with the spec. */
    private Map<String, PodState> pods() {
        var desired = PodTemplate.of(spec);
        var compared = new TreeMap<String, PodState>();
        pods.forEach((name, pod) -> compared.put(
                name,
                new PodState(
                        pod.template(),
                        change(pod.template(), desired),
                        pod.deleting(),
                        false,
                        pod.ready(),
                        pod.trouble())));
        return compared;
    }

    ClusterFixture withoutPod(String name) {
        pods.remove(name);
        states.remove(name);
        return this;
    }

    ClusterFixture unreachable(String name) {
        states.remove(name);
        return this;
    }

    ClusterFixture state(String name, UnaryOperator<InstanceState> change) {
        states.put(name, change.apply(states.getOrDefault(name, state(name, Role.REPLICA))));
        return this;
    }

    /** All instances that answer have found the Lease free. */
    ClusterFixture leaseFree() {
        states.replaceAll((_, state) -> free(state));
        return this;
    }

    static InstanceState free(InstanceState s) {
        return new InstanceState(s.name(), s.role(), s.data(), true, s.term(), s.revision(), s.epoch(), s.fit(), "");
    }

    static InstanceState as(InstanceState s, Role role) {
        return new InstanceState(
                s.name(), role, s.data().stopped(), s.leaseFree(), s.term(), s.revision(), s.epoch(), s.fit(), "");
    }

    /** The state of an instance that has read only an earlier designation. */
    static InstanceState cutOff(InstanceState s) {
        return new InstanceState(
                s.name(), s.role(), s.data(), s.leaseFree(), s.term(), 0, s.epoch(), s.fit(), s.problem());
    }

    static InstanceState paused(InstanceState s) {
        return new InstanceState(
                s.name(),
                s.role(),
                s.data(),
                s.leaseFree(),
                s.term(),
                s.revision(),
                s.epoch(),
                s.fit(),
                "its replay is paused");
    }

    static InstanceState unfit(InstanceState s, String problem) {
        return new InstanceState(
                s.name(), s.role(), s.data(), s.leaseFree(), s.term(), s.revision(), s.epoch(), false, problem);
    }

    private static InstanceState with(InstanceState s, Data data) {
        return new InstanceState(
                s.name(), s.role(), data, s.leaseFree(), s.term(), s.revision(), s.epoch(), s.fit(), s.problem());
    }

    static InstanceState at(InstanceState s, int timeline, long received, long told) {
        var d = s.data();
        return with(s, data(d, timeline, received, told, d.pendingRestart(), d.synchronous()));
    }

    static InstanceState replaying(InstanceState s) {
        var d = s.data();
        return with(s, new Data(true, d.system(), d.timeline(), 0, 0, false, false, d.synchronous()));
    }

    static InstanceState pending(InstanceState s) {
        var d = s.data();
        return with(s, data(d, d.timeline(), d.received(), d.told(), true, d.synchronous()));
    }

    static InstanceState waitingFor(InstanceState s, String synchronous) {
        var d = s.data();
        return with(s, data(d, d.timeline(), d.received(), d.told(), d.pendingRestart(), synchronous));
    }

    private static Data data(Data d, int timeline, long received, long told, boolean pending, String synchronous) {
        return new Data(d.recovering(), d.system(), timeline, received, told, d.streaming(), pending, synchronous);
    }

    /** Designates a replica as the primary. */
    static UnaryOperator<Designation> succeededBy(String name, int timeline, long received) {
        return designation -> designation.succeededBy(at(state(name, Role.REPLICA), timeline, received, received));
    }

    private static ClusterSpec spec(
            int instances, boolean synchronous, Map<String, String> parameters, @Nullable String preferred) {
        var failover = new ClusterSpec.Failover(null, 1L << 20);
        return new ClusterSpec(instances, null, null, null, null, parameters, synchronous, preferred, failover, null);
    }

    static UnaryOperator<ClusterSpec> instances(int number) {
        return w -> spec(number, Boolean.TRUE.equals(w.synchronous()), w.settings(), w.primary());
    }

    static UnaryOperator<ClusterSpec> synchronous() {
        return w -> spec(w.instances(), true, w.settings(), w.primary());
    }

    static UnaryOperator<ClusterSpec> parameters(Map<String, String> parameters) {
        return w -> spec(w.instances(), Boolean.TRUE.equals(w.synchronous()), parameters, w.primary());
    }

    static UnaryOperator<ClusterSpec> image(String image) {
        return w -> new ClusterSpec(
                w.instances(),
                image,
                w.storage(),
                null,
                null,
                w.parameters(),
                w.synchronous(),
                w.primary(),
                w.failover(),
                null);
    }

    /** Another lease duration, which needs another pod. */
    static UnaryOperator<ClusterSpec> lease(int seconds) {
        var failover = new ClusterSpec.Failover(seconds, 1L << 20);
        return w -> new ClusterSpec(
                w.instances(),
                w.image(),
                w.storage(),
                null,
                null,
                w.parameters(),
                w.synchronous(),
                w.primary(),
                failover,
                null);
    }

    static UnaryOperator<ClusterSpec> preferred(String name) {
        return w -> spec(w.instances(), Boolean.TRUE.equals(w.synchronous()), w.settings(), name);
    }

    Decision decide() {
        return new Planner(view()).decide();
    }

    ClusterView view() {
        return new ClusterView("db", spec, designation, pods(), states, consent);
    }

    ClusterFixture consent(String annotation) {
        consent = annotation;
        return this;
    }

    /** The designation that the planner's decision writes. */
    Designation updated() {
        return ((Decision.Update) decide().move()).designation();
    }
}

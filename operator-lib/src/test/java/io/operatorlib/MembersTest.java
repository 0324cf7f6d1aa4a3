package io.operatorlib;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodCondition;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1PodStatus;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetStatus;
import io.operatorlib.internal.steps.PlanTree;
import io.operatorlib.internal.steps.Step;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembersTest {
    record Spec(int size) {}

    record Ring(Set<Integer> members) {}

    record Drain(int member) implements ExternalAction {}

    private static final Kind<Spec, Void> CLUSTER = Kind.of("example.com", "v1", "Cluster", Spec.class, Void.class);
    private static final Map<String, String> VERBS =
            Map.of("true", "mark", "unknown", "find", "draining", "note", "null", "unmark");
    private static final Members<Ring> KEEPING = Members.of("example.com/cluster", Ring.class, Ring::members);
    private static final Map<String, Members<Ring>> POLICIES =
            Map.of("keep", KEEPING, "delete", KEEPING.deletingClaims(), "reuse", KEEPING.reusingClaims());

    /** A claim is c if it is current, r if a drain has succeeded, m if it is marked, u if it was found beyond the size, d if it is being deleted, and - if it is missing. An empty cell is an absent StatefulSet, or no answer. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a new cluster                          | keep   | 3 |   | 0 | -     |       | 3 | ''
            the highest member is drained first    | keep   | 1 | 3 | 3 | ccc   | 012   | 3 | drain 2, note 2
            its claim is marked before it goes     | keep   | 1 | 3 | 3 | crr   | 01    | 3 | mark 2, drain 1
            then the size is lowered               | keep   | 1 | 3 | 3 | crm   | 01    | 2 | drain 1
            a member in the middle holds the size  | keep   | 1 | 3 | 3 | ccr   | 02    | 3 | drain 2
            a revert takes the mark back           | delete | 3 | 3 | 3 | ccm   | 01    | 3 | unmark 2
            a claim stays while its pod does       | delete | 2 | 2 | 3 | ccm   | 01    | 2 | ''
            a claim goes after its pod             | delete | 2 | 2 | 2 | ccm   | 01    | 2 | delete 2
            only if the author has said so         | keep   | 2 | 2 | 2 | ccm   | 01    | 2 | ''
            and only with an answer                | delete | 2 | 2 | 2 | ccm   |       | 2 | ''
            a counted member gets its claim back   | delete | 2 | 2 | 2 | ccm   | 012   | 3 | unmark 2, drain 2
            a counted member without data has no pod | keep | 2 | 2 | 2 | cc    | 019   | 2 | drain 9
            no answer holds a scale-down           | keep   | 1 | 3 | 3 | ccc   |       | 3 | ''
            no answer holds a scale-up             | keep   | 5 | 3 | 3 | ccc   |       | 3 | ''
            a claim that never had a member stays  | delete | 2 | 2 | 2 | ccc   | 01    | 2 | find 2
            also later                             | delete | 2 | 2 | 2 | ccu   | 01    | 2 | ''
            and it stops a scale-up                | delete | 3 | 2 | 2 | ccu   | 01    | 2 | ''
            even if somebody has started a pod     | delete | 2 | 3 | 3 | ccu   | 01    | 2 | ''
            a drained member need not be ready     | delete | 2 | 3 | 2 | ccr   | 01    | 3 | mark 2
            a revert forgets the drain             | delete | 3 | 3 | 3 | ccr   | 012   | 3 | unmark 2
            a claim from before the set is kept    | delete | 2 | 3 | 3 | ccc   | 01    | 3 | find 2
            a member that is down may be unheard   | delete | 1 | 3 | 1 | ccc   | 0     | 3 | ''
            until a user deletes its claim         | delete | 1 | 3 | 1 | cdd   | 0     | 1 | ''
            a pod's claim needs the label          | delete | 1 | 3 | 3 | cc-   | 0     | 3 | ''
            claims tell the size of a deleted set  | keep   | 1 |   | 0 | c-cm  |       | 3 | ''
            a scale-up stops before a kept claim   | keep   | 5 | 2 | 2 | cc-m  | 01    | 3 | ''
            so does a new StatefulSet              | keep   | 3 |   | 0 | ccm   |       | 2 | ''
            a scale-up waits for a deletion        | reuse  | 3 | 2 | 2 | ccd   | 01    | 2 | ''
            a claim is deleted before a scale-up   | delete | 3 | 2 | 2 | ccm   | 01    | 2 | delete 2
            the author may allow old data          | reuse  | 3 | 2 | 2 | ccm   | 01    | 3 | unmark 2
            so may a user, by removing the mark    | keep   | 3 | 2 | 2 | ccc   | 01    | 3 | ''
            pods that never joined go at once      | delete | 2 | 50 | 4 | ccmm | 01    | 2 | ''
            """)
    void theSizeAndTheWorkFollowFromWhatIsObserved(
            String story,
            String policy,
            int wanted,
            @Nullable Integer live,
            int pods,
            String claims,
            @Nullable String counted,
            int size,
            String work) {
        Plan<Void> plan = plan(requireNonNull(POLICIES.get(policy)), observe(wanted, live, pods, claims, counted));

        assertThat(plan.applied(V1StatefulSet.class).get(0).getSpec().getReplicas())
                .as(story)
                .isEqualTo(size);
        assertThat(describeWork(plan)).as(story).isEqualTo(work);
    }

    @Test
    void aKeptClaimIsNamedInAConditionAndAWarning() {
        Plan<Void> plan = plan(KEEPING, observe(3, 2, 2, "ccm", "01"));

        assertThat(plan.conditions().get(0).message()).contains("data-shop-2", "operatorlib.io/former-member");
        assertThat(plan.events())
                .singleElement()
                .matches(event -> event.warning() && event.message().contains("data-shop-2"));
    }

    @Test
    void readyIsUnknownWithoutAnAnswer() {
        var seen = observe(0, 0, 0, "", null);
        var applied = plan(KEEPING, seen).applied(V1StatefulSet.class).get(0);
        seen.owned(V1StatefulSet.class)
                .get(0)
                .getMetadata()
                .annotations(applied.getMetadata().getAnnotations());

        assertThat(plan(KEEPING, seen).conditions().get(0).reason()).isEqualTo("MembersUnknown");
    }

    @Test
    void aSelectorWithoutTheLabelIsRefused() {
        var seen = observe(1, null, 0, "", null);
        var set = Resources.statefulSet(seen.ownedMeta("shop"), Map.of("app", "shop"), 1, new V1PodTemplateSpec());

        assertThatThrownBy(() -> KEEPING.rollout(seen, set, (_, member) -> new Drain(member)))
                .hasMessageContaining("take the selector from Members.labels");
    }

    @Test
    void aControllerNeedsThePollAndMayDeleteClaimsOnlyIfItSaysSo() {
        assertThatThrownBy(() -> Controller.of(CLUSTER).manages(KEEPING)).hasMessageContaining("add .polls(Ring.class");

        assertThat(printRoles(KEEPING.deletingClaims())).isNotEqualTo(printRoles(KEEPING));
    }

    private static String printRoles(Members<Ring> members) {
        return Operator.named("test")
                .controller(Controller.of(CLUSTER)
                        .polls(Ring.class, Duration.ofMinutes(1), _ -> new Ring(Set.of()))
                        .manages(members)
                        .reconcile(_ -> Plan.withoutStatus()))
                .rbacManifests();
    }

    private static Plan<Void> plan(Members<Ring> members, Observed<Spec, Void> seen) {
        var rollout = members.rollout(seen, build(seen, seen.spec().size()), (_, member) -> new Drain(member));
        return Plan.<Void>withoutStatus().apply(rollout).condition(rollout.readyCondition());
    }

    private static V1StatefulSet build(Observed<?, ?> seen, int size) {
        var service = Resources.headlessService(seen.ownedMeta("shop"), KEEPING.labels(seen), Map.of());
        var claim = Resources.persistentVolumeClaim(new V1ObjectMeta().name("data"), "1Gi", null);
        return Resources.statefulSet(service, size, new V1PodTemplateSpec(), claim);
    }

    private static Observed<Spec, Void> observe(
            int wanted, @Nullable Integer live, int pods, String claims, @Nullable String counted) {
        var seen = Observed.of(CLUSTER, "default", "shop", new Spec(wanted));
        if (live != null) {
            var set = build(seen.build(), live).status(new V1StatefulSetStatus().observedGeneration(1L));
            set.getMetadata().uid("set").generation(1L);
            seen.owned(V1StatefulSet.class, List.of(set));
        }
        var found = new ArrayList<V1PersistentVolumeClaim>();
        for (int member = 0; member < claims.length(); member++) {
            V1ObjectMeta meta = meta("data-shop-" + member);
            switch (claims.charAt(member)) {
                case 'm' -> meta.putAnnotationsItem("operatorlib.io/former-member", "true");
                case 'u' -> meta.putAnnotationsItem("operatorlib.io/former-member", "unknown");
                case 'r' -> meta.putAnnotationsItem("operatorlib.io/former-member", "draining");
                case 'd' -> meta.deletionTimestamp(OffsetDateTime.parse("2027-01-01T00:00:00Z"));
                case '-' -> meta.name("data-other-shop-" + member);
                default -> {}
            }
            found.add(new V1PersistentVolumeClaim().metadata(meta));
        }
        return seen.watched(V1PersistentVolumeClaim.class, found)
                .watched(
                        V1Pod.class,
                        IntStream.range(0, pods)
                                .mapToObj(member -> readyPod(member))
                                .toList())
                .externalState(
                        Ring.class,
                        counted == null
                                ? ExternalState.unknown("refused")
                                : ExternalState.known(new Ring(counted.chars()
                                        .mapToObj(Character::getNumericValue)
                                        .collect(Collectors.toSet()))))
                .build();
    }

    private static V1Pod readyPod(int member) {
        return new V1Pod()
                .metadata(meta("shop-" + member))
                .spec(new V1PodSpec().addVolumesItem(Pods.claimVolume("data", "data-shop-" + member)))
                .status(new V1PodStatus()
                        .addConditionsItem(new V1PodCondition().type("Ready").status("True")));
    }

    private static V1ObjectMeta meta(String name) {
        return new V1ObjectMeta().namespace("default").name(name).uid(name).resourceVersion("1");
    }

    private static String describeWork(Plan<?> plan) {
        var work = new ArrayList<String>();
        for (Step step : new PlanTree(plan.steps()).findAll(Step.class)) {
            if (step instanceof Step.OnObserved write && write.target().type() == V1PersistentVolumeClaim.class) {
                String verb = write instanceof Step.Patch patch
                        ? VERBS.get(patch.patch().toString().replaceAll(".*=|}", ""))
                        : "delete";
                work.add(write.target().key().name().replace("data-shop-", verb + " "));
            } else if (step instanceof Step.Perform action) {
                work.add("drain " + ((Drain) action.action()).member());
            }
        }
        return String.join(", ", work);
    }
}

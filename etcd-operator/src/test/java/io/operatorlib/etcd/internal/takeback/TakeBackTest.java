package io.operatorlib.etcd.internal.takeback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1OwnerReference;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaimStatus;
import io.operatorlib.ExternalState;
import io.operatorlib.Meta;
import io.operatorlib.Resource;
import io.operatorlib.etcd.Membership;
import io.operatorlib.etcd.Planned;
import io.operatorlib.etcd.Reason;
import io.operatorlib.etcd.internal.cluster.arbiter.Contribution;
import io.operatorlib.etcd.internal.cluster.bootstrap.BootstrapRecord;
import io.operatorlib.etcd.internal.cluster.bootstrap.ExcludedMembers;
import io.operatorlib.etcd.internal.cluster.naming.Annotations;
import io.operatorlib.etcd.internal.cluster.naming.Labels;
import io.operatorlib.etcd.internal.cluster.pods.PodView;
import io.operatorlib.etcd.internal.cluster.secrets.IssuedSecret;
import io.operatorlib.etcd.internal.cluster.secrets.NamedSecrets;
import io.operatorlib.etcd.internal.maintenance.Databases;
import io.operatorlib.etcd.internal.reconcile.ClusterFixture;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a new EtcdCluster does about the objects that the one of {@link ClusterFixture} has left. */
class TakeBackTest {
    private static final String VOLUMES = "{'size':3,'version':'3.6.18','storage':{'persistent':{'size':'1Gi'}}";
    private static final String FROM_STORE = VOLUMES + ",'restoreFrom':{'store':{'type':'S3','path':'b/p'}";
    private static final List<String> ALL = List.of("db-latch", "db-a", "db-b", "db-c", "db-a", "db-b", "db-c");

    private final Map<String, String> annotations = new TreeMap<>();
    private ClusterFixture left = orphaned(VOLUMES + "}");
    private String namespace = "ns";
    private String name = "db";
    private String uid = "uid-2";
    private Duration age = Duration.ofHours(1);

    private static ClusterFixture orphaned(String spec) {
        var cluster = new ClusterFixture(spec).formed();
        objects(cluster).forEach(meta -> meta.setOwnerReferences(null));
        return cluster;
    }

    private static Stream<V1ObjectMeta> objects(ClusterFixture cluster) {
        return Stream.of(cluster.maps, cluster.claims.values(), cluster.pods.values())
                .<KubernetesObject>flatMap(Collection::stream)
                .map(KubernetesObject::getMetadata);
    }

    private V1ObjectMeta claim(String name) {
        return Objects.requireNonNull(
                Objects.requireNonNull(left.claims.get(name)).getMetadata());
    }

    private void onlyVolumes() {
        left.maps.clear();
        left.pods.clear();
    }

    private String id() {
        return Long.toHexString(left.record().clusterId());
    }

    private Optional<Contribution> next() {
        var created = ClusterFixture.NOW.minus(age);
        var meta = new Meta(namespace, name, uid, "1", 1, Map.of(), annotations, List.of(), List.of(), created, null);
        var seen = FirstCluster.observe(new Resource<>(meta, left.seen().spec(), null))
                .owned(PodView.class, List.of())
                .owned(V1ConfigMap.class, List.of())
                .owned(IssuedSecret.class, List.of())
                .watched(
                        PodView.class,
                        left.pods.values().stream().map(PodView::of).toList())
                .watched(V1ConfigMap.class, left.maps)
                .watched(V1PersistentVolumeClaim.class, List.copyOf(left.claims.values()))
                .externalState(NamedSecrets.class, ExternalState.known(NamedSecrets.NONE))
                .externalState(Membership.class, ExternalState.unknown("no member serves"))
                .externalState(Databases.class, ExternalState.known(Databases.NONE))
                .now(ClusterFixture.NOW)
                .build();
        return TakeBack.of(ClusterFixture.view(seen), seen.spec());
    }

    private List<String> steps() {
        return Planned.steps(next().orElseThrow().upkeep()).stream()
                .map(step ->
                        step instanceof Planned.Patch patch ? patch.name() : "delete " + ((Planned.Delete) step).name())
                .toList();
    }

    private String question() {
        var next = next().orElseThrow();
        assertThat(next.waits().get(0).reason()).isEqualTo(Reason.EARLIER_DATA);
        assertThat(Planned.steps(next.upkeep())).isEmpty();
        assertThat(next.waits().get(0).message())
                .contains("annotate etcdcluster db --overwrite " + Choices.START_ANEW + "=uid-2");
        return next.waits().get(0).message();
    }

    private static V1OwnerReference owner(String apiVersion, String kind, String name) {
        return new V1OwnerReference()
                .apiVersion(apiVersion)
                .kind(kind)
                .name(name)
                .uid("other")
                .controller(true);
    }

    @Test
    void theRecordIsAdoptedFirstAndEachObjectInTheVersionThatWasChecked() {
        assertThat(steps()).isEqualTo(ALL);
        assertThat(Planned.steps(next().orElseThrow().upkeep()))
                .allSatisfy(step -> assertThat(step.toString()).contains("resourceVersion=1", "uid-2"));
    }

    @Test
    void objectsOfEarlierReleasesNeedNoNewAnnotation() {
        left.claims
                .keySet()
                .forEach(name -> claim(name)
                        .getAnnotations()
                        .keySet()
                        .retainAll(Set.of(Annotations.TOKEN, Annotations.CLUSTER_ID, Annotations.TEMPLATE)));
        Objects.requireNonNull(left.maps.get(0).getData()).remove("format");
        assertThat(steps()).isEqualTo(ALL);
        onlyVolumes();
        assertThat(steps()).isEqualTo(ClusterFixture.SEEDS);
    }

    @Test
    void nothingIsTakenIfAPartHasALivingOwner() {
        for (var owner : List.of(
                owner("apps/v1", "StatefulSet", "db"),
                owner("etcd.database.coreos.com/v1", "EtcdCluster", "db-2").controller(false))) {
            claim("db-b").setOwnerReferences(List.of(owner));
            annotations.put(Choices.TAKE_BACK, id());
            assertThat(question())
                    .contains("db-b belongs to the " + owner.getKind())
                    .doesNotContain("To take back");
        }
    }

    @Test
    void anOwnerThatIsNoControllerStays() {
        claim("db-a")
                .addOwnerReferencesItem(
                        owner("example.com/v1", "Inventory", "all").controller(null));
        assertThat(Planned.steps(next().orElseThrow().upkeep()).get(1).toString())
                .contains("Inventory", "uid-2");
    }

    @Test
    void whatTheGarbageCollectorIsDeletingIsLeftToItUnlessTheEtcdClusterIsACopy() {
        objects(left)
                .forEach(
                        meta -> meta.addOwnerReferencesItem(owner("etcd.database.coreos.com/v1", "EtcdCluster", "db")));
        assertThat(next()).isEmpty();
        annotations.put(Annotations.CLUSTER_ID, id());
        assertThat(steps()).isEqualTo(ALL);
    }

    @Test
    void aClaimWithAnotherTokenIsNotProvenToBeAMember() {
        claim("db-c").putAnnotationsItem(Annotations.TOKEN, "another");
        assertThat(question()).contains("db-c do not prove");
    }

    @Test
    void ofTwoEarlierClustersTheUserOrTheCopyNamesOne() {
        onlyVolumes();
        claim("db-c").putAnnotationsItem(Annotations.CLUSTER_ID, "abc");
        assertThat(question()).contains("take-back=abc", "take-back=" + id(), "volume claims db-a, db-b)");
        annotations.put(Annotations.CLUSTER_ID, id());
        assertThat(steps()).containsExactly("db-a", "db-b");
        annotations.put(Choices.TAKE_BACK, "abc");
        assertThat(steps()).containsExactly("db-c");
    }

    @Test
    void volumesFromBeforeARestoreAreNotTakenForThoseOfTheRecord() {
        left.pods.clear();
        left.claims.keySet().forEach(name -> claim(name).putAnnotationsItem(Annotations.CLUSTER_ID, "abc"));
        annotations.put(Annotations.CLUSTER_ID, id());
        assertThat(question()).contains("the data of its members is not here", "take-back=abc");
        annotations.put(Choices.TAKE_BACK, "abc");
        assertThat(steps()).containsExactly("delete db-latch", "db-a", "db-b", "db-c");
    }

    @Test
    void aClusterFromAnotherNamespaceIsOfferedOnlyAsACopyOfItsData() {
        namespace = "staging";
        assertThat(question())
                .contains("another namespace", "\"claimName\":\"db-a\"")
                .doesNotContain("To take back");
        left.claims.keySet().forEach(name -> claim(name).getAnnotations().remove(Annotations.NAMESPACE));
        assertThat(question()).as("by the member IDs in the record").contains("another namespace");
        left = orphaned(VOLUMES + "}");
        onlyVolumes();
        assertThat(question()).as("by the claims").contains("another namespace");
    }

    @Test
    void claimsWhoseVolumesAreLostAreNotInTheWay() {
        onlyVolumes();
        left.claims.values().forEach(claim -> claim.status(new V1PersistentVolumeClaimStatus().phase("Lost")));
        assertThat(next()).isEmpty();
    }

    @Test
    void theMemberOfAnUnfinishedRestoreComesAlongAndIsNoSecondCluster() {
        left.maps.get(0).getMetadata().putAnnotationsItem(ExcludedMembers.ANNOTATION, "{'seed':'db-c','replaced':[]}");
        var pod = Objects.requireNonNull(left.pods.get("db-c")).getMetadata();
        pod.setLabels(Map.of(Labels.APP, "etcd-restore", Labels.MEMBER, "db-c"));
        for (var meta : List.of(pod, claim("db-c"))) {
            meta.putAnnotationsItem(Annotations.RESTORE, "back").putAnnotationsItem(Annotations.CLUSTER_ID, "abc");
        }
        assertThat(steps()).containsExactlyInAnyOrderElementsOf(ALL);
    }

    @Test
    void aUsersCloneOfAClaimIsNeitherAdoptedNorInTheWay() {
        claim("db-c").name("clone");
        onlyVolumes();
        assertThat(steps()).containsExactly("db-a", "db-b");
    }

    @Test
    void retiredVolumesComeAlongAndAloneTheyAreAQuestion() {
        onlyVolumes();
        claim("db-c").putLabelsItem(Labels.RETIRED, "true").putAnnotationsItem(Annotations.CLUSTER_ID, "abc");
        assertThat(steps()).containsExactly("db-c", "db-a", "db-b");
        left.claims.keySet().retainAll(Set.of("db-c"));
        assertThat(question()).contains("former members have left the volume claims db-c");
    }

    @Test
    void volumesOfAClusterThatMayNeverHaveStartedAreAQuestion() {
        onlyVolumes();
        claim("db-a").putAnnotationsItem(Annotations.UNFORMED, "true");
        assertThat(question()).contains("may be empty", "To take back");
    }

    @Test
    void aSourceInTheSpecBesideRetainedVolumesIsAQuestionUnlessItIsOptionalOrOneOfThem() {
        left.edited(FROM_STORE + "}}");
        assertThat(steps()).as("a whole cluster").isEqualTo(ALL);
        onlyVolumes();
        assertThat(question()).contains("To start from spec.restoreFrom", "To take back");
        left.edited(FROM_STORE + ",'optional':true}}");
        assertThat(steps()).isEqualTo(ClusterFixture.SEEDS);
        left.edited(VOLUMES + ",'restoreFrom':{'volume':{'claimName':'db-a'},'file':'data/member/snap/db'}}");
        assertThat(next()).isEmpty();
    }

    @Test
    void aClusterThatHasFormedFromACopyOfAClaimDeclinesTheClaimsOfThatCluster() {
        var copy = new ClusterFixture(VOLUMES + "}").formed();
        var source = Objects.requireNonNull(left.claims.get("db-a"));
        claim("db-a").name("db-x").putLabelsItem(Labels.MEMBER, "db-x").putLabelsItem(Labels.CLUSTER_UID, "uid-0");
        copy.claims.put("db-x", source);
        assertThat(Planned.steps(DeclinedClaims.plan(copy.view()))).isEmpty();
        copy.edited(VOLUMES + ",'restoreFrom':{'volume':{'claimName':'db-x'},'file':'data/member/snap/db'}}");
        assertThat(Planned.steps(DeclinedClaims.plan(copy.view())))
                .singleElement()
                .asString()
                .contains("db-x", Annotations.DECLINED);
        copy.maps.clear();
        assertThat(Planned.steps(DeclinedClaims.plan(copy.view())))
                .as("the copy may still fail")
                .isEmpty();
    }

    @Test
    void aVersionThatNeverRanMayBeCorrectedWithinItsMinorVersion() {
        onlyVolumes();
        left.claims
                .keySet()
                .forEach(name -> claim(name)
                        .putAnnotationsItem(Annotations.UNPROVEN, "true")
                        .putAnnotationsItem(BootstrapRecord.CLUSTER_VERSION, "3.6"));
        left.edited(VOLUMES.replace("3.6.18", "3.6.15") + "}");
        assertThat(steps()).isEqualTo(ClusterFixture.SEEDS);
        left.edited(VOLUMES.replace("3.6.18", "3.5.37") + "}");
        assertThat(question()).contains("downgrade it from 3.6.");
    }

    @Test
    void aMissingMemberIsAwaitedForAWhile() {
        left.claims.remove("db-c");
        age = Duration.ofSeconds(50);
        assertThat(steps()).isEmpty();
        assertThat(next().orElseThrow().upkeep().requeueAfter()).contains(Duration.ofSeconds(10));
        age = Duration.ofSeconds(60);
        assertThat(steps()).hasSize(6);
    }

    @Test
    void copiesOfPodsWithoutVolumesNeedTheUsersWord() {
        left = orphaned("{'size':3,'version':'3.6.18'}");
        assertThat(steps()).hasSize(4);
        left.pods.values().forEach(pod -> pod.getMetadata().uid("copy"));
        assertThat(question()).contains("empty copies");
        annotations.put(Choices.TAKE_BACK, id());
        assertThat(Planned.steps(next().orElseThrow().upkeep()).get(0).toString())
                .contains("\"db-a\":\"copy\"");
    }

    @Test
    void theDecisionToStartAnewHoldsForOneEtcdClusterAndDeletesNoVolume() {
        annotations.put(Choices.START_ANEW, "uid-1");
        assertThat(steps()).isEqualTo(ALL);
        annotations.put(Choices.START_ANEW, "uid-2");
        assertThat(steps())
                .as("the answer is recorded on the claims first")
                .containsExactly(
                        "db-a", "db-b", "db-c", "delete db-latch", "delete db-a", "delete db-b", "delete db-c");
        onlyVolumes();
        left.claims
                .keySet()
                .forEach(name -> claim(name)
                        .putLabelsItem(Labels.RETIRED, "true")
                        .putAnnotationsItem(Labels.RETIRED, "true")
                        .putAnnotationsItem(Annotations.DECLINED, "2030-01-01T00:00:00Z"));
        assertThat(next()).isEmpty();
    }

    @Test
    void aClusterThatHasStartedAnewDoesNotDeleteItsOwnOrphans() {
        left = orphaned("{'size':3,'version':'3.6.18'}");
        uid = "uid-1";
        annotations.put(Choices.START_ANEW, uid);
        assertThat(steps()).containsExactly("db-latch", "db-a", "db-b", "db-c");
    }

    @Test
    void aManifestThatAnEarlierReleaseHasExportedWaitsForItsVolumes() {
        annotations.put(Annotations.CLUSTER_ID, Long.toHexString(left.record().clusterId()));
        onlyVolumes();
        left.claims.clear();
        assertThat(question()).contains("volume claims are missing");
    }

    @Test
    void anExportedManifestWaitsForItsVolumesInAnyNamespaceButIsANewClusterUnderAnotherName() {
        annotations.putAll(ClusterNote.findChanges(left.seen(), left.record()));
        onlyVolumes();
        left.claims.clear();
        assertThat(question()).contains("volume claims are missing");
        namespace = "staging";
        assertThat(question()).contains("volume claims are missing");
        name = "other";
        annotations.replaceAll((_, value) -> value.replace("db", name));
        assertThat(next()).isEmpty();
    }
}

package io.operatorlib.etcd.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.operatorlib.etcd.FailedSteps;
import io.operatorlib.etcd.Planned;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the Job of a backup gets of users' text and of its cluster's credentials, and what is reported when it is stuck. */
final class BackupSafetyTest {
    private static final String ONCE = "{'cluster':'db'," + BackupFixture.S3 + "}";
    private static final String HOURLY = ONCE.replace("}}", "},'schedule':{'cron':'0 * * * *','keep':2}}");
    private static final String SECURED = "{'size':3,'userSecret':'etcd-root','tls':{'clients':'Required'}}";

    private static V1Container container(BackupFixture backup) {
        return backup.created()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0);
    }

    /** A schedule whose first Job has stored a snapshot, and whose second one has been created. */
    private static BackupFixture afterOneSnapshot() {
        var next = new BackupFixture(ONCE).created();
        next.getMetadata().setName("next");
        return new BackupFixture(ONCE)
                .job("Complete")
                .ended(BackupFixture.STORED)
                .job(next, "")
                .edited(HOURLY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'cluster':'db','store':{'type':'S3','path':'a/$(ETCDCTL_PASSWORD)'}",
                "'cluster':'db','store':{'type':'S3','path':'a','endpoint':'$(ETCDCTL_PASSWORD)'}",
                "'cluster':'db','store':{'type':'S3','path':'a','region':'$(ETCDCTL_PASSWORD)'}",
                "'cluster':'db','volume':{'claimName':'a','path':'$(ETCDCTL_PASSWORD)'}",
                "'endpoints':['$(ETCDCTL_PASSWORD)'],'volume':{'claimName':'a'}",
                "'cluster':'$(ETCDCTL_PASSWORD)','endpoints':['http://a'],'volume':{'claimName':'a'}"
            })
    void theKubeletExpandsNoVariableInUsersText(String spec) {
        assertThat(container(new BackupFixture("{" + spec + "}")).getArgs())
                .filteredOn(argument -> argument.contains("$"))
                .singleElement()
                .asString()
                .contains("$$(ETCDCTL_PASSWORD)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'https://db-client:2379'                                  | true
            'https://db-client.ns.svc.cluster.local:2379'             | true
            'https://db-a.db.ns.svc:2379'                             | true
            'https://other.example:2379'                              | false
            'https://db-client:2379','https://other.example:2379'     | false
            'https://db-client:2379,https://other.example:2379'       | false
            'https://db-client:2379@other.example'                    | false
            'https://db-client.ns.svcs.example:2379'                  | false
            'https://db-a.db.ns.svc.other.example:2379'               | false
            'https://db-client.other:2379'                            | false
            """)
    void theCredentialsOfAClusterGoToItsOwnMembersOnly(String endpoints, boolean own) {
        for (String cluster : List.of("'cluster':'db',", "")) {
            var backup = new BackupFixture("{" + cluster + "'endpoints':[" + endpoints + "]," + BackupFixture.S3 + "}")
                    .cluster(SECURED);
            String pod = backup.created().getSpec().getTemplate().toString();
            boolean expected = own && (!cluster.isEmpty() || endpoints.contains("db-client"));

            assertThat(pod.contains("etcd-root")).isEqualTo(expected);
            assertThat(pod.contains("secretName: db-client")).isEqualTo(expected);
        }
    }

    @Test
    void theServiceOfAClusterInAnotherDomainIsAskedByItsShortName() {
        var backup = new BackupFixture(
                        "{'endpoints':['https://db-client.ns.svc.example:2379']," + BackupFixture.S3 + "}")
                .cluster(SECURED);

        assertThat(container(backup).getArgs()).containsSequence("--endpoints", "https://db-client.ns.svc:2379");
    }

    @Test
    void aJobKnowsTheMembersWhichTheServiceDropsWithoutAQuorum() {
        assertThat(container(new BackupFixture(ONCE).member("db-b", "null")).getArgs())
                .containsSequence("--members", "http://db-a.db.ns.svc:2379,http://db-b.db.ns.svc:2379");
    }

    @Test
    void aSingleBackupWaitsForItsClusterToForm() {
        var backup = new BackupFixture(ONCE);
        backup.members.clear();

        assertThat(backup.ready()).startsWith("False Pending");
        assertThat(Planned.steps(backup.plan())).isEmpty();
    }

    @Test
    void aScheduleWithASnapshotIsReadyAndCanBeSuspended() {
        var backup = new BackupFixture(HOURLY).afterFirstSnapshot();
        assertThat(backup.ready()).startsWith("True Scheduled");

        backup.edited(HOURLY.replace("'keep'", "'suspend':true,'keep'"));
        assertThat(backup.created(V1CronJob.class).orElseThrow().getSpec().getSuspend())
                .isTrue();
        assertThat(backup.ready()).startsWith("True Suspended");
    }

    @Test
    void anEarlierSuccessDoesNotHideThatTheNextJobIsStuck() {
        assertThat(afterOneSnapshot().waits("ErrImagePull").ready()).startsWith("False PodNotRunning");
        assertThat(afterOneSnapshot()
                        .ended("{\"reason\":\"StoreFull\",\"message\":\"full\"}")
                        .ready())
                .startsWith("False StoreFull");

        for (var backup : List.of(afterOneSnapshot(), afterOneSnapshot().waits("ContainerCreating"))) {
            assertThat(backup.ready()).startsWith("True SnapshotStored");
            assertThat(backup.plan().requeueAfter()).isPresent();
            backup.age = Duration.ofSeconds(59);
            assertThat(backup.ready()).startsWith("False PodNotRunning").contains("kubectl describe");
        }
    }

    @Test
    void aPodThatDoesNotStartIsReportedWithTheClaimThatItNeeds() {
        var backup = new BackupFixture(HOURLY)
                .afterFirstSnapshot()
                .edited(HOURLY.replace(BackupFixture.S3, "'volume':{'claimName':'snapshots-larger'}"))
                .job("")
                .waits("ContainerCreating");
        backup.age = Duration.ofSeconds(59);
        assertThat(backup.ready()).startsWith("False PodNotRunning").contains("PersistentVolumeClaim snapshots-larger");
    }

    @Test
    void aRetentionThatFailsIsReportedAndAWarningIsShown() {
        assertThat(new BackupFixture(ONCE)
                        .job("Complete")
                        .ended(BackupFixture.STORED.replace("}", ",\"retentionFailure\":\"it is locked\"}"))
                        .ready())
                .startsWith("False RetentionFailed")
                .contains("it is locked");
        assertThat(new BackupFixture(ONCE)
                        .job("Complete")
                        .ended(BackupFixture.STORED.replace("}", ",\"warning\":\"passed over old.db\"}"))
                        .ready())
                .startsWith("True SnapshotStored")
                .contains("passed over old.db");
    }

    @Test
    void aNameThatIsTakenIsReported() {
        var backup = new BackupFixture(HOURLY);
        backup.lastOutcome = FailedSteps.of(
                        plan -> plan.apply(new V1ServiceAccount().metadata(FailedSteps.named("nightly-backup"))),
                        "AlreadyExists",
                        "exists")
                .repeated(1, Instant.EPOCH);

        assertThat(backup.ready()).startsWith("False NameTaken").contains("ServiceAccount nightly-backup");
    }
}

package io.operatorlib.etcd.internal.jobs.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.internal.jobs.snapshot.StoreFront.Answer;
import io.operatorlib.etcd.internal.jobs.snapshot.Stores.Kind;
import io.operatorlib.etcd.internal.jobs.snapshot.encoding.TestKey;
import io.operatorlib.etcd.internal.jobs.snapshot.store.TunnelProxy;
import io.operatorlib.etcd.internal.snapshot.Manifest;
import io.operatorlib.etcd.internal.snapshot.ObjectKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import testsupport.Slow;

/** What holds for S3, Azure Blob Storage, Google Cloud Storage and a volume alike. */
@ExtendWith(Stores.Resolver.class)
@Slow
final class StoreContractIT {
    private final Stores stores;

    StoreContractIT(Stores stores) {
        this.stores = stores;
    }

    private static List<String> objectsOf(Run... snapshots) {
        return Stream.of(snapshots)
                .map(saved -> saved.text("url"))
                .flatMap(url -> Stream.of(url, Manifest.keyOf(url)))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void savesInPartsDespiteAnErrorVerifiesListsAndFetches(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.large();
            var failed = new AtomicBoolean();
            job.front.answer(call -> StoreJob.isSecondPart(call) && !failed.getAndSet(true), job.error(503, "Busy"));

            var saved = job.save();

            assertThat(failed.get()).isEqualTo(kind != Kind.VOLUME);
            assertThat(saved.text("url")).startsWith(job.target() + "/shop/db/20");
            assertThat(job.objects()).isEqualTo(objectsOf(saved));
            assertThat(job.run("list").result().getAsJsonArray("snapshots")).containsExactly(saved.result());
            assertThat(job.run("fetch").result()).isEqualTo(saved.result());
            assertThat(job.file("fetched.db")).hasDigest("SHA-256", saved.text("sha256"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheGivenNumberOfSnapshotsAndRestoresAnOlderOne(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            assertThat(job.run("fetch", "--or-file").reason()).isEqualTo("SnapshotMissing");
            var first = job.save("--keep=2");
            var second = job.save("--keep=2");
            var third = job.save("--keep=2", "--max-age-days=1", "--spare=");

            assertThat(third.result().keySet()).doesNotContain("warning", "retentionFailure");
            assertThat(job.objects()).isEqualTo(objectsOf(second, third));
            assertThat(job.run("fetch", "--from=" + second.text("url")).result())
                    .isEqualTo(second.result());
            assertThat(job.run("fetch", "--from=" + first.text("url")).reason()).isEqualTo("SnapshotMissing");
        }
    }

    @ParameterizedTest
    @EnumSource
    void listsOnlyTheFolderItselfAndDeletesWhatIsNotThere(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind);
                var store = job.open()) {
            for (String key : List.of("shop/db/a", "shop/db/inner/b", "shop/db2/c")) {
                store.put(key, new byte[] {1, 2, 3, 4});
            }
            store.delete("shop/db/none");

            assertThat(store.listFolders("shop")).containsExactlyInAnyOrder("shop/db", "shop/db2");
            assertThat(store.listFolders("shop/db/changes")).isEmpty();

            assertThat(store.list("shop/db")).singleElement().satisfies(item -> {
                assertThat(item.key()).isEqualTo("shop/db/a");
                assertThat(item.size()).isEqualTo(4);
                assertThat(item.modified()).isAfter(Instant.now().minus(Duration.ofHours(1)));
            });
            assertThat(store.read("shop/db/a", 1, 2)).containsExactly(2, 3);
            assertThat(store.get("shop/db/none")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedUploadIsNeverSeen(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.large();
            var bytes = new byte[(8 << 20) + 1]; // a part is sent when the next one begins
            try (var store = job.open();
                    var upload = store.create("shop/db/cut.db")) {
                upload.write(bytes, 0, bytes.length);
                assertThat(job.objects()).as("what a killed process leaves").isEmpty();
            }

            assertThat(job.objects()).isEmpty();
            assertThat(stores.s3.unfinishedUploads()).isZero();
            assertThat(job.front.calls)
                    .filteredOn(call -> call.method().equals("DELETE"))
                    .hasSize(kind == Kind.VOLUME ? 0 : 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void anUploadThatTheStoreBreaksOffLeavesNothing(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.large();
            job.front.answer(StoreJob::isSecondPart, job.error(503, "Busy"));

            assertThat(job.run("save").reason()).isEqualTo("StoreUnavailable");
            assertThat(job.objects()).isEmpty();
            assertThat(stores.s3.unfinishedUploads()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void aSilentStoreIsGivenUpAtTheDeadline(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.front.answer(call -> call.method().equals("GET"), Answer.SILENCE);

            // without the deadline, a silence ends later and with another reason
            assertThat(job.run("list", "--timeout=1").reason()).isEqualTo("Timeout");
        }
    }

    @ParameterizedTest
    @EnumSource
    void refusesWrongCredentials(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.secret.replace("AWS_SECRET_ACCESS_KEY", "d3Jvbmc=");
            job.secret.replace("AZURE_STORAGE_KEY", "d3Jvbmc=");
            job.secret.computeIfPresent("credentials.json", (_, key) -> key.replace("tester@", "nobody@"));
            Files.writeString(job.file(job.bucket), "a volume has no credentials, but its path can be wrong");

            for (String command : List.of("save", "list", "fetch")) {
                var refused = job.run(command);
                assertThat(refused.reason())
                        .as(refused.result().toString())
                        .isEqualTo(kind == Kind.VOLUME ? "StoreUnavailable" : "WrongCredentials");
                assertThat(refused.text("message")).doesNotContain("d3Jvbmc", "PRIVATE");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void aMissingBucketIsNotTakenForAnEmptyOne(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.bucket = "nowhere";

            for (var missing : List.of(job.run("save"), job.run("fetch", "--or-empty"))) {
                assertThat(missing.reason()).isEqualTo("BucketMissing");
                assertThat(missing.text("message")).contains("nowhere", "create it");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "S3, 403, AccessDenied, do not permit",
        "AZURE, 409, BlobImmutableDueToLegalHold, is locked",
        "GOOGLE, 403, retentionPolicyNotMet, is locked"
    })
    void aSnapshotThatMayNotBeDeletedStaysWholeAndIsNamed(Kind kind, int status, String code, String words)
            throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            var held = job.save();
            var locked = new AtomicBoolean(true);
            job.front.answer(
                    call -> locked.get()
                            && call.method().equals("DELETE")
                            && call.target().endsWith(".db"),
                    job.error(status, code));

            var next = job.save("--keep=1");
            assertThat(next.text("retentionFailure")).contains(ObjectKeys.name(held.text("key")), code, words);
            assertThat(job.run("fetch", "--from=" + held.text("url")).result()).isEqualTo(held.result());

            locked.set(false);
            var last = job.save("--keep=1");
            assertThat(job.objects()).isEqualTo(objectsOf(last));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void aPrivateCaIsTrustedOnlyIfItIsNamed(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.secret.put("ca.crt", "not a certificate");
            assertThat(job.run("list").text("message"))
                    .contains("is not trusted", "ca.crt of the Secret has no PEM", "store.ca");
            assertThat(job.front.calls).isEmpty();

            var file = job.file("ca.crt");
            assertThat(job.run("list", "--store-ca=" + file).text("message"))
                    .contains("correct the name and the key in store.ca");
            Files.writeString(file, stores.ca);
            job.save("--store-ca=" + file);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "AZURE", "GOOGLE"})
    void theProxyCarriesAllButTheExceptionsAndEtcd(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind);
                var proxy = new TunnelProxy(job.front.port())) {
            job.options.add("--proxy=" + proxy.url());
            job.save("--no-proxy=.example.com,127.0.0.0/24");
            assertThat(proxy.targets).isEmpty();

            job.address = TunnelProxy.HIDDEN;
            assertThat(job.run("list").text("message"))
                    .contains("the proxy 127.0.0.1:" + proxy.port(), "proxy-password");
            job.secret.putAll(TunnelProxy.LOGIN);
            job.save();
            assertThat(proxy.targets).containsOnly(TunnelProxy.HIDDEN);
        }
    }

    @ParameterizedTest
    @EnumSource
    void encryptsInPartsVerifiesPrunesAndFetches(Kind kind) throws IOException {
        try (var job = new StoreJob(stores, kind)) {
            job.options.add("--keys=" + TestKey.mount(job.file(""), TestKey.generate()));
            job.save("--compression=gzip");
            var small = job.save("--compression=gzip", "--keep=1");
            String name = small.text("url").replace(".db.gz.age", "");
            assertThat(small.result().keySet()).doesNotContain("warning", "retentionFailure");
            assertThat(job.objects()).containsExactly(name + ".db", name + ".db.gz.age", name + ".json");

            job.large();
            var large = job.save();
            assertThat(job.run("fetch", "--from=" + large.text("url")).exitCode())
                    .isZero();
            assertThat(job.file("fetched.db")).hasDigest("SHA-256", large.text("sha256"));
        }
    }

    @Test
    void twoWritersOfOneFileOnAVolumeDoNotMix() throws IOException {
        try (var job = new StoreJob(stores, Kind.VOLUME);
                var store = job.open();
                var slow = store.create("shop/db/a")) {
            slow.write(new byte[] {1}, 0, 1);
            store.put("shop/db/a", new byte[] {2, 2, 2});
            slow.complete();
            assertThat(store.get("shop/db/a").orElseThrow()).containsExactly(1);
        }
    }

    @Test
    void encryptionNeedsNoMoreThanTheJavaOfTheImage() throws IOException, InterruptedException {
        try (var job = new StoreJob(stores, Kind.VOLUME)) {
            String keys = "--keys=" + TestKey.mount(job.file(""), TestKey.generate());
            assertThat(job.runInProcess("-XX:TieredStopAtLevel=1", "save", keys, "--compression=gzip")
                            .verified())
                    .isTrue();
        }
    }
}

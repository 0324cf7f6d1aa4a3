package io.operatorlib.etcd.e2e.histories;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.etcd.internal.continuous.log.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import testsupport.Await;

/** An encrypted continuous backup of the cluster db. The EtcdBackup, its Secret and its path in the bucket have the same name. */
final class ContinuousBackup {
    final String name;

    private final Site site;
    private final ObjectStore store;
    private final List<String> keys = new ArrayList<>();

    ContinuousBackup(String name, Site site, ObjectStore store) {
        this.name = name;
        this.site = site;
        this.store = store;
    }

    /** @param more fields of the spec, each after a comma */
    void start(String more) {
        addKey();
        site.apply(
                "EtcdBackup",
                name,
                "cluster: db, " + source() + ", schedule: {cron: '0 0 29 2 *', continuous: true}" + more);
    }

    void addKey() {
        try {
            byte[] key =
                    new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
            keys.add("key-" + keys.size() + ": " + new String(key, StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        site.admin.apply("{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {"
                + String.join(", ", keys) + "}}");
    }

    String place() {
        return Site.STORE.replace("backups/etcd", "backups/" + name);
    }

    /** The fields with which a restore needs no EtcdBackup. */
    String source() {
        return place() + ", encryption: {secret: " + name + "}";
    }

    List<String> objects() {
        try {
            return store.objects(name + "/" + site.namespace + "/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the store has a revision, and returns a time by which the uploader had it. The status tells that much later. */
    Instant awaitStored(long revision) {
        Await.until(
                "revision " + revision + " is stored",
                () -> findTimeOf(revision).isPresent(),
                () -> site.get("EtcdBackup", name).get("status") + " " + objects());
        return findTimeOf(revision).orElseThrow();
    }

    /** The name of the oldest snapshot. */
    Optional<String> findSnapshot() {
        return manifests().map(key -> key.replaceFirst(".*/(.*)json", "$1db")).findFirst();
    }

    private Stream<String> manifests() {
        return objects().stream().filter(key -> key.matches(".*/db/[^/]*[.]json"));
    }

    /** The first segments may be stored before the snapshot that they follow. */
    boolean hasSnapshot(String clusterIdOrVersion) {
        return manifests().anyMatch(key -> read(key).contains(clusterIdOrVersion));
    }

    String read(String key) {
        try {
            return new String(store.read(key), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasUntimedAfter(long revision) {
        return segments().anyMatch(segment -> segment.last() > revision && segment.from() == null);
    }

    private Stream<Segment> segments() {
        return objects().stream().flatMap(key -> Segment.parse(key).stream());
    }

    private Optional<Instant> findTimeOf(long revision) {
        return segments()
                .filter(segment ->
                        segment.last() >= revision && segment.from() != null && hasSnapshot(segment.clusterId()))
                .map(Segment::until)
                .findFirst();
    }

    /** Waits for a full second that is after the upload of a revision, and returns it when it has just passed. */
    Instant awaitSecondAfter(long revision) {
        awaitStored(revision);
        var second = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        Await.until(second + " has passed", () -> Instant.now().isAfter(second.plusMillis(1)));
        return second;
    }
}

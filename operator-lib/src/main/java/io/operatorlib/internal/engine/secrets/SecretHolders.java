package io.operatorlib.internal.engine.secrets;

import com.google.gson.JsonObject;
import io.operatorlib.Meta;
import io.operatorlib.ResourceKey;
import io.operatorlib.internal.cache.StoredObject;
import io.operatorlib.internal.engine.objects.ObjectWriter;
import io.operatorlib.internal.engine.write.FieldManagers;
import io.operatorlib.internal.engine.write.Writer;
import io.operatorlib.internal.formats.ChildRecord;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.ObjectRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which resource a generated Secret without an owner reference belongs to. A retained Secret has none, and must still not give
 * its password to a second resource while the first one exists.
 */
record SecretHolders(KindRef primary, ObjectWriter objects) {

    /** Adds the {@link ChildRecord} of a resource to a Secret that is about to be written. */
    void record(JsonObject secret, Meta resource) {
        Writer writer = objects.writer();
        if (!isRecorded(secret, resource)) {
            new ChildRecord(writer.managers().identity(writer.applier()), resource.key(), false).writeTo(secret);
        }
    }

    private boolean isRecorded(JsonObject secret, Meta resource) {
        return ChildRecord.of(secret).stream()
                .anyMatch(record -> record.isOf(primary) && record.resource().equals(resource.key()));
    }

    /**
     * The kind and name of another resource to which the Secret belongs, among all of the operator's kinds.
     *
     * @param exclusive false for a shared Secret, which the other resource holds only while it plans it
     */
    Optional<String> findOther(ObjectRef target, JsonObject live, Meta resource, boolean exclusive) {
        List<ChildRecord> records = ChildRecord.of(live);
        String generatedFor = Json.text(live, "metadata", "annotations", EarlierVolumes.GENERATED_FOR);
        if (isRecorded(live, resource) || generatedFor.equals(resource.uid())) {
            return Optional.empty();
        }
        FieldManagers managers = objects.writer().managers();
        for (KindRef kind : managers.kinds()) {
            // a Secret from release 0.2.0 has only the UID
            Stream<ResourceKey> holders = records.isEmpty()
                    ? objects.caches().of(kind).all().stream()
                            .filter(other -> other.uid().equals(generatedFor))
                            .map(StoredObject::key)
                    : records.stream()
                            .filter(record -> record.isOf(kind))
                            .map(ChildRecord::resource)
                            .filter(key -> objects.mayExist(kind, key));
            Optional<ResourceKey> found = holders.filter(
                            holder -> exclusive || !managers.ownerless(kind).hasDropped(holder, target))
                    .findFirst();
            if (found.isPresent()) {
                return Optional.of(kind.kind() + " " + found.get());
            }
        }
        return Optional.empty();
    }
}

package io.operatorlib.etcd.model.integrity;

import io.operatorlib.etcd.EtcdException;
import io.operatorlib.etcd.EtcdIntegrity;
import io.operatorlib.etcd.model.EtcdModel;
import io.operatorlib.etcd.model.EtcdProcess;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The hashes of members, and the alarm CORRUPT, which all clusters of a model share. */
public final class ModelCorruption {
    private final EtcdModel model;
    private OptionalLong alarm = OptionalLong.empty();
    private int hashes;

    public ModelCorruption(EtcdModel model) {
        this.model = model;
    }

    /** @param memberId 0 for none */
    public void raiseAlarm(long memberId) {
        alarm = OptionalLong.of(memberId);
    }

    public boolean hasAlarm() {
        return alarm.isPresent();
    }

    /** How often a member has read its database for a hash. */
    public int hashes() {
        return hashes;
    }

    /** The errors in the status of each member. */
    public List<String> errors() {
        return alarm.stream()
                .mapToObj(id -> (id == 0 ? "" : "memberID:" + Long.toUnsignedString(id) + " ") + "alarm:CORRUPT ")
                .toList();
    }

    /** The running voting members whose data is damaged. */
    public List<EtcdProcess> damaged() {
        return model.running(process -> process.dir.damage() != 0
                && model.agreed(model.clusters().get(model.clusters().size() - 1))
                        .votes(process.id()));
    }

    public long revision(Optional<EtcdProcess> member) {
        return serving(member).applied().revision();
    }

    public EtcdIntegrity.Hash hash(Optional<EtcdProcess> member, long revision) {
        var process = serving(member);
        if (revision > process.applied().revision()) {
            throw new EtcdException(
                    EtcdException.Reason.REFUSED, "etcdserver: mvcc: required revision is a future revision");
        }
        hashes++;
        long hashed = revision == 0 ? process.applied().revision() : revision;
        return new EtcdIntegrity.Hash(process.id(), hashed, -1, Long.hashCode(hashed) * 31 + process.dir.damage());
    }

    private EtcdProcess serving(Optional<EtcdProcess> member) {
        return member.filter(
                        process -> model.canRead(process) && process.applied().votes(process.id()))
                .orElseThrow(() -> new EtcdException(EtcdException.Reason.NO_ANSWER, "no answer in time"));
    }

    /** Clears the alarm for the operator. */
    public void disarm() {
        if (!damaged().isEmpty()) {
            model.violation("I37: the alarm CORRUPT was cleared while " + damaged() + " had a vote");
        }
        alarm = OptionalLong.empty();
    }
}

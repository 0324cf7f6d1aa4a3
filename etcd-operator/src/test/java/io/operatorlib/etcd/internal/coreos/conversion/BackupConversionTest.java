package io.operatorlib.etcd.internal.coreos.conversion;

import io.operatorlib.conversion.Conversion;
import java.util.Set;
import testsupport.LargeOnly;

/** CoreOS's v1beta2 of backups keeps the contract of conversions. */
@LargeOnly
class BackupConversionTest implements CoreOsContract {
    @Override
    public Conversion<?, ?> conversion() {
        return BackupConversion.BACKUPS;
    }

    @Override
    public Set<String> inexpressible() {
        return Set.of(
                // what another operator did, or did not
                "status of v1beta2 in v1",
                "status of v1 in v1beta2",
                // stores that are not of the type that is named, what an earlier shape called otherwise, and limits of
                // 0
                "spec.storageType of v1beta2 in v1",
                "spec.s3 of v1beta2 in v1",
                "spec.abs of v1beta2 in v1",
                "spec.gcs of v1beta2 in v1",
                "spec.oss of v1beta2 in v1",
                "spec.backupPolicy of v1beta2 in v1",
                "spec.store of v1 in v1beta2",
                "spec.schedule of v1 in v1beta2",
                // features that the CoreOS operator did not have
                "spec.volume of v1 in v1beta2",
                "spec.serviceAccountName of v1 in v1beta2",
                "spec.userSecret of v1 in v1beta2",
                "spec.pod of v1 in v1beta2",
                "spec.encryption of v1 in v1beta2",
                "spec.compression of v1 in v1beta2");
    }
}

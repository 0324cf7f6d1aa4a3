package io.operatorlib.etcd.model;

/** The behaviour of different versions on the model. */
class ModelUpgradeTest extends UpgradeContract {
    @Override
    EtcdTestbed openTestbed() {
        return new ModelTestbed(1);
    }
}

package io.operatorlib.etcd.model;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The behaviour of different versions on real etcd, through the operator's client. */
@Execution(ExecutionMode.CONCURRENT)
class RealUpgradeIT extends UpgradeContract {
    /** Other numbers than those of {@link RealEtcdIT}. */
    private static final AtomicInteger TESTBEDS = new AtomicInteger(100);

    @Override
    EtcdTestbed openTestbed() throws IOException {
        return RealTestbed.open(TESTBEDS.incrementAndGet());
    }
}

package io.operatorlib.etcd.e2e;

import io.operatorlib.quickstart.LocalPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import testsupport.Checkout;
import testsupport.Prerequisites;
import testsupport.Programs;

/** Finds the results of the build and the programs that {@code ./quickstart} uses. */
public final class BuildOutput {

    private BuildOutput() {}

    /** etcd and the operator, as {@code ./quickstart} finds them. */
    public static LocalPrograms programs() {
        List<Path> etcds = Programs.etcdPair();
        Prerequisites.require(
                etcds.stream().anyMatch(folder -> Files.isExecutable(folder.resolve("etcdutl"))),
                "etcdutl beside etcd in " + etcds.get(0));
        return new LocalPrograms(etcds.get(0), Checkout.file("etcd-operator"), etcds.subList(1, 2));
    }

    /** The operator's installation manifest, with another number of replicas. */
    public static String manifest(int replicas) throws IOException {
        return Files.readString(file("etcd-operator/deploy/install.yaml"))
                .replace("replicas: 2", "replicas: " + replicas);
    }

    public static Path file(String name) {
        return Checkout.ROOT.resolve(name);
    }
}

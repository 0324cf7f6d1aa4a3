package io.operatorlib.etcd.e2e.histories;

import io.kubernetes.client.openapi.models.V1StorageClass;
import io.operatorlib.KubeApis;
import io.operatorlib.ResourceKey;
import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.etcd.e2e.ObjectStore;
import io.operatorlib.etcd.sim.mistakes.cases.PodPolicy;
import io.operatorlib.etcd.sim.mistakes.cases.Testbed;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.internal.images.Busybox;
import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import testsupport.Await;
import testsupport.Checkout;
import testsupport.Loopback;
import testsupport.MemoryTempDir;
import testsupport.Programs;

/** A local cluster with the operator, etcd 3.5 to 3.7 and kube-apiserver, and an S3 server. The tests of a run share it. */
final class Installation implements AutoCloseable {
    /** The releases of etcd by their minor versions. */
    final Map<Integer, String> versions = new TreeMap<>();

    final ObjectStore store;
    private final Path folder;
    private final LocalCluster cluster;
    private final KubeApi api;

    private Installation() throws IOException, InterruptedException {
        var programs = new LocalPrograms(
                Programs.etcd(5), Checkout.file("etcd-operator"), List.of(Programs.etcd(6), Programs.etcd(7)));
        programs.etcds()
                .keySet()
                .forEach(version -> versions.put(Integer.valueOf(version.split("[.]", -1)[1]), version));
        var images = new ArrayList<LocalImage>();
        images.add(LocalImage.programs("kube-apiserver:*", Programs.kubernetes().resolve("kube-apiserver")));
        folder = MemoryTempDir.folder("histories-");
        store = ObjectStore.start(Programs.s3Server(), folder.resolve("s3"), Loopback.host(), "backups");
        try {
            var options = ArchivedOperator.options(programs, Files.createDirectory(folder.resolve("cluster")));
            images.add(Busybox.in(folder.resolve("busybox")));
            images.addAll(options.images().images());
            cluster = LocalCluster.start(options.images(new ImageCatalog(images)));
            api = KubeApis.fromKubeconfig(cluster.kubeconfig());
            PodPolicy.install(cluster.server());
            var admin = new EtcdAdmin(api);
            admin.apply(BuildOutput.manifest(1));
            var standard = admin.client().get(BuiltInKinds.of(V1StorageClass.class), new ResourceKey("", "standard"));
            admin.apply("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: %s}, provisioner: %s}"
                    .formatted(Testbed.STORAGE_CLASS, Json.text(standard, "provisioner")));
            Await.until("the operator is ready", admin::operatorReady);
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Creates a namespace. */
    Site site(String namespace) {
        return new Site(api, namespace, store);
    }

    @Override
    public void close() {
        Optional.ofNullable(cluster).ifPresent(LocalCluster::close);
        store.close();
        Folders.delete(folder);
    }

    /** Passes the installation to the constructors of tests. */
    static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Installation.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.create(Installation.class))
                    .computeIfAbsent(Installation.class, _ -> start(), Installation.class);
        }

        private static Installation start() {
            try {
                return new Installation();
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException("the installation does not start", e);
            }
        }
    }
}

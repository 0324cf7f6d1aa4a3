package io.operatorlib.testing.cluster;

import io.operatorlib.testing.cluster.internal.process.Folders;
import io.operatorlib.testing.cluster.process.ImageCatalog;
import io.operatorlib.testing.cluster.process.LocalImage;
import io.operatorlib.testing.internal.local.DefaultClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Implements {@link WithLocalCluster}. A cluster is kept in JUnit's store of its test or class, which closes it. */
final class LocalClusterExtension implements BeforeAllCallback, BeforeEachCallback, ParameterResolver {

    private static final ExtensionContext.Namespace CLUSTERS =
            ExtensionContext.Namespace.create(LocalClusterExtension.class);

    /** So that a constructor gets the cluster of its test. */
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        blockDefaultClients(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        blockDefaultClients(context);
    }

    private static void blockDefaultClients(ExtensionContext context) throws IOException {
        context.getStore(CLUSTERS).put(DefaultClients.class, DefaultClients.block("cluster.kubeconfigText()"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == LocalCluster.class;
    }

    @Override
    public LocalCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        ExtensionContext annotated = context;
        while (settings(annotated).isEmpty()) {
            annotated = annotated.getParent().orElseThrow();
        }
        WithLocalCluster settings = settings(annotated).orElseThrow();
        if (settings.perTest() && context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException("with perTest = true there is no cluster outside a test:"
                    + " take it in the test or in a @BeforeEach method, or remove perTest");
        }
        ExtensionContext owner = settings.perTest() ? context : annotated;
        // a store also finds the values of its parents, so the key names the owner
        return owner.getStore(CLUSTERS)
                .computeIfAbsent(owner.getUniqueId(), _ -> start(settings), Started.class)
                .cluster();
    }

    private static Optional<WithLocalCluster> settings(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), WithLocalCluster.class);
    }

    private static Started start(WithLocalCluster settings) {
        Duration readyAfter = SimulatedContainers.parseDelay("readyAfter", settings.readyAfter());
        var manifests =
                ManifestFiles.read(Stream.of(settings.manifests()).map(Path::of).toList());
        Started started = startEmpty();
        try {
            started.cluster().node().simulatedContainers().readyAfter(readyAfter);
            manifests.applyTo(started.cluster().server());
            return started;
        } catch (RuntimeException e) {
            started.close();
            throw e;
        }
    }

    private static Started startEmpty() {
        Path folder;
        try {
            folder = Files.createTempDirectory("junit-cluster-");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make the cluster's folder: check java.io.tmpdir", e);
        }
        try {
            var options = LocalClusterOptions.in(folder).images(ImageCatalog.of(LocalImage.simulated("*")));
            return new Started(LocalCluster.start(options), folder);
        } catch (RuntimeException e) {
            Folders.delete(folder);
            throw e;
        }
    }

    private record Started(LocalCluster cluster, Path folder) implements AutoCloseable {
        @Override
        public void close() {
            try {
                cluster.close();
            } finally {
                Folders.delete(folder);
            }
        }
    }
}

package io.operatorlib.etcd.e2e.releases;

import com.google.common.io.Closer;
import com.google.gson.JsonObject;
import io.operatorlib.etcd.e2e.releases.ClusterOfReleases.Release;
import io.operatorlib.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;
import testsupport.Loopback;
import testsupport.Programs;

/** Real Argo CD without its API server, as three processes. Its Git repository is the checkout of a release. */
final class ArgoCd implements AutoCloseable {
    private static final String APPLICATIONS = "/apis/argoproj.io/v1alpha1/namespaces/argocd/applications";

    /** The package has no CRDs, and the controller needs no schema. */
    private static final String INSTALL = """
            git init -q -b main
            kubectl create namespace argocd
            for kind in Application AppProject; do kubectl create -f - <<END
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: ${kind,,}s.argoproj.io}
            spec:
              group: argoproj.io
              scope: Namespaced
              names: {kind: $kind, plural: ${kind,,}s}
              versions:
                - name: v1alpha1
                  served: true
                  storage: true
                  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            END
            done
            kubectl -n argocd create configmap argocd-cm
            kubectl -n argocd create secret generic argocd-secret --from-literal=server.secretkey=for-this-test
            kubectl -n argocd label configmap/argocd-cm secret/argocd-secret app.kubernetes.io/part-of=argocd
            kubectl wait crd --all --for=condition=Established --timeout=3m
            kubectl -n argocd create -f - <<END
            apiVersion: argoproj.io/v1alpha1
            kind: AppProject
            metadata: {name: default}
            spec:
              sourceRepos: ['*']
              destinations: [{server: '*', namespace: '*'}]
              clusterResourceWhitelist: [{group: '*', kind: '*'}]
            END
            cp "$KUBECONFIG" ../argocd/kubeconfig
            kubectl --kubeconfig ../argocd/kubeconfig config set-context --current --namespace argocd
            """;

    private final Closer processes = Closer.create();
    private final String host = Loopback.host();
    private final ClusterOfReleases cluster;
    private final Release repository;
    private final Path home;

    ArgoCd(ClusterOfReleases cluster, Release repository) {
        this.cluster = cluster;
        this.repository = repository;
        this.home = repository.checkout().resolveSibling("argocd");
    }

    void start() throws IOException {
        Files.createDirectory(home);
        run(INSTALL);
        var redis = launch(Command.of(Programs.redis(), "--bind", host, "--save", ""));
        redis.await(() -> redis.output().contains("Ready to accept connections"));
        var server = launch(prepare("repo-server").with("--address", host, "--metrics-address", host, "--disable-tls"));
        server.await(() -> server.output().contains("starting grpc server"));
        // its metrics listen on all addresses, so a fixed port could be taken
        launch(prepare("application-controller")
                .with("--repo-server", host + ":8081", "--repo-server-plaintext")
                .with("--metrics-port=0", "--persist-resource-health"));
    }

    private Command prepare(String component) {
        return Command.of(Programs.argoCd(), "--redis", host + ":6379")
                .clearEnv()
                .env("PATH", Programs.helm().getParent() + ":/usr/bin:/bin")
                .env("HOME", home)
                .env("TMPDIR", home)
                .env("KUBECONFIG", home.resolve("kubeconfig"))
                .env("ARGOCD_BINARY_NAME", "argocd-" + component)
                .env("ARGOCD_FAKE_IN_CLUSTER", true)
                .env("ARGOCD_GPG_ENABLED", false);
    }

    private ChildProcess launch(Command command) {
        var process = command.in(home).start();
        processes.register(process::close);
        return process;
    }

    /** Runs commands in the repository, and returns their output. */
    String run(String commands) {
        return cluster.run(repository, commands);
    }

    void write(String file, String content) throws IOException {
        Path path = repository.checkout().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, content);
    }

    void commit() {
        run("git add -A; git -c user.name=test -c user.email=test@example.com commit -qm change");
        refresh();
    }

    /** Asks for what Argo CD does by itself every three minutes. */
    void refresh() {
        run("kubectl -n argocd annotate applications --all --overwrite argocd.argoproj.io/refresh=normal");
    }

    /**
     * Creates an Application that syncs and prunes by itself. Its deletion deletes its objects, as in Argo CD's user interface.
     *
     * @param source fields of {@code spec.source}, such as {@code path: db}
     */
    void create(String name, String namespace, String source) {
        run("""
                kubectl -n argocd create -f - <<END
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: %s, finalizers: [resources-finalizer.argocd.argoproj.io]}
                spec:
                  project: default
                  destination: {name: in-cluster, namespace: %s}
                  source: {repoURL: "file://$PWD", targetRevision: main, %s}
                  syncPolicy:
                    automated: {prune: true, selfHeal: true}
                    syncOptions: [CreateNamespace=true]
                    retry: {limit: -1, refresh: true, backoff: {duration: 3s, factor: 1}}
                END
                """.formatted(name, namespace, source));
    }

    Optional<JsonObject> find(String application) {
        return cluster.list(APPLICATIONS).stream()
                .filter(object -> Json.key(object).name().equals(application))
                .findFirst();
    }

    /** The status of an Application; empty if the Application is gone. */
    JsonObject status(String application) {
        return Json.object(find(application).orElseGet(JsonObject::new), "status");
    }

    void awaitHealthy(String application) {
        await(application + " is synced and healthy", () -> {
            JsonObject status = status(application);
            return List.of("Synced", "Healthy", "Succeeded")
                    .equals(List.of(
                            Json.text(status, "sync", "status"),
                            Json.text(status, "health", "status"),
                            Json.text(status, "operationState", "phase")));
        });
    }

    void await(String what, BooleanSupplier condition) {
        Await.until(what, condition, () -> run("kubectl -n argocd get applications -o yaml"));
    }

    @Override
    public void close() throws IOException {
        processes.close();
    }
}

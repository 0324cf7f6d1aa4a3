package io.operatorlib.etcd.e2e;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.histories.ArchivedOperator;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import io.operatorlib.quickstart.EtcdAdmin;
import io.operatorlib.quickstart.LocalPrograms;
import io.operatorlib.spi.ApiRequest;
import io.operatorlib.spi.KubeApi;
import io.operatorlib.testing.cluster.LocalCluster;
import io.operatorlib.testing.cluster.internal.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import testsupport.Await;
import testsupport.Command;
import testsupport.MemoryTempDir;

/** A local cluster with the operator, shared by all tests of a run. Each test has a namespace of its own. */
public final class SharedCluster implements AutoCloseable {
    private final LocalPrograms programs = BuildOutput.programs();
    private final Path folder;
    private final LocalCluster cluster;
    private final KubeApi api;

    private SharedCluster() {
        try {
            folder = MemoryTempDir.folder("end-to-end-");
            cluster = ArchivedOperator.startCluster(programs, folder);
            api = KubeApis.fromKubeconfig(cluster.kubeconfig());
            var admin = new EtcdAdmin(api);
            admin.apply(BuildOutput.manifest(1));
            Await.until("the operator is ready", admin::operatorReady);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Passes the cluster to the constructors of tests, and prints the log of the operator when a test fails. */
    public static final class Resolver implements ParameterResolver, AfterTestExecutionCallback {
        @Override
        public void afterTestExecution(ExtensionContext context) {
            if (context.getExecutionException().isPresent()) {
                System.err.println(shared(context).operatorsLog());
            }
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return shared(context);
        }

        private static SharedCluster shared(ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.create(SharedCluster.class))
                    .computeIfAbsent(SharedCluster.class, _ -> new SharedCluster(), SharedCluster.class);
        }
    }

    /** The end of the operator's log, with a thread dump. */
    private String operatorsLog() {
        ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().commandLine().orElse("").contains(LocalPrograms.OPERATOR))
                .filter(process -> process.children().findAny().isEmpty())
                .forEach(process -> Command.signal("QUIT", process.pid()));
        Await.pause(Duration.ofSeconds(1));
        var words = new StringBuilder();
        client().list(ListQuery.all(BuiltInKinds.of(V1Pod.class)).in("etcd-operator"), pod -> {
            var path = "/api/v1/namespaces/etcd-operator/pods/" + Json.text(pod, "metadata", "name") + "/log";
            try (var reply = api.send(ApiRequest.of(ApiRequest.Method.GET, path).with("tailLines", "2000"))) {
                words.append(reply.text());
            }
        });
        return words.toString();
    }

    /** Creates a namespace, except for {@code default}, which exists. */
    public EtcdAdmin namespace(String name) {
        if (name.equals("default")) {
            return new EtcdAdmin(api);
        }
        client().create(
                        BuiltInKinds.of(V1Namespace.class),
                        "",
                        object("{\"metadata\":{\"name\":\"" + name + "\"}}"),
                        "test");
        return new EtcdAdmin(api, name);
    }

    KubeClient client() {
        return new KubeClient(api);
    }

    public Path kubeconfig() {
        return cluster.kubeconfig();
    }

    /** The etcd version of the cluster. */
    String etcdVersion() {
        try {
            return programs.etcdVersion();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The newest etcd version that there is an image of. */
    public String newestEtcd() {
        try {
            return programs.etcds().lastKey();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonObject object(String json) {
        return JsonParser.parseString(json).getAsJsonObject();
    }

    @Override
    public void close() {
        cluster.close();
        Folders.delete(folder);
    }
}

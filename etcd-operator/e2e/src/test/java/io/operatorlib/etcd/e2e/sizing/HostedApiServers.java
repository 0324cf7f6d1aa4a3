package io.operatorlib.etcd.e2e.sizing;

import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Pod;
import io.operatorlib.KubeApis;
import io.operatorlib.etcd.e2e.nodes.RealCluster;
import io.operatorlib.internal.json.Json;
import io.operatorlib.internal.kube.BuiltInKinds;
import io.operatorlib.internal.kube.KindRef;
import io.operatorlib.internal.kube.KubeClient;
import io.operatorlib.internal.kube.ListQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import testsupport.Command;
import testsupport.Programs;

/** Two kube-apiservers on different nodes, which keep their objects in the cluster db with the flags of the manual. */
final class HostedApiServers {
    /** Where etcd has the objects that {@link #create} writes. */
    static final String PREFIX = "/registry/configmaps/default/";

    private static final KindRef MAPS = BuiltInKinds.of(V1ConfigMap.class);
    private static final String IMAGE = "localhost/kube-apiserver:1";

    private final Site site;
    private final Map<String, KubeClient> clients = new HashMap<>();
    private final ExecutorService requests = Executors.newCachedThreadPool();

    HostedApiServers(Site site) {
        this.site = site;
    }

    void start() throws IOException {
        var archive = site.folder.resolve("kube-apiserver.tar");
        var program = Programs.kubernetes().resolve("kube-apiserver");
        Command.of(RealCluster.scripts().resolve("image"), IMAGE, archive, "/kube-apiserver=" + program)
                .run()
                .successful();
        site.cluster.load(archive);
        site.admin.apply(
                "{apiVersion: v1, kind: Secret, metadata: {name: tokens}, stringData: {tokens: 'test,admin,1,system:masters'}}");
        for (String node : List.of("node1", "node2")) {
            site.admin.apply("""
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: kube-apiserver-%1$s, labels: {app: kube-apiserver}}
                    spec:
                      nodeName: %1$s
                      tolerations: [{operator: Exists}]
                      volumes: [{name: etcd, secret: {secretName: db-client}}, {name: tokens, secret: {secretName: tokens}}]
                      containers:
                        - name: kube-apiserver
                          image: %2$s
                          resources: {requests: {cpu: 100m}}
                          volumeMounts: [{name: etcd, mountPath: /etc/etcd}, {name: tokens, mountPath: /etc/tokens}]
                          command: [/kube-apiserver, '--etcd-servers=https://db-client.%3$s.svc:2379',
                            --etcd-cafile=/etc/etcd/ca.crt, --etcd-certfile=/etc/etcd/tls.crt, --etcd-keyfile=/etc/etcd/tls.key,
                            --endpoint-reconciler-type=none, --cert-dir=/tmp/certs, --token-auth-file=/etc/tokens/tokens,
                            --service-account-issuer=test, --service-account-key-file=/etc/etcd/tls.crt,
                            --service-account-signing-key-file=/etc/etcd/tls.key]
                    """.formatted(node, IMAGE, Site.NAMESPACE));
        }
    }

    List<String> listAddresses() {
        return site.list(ListQuery.all(BuiltInKinds.of(V1Pod.class)).labelled("app=kube-apiserver")).stream()
                .map(pod -> Json.text(pod, "status", "podIP"))
                .filter(address -> !address.isEmpty())
                .toList();
    }

    /** Creates a ConfigMap, and gives up early on a server that is cut off. */
    void create(String address, String name) throws Exception {
        var client = connect(address);
        requests.submit(() -> client.create(MAPS, "default", Json.parse("{metadata: {name: " + name + "}}"), "soak"))
                .get(3, TimeUnit.SECONDS);
    }

    private KubeClient connect(String address) throws IOException {
        if (!clients.containsKey(address)) {
            var kubeconfig = Files.writeString(site.folder.resolve("kubeconfig-" + address), """
                    apiVersion: v1
                    kind: Config
                    current-context: test
                    contexts: [{name: test, context: {cluster: test, user: test}}]
                    clusters: [{name: test, cluster: {server: "https://%s:6443", insecure-skip-tls-verify: true}}]
                    users: [{name: test, user: {token: test}}]
                    """.formatted(address));
            clients.put(address, new KubeClient(KubeApis.fromKubeconfig(kubeconfig)));
        }
        return clients.get(address);
    }
}

package io.operatorlib.etcd.e2e.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.etcd.e2e.BuildOutput;
import io.operatorlib.quickstart.EtcdAdmin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import testsupport.Await;
import testsupport.ChildProcess;
import testsupport.Command;

/**
 * A user who runs {@code kubectl etcd} without a terminal.
 *
 * @param programs the folders of kubectl and etcdctl
 */
public record PluginUser(List<Path> programs, Path kubeconfig, String namespace, Path home) {
    public static final String PASSWORD = "r00t:\"pass\" word";

    /** A command that has been started. */
    public record Run(ChildProcess child) {
        public String out() {
            return child.output();
        }

        public String err() {
            return child.errors();
        }

        public int exitCode() {
            try {
                Await.until("the command ends", () -> !child.process().isAlive(), this::err);
                return child.exitCode();
            } finally {
                child.terminate();
            }
        }

        public Run expect(int exitCode) {
            assertThat(exitCode()).as("%s%s", err(), out()).isEqualTo(exitCode);
            System.out.print(err() + out());
            return this;
        }
    }

    /** The cluster db with volumes, TLS and users, and a suspended schedule of backups. */
    public static String securedCluster(String version) {
        return """
                {apiVersion: v1, kind: Secret, metadata: {name: root}, stringData: {username: root, password: '%s'}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: shop}, stringData: {username: shop, password: 0f-the-sh0p}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: backups}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdBackup
                metadata: {name: nightly}
                spec: {cluster: db, volume: {claimName: backups}, schedule: {cron: 30 4 * * *, suspend: true}}
                ---
                apiVersion: etcd.database.coreos.com/v1
                kind: EtcdCluster
                metadata: {name: db}
                spec:
                  size: 3
                  version: %s
                  storage: {persistent: {size: 1Gi}}
                  tls: {clients: Required}
                  userSecret: root
                  authentication:
                    enabled: true
                    users: [{name: shop, secret: shop, permissions: [{prefix: /shop/, access: ReadWrite}]}]
                """.formatted(PASSWORD, version);
    }

    /** Returns the output of a command that succeeds. */
    public String run(String words) {
        return start(words).expect(0).out();
    }

    public Run start(String words) {
        return start(words, "");
    }

    public Run start(String words, String input) {
        return kubectl("etcd -n " + namespace + " " + words, input);
    }

    public Run kubectl(String words, String input) {
        String path = programs.stream().map(folder -> folder + ":").collect(Collectors.joining())
                + BuildOutput.file("etcd-operator/kubectl-etcd") + ":" + System.getenv("PATH");
        // a build in the background ignores SIGINT, and its children inherit that
        return new Run(Command.of("env", "--default-signal=INT", "kubectl", words.split(" "))
                .in(home)
                .input(input)
                .separateErrors()
                .env("KUBECONFIG", kubeconfig)
                .env("HOME", home)
                .env("JAVA_HOME", System.getProperty("java.home"))
                .env("PATH", path)
                .start());
    }

    public void awaitHealth(EtcdAdmin admin, String cluster, int size) {
        Await.until(
                "status reports health",
                () -> admin.healthy(cluster, size) && start("status " + cluster).exitCode() == 0,
                () -> admin.cluster(cluster));
    }
}

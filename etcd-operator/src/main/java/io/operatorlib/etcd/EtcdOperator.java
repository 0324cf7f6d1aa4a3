package io.operatorlib.etcd;

import io.operatorlib.Installation;
import io.operatorlib.Operator;
import io.operatorlib.etcd.internal.backup.shared.OperatorImage;
import io.operatorlib.etcd.internal.continuous.Uploaders;
import io.operatorlib.etcd.internal.coreos.ImportCommand;
import io.operatorlib.etcd.internal.operator.Controllers;
import io.operatorlib.etcd.internal.operator.CustomResources;
import io.operatorlib.etcd.internal.operator.EtcdInstallation;
import io.operatorlib.etcd.internal.operator.JobPrograms;
import io.operatorlib.leader.LeaderElection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The etcd operator. {@link #main} runs it as a program; {@link #create} gives it to a Java program.
 *
 * <pre>{@code
 * try (var etcd = new JetcdEtcd()) {
 *     EtcdOperator.create(etcd).run();
 * }
 * }</pre>
 */
public final class EtcdOperator {
    // held by a strong reference, because the JDK may collect a logger together with its level
    private static final Logger TRANSPORT = Logger.getLogger("io.grpc");

    /** The Lease by which one of several replicas is elected, in the namespace of the pod. */
    static final LeaderElection ELECTION = LeaderElection.lease("etcd-operator");

    private EtcdOperator() {}

    /**
     * The operator with all its custom resources and their conversion webhook. Unlike the program, it does not read nodes, so it
     * also works with permissions for some namespaces only.
     *
     * @param etcd the client for etcd, which the caller closes
     */
    public static Operator create(Etcd etcd) {
        return create(etcd, OperatorImage.of(System.getenv()), /* readsNodes= */ false, /* servesV1beta2= */ true);
    }

    static Operator create(Etcd etcd, OperatorImage image, boolean readsNodes, boolean servesV1beta2) {
        return Operator.named("etcd-operator")
                .webhookServer(CustomResources.WEBHOOK)
                .crd(CustomResources.CLUSTERS.serving(_ -> servesV1beta2))
                .crd(CustomResources.BACKUPS.serving(_ -> servesV1beta2))
                .crd(CustomResources.RESTORES.serving(_ -> servesV1beta2))
                .controller(Controllers.clusters(etcd, image, readsNodes, Optional.of(Uploaders.overHttp())))
                .options(Controllers.CLUSTER_OPTIONS)
                .controller(Controllers.backups(image, Uploaders.overHttp()))
                .options(Controllers.BACKUP_OPTIONS)
                .controller(Controllers.restores(image));
    }

    /** The operator for clusters only, without {@code v1beta2} and its conversion webhook, and without backups and restores. */
    public static Operator ofClusters(Etcd etcd) {
        return Operator.named("etcd-operator")
                .crd(CustomResources.CLUSTERS_TODAY)
                .controller(Controllers.clusters(etcd))
                .options(Controllers.CLUSTER_OPTIONS);
    }

    /** The operator with leader election, as it is installed. */
    static Operator elected(Etcd etcd) {
        return elected(etcd, Map.of());
    }

    /** The same for the namespaces that {@code WATCH_NAMESPACE} names. No resource depends on another namespace. */
    static Operator elected(Etcd etcd, Map<String, String> environment) {
        var namespaces = Stream.of(environment
                        .getOrDefault(EtcdInstallation.NAMESPACES, "")
                        .split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        String v1beta2 = environment.getOrDefault(EtcdInstallation.SERVE_V1BETA2, "");
        if (!v1beta2.matches("true|false|")) {
            throw new IllegalArgumentException(
                    EtcdInstallation.SERVE_V1BETA2 + " must be true or false, not \"" + v1beta2 + "\"");
        }
        return create(
                        etcd,
                        OperatorImage.of(System.getenv()),
                        /* readsNodes= */ namespaces.isEmpty(),
                        !v1beta2.equals("false"))
                .leaderElection(ELECTION)
                .namespaces(namespaces);
    }

    /** The definition for the manifest and the chart. The installation grants what depends on the pod and its namespaces. */
    static Operator installable(Etcd etcd, Installation installation) {
        return create(etcd, OperatorImage.of(Map.of()), /* readsNodes= */ false, /* servesV1beta2= */ true)
                .leaderElection(ELECTION)
                .installation(installation);
    }

    static String readResource(String name) {
        try (InputStream in = Objects.requireNonNull(EtcdInstallation.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JobPrograms findJobPrograms() {
        return ServiceLoader.load(JobPrograms.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this command needs etcd-operator-jobs on the class path;"
                        + " run it in the operator's image, and name that image in OPERATOR_IMAGE"));
    }

    /**
     * Runs the operator until the process is terminated. Arguments are those of {@link Operator#run}, and {@code import}, which
     * converts manifests for the CoreOS operator from the given files and folders or the standard input. {@code import --dry-run} reports
     * what a migration of the running clusters among them would take. {@code snapshot} is what the Jobs of backups and restores run, and
     * {@code restore} is what the init containers of restored members run. These two need the module {@code etcd-operator-jobs} on the class
     * path, as the operator's image has it.
     */
    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals("import")) {
            int exitCode = ImportCommand.run(List.of(args).subList(1, args.length), System.in, System.out, System.err);
            if (exitCode != 0) {
                System.exit(exitCode);
            }
            return;
        }
        TRANSPORT.setLevel(Level.WARNING); // it writes past the log of this program
        if (args.length > 0 && args[0].equals("snapshot")) {
            System.exit(findJobPrograms().runSnapshot(List.of(args).subList(1, args.length)));
        }
        if (args.length > 0 && args[0].equals("restore")) {
            System.exit(findJobPrograms().runRestore(List.of(args).subList(1, args.length)));
        }
        try (var etcd = new JetcdEtcd()) {
            boolean generates = args.length > 0 && List.of("manifest", "chart").contains(args[0]);
            (generates
                            ? installable(etcd, EtcdInstallation.create(EtcdOperator::readResource))
                            : elected(etcd, System.getenv()))
                    .run(args);
        }
    }
}

package io.operatorlib.quickstart;

import io.operatorlib.KubeApis;
import io.operatorlib.testing.internal.local.CommandLines;
import io.operatorlib.testing.internal.story.Teller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The program behind {@code ./quickstart --on KUBECONFIG}: the demo, run on an existing cluster, in a namespace of
 * its own. It installs the operator only on a cluster that has had none, and leaves it installed, for others may use it.
 */
public final class OnCluster {
    private static final String NAMESPACE = "etcd-quickstart";
    private static final Pattern VERSION = Pattern.compile("(?m)^  version: (.*)$");
    private static final Pattern IMAGE = Pattern.compile("(?m)image: .*/etcd-operator:.*$");

    // held by a strong reference, because the JDK may collect a logger together with its level
    private static final Logger TRANSPORT = Logger.getLogger("io.grpc");

    @Command(name = "OnCluster")
    @SuppressWarnings("NullAway.Init") // picocli sets the parameters
    static final class Options {
        @Parameters(index = "0")
        Path kubeconfig;

        @Parameters(index = "1")
        Path kubectl;

        @Parameters(index = "2", description = "the folder of its module")
        Path operator;

        @Parameters(index = "3", arity = "0..1", description = "in place of the manifest's")
        List<String> image = new ArrayList<>();

        @Option(names = "--live")
        boolean live;
    }

    private OnCluster() {}

    public static void main(String[] args) throws Exception {
        TRANSPORT.setLevel(Level.WARNING); // the transport of the etcd client would write to the terminal
        var given = CommandLines.parseOrExit(new Options(), args);
        try {
            run(given.kubeconfig, given.kubectl, given.operator, given.image, new Teller(System.out, given.live));
        } catch (IllegalStateException e) {
            System.err.println("quickstart: " + e.getMessage());
            System.exit(1);
        }
    }

    /** Tells the demo. */
    public static void run(Path kubeconfig, Path kubectl, Path operator, List<String> image, Teller teller)
            throws Exception {
        long begin = System.nanoTime();
        String manifest = Files.readString(operator.resolve("deploy/install.yaml"));
        for (String name : image) {
            manifest = IMAGE.matcher(manifest).replaceAll("image: " + name);
        }
        var forwards = new PortForwards(kubectl, kubeconfig, NAMESPACE);
        Runtime.getRuntime().addShutdownHook(new Thread(forwards::close, "shutdown"));
        var admin = new EtcdAdmin(KubeApis.fromKubeconfig(kubeconfig), NAMESPACE, forwards);
        boolean installed = admin.hasCrd();
        if (installed && !admin.anyOperatorReady()) {
            throw new IllegalStateException("this cluster has the CRD of EtcdClusters, but no ready etcd operator."
                    + " The demo changes no installation, so start the operator as docs/etcd-operator/install.md says");
        }
        teller.note("everything but the operator lives in the namespace " + NAMESPACE);
        admin.open();
        var demo = new Demo(admin, List.of(version(operator)), true, teller);
        if (installed) {
            teller.note("the installed operator stays as it is, with its image; it must watch that namespace");
            demo.runOnInstalledOperator();
        } else {
            Runtime.getRuntime().addShutdownHook(new Thread(demo::restartOperator, "restart-operator"));
            demo.run(manifest);
        }
        forwards.close();
        admin.close();
        teller.chapter("The end, " + Teller.seconds(Duration.ofNanos(System.nanoTime() - begin))
                + "; the operator stays. docs/etcd-operator/install.md tells how to uninstall it");
    }

    /** The etcd version in the operator's example manifest. */
    public static String version(Path operator) throws IOException {
        var version = VERSION.matcher(Files.readString(operator.resolve("deploy/example.yaml")));
        if (!version.find()) {
            throw new IllegalStateException("the example manifest has no version");
        }
        return version.group(1);
    }
}

package io.operatorlib.internal.install;

import java.util.List;

/** What an operator prints for {@code --help}. */
public final class Usage {
    private Usage() {}

    /** Tells whether the program's arguments ask for help, alone or after a command. */
    public static boolean isAskedFor(List<String> arguments) {
        return arguments.contains("--help") || arguments.equals(List.of("-h"));
    }

    public static String describe(String operator) {
        return """
                Usage: %s [COMMAND]

                Without a command, the operator runs on the cluster of KUBECONFIG or ~/.kube/config, or else on that of its pod.

                Commands:
                  manifest [OPTION...]      prints the install manifest
                  chart FOLDER [OPTION...]  writes a Helm chart
                  crds                      prints the CustomResourceDefinitions
                  rbac                      prints the roles
                  dry-run                   prints what the operator would do on that cluster now

                Options of manifest and chart:
                  --image IMAGE             the operator's image
                  --watch NAME[,NAME...]    the namespaces to watch
                  --replicas NUMBER         2 with a leader election, otherwise 1
                  --env NAME=VALUE          a variable of the operator; can be repeated

                Options of manifest:
                  --namespace NAME          the namespace in which the operator runs
                  --skip-crds               accepts a CRD without the annotations that keep GitOps tools from pruning it
                  --output FILE             writes the manifest to a file

                Options of chart:
                  --version VERSION         the version of the chart
                """.formatted(operator);
    }
}

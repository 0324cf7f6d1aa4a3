package io.operatorlib.internal.kube;

/** The name that an administrator gives a Kubernetes cluster. Kubernetes has none, and a UID would change when the cluster is rebuilt. */
public final class ClusterName {
    /** Spring Boot reads it as the starter's property of that name. */
    public static final String VARIABLE = "OPERATORLIB_CLUSTER";

    private ClusterName() {}

    /** Empty if the process has no such variable. */
    public static String readVariable() {
        return System.getenv().getOrDefault(VARIABLE, "");
    }
}

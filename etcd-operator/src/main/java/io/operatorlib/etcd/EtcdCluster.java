package io.operatorlib.etcd;

/** The kind {@code EtcdCluster}: its API group, its ports and the limits of its name and its size. */
public final class EtcdCluster {
    /** The API group of the CoreOS operator, which this operator continues. */
    public static final String GROUP = "etcd.database.coreos.com";

    /** Leaves room for the suffixes of pods and Services, whose names have 63 characters; the CoreOS operator has the same limit. */
    public static final int LONGEST_NAME = 52;

    /** More voters slow down every write and add little fault tolerance: the advice of etcd's documentation. */
    public static final int LARGEST_SIZE = 7;

    public static final int CLIENT_PORT = 2379;
    public static final int PEER_PORT = 2380;

    /** Health and metrics. Members serve them before they have joined, so that liveness probes need no quorum. */
    public static final int METRICS_PORT = 2381;

    /** Encrypted connections between members. A port of its own lets a running cluster change from plain text to TLS. */
    public static final int PEER_TLS_PORT = 2382;

    private EtcdCluster() {}
}

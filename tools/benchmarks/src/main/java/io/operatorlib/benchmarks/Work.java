package io.operatorlib.benchmarks;

import java.util.List;

/** The settings of the measured operator. */
final class Work {
    static final int WORKERS = 8;
    static final String GROUP = "bench.operatorlib.io";

    /** The JVM options; by default the collector with the smallest footprint. */
    static final List<String> OPTIONS =
            List.of(System.getProperty("options", "-XX:+UseSerialGC -Xmx512m").split(" "));

    private Work() {}
}

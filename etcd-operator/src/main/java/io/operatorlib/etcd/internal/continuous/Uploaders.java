package io.operatorlib.etcd.internal.continuous;

import io.operatorlib.etcd.internal.cluster.client.MemberHttp;
import java.time.Duration;

/** The operator's access to running uploaders. */
@FunctionalInterface
public interface Uploaders {
    /** Where an uploader serves its report. */
    int PORT = 2383;

    String PATH = "/status";

    /** An uploader answers from memory. */
    Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The text of an uploader's answer.
     *
     * @throws EtcdException if it does not answer
     */
    String get(String url);

    static Uploaders overHttp() {
        return url -> MemberHttp.get(url, TIMEOUT);
    }
}

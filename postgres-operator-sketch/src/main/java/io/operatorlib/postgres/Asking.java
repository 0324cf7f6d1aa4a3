package io.operatorlib.postgres;

import java.util.SortedMap;

/** Client of the instances: asks them for their states. */
public interface Asking {
    // region asking
    /**
     * Asks all instances at the same time. Those that do not answer are missing in the result.
     *
     * @param addresses of the pods, by instance
     * @param revision of the latest designation: an instance that has an older one reads it at once
     * @param token signs the requests. A reply without its signature is ignored
     */
    Instances ask(SortedMap<String, String> addresses, long revision, String token) throws InterruptedException;
    // endregion
}

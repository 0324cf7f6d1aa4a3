package com.example;

import io.operatorlib.internal.kube.ApiException;
import java.io.IOException;
import java.time.Duration;
import testsupport.Await;
import testsupport.FreePorts;

/** What the tests of the examples need around a real kube-apiserver. */
public final class RealServers {
    /** Enough for a loaded machine. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    private RealServers() {}

    /** The URL for a webhook on a free port of the loopback address. */
    public static String findWebhookUrl() throws IOException {
        return "https://127.0.0.1:" + FreePorts.pick();
    }

    /** Repeats a check until it passes. The API server refuses requests until it has loaded a new CRD or webhook. */
    public static void await(Runnable check) {
        Await.within(PATIENCE).untilAsserted(ApiException.class, check::run);
    }
}

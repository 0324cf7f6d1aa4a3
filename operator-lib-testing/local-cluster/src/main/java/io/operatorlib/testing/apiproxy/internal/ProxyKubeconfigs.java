package io.operatorlib.testing.apiproxy.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells the kubeconfigs that a proxy writes from all others, by the name of their user. */
public final class ProxyKubeconfigs {
    public static final String USER = "through-proxy";

    private ProxyKubeconfigs() {}

    static boolean leadsThroughProxy(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false; // a pipe can be read only once
        }
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.contains(USER));
        }
    }
}

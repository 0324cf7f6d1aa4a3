package compatibility.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;

/** A DNS server's folder: one file per host name, with its target. */
record HostsFolder(Path folder) implements Dns {
    @Override
    public SortedSet<String> hosts(String target) {
        var hosts = new TreeSet<String>();
        try (var files = Files.list(folder)) {
            files.map(file -> file.getFileName().toString())
                    .filter(host -> target(host).equals(target))
                    .forEach(hosts::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return hosts;
    }

    @Override
    public String target(String host) {
        try {
            Path file = folder.resolve(host);
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void publish(String host, String target, Duration timeout) {
        try {
            Files.writeString(folder.resolve(host), target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void withdraw(String host, Duration timeout) {
        try {
            Files.deleteIfExists(folder.resolve(host));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

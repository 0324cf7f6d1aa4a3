package io.operatorlib.crashtest.internal.isolation;

import com.google.common.io.Closer;
import io.operatorlib.testing.internal.process.Subprocess;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The namespaces of one run. Like a pod's sandbox, they outlive restarts of the operator. They are no security boundary.
 *
 * <p><b>Guarantees.</b> The process that holds them ends when its input does, so also if this JVM gets SIGKILL.
 */
public final class Sandbox implements Closeable {
    /** The relay only waits and copies, so it needs no compiler and little memory. */
    private static final List<String> JVM_OPTIONS =
            List.of("-Xint", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xms4m", "-Xmx128m");

    private final Closer parts = Closer.create();
    private final Namespaces namespaces;
    private final RootFolder root;
    private final Path sockets;
    private final boolean network;
    private final Process holder;

    /**
     * Creates the namespaces.
     *
     * @param ports the port of this machine's loopback interface to which each inner port leads; empty to share this
     *     machine's network
     */
    public Sandbox(Namespaces namespaces, RootFolder root, Path sockets, Map<Integer, Integer> ports)
            throws IOException {
        this.namespaces = namespaces;
        this.root = root;
        this.sockets = Files.createDirectories(sockets);
        this.network = !ports.isEmpty();
        List<String> command = network ? relay(ports.keySet()) : List.of("sh", "-c", "echo $0; read end", Relay.READY);
        holder =
                namespaces.create(root.hostView(), network, command).in(sockets).start();
        parts.<Closeable>register(() -> Subprocess.kill(holder));
        try {
            for (var port : ports.entrySet()) {
                parts.register(new Relay(
                        socket(port.getKey().toString()), _ -> SocketChannel.open(Relay.loopback(port.getValue()))));
            }
            awaitHolder();
        } catch (IOException e) {
            parts.close();
            throw e;
        }
    }

    private static List<String> relay(Set<Integer> ports) {
        URI classes = URI.create(
                Relay.class.getProtectionDomain().getCodeSource().getLocation().toString());
        var command = new ArrayList<>(List.of(Subprocess.JAVA.toString()));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", Path.of(classes).toString(), Relay.class.getName()));
        ports.forEach(port -> command.add(port.toString()));
        return command;
    }

    private void awaitHolder() throws IOException {
        BufferedReader output = holder.inputReader();
        var lines = new ArrayList<String>();
        for (String line = output.readLine(); !Relay.READY.equals(line); line = output.readLine()) {
            if (line == null) {
                throw new IOException("cannot create the operator's namespaces: " + String.join("\n", lines));
            }
            lines.add(line);
        }
    }

    /** The prefix of a command that runs inside, in a working directory of this machine. */
    public List<String> prefix(Path directory) throws IOException {
        return namespaces.join(holder.pid(), network, root.path(), RootFolder.onHost(directory.toRealPath()));
    }

    /** Connects to a port of the operator. */
    public SocketChannel connect(int port) throws IOException {
        if (!network) {
            return SocketChannel.open(Relay.loopback(port));
        }
        var channel = SocketChannel.open(socket(Relay.INWARD));
        try {
            channel.write(ByteBuffer.allocate(Integer.BYTES).putInt(0, port));
            Relay.read(channel, 1);
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private UnixDomainSocketAddress socket(String name) {
        return UnixDomainSocketAddress.of(sockets.resolve(name));
    }

    @Override
    public void close() throws IOException {
        parts.close();
    }
}

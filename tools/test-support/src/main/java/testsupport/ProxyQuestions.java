package testsupport;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records for which addresses clients ask the JVM for a proxy, until it is closed. It names none. A test with it must be isolated. */
public final class ProxyQuestions extends ProxySelector implements AutoCloseable {
    private final ProxySelector former = ProxySelector.getDefault();
    private final List<URI> asked = new CopyOnWriteArrayList<>();

    private ProxyQuestions() {}

    public static ProxyQuestions record() {
        var questions = new ProxyQuestions();
        ProxySelector.setDefault(questions);
        return questions;
    }

    public List<URI> about(int port) {
        return asked.stream().filter(uri -> uri.getPort() == port).toList();
    }

    @Override
    public List<Proxy> select(URI uri) {
        asked.add(uri);
        return List.of(Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI uri, SocketAddress address, IOException e) {}

    @Override
    public void close() {
        ProxySelector.setDefault(former);
    }
}

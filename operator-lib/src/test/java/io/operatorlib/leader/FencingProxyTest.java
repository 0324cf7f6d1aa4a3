package io.operatorlib.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.operatorlib.internal.RealScheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class FencingProxyTest {
    private final RealScheduler scheduler = new RealScheduler();
    private final AtomicInteger received = new AtomicInteger();
    private ServerSocket echo;
    private FencingProxy proxy;

    @BeforeEach
    void begin() throws IOException {
        echo = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        scheduler.fork("echo", this::accept);
        var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        proxy = FencingProxy.listen(any, echo.getLocalSocketAddress(), scheduler);
    }

    @AfterEach
    void end() throws IOException {
        proxy.close();
        echo.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = echo.accept();
                scheduler.fork("echo", () -> answer(client));
            }
        } catch (IOException _) {
            assertThat(echo.isClosed()).isTrue();
        }
    }

    private void answer(Socket client) {
        try (client) {
            for (int next = client.getInputStream().read();
                    next >= 0;
                    next = client.getInputStream().read()) {
                received.incrementAndGet();
                client.getOutputStream().write(next);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Socket connect() throws IOException {
        var address = (InetSocketAddress) proxy.address();
        return new Socket(address.getAddress(), address.getPort());
    }

    /** What comes back; -1 where the connection ended. */
    private static int asked(Socket socket) {
        try {
            socket.getOutputStream().write('x');
            return socket.getInputStream().read();
        } catch (IOException _) {
            return -1;
        }
    }

    @Test
    void itIsShutAtFirst() throws IOException {
        try (var client = connect()) {
            assertThat(proxy.forwards()).isFalse();
            assertThat(asked(client)).isEqualTo(-1);
            assertThat(received).hasValue(0);
        }
    }

    @Test
    void bytesPassBothWaysWhileTheConditionHoldsAndNoneAfterwards() throws IOException {
        var leads = new AtomicBoolean(true);
        proxy.forwardWhile(leads::get);
        try (var client = connect()) {
            assertThat(asked(client)).isEqualTo('x');
            leads.set(false);
            assertThat(asked(client)).isEqualTo(-1);
            assertThat(received).as("nothing came to the server").hasValue(1);
        }
    }

    @Test
    void anAnswerThatComesTooLateIsKeptBack() throws IOException {
        var questions = new AtomicInteger();
        // let in, and one piece towards the server: its answer is the third to ask
        proxy.forwardWhile(() -> questions.incrementAndGet() <= 2);
        try (var client = connect()) {
            assertThat(asked(client)).isEqualTo(-1);
            assertThat(received).hasValue(1);
        }
    }

    @Test
    void aConnectionThatWasAcceptedUnderAnotherConditionIsClosed() throws IOException {
        proxy.forwardAll();
        try (var client = connect()) {
            assertThat(asked(client)).isEqualTo('x');
            proxy.forwardAll();
            assertThat(asked(client)).as("the same condition").isEqualTo('x');
            proxy.block();
            assertThat(asked(client)).isEqualTo(-1);
        }
    }
}

package io.operatorlib.internal.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.operatorlib.CommandResult;
import io.operatorlib.spi.ApiResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExecStreamsTest {
    private static final String SUCCESS = "{\"status\":\"Success\"}";
    private static final String EXIT_3 =
            "{\"status\":\"Failure\",\"details\":{\"causes\":[{\"reason\":\"ExitCode\",\"message\":\"3\"}]}}";
    private static final int PING = 0x8003_0006;

    private final Random random = new Random(1);

    @Test
    void theResultDoesNotDependOnTheSizesOfFrames() throws IOException {
        for (int i = 0; i < 200; i++) {
            assertThat(PodRequests.decodeResult(run(session(SUCCESS)))).contains(new CommandResult(0, "Zoë 日本\n", "é"));
            assertThat(PodRequests.decodeResult(run(session(EXIT_3)))).contains(new CommandResult(3, "Zoë 日本\n", "é"));
        }
    }

    @Test
    void aConnectionThatBreaksAtAnyByteGivesNoResult() {
        byte[] whole = session(SUCCESS);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> run(part))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("without an exit code");
        }
    }

    @Test
    void aDamagedFailureIsNeverASuccess() {
        for (int i = 0; i < 3000; i++) {
            byte[] bytes = session(EXIT_3);
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try (ApiResponse reply = run(bytes)) {
                assertThat(reply.ok()
                                && PodRequests.decodeResult(reply).orElseThrow().exitCode() == 0)
                        .isFalse();
            } catch (IOException e) {
                assertThat(e).hasMessageContaining("without an exit code");
            }
        }
    }

    @Test
    void aSilentCommandIsPingedUntilItHasEnded() throws IOException {
        var timers = new ArrayDeque<Runnable>();
        var sent = new ByteArrayOutputStream();
        var silence = new InputStream() {
            @Override
            public int read(byte[] into, int from, int length) {
                return read();
            }

            @Override
            public int read() {
                sent.reset();
                timers.remove().run();
                timers.remove().run();
                return -1;
            }
        };
        var fromServer = new SequenceInputStream(silence, new ByteArrayInputStream(session(SUCCESS)));

        try (ApiResponse reply = new ExecStreams(fromServer, sent, "").run(Runnable::run, timers::add)) {
            assertThat(reply.ok()).isTrue();
        }
        timers.remove().run();

        var pings = ByteBuffer.allocate(24);
        pings.asIntBuffer().put(new int[] {PING, 4, 1, PING, 4, 3});
        assertThat(sent.toByteArray()).isEqualTo(pings.array());
        assertThat(timers).isEmpty();
    }

    private static ApiResponse run(byte[] fromServer) throws IOException {
        return new ExecStreams(new ByteArrayInputStream(fromServer), OutputStream.nullOutputStream(), "")
                .run(Runnable::run, _ -> {});
    }

    private byte[] session(String status) {
        ByteBuffer frames = ByteBuffer.allocate(4096);
        addFrames(frames, 3, "Zoë ");
        addFrames(frames, 5, "é");
        frames.putInt(PING).putInt(4).putInt(2);
        addFrames(frames, 3, "日本\n");
        addFrames(frames, 1, status);
        return Arrays.copyOf(frames.array(), frames.position());
    }

    private void addFrames(ByteBuffer frames, int stream, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int at = 0; at < bytes.length; ) {
            int length = random.nextInt(bytes.length - at + 1);
            frames.putInt(stream).putInt(length).put(bytes, at, length);
            at += length;
        }
    }
}

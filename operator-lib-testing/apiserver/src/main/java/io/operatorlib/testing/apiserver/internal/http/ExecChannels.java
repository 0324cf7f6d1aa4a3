package io.operatorlib.testing.apiserver.internal.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The streams of an {@code exec}, in either protocol. One thread receives; several may send. */
sealed interface ExecChannels {

    /** The streams. A WebSocket knows them by their number, SPDY by their name. */
    enum Channel {
        STDIN(0),
        STDOUT(1),
        STDERR(2),
        ERROR(3),
        RESIZE(4);

        private final int number;

        Channel(int number) {
            this.number = number;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A part of standard input. */
    record Input(ByteBuffer bytes, boolean last) {}

    /** Waits for input; empty when the client has closed the connection. */
    Optional<Input> receive() throws IOException;

    void send(Channel channel, byte[] bytes, int length) throws IOException;

    /** Tells the client that nothing more comes. */
    void end() throws IOException;

    /** The first byte of each message is its channel. */
    record OverWebSocket(WebSocket socket) implements ExecChannels {
        private static final int END_OF = 255;

        @Override
        public Optional<Input> receive() throws IOException {
            for (var next = socket.receive(); next.isPresent(); next = socket.receive()) {
                byte[] message = next.get();
                if (message.length > 1 && message[0] == Channel.STDIN.number) {
                    return Optional.of(new Input(ByteBuffer.wrap(message, 1, message.length - 1), false));
                }
                if (message.length > 1 && (message[0] & 0xff) == END_OF && message[1] == Channel.STDIN.number) {
                    return Optional.of(new Input(ByteBuffer.allocate(0), true));
                }
            }
            return Optional.empty();
        }

        @Override
        public void send(Channel channel, byte[] bytes, int length) throws IOException {
            byte[] message = new byte[length + 1];
            message[0] = (byte) channel.number;
            System.arraycopy(bytes, 0, message, 1, length);
            socket.send(message);
        }

        @Override
        public void end() throws IOException {
            socket.close();
        }
    }

    /** The client opens a stream for each channel. */
    record OverSpdy(SpdyFrames frames, Map<Channel, Integer> streams) implements ExecChannels {

        /** Waits until the client has opened the streams that its request has announced. */
        static OverSpdy accept(SpdyFrames frames, Set<Channel> announced) throws IOException {
            var streams = new HashMap<Channel, Integer>();
            while (!streams.keySet().containsAll(announced)) {
                var frame = frames.next().orElseThrow(() -> new IOException("the client left before the command"));
                if (frame instanceof SpdyFrames.Frame.Open open) {
                    frames.accept(open.stream());
                    Stream.of(Channel.values())
                            .filter(channel ->
                                    channel.word().equals(open.headers().get("streamtype")))
                            .forEach(channel -> streams.put(channel, open.stream()));
                }
            }
            return new OverSpdy(frames, streams);
        }

        @Override
        public Optional<Input> receive() throws IOException {
            int stdin = streams.getOrDefault(Channel.STDIN, -1);
            for (var next = frames.next(); next.isPresent(); next = frames.next()) {
                if (next.get() instanceof SpdyFrames.Frame.Data data && data.stream() == stdin) {
                    return Optional.of(new Input(data.bytes(), data.last()));
                }
            }
            return Optional.empty();
        }

        @Override
        public void send(Channel channel, byte[] bytes, int length) throws IOException {
            Integer stream = streams.get(channel);
            if (stream != null) {
                frames.data(stream, bytes, length, false);
            }
        }

        @Override
        public void end() throws IOException {
            for (int stream : streams.values()) {
                frames.data(stream, new byte[0], 0, true);
            }
        }
    }
}

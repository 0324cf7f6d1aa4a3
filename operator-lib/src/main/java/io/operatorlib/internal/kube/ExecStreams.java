package io.operatorlib.internal.kube;

import com.google.common.primitives.Ints;
import com.google.gson.JsonObject;
import io.operatorlib.CommandResult;
import io.operatorlib.internal.json.CodecException;
import io.operatorlib.internal.json.Json;
import io.operatorlib.spi.ApiResponse;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.Deflater;

/**
 * The streams of one command on an upgraded connection: Kubernetes' protocol {@code v4.channel.k8s.io} over SPDY/3.1.
 *
 * <p>Neither WebSocket protocol would do. Version 4 cannot close the standard input. Version 5 goes through a translator that reports a success
 * if its own connection to the container runtime breaks. Over SPDY, the status comes from the runtime itself.
 *
 * <p><b>Flow.</b> The client opens its streams, which starts the command. When the server has accepted the stream for the input, another thread
 * writes it. Pings keep the connection in use while the command is silent. The command has ended when the server has sent its status, and has ended its streams or the connection.
 *
 * <p><b>Limits.</b> Kubernetes uses no flow control, and the headers of the server's frames are not read.
 */
final class ExecStreams {
    /** As often as kubectl pings. Load balancers close a connection that has been idle, some after 20 seconds. */
    static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    private static final int STATUS = 1; // a client's streams have odd numbers
    private static final int STDOUT = 3;
    private static final int STDERR = 5;
    private static final int STDIN = 7;

    // the first word of a control frame: its flag, the version and the type
    private static final int SYN_STREAM = 0x8003_0001;
    private static final int SYN_REPLY = 0x8003_0002;
    private static final int RST_STREAM = 0x8003_0003;
    private static final int PING = 0x8003_0006;

    // the second word of every frame: the flags and the length
    private static final int FIN = 0x0100_0000;
    private static final int LENGTH = 0x00ff_ffff;

    /** As much input as kubectl sends in one frame. */
    private static final int PART_BYTES = 32 << 10;

    /** More than the one header of a stream takes, with or without compression. */
    private static final int HEADER_BYTES = 128;

    private final DataInputStream in;
    private final OutputStream out;
    private final byte[] input;
    private final ByteArrayOutputStream status = new ByteArrayOutputStream();
    private final ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    private final Map<Integer, ByteArrayOutputStream> open =
            new HashMap<>(Map.of(STATUS, status, STDOUT, stdout, STDERR, stderr));
    private volatile boolean ended;

    ExecStreams(InputStream in, OutputStream out, String input) {
        this.in = new DataInputStream(new BufferedInputStream(in));
        this.out = out;
        this.input = input.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Runs the command, and returns a reply of {@link PodRequests}, or the runtime's error.
     *
     * @param background runs the writer of the input, because a program may print before it reads on
     * @param later runs a task in another thread after {@link #PING_INTERVAL}
     */
    ApiResponse run(Consumer<Runnable> background, Consumer<Runnable> later) throws IOException {
        openStreams();
        later.accept(() -> ping(1, later));
        try {
            while (!open.isEmpty()) {
                readFrame(background);
                if (Math.max(stdout.size() + stderr.size(), status.size()) > PodRequests.MOST_OUTPUT_BYTES) {
                    return PodRequests.encodeOverflow();
                }
            }
        } catch (IOException _) {
            // the runtime sends the status after all output, so the status alone tells whether something is missing
        } finally {
            ended = true;
        }
        return decodeStatus();
    }

    /** A client's pings have odd numbers. The server sends each one back, which {@link #readFrame} skips. */
    private void ping(int number, Consumer<Runnable> later) {
        if (ended) {
            return;
        }
        try {
            writeFrame(
                    PING, 0, ByteBuffer.allocate(Integer.BYTES).putInt(number).flip());
            later.accept(() -> ping(number + 2, later));
        } catch (IOException _) {
            // the reader notices a broken connection
        }
    }

    private void openStreams() throws IOException {
        var compressor = new Deflater(); // one for all headers of a connection
        try {
            openStream(STATUS, "error", compressor);
            openStream(STDOUT, "stdout", compressor);
            openStream(STDERR, "stderr", compressor);
            if (input.length > 0) {
                openStream(STDIN, "stdin", compressor);
            }
        } finally {
            compressor.end();
        }
    }

    private void openStream(int stream, String type, Deflater compressor) throws IOException {
        ByteBuffer headers = ByteBuffer.allocate(HEADER_BYTES).putInt(1);
        for (String text : List.of("streamtype", type)) {
            headers.putInt(text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
        }
        compressor.setInput(headers.flip());
        // no associated stream, priority or slot
        ByteBuffer body =
                ByteBuffer.allocate(HEADER_BYTES).putInt(stream).putInt(0).putShort((short) 0);
        compressor.deflate(body, Deflater.SYNC_FLUSH);
        writeFrame(SYN_STREAM, 0, body.flip());
    }

    private void writeInput() {
        try {
            for (int at = 0; at < input.length; at += PART_BYTES) {
                writeFrame(STDIN, 0, ByteBuffer.wrap(input, at, Math.min(PART_BYTES, input.length - at)));
            }
            writeFrame(STDIN, FIN, ByteBuffer.allocate(0));
        } catch (IOException _) {
            // a command may end without reading its input, and the reader notices a broken connection
        }
    }

    private synchronized void writeFrame(int head, int flags, ByteBuffer body) throws IOException {
        int length = body.remaining();
        out.write(ByteBuffer.allocate(2 * Integer.BYTES + length)
                .putInt(head)
                .putInt(flags | length)
                .put(body)
                .array());
        out.flush();
    }

    private void readFrame(Consumer<Runnable> background) throws IOException {
        int head = in.readInt();
        int flagsAndLength = in.readInt();
        byte[] body = in.readNBytes(flagsAndLength & LENGTH);
        ByteArrayOutputStream target = open.get(head); // a data frame begins with the number of its stream
        if (target != null) {
            target.writeBytes(body);
            if ((flagsAndLength & FIN) != 0) {
                open.remove(head);
            }
        } else if (body.length >= Integer.BYTES) {
            int stream = ByteBuffer.wrap(body).getInt();
            if (head == RST_STREAM) {
                open.remove(stream);
            } else if (head == SYN_REPLY && stream == STDIN) {
                background.accept(this::writeInput);
            }
        }
    }

    private ApiResponse decodeStatus() throws IOException {
        JsonObject json;
        try {
            json = Json.parse(status.toString(StandardCharsets.UTF_8));
        } catch (CodecException _) {
            // without the cause, because a part of a status can quote the arguments
            throw new IOException("the connection ended without an exit code");
        }
        if (Json.text(json, "status").equals("Success")) {
            return encodeResult(0);
        }
        for (JsonObject cause : Json.objects(json, "details", "causes")) {
            Integer code = Ints.tryParse(Json.text(cause, "message"));
            if (Json.text(cause, "reason").equals("ExitCode") && code != null && code != 0) {
                return encodeResult(code);
            }
        }
        return ApiResponse.of(500, json.toString());
    }

    private ApiResponse encodeResult(int exitCode) {
        return PodRequests.encode(new CommandResult(
                exitCode, stdout.toString(StandardCharsets.UTF_8), stderr.toString(StandardCharsets.UTF_8)));
    }
}

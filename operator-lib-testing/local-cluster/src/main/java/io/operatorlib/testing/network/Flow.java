package io.operatorlib.testing.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;

/** The bytes in transit in one direction of a connection. Used by one thread. */
final class Flow {
    /** The maximum number of bytes in transit, like a socket's buffer; a sender of more has to wait. */
    private static final int BUFFER_BYTES = 256 << 10;

    /** Delays and losses are drawn for each piece. */
    private static final int PIECE = 16 << 10;

    /** What is lost is sent again after so long, then after twice as long, and so on, as Linux does. */
    private static final Duration RETRANSMISSION_DELAY = Duration.ofMillis(200);

    /** A piece that was lost so often gets through: it has taken 25 seconds, and most have given up. */
    private static final int MOST_LOSSES = 7;

    private final SplittableRandom random;
    private final Queue<Piece> pieces = new ArrayDeque<>();
    private final ByteBuffer scratch = ByteBuffer.allocate(PIECE);
    private int waiting;
    private long lastDue;
    private boolean ended;
    private boolean broken;
    private boolean over;
    private boolean blocked;

    /** Bytes, none of which is the end; and when they arrive. */
    private record Piece(ByteBuffer bytes, long due) {}

    /** @param seed decides what happens to each piece */
    Flow(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Whether there is room for more data. */
    boolean takes() {
        return !ended && !over && waiting < BUFFER_BYTES;
    }

    /** Whether the sender has closed its side, or is gone. */
    boolean ended() {
        return ended;
    }

    /** Whether nothing will arrive any more. */
    boolean over() {
        return over;
    }

    /** Whether the receiver has no room. */
    boolean blocked() {
        return blocked;
    }

    /** When something is to arrive next, where it can. */
    long due() {
        Piece next = pieces.peek();
        return next == null || blocked ? Long.MAX_VALUE : next.due();
    }

    void readFrom(SocketChannel sender, long now, Traffic traffic) {
        int read = 0;
        while (takes() && (read = read(sender)) > 0) {
            var bytes = ByteBuffer.allocate(read).put(scratch.flip()).flip();
            waiting += read;
            send(bytes, now, traffic);
        }
        if (read < 0) {
            ended = true;
            send(ByteBuffer.allocate(0), now, traffic);
        }
    }

    private int read(SocketChannel sender) {
        try {
            return sender.read(scratch.clear());
        } catch (IOException _) {
            broken = true;
            return -1;
        }
    }

    /** Returns when a piece that is sent now arrives. */
    long send(ByteBuffer bytes, long now, Traffic traffic) {
        long takes = traffic.delay().toNanos();
        if (!traffic.jitter().isZero()) {
            takes += random.nextLong(traffic.jitter().toNanos() + 1);
        }
        for (int losses = 0; losses < MOST_LOSSES && random.nextDouble() < traffic.loss(); losses++) {
            takes += RETRANSMISSION_DELAY.toNanos() << losses;
        }
        lastDue = pieces.isEmpty() ? now + takes : Math.max(lastDue, now + takes);
        pieces.add(new Piece(bytes, lastDue));
        return lastDue;
    }

    /**
     * Delivers the data that is due.
     *
     * @throws IOException if the sender's connection broke, which the receiver is to notice
     */
    void writeTo(SocketChannel receiver, long now) throws IOException {
        blocked = false;
        for (Piece next = pieces.peek(); next != null && next.due() - now <= 0 && !blocked; next = pieces.peek()) {
            if (!next.bytes().hasRemaining()) {
                over = true;
                pieces.clear();
                if (broken) {
                    throw new IOException("the connection of the sender broke");
                }
                shutDown(receiver);
            } else if (written(next.bytes(), receiver)) {
                pieces.remove();
            }
        }
    }

    private boolean written(ByteBuffer bytes, SocketChannel receiver) {
        try {
            waiting -= receiver.write(bytes);
            blocked = bytes.hasRemaining();
            return !blocked;
        } catch (IOException _) {
            discard(); // the receiver is gone; the flow in the other direction reports that
            return false;
        }
    }

    private void shutDown(SocketChannel receiver) {
        try {
            receiver.shutdownOutput();
        } catch (IOException _) {
            discard();
        }
    }

    private void discard() {
        over = true;
        waiting = 0;
        pieces.clear();
    }
}

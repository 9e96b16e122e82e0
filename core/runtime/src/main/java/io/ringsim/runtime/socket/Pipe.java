package io.ringsim.runtime.socket;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/**
 * One direction of a simulated TCP connection. At most {@link #CAPACITY} bytes are in flight or unread. Undeliverable
 * segments are retransmitted with exponential backoff, and the connection times out after about 15 minutes.
 */
public final class Pipe {
    static final int CAPACITY = 1 << 20;
    public static final long MAX_RETRANSMISSION_TIMEOUT = 120_000_000_000L;
    private static final long MIN_RETRANSMISSION_TIMEOUT = 200_000_000L;
    private static final long CONNECTION_TIMEOUT = 924_000_000_000L; // Linux, tcp_retries2 = 15

    static final String RESET = "Connection reset by peer";

    /** The end-of-stream marker (FIN). */
    private static final byte[] END = new byte[0];

    private final Transport network;
    private final VirtualSocketChannel writer;
    private final VirtualSocketChannel reader;
    private final ArrayDeque<byte[]> unsent = new ArrayDeque<>();
    private final ArrayDeque<ByteBuffer> arrived = new ArrayDeque<>();
    private int size;
    private boolean writerWaits;
    private boolean ended;
    private boolean waiting; // for a retransmission timeout, or for a held link to be released
    private long lastArrival;
    private long blockedSince = -1;
    private long timeout;

    Pipe(Transport network, VirtualSocketChannel writer, VirtualSocketChannel reader) {
        this.network = network;
        this.writer = writer;
        this.reader = reader;
    }

    public static long nextTimeout(long timeout) {
        return timeout == 0 ? MIN_RETRANSMISSION_TIMEOUT : Math.min(MAX_RETRANSMISSION_TIMEOUT, 2 * timeout);
    }

    /** Writes as many bytes as fit, and returns their number. */
    int write(ByteBuffer bytes) {
        var taken = new byte[Math.min(bytes.remaining(), CAPACITY - size)];
        bytes.get(taken);
        if (taken.length > 0) {
            network.corruptIfDue(writer.host(), reader, taken);
            size += taken.length;
            unsent.add(taken);
            transmit();
        }
        return taken.length;
    }

    /** Signals the end of the stream to the reader. */
    void end() {
        unsent.add(END);
        transmit();
    }

    boolean hasRoom() {
        writerWaits |= size == CAPACITY;
        return size < CAPACITY;
    }

    /** Reads received bytes into the buffer. Returns their number, or -1 at the end of the stream. */
    int read(ByteBuffer buffer) {
        int read = 0;
        while (buffer.hasRemaining() && !arrived.isEmpty()) {
            var next = arrived.getFirst();
            int taken = Math.min(next.remaining(), buffer.remaining());
            buffer.put(next.slice(next.position(), taken));
            next.position(next.position() + taken);
            read += taken;
            if (!next.hasRemaining()) {
                arrived.removeFirst();
            }
        }
        size -= read;
        if (read > 0 && writerWaits) {
            writerWaits = false;
            network.send(reader.host(), writer.host(), writer::signal);
        }
        return read == 0 && ended && buffer.hasRemaining() ? -1 : read;
    }

    /** Returns whether a read would return data or the end of the stream. */
    boolean isReadable() {
        return ended || !arrived.isEmpty();
    }

    VirtualSocketChannel reader() {
        return reader;
    }

    boolean hasUnread() {
        return !arrived.isEmpty();
    }

    /** Sends the queued segments, unless the link is held or cut. */
    void transmit() {
        while (!unsent.isEmpty() && !waiting) {
            if (network.isHeld(writer.host(), reader.host())) {
                waiting = true;
                network.hold(this::resume);
            } else if (isBlocked()) {
                scheduleRetransmission();
            } else {
                blockedSince = -1;
                timeout = 0;
                var segment = unsent.remove();
                long now = network.nanos();
                lastArrival =
                        Math.max(lastArrival, now + network.transit(writer.host(), reader.host(), segment.length));
                network.schedule(
                        lastArrival - now,
                        () -> network.deliver(writer.host(), reader, segment.length, () -> arrive(segment)));
            }
        }
    }

    /** Retries the transmission after a retransmission timeout, or when a held link is released. */
    void resume() {
        waiting = false;
        transmit();
    }

    /** Returns whether either direction is cut. Without acknowledgements, TCP stops sending. */
    private boolean isBlocked() {
        return network.isCut(writer.host(), reader.host()) || network.isCut(reader.host(), writer.host());
    }

    private void scheduleRetransmission() {
        long now = network.nanos();
        blockedSince = blockedSince < 0 ? now : blockedSince;
        if (now - blockedSince > CONNECTION_TIMEOUT) {
            unsent.clear();
            writer.fail("Connection timed out");
            return;
        }
        waiting = true;
        timeout = nextTimeout(timeout);
        network.schedule(timeout, this::resume);
    }

    private void arrive(byte[] segment) {
        if (reader.isOpen()) {
            network.arrived(segment.length);
            if (segment == END) {
                ended = true;
            } else {
                arrived.add(ByteBuffer.wrap(segment));
            }
            reader.signal();
        } else if (isBlocked()) {
            unsent.addFirst(segment); // retransmitted, and reset once the host is reachable again
            transmit();
        } else if (segment != END || reader.hasCrashed()) { // a restarted host also resets a FIN
            network.send(reader.host(), writer.host(), () -> writer.fail(RESET));
        }
    }

    /** Discards the unsent segments. */
    void drop() {
        unsent.clear();
    }
}

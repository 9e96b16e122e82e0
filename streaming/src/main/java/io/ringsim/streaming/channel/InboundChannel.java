package io.ringsim.streaming.channel;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The receiving end of a data channel. Only one thread may read, but any thread may abort the channel. */
public interface InboundChannel extends Closeable {
    /** The time after which a read returns the bytes that it has, so that a slow sender still makes progress. */
    long FILL_NANOS = 1_000_000_000;

    /**
     * Reads the next bytes, blocking until at least one is available, and possibly until all requested bytes are.
     * Returns an empty buffer at the end of the stream.
     *
     * @param atMost the maximum number of bytes to read
     * @return a buffer that is valid until the next call
     */
    ByteBuffer read(int atMost) throws IOException;

    /** Closes the channel immediately and unblocks the reading thread. May be called from any thread. */
    void abort() throws IOException;

    /** Closes the channel and releases its buffer. Must be called by the reading thread. */
    @Override
    void close() throws IOException;
}

package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Builds an SSTable from the streamed bytes that follow the first frame. */
interface SSTableStreamDecoder {
    /** Consumes all remaining bytes of the buffer. */
    void consume(ByteBuffer content) throws IOException, MalformedException;

    /** Returns the preferred number of bytes for the next call. Any number is accepted. */
    int preferredReadSize();

    /** Returns the number of consumed bytes that cannot be verified until more bytes arrive. */
    long unverifiedBytes();

    /** Discards the unverified bytes. */
    void discardUnverified();

    /** Returns true if all expected bytes have been received. */
    boolean isComplete();

    /** Completes and fsyncs the SSTable, which is not yet part of any table. */
    SSTableReader finish() throws IOException;

    /** Stops all background writes to the files. */
    void abandon();
}

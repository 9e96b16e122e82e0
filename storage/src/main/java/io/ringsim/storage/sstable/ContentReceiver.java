package io.ringsim.storage.sstable;

import io.ringsim.data.TableMetadata;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds an SSTable from the byte stream of a {@link ContentSource}, and verifies the bytes as they arrive. After
 * corruption or a lost connection, the transfer can resume at the {@link #verified} offset. For use by one thread at a
 * time.
 */
public final class ContentReceiver implements Closeable {
    static final String REMEDY = "the file must be streamed again";

    /** The output files, table and partitioner of the SSTable being received. */
    record ReceiveContext(NewComponents components, TableMetadata table, Partitioner partitioner) {}

    /** Null if the bytes are discarded. */
    private final @Nullable ReceiveContext context;

    private final String name;
    private final FrameReader frame = new FrameReader();
    private Optional<SSTableStreamDecoder> content = Optional.empty();
    private long received;
    private boolean closed;

    private ContentReceiver(@Nullable ReceiveContext context, String name) {
        this.context = context;
        this.name = name;
    }

    /** Creates a receiver for a new SSTable with the given ID. */
    public static ContentReceiver create(
            Disk disk,
            String directory,
            SSTableId id,
            TableMetadata table,
            Partitioner partitioner,
            SSTableWriter.Options options) {
        var components = new NewComponents(disk, directory, id, table, options.writeBehind());
        return new ContentReceiver(
                new ReceiveContext(components, table, partitioner), components.temporaryPath(Component.DATA));
    }

    /** Creates a receiver that only counts the bytes, for a table that no longer exists. It cannot be finished. */
    public static ContentReceiver discarding() {
        return new ContentReceiver(null, "a file of an obsolete table");
    }

    /** Returns the number of bytes received. */
    public synchronized long received() {
        return received;
    }

    /** Returns the number of bytes received and verified. A transfer can resume at this offset. */
    public synchronized long verified() {
        return received - (content.isPresent() ? content.get().unverifiedBytes() : frame.pending());
    }

    /**
     * Returns the preferred size of the next append, at least 1, which avoids small and unaligned writes. Any size is
     * accepted.
     */
    public synchronized int preferredReadSize() {
        return content.isPresent() ? content.get().preferredReadSize() : Integer.MAX_VALUE;
    }

    /** Discards the unverified bytes, and returns the offset at which the transfer must resume. */
    public synchronized long rewind() {
        received = verified();
        frame.discardPartial();
        content.ifPresent(SSTableStreamDecoder::discardUnverified);
        return received;
    }

    /**
     * Consumes the next bytes of the stream.
     *
     * @throws CorruptFileException if the bytes are corrupt, or belong to another table
     */
    public synchronized void append(ByteBuffer bytes) throws IOException {
        checkOpen();
        int before = bytes.remaining();
        try {
            if (context == null) {
                bytes.position(bytes.limit());
            } else if (content.isEmpty() && frame.take(bytes)) {
                content = Optional.of(begin(context, frame.body()));
            }
            if (content.isPresent()) {
                content.get().take(bytes);
            }
        } catch (MalformedException | IllegalArgumentException cause) {
            throw corrupt(String.valueOf(cause.getMessage()), cause);
        } finally {
            received += before - bytes.remaining();
        }
    }

    private SSTableStreamDecoder begin(ReceiveContext context, ByteBuffer body) throws IOException, MalformedException {
        boolean entire = body.remaining() >= Integer.BYTES && body.getInt(0) == EntireFormat.MAGIC;
        if (entire) {
            var statistics = EntireFormat.read(body);
            statistics.check(context.table(), context.partitioner(), name);
            return new EntireSSTableReceiver(context, statistics);
        }
        var preamble = SectionFormat.readPreamble(body);
        preamble.source().check(context.table(), context.partitioner(), name);
        return new SSTableSectionReceiver(context, preamble);
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException(name + ": the receiver is closed");
        }
    }

    private CorruptFileException corrupt(String problem) {
        return new CorruptFileException(name, received, "received corrupt data: " + problem, REMEDY);
    }

    private CorruptFileException corrupt(String problem, Throwable cause) {
        var corrupt = corrupt(problem);
        corrupt.initCause(cause);
        return corrupt;
    }

    /**
     * Completes and fsyncs the SSTable.
     *
     * @throws CorruptFileException if the stream is incomplete
     */
    public synchronized SSTableReader finish() throws IOException {
        checkOpen();
        if (content.isEmpty() || !content.get().isComplete()) {
            throw corrupt("the stream ended early");
        }
        var finished = content.get().finish();
        closed = true;
        return finished;
    }

    /** Aborts the transfer and deletes its files. Does nothing after a successful {@link #finish}. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        content.ifPresent(SSTableStreamDecoder::abandon);
        if (context != null) {
            context.components().delete();
        }
    }
}

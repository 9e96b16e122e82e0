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
 * corruption or a lost connection, the transfer can resume at the {@link #verifiedBytes} offset. For use by one thread at a
 * time.
 */
public final class ContentReceiver implements Closeable {
    static final String REMEDY = "the file must be streamed again";

    /** The output files, table and partitioner of the SSTable being received. */
    record ReceiveContext(NewComponents components, TableMetadata table, Partitioner partitioner) {}

    /** The destination of the SSTable, or null if this receiver is {@linkplain #discarding discarding} the bytes. */
    private final @Nullable ReceiveContext context;

    private final String name;
    private final FrameReader frame = new FrameReader();
    /** Empty until the first frame, which determines the format, has arrived. */
    private Optional<SSTableStreamDecoder> decoder = Optional.empty();

    private long receivedBytes;
    private boolean closed;

    /** Whether a write has failed, after which the files may lack verified bytes. */
    private boolean hasWriteFailed;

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

    /** Returns the ID of the new SSTable, or empty if the bytes are discarded. */
    public Optional<SSTableId> id() {
        return Optional.ofNullable(context).map(output -> output.components().id());
    }

    /** Returns the number of bytes received. */
    public synchronized long receivedBytes() {
        return receivedBytes;
    }

    /** Returns the number of bytes received and verified. A transfer can resume at this offset. */
    public synchronized long verifiedBytes() {
        return receivedBytes - (decoder.isPresent() ? decoder.get().unverifiedBytes() : frame.pendingBytes());
    }

    /**
     * Returns the preferred size of the next append, at least 1, which avoids small and unaligned writes. Any size is
     * accepted.
     */
    public synchronized int preferredReadSize() {
        return decoder.isPresent() ? decoder.get().preferredReadSize() : Integer.MAX_VALUE;
    }

    /** Discards the unverified bytes, and returns the offset at which the transfer must resume. */
    public synchronized long rewind() {
        receivedBytes = verifiedBytes();
        frame.discardPartial();
        decoder.ifPresent(SSTableStreamDecoder::discardUnverified);
        return receivedBytes;
    }

    /**
     * Returns a receiver that continues after the verified bytes, or empty if the transfer cannot continue. This receiver is
     * then closed, so that a late write of its session cannot reach the file.
     */
    public synchronized Optional<ContentReceiver> handOver() {
        if (closed || hasWriteFailed || context == null) {
            return Optional.empty();
        }
        var successor = new ContentReceiver(context, name);
        successor.receivedBytes = rewind();
        successor.decoder = decoder;
        closed = true;
        return Optional.of(successor);
    }

    /**
     * Consumes the next bytes of the stream.
     *
     * @throws CorruptFileException if the bytes are corrupt, or belong to another table
     */
    public synchronized void append(ByteBuffer bytes) throws IOException {
        checkOpen();
        int offeredBytes = bytes.remaining();
        try {
            if (context == null) {
                bytes.position(bytes.limit());
            } else if (decoder.isEmpty() && frame.consume(bytes)) {
                decoder = Optional.of(createDecoder(context, frame.takeBody()));
            }
            if (decoder.isPresent()) {
                decoder.get().consume(bytes);
            }
        } catch (MalformedException | IllegalArgumentException cause) {
            throw corrupt(String.valueOf(cause.getMessage()), cause);
        } catch (IOException failure) {
            hasWriteFailed |= !(failure instanceof CorruptFileException);
            throw failure;
        } finally {
            receivedBytes += offeredBytes - bytes.remaining();
        }
    }

    private SSTableStreamDecoder createDecoder(ReceiveContext context, ByteBuffer body)
            throws IOException, MalformedException {
        boolean isEntireSSTable = body.remaining() >= Integer.BYTES && body.getInt(0) == EntireFormat.MAGIC;
        if (isEntireSSTable) {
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
        return new CorruptFileException(name, receivedBytes, "received corrupt data: " + problem, REMEDY);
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
        if (decoder.isEmpty() || !decoder.get().isComplete()) {
            throw corrupt("the stream ended early");
        }
        var sstable = decoder.get().finish();
        closed = true;
        return sstable;
    }

    /** Aborts the transfer and deletes its files. Does nothing after a successful {@link #finish}. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        decoder.ifPresent(SSTableStreamDecoder::abandon);
        if (context != null) {
            context.components().delete();
        }
    }
}

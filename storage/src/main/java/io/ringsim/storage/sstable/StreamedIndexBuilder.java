package io.ringsim.storage.sstable;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.BufferPipeline;
import io.ringsim.storage.disk.CorruptFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the index and the Bloom filter of a streamed SSTable from the key entries that precede each run of chunks.
 * This work runs concurrently with the thread that receives the chunks.
 */
final class StreamedIndexBuilder {
    /** A batch of entries of at least this many bytes is processed before more are accepted, to bound memory use. */
    private static final int LARGE_BATCH_BYTES = 1 << 20;

    private final Partitioner partitioner;
    private final IndexWriter index;
    private final Optional<BloomFilter> filter;
    private final long expectedPartitions;
    private final String path;
    private final BufferPipeline pipeline;

    private long partitions;
    private long position;
    private @Nullable Key first;
    private @Nullable Key last;

    StreamedIndexBuilder(ContentReceiver.ReceiveContext context, long expectedPartitions) throws IOException {
        this.partitioner = context.partitioner();
        this.expectedPartitions = expectedPartitions;
        var file = context.components().create(Component.INDEX);
        this.path = file.path();
        this.index = new IndexWriter(file, partitioner);
        double falsePositiveTarget = context.table().options().bloomFilterChance();
        this.filter = falsePositiveTarget < 1
                ? Optional.of(BloomFilter.withCapacity(expectedPartitions, falsePositiveTarget))
                : Optional.empty();
        this.pipeline = new BufferPipeline(context.components().writeBehind(), this::processEntries);
    }

    /** Queues the key entries of one run. */
    void submitEntries(ByteBuffer batch) throws IOException {
        int length = batch.remaining();
        pipeline.submit(pipeline.acquireBuffer(length).put(batch).flip());
        if (length >= LARGE_BATCH_BYTES) {
            pipeline.finish();
        }
    }

    private void processEntries(ByteBuffer batch) throws IOException {
        try {
            SectionFormat.readEntries(batch.slice(), this::add);
        } catch (MalformedException | IllegalArgumentException cause) {
            throw corrupt(String.valueOf(cause.getMessage()), cause);
        }
    }

    private void add(Bytes bytes, long size, ByteBuffer columns) throws IOException, MalformedException {
        var key = Key.of(partitioner, bytes);
        if (last != null && last.compareTo(key) >= 0) {
            throw new MalformedException("key " + key + " is out of order after " + last);
        }
        if (size < 1 || partitions == expectedPartitions) {
            throw new MalformedException("unexpected partition " + partitions + " (" + expectedPartitions
                    + " declared) with a size of " + size + " bytes");
        }
        index.add(key, position, size, columns);
        filter.ifPresent(bits -> bits.add(key));
        partitions++;
        position += size;
        first = first == null ? key : first;
        last = key;
    }

    /**
     * Blocks until all entries are processed, and completes the index.
     *
     * @param dataLength the uncompressed size of all partitions, in bytes
     */
    void finish(long dataLength) throws IOException {
        pipeline.finish();
        if (partitions != expectedPartitions || position != dataLength) {
            throw corrupt("found " + partitions + " partitions in " + position + " bytes, but expected "
                    + expectedPartitions + " in " + dataLength);
        }
        index.finish();
    }

    /** Stops all background writes to the index. */
    void abandon() {
        pipeline.abandon();
    }

    private CorruptFileException corrupt(String problem) {
        return new CorruptFileException(path, position, "received corrupt data: " + problem, ContentReceiver.REMEDY);
    }

    private CorruptFileException corrupt(String problem, Throwable cause) {
        var corrupt = corrupt(problem);
        corrupt.initCause(cause);
        return corrupt;
    }

    Key first() {
        return requireNonNull(first);
    }

    Key last() {
        return requireNonNull(last);
    }

    IndexWriter index() {
        return index;
    }

    Optional<BloomFilter> filter() {
        return filter;
    }
}

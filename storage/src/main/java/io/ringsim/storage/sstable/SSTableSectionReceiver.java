package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import io.ringsim.storage.sstable.SectionFormat.Chunk;
import io.ringsim.storage.sstable.SectionFormat.Preamble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;

/** Receives sections of an SSTable in {@link SectionFormat}. */
final class SSTableSectionReceiver implements SSTableStreamDecoder {
    private final ContentReceiver.ReceiveContext context;
    private final Preamble preamble;
    private final StreamedIndexBuilder indexBuilder;
    private final FrameReader runHeader = new FrameReader();

    /** The chunks of the current run that have not been received yet. */
    private final Queue<Chunk> pendingChunks = new ArrayDeque<>();

    private final ChunkReceiver chunks;

    private long plainLength;
    private int[] plainLengths = new int[64];
    private int[] storedLengths = new int[64];
    private int chunkCount;

    SSTableSectionReceiver(ContentReceiver.ReceiveContext context, Preamble preamble) throws IOException {
        this.context = context;
        this.preamble = preamble;
        var components = context.components();
        this.chunks = new ChunkReceiver(components.create(Component.DATA), new RunChunks());
        this.indexBuilder = new StreamedIndexBuilder(context, preamble.partitions());
        var header = ByteBuffer.allocate(DataHeader.BYTES);
        preamble.header().write(header);
        chunks.write(header.flip());
    }

    private final class RunChunks implements ChunkReceiver.Expected {
        @Override
        public int nextStoredLength() {
            var chunk = pendingChunks.peek();
            return chunk == null ? 0 : chunk.stored();
        }

        @Override
        public void advance() {
            var chunk = pendingChunks.remove();
            if (chunkCount == plainLengths.length) {
                plainLengths = Arrays.copyOf(plainLengths, 2 * chunkCount);
                storedLengths = Arrays.copyOf(storedLengths, 2 * chunkCount);
            }
            plainLengths[chunkCount] = chunk.plain();
            storedLengths[chunkCount] = chunk.stored();
            chunkCount++;
            plainLength += chunk.plain();
        }
    }

    @Override
    public void consume(ByteBuffer content) throws IOException, MalformedException {
        while (content.hasRemaining()) {
            if (!pendingChunks.isEmpty()) {
                chunks.consume(content);
            } else if (runHeader.consume(content)) {
                var body = runHeader.takeBody();
                pendingChunks.addAll(
                        SectionFormat.readChunks(body, preamble.header().chunkLength()));
                indexBuilder.submitEntries(body);
            }
        }
    }

    @Override
    public int preferredReadSize() {
        return chunks.preferredReadSize();
    }

    @Override
    public long unverifiedBytes() {
        return (long) runHeader.pendingBytes() + chunks.pendingBytes();
    }

    @Override
    public void discardUnverified() {
        runHeader.discardPartial();
        chunks.discardPartial();
    }

    @Override
    public boolean isComplete() {
        return pendingChunks.isEmpty() && unverifiedBytes() == 0 && plainLength == preamble.dataLength();
    }

    @Override
    public SSTableReader finish() throws IOException {
        indexBuilder.finish(plainLength);
        return context.components()
                .complete(new NewComponents.Content(
                        indexBuilder.first(),
                        indexBuilder.last(),
                        statistics(),
                        chunks.digest(),
                        indexBuilder.index(),
                        indexBuilder.filter(),
                        Optional.of(ChunkTable.write(plainLength, plainLengths, storedLengths, chunkCount))));
    }

    @Override
    public void abandon() {
        indexBuilder.abandon();
    }

    /**
     * Derives the statistics from those of the source SSTable. For a partial copy, counts are scaled estimates, and
     * minima and maxima are bounds.
     */
    private SSTableStats statistics() {
        var source = preamble.source().content();
        long partitions = preamble.partitions();
        boolean isWholeSSTable = partitions == source.partitions() && plainLength == source.dataLength();
        double share = (double) plainLength / source.dataLength();
        return new SSTableStatsBuilder()
                .from(source)
                .partitions(partitions)
                .rows(isWholeSSTable ? source.rows() : Math.round(source.rows() * share))
                .cells(isWholeSSTable ? source.cells() : Math.round(source.cells() * share))
                .tombstones(isWholeSSTable ? source.tombstones() : Math.round(source.tombstones() * share))
                .estimated(!isWholeSSTable || source.estimated())
                .dataLength(plainLength)
                .dataFileSize(chunks.verifiedBytes())
                .origin(SSTableOrigin.NONE)
                .build();
    }
}

package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.storage.sstable.SectionFormat.Chunk;
import io.ringsim.storage.sstable.SectionFormat.Entries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The byte stream of sections of an SSTable, in {@link SectionFormat}. */
final class SectionSource implements ContentSource {
    private final OpenFiles files;
    private final ByteBuffer preamble;
    private final List<Run> runs;
    private final long length;
    /** The stream offset of the run whose header was serialized last, or -1. Consecutive transfers often share it. */
    private long cachedHeaderOffset = -1;

    private ByteBuffer cachedHeader = ByteBuffer.allocate(0);

    /** A boundary chunk that was trimmed to its section and recompressed. */
    private record TrimmedChunk(Chunk chunk, ByteBuffer stored) {}

    /**
     * Consecutive chunks of one section, which share a run header.
     *
     * @param offset the offset of the run in the stream
     * @param from the start of the run in the uncompressed data
     * @param to the end of the run in the uncompressed data
     * @param firstChunk the index of the first chunk in the data file
     * @param chunks the lengths of all chunks as they are sent
     * @param trimmedChunks for each chunk, its trimmed form, or null if it is sent as stored; only the first and
     *     the last chunk can be trimmed
     * @param entries the index entries of the partitions that start in this run
     * @param headerLength the size of the run header's frame, in bytes
     */
    private record Run(
            long offset,
            long from,
            long to,
            int firstChunk,
            List<Chunk> chunks,
            List<@Nullable TrimmedChunk> trimmedChunks,
            Entries entries,
            int headerLength) {
        long length() {
            long bytes = headerLength;
            for (var chunk : chunks) {
                bytes += chunk.stored() + (long) ChunkTable.CHECK_BYTES;
            }
            return bytes;
        }
    }

    private SectionSource(OpenFiles files, ByteBuffer preamble, List<Run> runs, long length) {
        this.files = files;
        this.preamble = preamble;
        this.runs = runs;
        this.length = length;
    }

    static SectionSource of(OpenFiles files, List<SSTableSection> sections) throws IOException {
        long partitions =
                sections.stream().mapToLong(SSTableSection::partitions).sum();
        long dataLength = sections.stream().mapToLong(SSTableSection::bytes).sum();
        var data = files.data();
        var header = new DataHeader(data.compression(), data.table().chunkLength());
        var preamble =
                SectionFormat.write(new SectionFormat.Preamble(header, partitions, dataLength, files.statistics()));
        var planner = new RunPlanner(files, header, preamble.remaining());
        for (var section : sections) {
            planner.add(section);
        }
        return new SectionSource(files, preamble, planner.runs, planner.end);
    }

    /** Splits sections into runs, and computes their offsets in the stream. */
    private static final class RunPlanner {
        private final OpenFiles files;
        private final ChunkTable table;
        private final Compressor compressor;
        private final ReadBuffers buffers = new ReadBuffers();
        private final List<Run> runs = new ArrayList<>();
        private long end;

        private RunPlanner(OpenFiles files, DataHeader header, long end) throws IOException {
            this.files = files;
            this.table = files.data().table();
            this.compressor = Compressor.of(header.compression(), /* portable= */ true);
            this.end = end;
        }

        private void add(SSTableSection section) throws IOException {
            var cursor = IndexEntryCursor.from(files.index(), section.from());
            int last = table.chunkAt(section.to() - 1);
            for (int first = table.chunkAt(section.from()); first <= last; first += SectionFormat.RUN_CHUNKS) {
                int lastOfRun = Math.min(last, first + SectionFormat.RUN_CHUNKS - 1);
                long from = Math.max(section.from(), table.start(first));
                long to = Math.min(section.to(), table.start(lastOfRun) + table.plainLength(lastOfRun));
                var chunks = new ArrayList<Chunk>();
                var trimmedChunks = new ArrayList<@Nullable TrimmedChunk>();
                for (int chunk = first; chunk <= lastOfRun; chunk++) {
                    var trimmed = trim(chunk, from, to);
                    chunks.add(
                            trimmed == null
                                    ? new Chunk(table.plainLength(chunk), table.storedLength(chunk))
                                    : trimmed.chunk());
                    trimmedChunks.add(trimmed);
                }
                var counter = new EntryCounter();
                cursor.advanceTo(to, counter);
                var entries = counter.entries();
                var run = new Run(
                        end,
                        from,
                        to,
                        first,
                        chunks,
                        trimmedChunks,
                        entries,
                        SectionFormat.runHeaderSize(chunks, entries));
                runs.add(run);
                end += run.length();
            }
        }

        /** Returns the chunk trimmed to the section, or null if the whole chunk lies in the section. */
        private @Nullable TrimmedChunk trim(int chunk, long from, long to) throws IOException {
            long start = table.start(chunk);
            int keptFrom = (int) Math.max(0, from - start);
            int keptTo = (int) Math.min(table.plainLength(chunk), to - start);
            int plain = keptTo - keptFrom;
            if (plain == table.plainLength(chunk)) {
                return null;
            }
            var content = new byte[plain];
            files.data().readChunk(chunk, buffers).clear().position(keptFrom).get(content);
            var stored = new byte[Math.max(plain, compressor.maxCompressedLength(plain)) + ChunkTable.CHECK_BYTES];
            int storedLength = compressor.compress(content, 0, plain, stored, 0);
            if (storedLength >= plain) {
                System.arraycopy(content, 0, stored, 0, plain);
                storedLength = plain;
            }

            var bytes = ByteBuffer.allocate(storedLength + ChunkTable.CHECK_BYTES)
                    .put(stored, 0, storedLength)
                    .putInt(SmallFile.crc(stored, storedLength));
            return new TrimmedChunk(new Chunk(plain, storedLength), bytes.flip());
        }
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void transfer(long offset, long count, ContentSink to) throws IOException {
        int first = runAt(offset);
        boolean includesPreamble = first == 0;
        long startOffset = includesPreamble ? 0 : runs.get(first).offset();
        var filter = new ByteRangeFilter(offset - startOffset, count, length - startOffset, to);
        if (includesPreamble) {
            filter.forward(preamble);
        }
        for (int i = first; i < runs.size() && !filter.isComplete(); i++) {
            forwardRun(runs.get(i), filter);
        }
    }

    /** Returns the index of the run that contains the stream offset, or 0 for an offset in the preamble. */
    private int runAt(long offset) {
        int low = 0;
        int high = runs.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (runs.get(middle).offset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    private void forwardRun(Run run, ByteRangeFilter filter) throws IOException {
        if (!filter.trySkip(run.headerLength())) {
            filter.forward(runHeader(run));
        }
        var table = files.data().table();
        int chunks = run.chunks().size();
        for (int i = 0; i < chunks; ) {
            var trimmed = run.trimmedChunks().get(i);
            int next = i + 1;
            if (trimmed != null) {
                filter.forward(trimmed.stored());
            } else {
                // Consecutive untrimmed chunks are one region of the file.
                while (next < chunks && run.trimmedChunks().get(next) == null) {
                    next++;
                }
                long from = table.offset(run.firstChunk() + i);
                long to = table.offset(run.firstChunk() + next);
                filter.forward(files.data().file(), from, to - from);
            }
            i = next;
        }
    }

    private synchronized ByteBuffer runHeader(Run run) throws IOException {
        if (cachedHeaderOffset != run.offset()) {
            var cursor = IndexEntryCursor.from(files.index(), run.from());
            cachedHeader = SectionFormat.writeRunHeader(
                    run.chunks(), run.entries(), to -> cursor.advanceTo(run.to(), new EntrySerializer(to, cursor)));
            cachedHeaderOffset = run.offset();
        }
        return cachedHeader;
    }

    /** Counts index entries and their serialized size. */
    private static final class EntryCounter implements IndexEntryCursor.EntryVisitor {
        private int count;
        private long bytes;

        @Override
        public void visitEntry(Bytes key, long size, ByteBuffer columns) {
            count++;
            bytes += SectionFormat.entrySize(key, size, columns);
        }

        @Override
        public void visitBlock(int block, int entries, int blockBytes) {
            count += entries;
            bytes += blockBytes;
        }

        Entries entries() {
            return new Entries(count, bytes);
        }
    }

    /** Writes index entries into a run header. */
    private record EntrySerializer(ByteBuffer to, IndexEntryCursor cursor) implements IndexEntryCursor.EntryVisitor {
        @Override
        public void visitEntry(Bytes key, long size, ByteBuffer columns) {
            SectionFormat.putEntry(to, key, size, columns);
        }

        @Override
        public void visitBlock(int block, int entries, int bytes) throws IOException {
            to.put(cursor.readEntries(block));
        }
    }
}

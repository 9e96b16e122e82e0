package io.ringsim.storage.sstable;

import io.ringsim.network.wire.MalformedException;
import io.ringsim.storage.disk.TrickleFsyncFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Receives an SSTable in {@link EntireFormat}. Writes each component unchanged, and verifies it against the size and
 * checksum in the statistics.
 */
final class EntireSSTableReceiver implements SSTableStreamDecoder {
    private final ContentReceiver.ReceiveContext context;
    private final Statistics statistics;
    private final Queue<Component> pendingComponents = new ArrayDeque<>();
    private @Nullable IncomingComponent current;

    EntireSSTableReceiver(ContentReceiver.ReceiveContext context, Statistics statistics)
            throws IOException, MalformedException {
        this.context = context;
        this.statistics = statistics;
        for (var component : EntireFormat.ORDER) {
            if (statistics.part(component).isPresent()) {
                pendingComponents.add(component);
            }
        }
        startNextComponent();
    }

    /** The component that is being received. */
    private abstract static class IncomingComponent {
        final TrickleFsyncFile file;
        final Statistics.Part part;

        private IncomingComponent(TrickleFsyncFile file, Statistics.Part part) {
            this.file = file;
            this.part = part;
        }

        abstract void take(ByteBuffer content) throws IOException, MalformedException;

        abstract boolean isFullyReceived();

        int preferredReadSize() {
            return Integer.MAX_VALUE;
        }

        abstract long unverifiedBytes();

        abstract void discardUnverified();
    }

    private void startNextComponent() throws IOException, MalformedException {
        var component = pendingComponents.poll();
        if (component == null) {
            current = null;
            return;
        }
        var part = statistics.part(component).orElseThrow();
        var file = context.components().create(component);
        current = component == Component.DATA
                ? new IncomingData(file, part)
                : new IncomingMetadata(component, file, part);
    }

    @Override
    public void consume(ByteBuffer content) throws IOException, MalformedException {
        while (content.hasRemaining()) {
            var component = current;
            if (component == null) {
                throw new MalformedException(
                        "found " + content.remaining() + " unexpected bytes after the last component");
            }
            component.take(content);
            if (component.isFullyReceived()) {
                startNextComponent();
            }
        }
    }

    @Override
    public int preferredReadSize() {
        return current == null ? Integer.MAX_VALUE : current.preferredReadSize();
    }

    @Override
    public long unverifiedBytes() {
        return current == null ? 0 : current.unverifiedBytes();
    }

    @Override
    public void discardUnverified() {
        if (current != null) {
            current.discardUnverified();
        }
    }

    @Override
    public boolean isComplete() {
        return current == null;
    }

    @Override
    public SSTableReader finish() throws IOException {
        return context.components().complete(EntireFormat.withoutOrigin(statistics));
    }

    @Override
    public void abandon() {
        // Nothing to stop: only the calling thread writes these files.
    }

    /** A component other than the data file. Its checksum can be verified only when it is complete. */
    private static final class IncomingMetadata extends IncomingComponent {
        private final CRC32C checksum = new CRC32C();
        private final ByteBuffer trailingChecksum = ByteBuffer.allocate(Integer.BYTES);
        private final Component component;
        private final long checkedBytes;
        private long written;

        IncomingMetadata(Component component, TrickleFsyncFile file, Statistics.Part part) throws MalformedException {
            super(file, part);
            this.component = component;
            // Every component except the index ends with a checksum of the preceding bytes.
            this.checkedBytes = component == Component.INDEX ? part.size() : part.size() - Integer.BYTES;
            if (checkedBytes < 1) {
                throw new MalformedException("invalid size of " + component.suffix() + ": " + part.size() + " bytes");
            }
        }

        @Override
        void take(ByteBuffer content) throws IOException, MalformedException {
            int partLength = (int) Math.min(part.size() - written, content.remaining());
            var piece = content.slice(content.position(), partLength);
            int checksummedLength = (int) Math.max(0, Math.min(checkedBytes - written, partLength));
            checksum.update(piece.slice(0, checksummedLength));
            trailingChecksum.put(piece.slice(checksummedLength, partLength - checksummedLength));
            file.write(piece, written);
            content.position(content.position() + partLength);
            written += partLength;
            if (isFullyReceived() && !checksumMatches()) {
                throw new MalformedException("the checksum of " + component.suffix() + " does not match");
            }
        }

        private boolean checksumMatches() {
            return (int) checksum.getValue() == part.checksum()
                    && (component == Component.INDEX || trailingChecksum.getInt(0) == part.checksum());
        }

        @Override
        boolean isFullyReceived() {
            return written == part.size();
        }

        @Override
        long unverifiedBytes() {
            return written;
        }

        @Override
        void discardUnverified() {
            written = 0;
            checksum.reset();
            trailingChecksum.clear();
        }
    }

    /** The data file, which is verified chunk by chunk. Its header and the compression info give the chunk lengths. */
    private final class IncomingData extends IncomingComponent implements ChunkReceiver.Expected {
        private final ByteBuffer header = ByteBuffer.allocate(DataHeader.BYTES);
        private final ChunkReceiver chunks;
        private @Nullable ChunkTable table;
        private int chunkIndex;

        IncomingData(TrickleFsyncFile file, Statistics.Part part) {
            super(file, part);
            this.chunks = new ChunkReceiver(file, this);
        }

        @Override
        void take(ByteBuffer content) throws IOException, MalformedException {
            if (table == null) {
                takeHeader(content);
            }
            if (table != null) {
                chunks.consume(content);
            }
            if (isFullyReceived() && (int) chunks.digest() != part.checksum()) {
                throw new IOException(
                        file.path() + ": all chunks are valid, but the digest differs from the one that the sender"
                                + " declared; verify the sender's SSTable");
            }
        }

        private void takeHeader(ByteBuffer content) throws IOException, MalformedException {
            int partLength = Math.min(header.remaining(), content.remaining());
            header.put(content.slice(content.position(), partLength));
            content.position(content.position() + partLength);
            if (!header.hasRemaining()) {
                var dataHeader = DataHeader.read(header.flip(), file.path());
                table = context.components().readChunkTable(dataHeader, statistics);
                if (table.fileSize() != part.size()
                        || table.dataLength() != statistics.content().dataLength()) {
                    throw new MalformedException("the chunk lengths do not match the data size in the statistics");
                }
                chunks.write(header.rewind());
            }
        }

        @Override
        public int nextStoredLength() {
            return table == null || chunkIndex == table.chunks() ? 0 : table.storedLength(chunkIndex);
        }

        @Override
        public void advance() {
            chunkIndex++;
        }

        @Override
        int preferredReadSize() {
            return chunks.preferredReadSize();
        }

        @Override
        boolean isFullyReceived() {
            return table != null && chunkIndex == table.chunks();
        }

        @Override
        long unverifiedBytes() {
            return table == null ? header.position() : chunks.pendingBytes();
        }

        @Override
        void discardUnverified() {
            if (table == null) {
                header.clear();
            }
            chunks.discardPartial();
        }
    }
}

package io.ringsim.storage;

import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.util.List;

/**
 * Copies ranges of a snapshot into the live tables of the same store. Streaming cannot do this, because a node has no
 * stream session with itself. The bytes still pass through {@link OutgoingFiles} and {@link IncomingFiles}. Each chunk is
 * a separate task, so that a stopping store does not wait long.
 */
record SnapshotImport(Snapshots.Import request, Io io, OutgoingFiles outgoing, IncomingFiles incoming) {
    private static final int CHUNK_BYTES = 1 << 20;

    /** Each file is committed before the next one starts, so all files have the same sequence number. */
    private static final int SEQUENCE = 0;

    void start(SnapshotHandlers snapshots) {
        Io.Task<List<StreamableFile>> select =
                () -> outgoing.add(request.plan(), snapshots.select(request.snapshot(), request.ranges()));
        io.run(
                Io.TaskQueue.READ,
                select,
                Io.Outcome.of(files -> copy(files, /* index= */ 0, /* offset= */ 0), this::fail));
    }

    /** Copies the files from the given index and offset on, with one task for each chunk and each commit. */
    private void copy(List<StreamableFile> files, int index, long offset) {
        if (index == files.size()) {
            releaseAndReply(new Maintenance.Done(
                    files.stream().mapToLong(StreamableFile::bytes).sum()));
            return;
        }
        var file = files.get(index);
        var id = new ReceiveId(session(), file.table());
        if (offset < file.bytes()) {
            io.run(
                    Io.TaskQueue.READ,
                    () -> copyChunk(file, id, offset),
                    Io.Outcome.<Long>of(next -> copy(files, index, next), this::fail));
        } else {
            io.run(
                    Io.TaskQueue.FLUSH,
                    () -> incoming.commit(id, /* incomplete= */ List.of(), _ -> {}),
                    Io.Outcome.of(count -> copy(files, index + 1, /* offset= */ 0), this::fail));
        }
    }

    /** Copies one chunk, and seals the file after its last chunk. Returns the offset of the next chunk. */
    private long copyChunk(StreamableFile file, ReceiveId id, long offset) throws IOException {
        int length = (int) Math.min(CHUNK_BYTES, file.bytes() - offset);
        incoming.begin(id);
        var chunk =
                outgoing.source(request.plan(), file.table(), file.sstable()).read(offset, length);
        incoming.write(id, SEQUENCE, offset, chunk);
        if (offset + length == file.bytes()) {
            incoming.seal(id, SEQUENCE, file, () -> false);
        }
        return offset + length;
    }

    private ReceiveId.Session session() {
        return new ReceiveId.Session(request.plan(), request.self(), /* index= */ 0);
    }

    private void fail(IOException reason) {
        releaseAndReply(new Maintenance.Failed(DiskOutcomes.messageOf(reason)));
    }

    private void releaseAndReply(Maintenance.Result result) {
        Io.Task<Boolean> release = () -> {
            outgoing.releaseAll(request.plan());
            incoming.abort(session(), /* unfinished= */ List.of());
            return true;
        };
        // The next startup deletes the files that cannot be deleted now.
        io.run(
                Io.TaskQueue.READ,
                release,
                Io.Outcome.of(
                        any -> request.replyTo().tell(result),
                        reason -> request.replyTo().tell(result)));
    }
}

package io.ringsim.storage;

import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.util.List;

/**
 * Copies ranges of a snapshot into the live tables of the same store, because a node has no stream session with itself.
 * The bytes pass through the outgoing and incoming files like those of a session, in tasks short enough for a quick stop.
 */
record SnapshotImport(Snapshots.Import load, Io io, OutgoingFiles outgoing, IncomingFiles incoming) {
    private static final int CHUNK_BYTES = 1 << 20;

    void start(SnapshotHandlers snapshots) {
        Io.Task<List<StreamableFile>> select =
                () -> outgoing.add(load.plan(), snapshots.select(load.snapshot(), load.ranges()));
        io.run(Io.TaskQueue.READ, select, Io.Outcome.of(files -> copy(files, 0, 0), this::fail));
    }

    private void copy(List<StreamableFile> files, int index, long offset) {
        if (index == files.size()) {
            end(new Maintenance.Done(
                    files.stream().mapToLong(StreamableFile::bytes).sum()));
            return;
        }
        var file = files.get(index);
        var id = new ReceiveId(load.plan(), load.self(), 0, file.table());
        if (offset < file.bytes()) {
            io.run(
                    Io.TaskQueue.READ,
                    () -> copyChunk(file, id, offset),
                    Io.Outcome.<Long>of(next -> copy(files, index, next), this::fail));
        } else {
            io.run(
                    Io.TaskQueue.FLUSH,
                    () -> incoming.commit(id),
                    Io.Outcome.of(count -> copy(files, index + 1, 0), this::fail));
        }
    }

    /** Returns the offset of the next chunk. */
    private long copyChunk(StreamableFile file, ReceiveId id, long offset) throws IOException {
        int length = (int) Math.min(CHUNK_BYTES, file.bytes() - offset);
        incoming.begin(id);
        incoming.write(
                id,
                0,
                offset,
                outgoing.source(load.plan(), file.table(), file.sstable()).read(offset, length));
        if (offset + length == file.bytes()) {
            incoming.seal(id, 0, file.sections());
        }
        return offset + length;
    }

    private void fail(IOException reason) {
        end(new Maintenance.Failed(DiskOutcomes.messageOf(reason)));
    }

    private void end(Maintenance.Result result) {
        Io.Task<Boolean> release = () -> {
            outgoing.releaseAll(load.plan());
            incoming.abort(load.plan(), load.self(), 0);
            return true;
        };
        // The next startup deletes the files that cannot be deleted now.
        io.run(
                Io.TaskQueue.READ,
                release,
                Io.Outcome.of(
                        done -> load.replyTo().tell(result),
                        reason -> load.replyTo().tell(result)));
    }
}

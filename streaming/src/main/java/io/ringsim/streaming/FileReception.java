package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamSession.FileArrived;
import io.ringsim.streaming.StreamSession.FileCorrupt;
import io.ringsim.streaming.StreamSession.FileProgressed;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The state of the file that a session is receiving, for both transports. Reports the file's progress, and then its
 * arrival or corruption. The rest of a corrupt file is consumed but not written, because the sender does not stop in
 * the middle of a file. Not thread-safe.
 */
final class FileReception {
    private final NodeId peer;
    private final ProgressMeter progress;
    private final Consumer<StreamSession.Local> session;
    private Optional<String> corruptionReason = Optional.empty();

    /** The tables and sequence numbers of the corrupt files whose valid part is still in the store. */
    private final Set<Map.Entry<TableId, Integer>> keptFiles = new HashSet<>();

    FileReception(NodeId peer, StreamLimits limits, Consumer<StreamSession.Local> session) {
        this.peer = peer;
        this.progress = new ProgressMeter(limits);
        this.session = session;
    }

    /** Returns the report of a corrupt file, with advice in case the SSTable is corrupt on the sender. */
    static FileCorrupt newCorruptionReport(
            NodeId sender, TableId table, int sequence, String sstable, String reason, long validBytes) {
        var description = reason + "; if this persists, restore SSTable " + sstable + " on " + sender
                + " from a snapshot, or " + CorruptFileException.REBUILD_TABLE;
        return new FileCorrupt(table, sequence, description, validBytes);
    }

    /**
     * Records that a file starts. Returns true if it starts over although a part was kept, which the caller must discard
     * first. The session cannot do that, because its message to the store could arrive after the new content.
     */
    boolean recordStart(File file) {
        return keptFiles.remove(Map.entry(file.table(), file.sequence())) && file.offset() == 0;
    }

    /** Returns true if no corruption of the current file has been detected, so that its content is still written. */
    boolean isIntact() {
        return corruptionReason.isEmpty();
    }

    /** Marks the current file as corrupt. Only the first reason is kept. */
    void markCorrupt(String reason) {
        corruptionReason = corruptionReason.or(() -> Optional.of(reason));
    }

    /**
     * Records that the file has been consumed up to an offset.
     *
     * @return true if a corrupt file has ended; the caller must discard the corrupt part and call {@link #reportDiscarded}
     */
    boolean recordConsumed(File file, long end, boolean isPaced) {
        long bytes = file.header().bytes();
        if (progress.tryClaimReport(end, bytes, isPaced)) {
            session.accept(new FileProgressed(Direction.RECEIVED, file.table(), file.sequence(), end));
        }
        if (end == bytes && isIntact()) {
            session.accept(new FileArrived(file.table(), file.sequence(), file.header()));
        }
        return end == bytes && !isIntact();
    }

    /** Reports the corrupt file, of which the given number of leading bytes were kept. */
    void reportDiscarded(File file, long validBytes) {
        if (validBytes > 0) {
            keptFiles.add(Map.entry(file.table(), file.sequence()));
        }
        session.accept(newCorruptionReport(
                peer,
                file.table(),
                file.sequence(),
                file.header().sstable(),
                corruptionReason.orElseThrow(),
                validBytes));
        corruptionReason = Optional.empty();
    }
}

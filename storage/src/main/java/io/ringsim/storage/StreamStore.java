package io.ringsim.storage;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.NoSpaceLeftException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The messages that streaming sends to a node's store, in addition to those of {@link LocalStore}.
 *
 * <p>A sender {@link Select}s files, which takes references to their SSTables, reads the files, and {@link Release}s
 * them. A receiver sends {@link Begin} for a table, then writes and {@link Seal}s each file. It ends with
 * {@link Commit}, which makes all files live atomically, or with {@link Abort}, which deletes them.
 *
 * <p>If a session starts with {@link ListKept}, its Abort keeps the files instead, and the next session can reuse them.
 */
public interface StreamStore {
    /** A streaming command for a store. */
    sealed interface Command extends LocalStore.Extension
            permits Select, Release, ReleaseAll, Read, Open, Expect, ListKept, Retain, Incoming, Abort, Forget {}

    /** A command for the files that one session receives for one table. */
    sealed interface Incoming extends Command {
        ReceiveId id();
    }

    /**
     * Flushes the keyspaces and selects the files that contain the ranges. The store holds references to their SSTables
     * until they are released.
     *
     * @param selection a unique name, chosen by the sender, that identifies the selection in reads and releases
     * @param snapshot the snapshot to select from, instead of the live tables
     * @param repairPeer the other replica, if the files are for a repair
     * @param tables the {@linkplain TableId#withoutIncarnation names} of the only live tables to select; empty for all
     * @param keepsLevels whether the SSTables of LCS may keep their levels on the receiver
     */
    record Select(
            String selection,
            List<KeyspaceRanges> requests,
            Optional<Snapshots.Stored> snapshot,
            Optional<NodeId> repairPeer,
            List<TableId> tables,
            boolean keepsLevels,
            ActorRef<? super SelectOutcome> replyTo)
            implements Command {
        public Select {
            requests = List.copyOf(requests);
        }

        public boolean includes(TableId table) {
            return tables.isEmpty() || tables.contains(table.withoutIncarnation());
        }

        /**
         * Returns whether the Paxos state of the ranges is selected too. A repair does not change the replicas that
         * form the Paxos quorums, so it asks for the state only to fill incomplete ranges.
         */
        public boolean hasPaxosState() {
            return repairPeer.isEmpty() || tables.contains(LocalStore.PAXOS.id());
        }

        /** Returns the failure to reply with if the node is not a replica yet, and so has no data to stream. */
        public Optional<IoFailed> refusalBy(NodeRecord node) {
            return requests.isEmpty()
                    ? Optional.empty()
                    : node.readRejectionReason().map(reason -> new IoFailed(FailureCause.NOT_A_REPLICA, reason));
        }
    }

    /** The reply to {@link Select}. */
    sealed interface SelectOutcome permits Selected, IoFailed {}

    /**
     * The selected files, grouped by table.
     *
     * @param incomplete the requested ranges in which a table lacks data. The files have what is readable there, so a
     *     receiver must record the ranges with its {@link Commit}. Empty for a repair and for a snapshot
     */
    record Selected(List<StreamableFile> files, SortedMap<TableId, List<TokenRange>> incomplete)
            implements SelectOutcome {
        public Selected(List<StreamableFile> files) {
            this(files, Collections.emptySortedMap());
        }

        public Selected {
            files = List.copyOf(files);
        }
    }

    /** Releases the reference to one SSTable of a selection. Idempotent. */
    record Release(String selection, TableId table, String sstable) implements Command {}

    /**
     * Releases all remaining references of a selection.
     *
     * @param isSuspect whether a file has kept arriving corrupt. A store that salvages then verifies the SSTables that
     *     were being sent, because an entire SSTable is sent without being decoded
     */
    record ReleaseAll(String selection, boolean isSuspect) implements Command {
        public ReleaseAll(String selection) {
            this(selection, /* isSuspect= */ false);
        }
    }

    /**
     * Reads a chunk of an outgoing file, in its wire format.
     *
     * @param isPaced whether the simulation has already accounted for the time to read the chunk, so that the store
     *     replies without a delay. Only a store that models sizes supports this.
     */
    record Read(
            String selection,
            TableId table,
            String sstable,
            long offset,
            long length,
            boolean isPaced,
            ActorRef<? super ReadOutcome> replyTo)
            implements Command {}

    /** The reply to {@link Read}. */
    sealed interface ReadOutcome permits ChunkRead, IoFailed {}

    /**
     * The reply with a chunk of an outgoing file.
     *
     * @param corrupt whether the disk returned other bytes than were written, which only a checksum can detect
     * @param content the bytes; empty if the store models only sizes
     */
    record ChunkRead(boolean corrupt, Bytes content) implements ReadOutcome {}

    /** The reply when a disk operation failed. Retrying does not help. */
    record IoFailed(FailureCause cause, String reason)
            implements SelectOutcome,
                    ReadOutcome,
                    OpenOutcome,
                    WriteOutcome,
                    ReceiveOutcome,
                    RewindOutcome,
                    SealOutcome,
                    CommitOutcome {
        public IoFailed(String reason) {
            this(FailureCause.OTHER, reason);
        }

        /** Returns the failure to read or write a file of this node. */
        public static IoFailed of(IOException failure) {
            return new IoFailed(causeOf(failure), DiskOutcomes.messageOf(failure));
        }

        private static FailureCause causeOf(Throwable failure) {
            return switch (failure) {
                case CorruptFileException _ -> FailureCause.CORRUPT_FILE;
                case NoSpaceLeftException _ -> FailureCause.NO_SPACE;
                case FileSystemException _ when !(failure instanceof NoSuchFileException) -> FailureCause.DISK_ERROR;
                default -> failure.getCause() == null ? FailureCause.OTHER : causeOf(failure.getCause());
            };
        }

        /** Returns the failure to make received files live, which verifies them. */
        static IoFailed ofCommit(IOException failure) {
            return failure instanceof CorruptFileException
                    ? new IoFailed(FailureCause.CORRUPT_TRANSFER, DiskOutcomes.messageOf(failure))
                    : of(failure);
        }
    }

    /**
     * Requests direct access to the selected files, for a caller that transfers the bytes itself. A store that models
     * only sizes has no content to open.
     */
    record Open(String selection, ActorRef<? super OpenOutcome> replyTo) implements Command {}

    /** The reply to {@link Open}. */
    sealed interface OpenOutcome permits Opened, IoFailed {}

    /** The reply to {@link Open}. The content is readable until the selection is released. */
    record Opened(OutgoingContent content) implements OpenOutcome {}

    /**
     * Prepares the store to receive the files of one table in one stream session.
     *
     * @param bytes the announced bytes on the wire
     * @param stored the estimated bytes on this node's disk, without those that it has kept
     * @param onRejected is called, on any thread, if the store rejects the stream because it does not fit
     * @param reused the kept files that the stream starts with, which get the first sequence numbers. The caller seals a
     *     whole one, and appends to the others
     */
    record Begin(
            ReceiveId id, long bytes, long stored, Optional<Consumer<IoFailed>> onRejected, List<FileIdentity> reused)
            implements Incoming {
        /** The part of the free space that incoming streams may use. The rest is left to writes. */
        public static final double USABLE_SPACE = 0.95;

        /** Creates a command for a stream that is never rejected at its start. */
        public Begin(ReceiveId id, long bytes) {
            this(id, bytes, bytes, Optional.empty(), List.of());
        }

        /** Returns the free space that the stream needs beside the undelivered bytes of the others. */
        public long neededBytes(long others) {
            return (long) Math.ceil((stored + others) / USABLE_SPACE);
        }

        /**
         * Rejects the stream if it does not fit beside the others, and returns whether it did.
         *
         * @param others the bytes that the accepted streams have yet to deliver
         */
        public boolean rejectIfTooLarge(long others, long freeBytes) {
            long lacking = neededBytes(others) - freeBytes;
            if (onRejected.isEmpty() || stored == 0 || lacking <= 0) {
                return false;
            }
            Probe.STREAM_DOES_NOT_FIT.reach();
            var reason = "Not enough disk space for " + Amounts.bytes(stored) + " of " + id.table()
                    + (others > 0 ? " beside " + Amounts.bytes(others) + " of other streams" : "") + ", with "
                    + Amounts.bytes(freeBytes) + " free; free at least " + Amounts.bytes(lacking)
                    + " more, or add a disk";
            onRejected.get().accept(new IoFailed(FailureCause.NO_SPACE, reason));
            return true;
        }
    }

    /**
     * Appends a chunk to an incoming file.
     *
     * @param sequence the number that identifies the file within its stream
     * @param content the bytes; empty if the store models only sizes
     * @param isEntire whether the file is an entire SSTable, which is stored as it arrives; sections are rewritten
     * @param isPaced whether the simulation has already accounted for the time to write the chunk, so that the store
     *     replies without a delay. Only a store that models sizes supports this.
     */
    record Write(
            ReceiveId id,
            int sequence,
            long offset,
            long length,
            Bytes content,
            boolean isEntire,
            boolean isPaced,
            ActorRef<? super WriteOutcome> replyTo)
            implements Incoming {}

    /** The reply to {@link Write}. */
    sealed interface WriteOutcome permits ChunkWritten, Corrupt, IoFailed {}

    /** The reply when a chunk has been written, but not yet fsynced. */
    record ChunkWritten() implements WriteOutcome {}

    /**
     * The reply when an incoming file fails verification and must be received again. In reply to {@link Seal}, the file
     * has already been discarded.
     */
    record Corrupt(int sequence, String reason) implements WriteOutcome, SealOutcome {}

    /** Requests direct access to the incoming files of a table, for a caller that appends the bytes itself. */
    record Receive(ReceiveId id, ActorRef<? super ReceiveOutcome> replyTo) implements Incoming {}

    /** The reply to {@link Receive}. */
    sealed interface ReceiveOutcome permits Receiving, IoFailed {}

    /** The reply to {@link Receive}. The content accepts data until the session is aborted. */
    record Receiving(IncomingContent content) implements ReceiveOutcome {}

    /** Discards the unverified tail of an incoming file, so that the tail can be received again. */
    record Rewind(ReceiveId id, int sequence, ActorRef<? super RewindOutcome> replyTo) implements Incoming {}

    /** The reply to {@link Rewind}. */
    sealed interface RewindOutcome permits Rewound, IoFailed {}

    /**
     * The reply to {@link Rewind}.
     *
     * @param offset the offset at which the transfer must resume
     */
    record Rewound(int sequence, long offset) implements RewindOutcome {}

    /** Discards a partly received file, so that it can be received again from the start. */
    record Discard(ReceiveId id, int sequence) implements Incoming {}

    /**
     * Completes and fsyncs a received file, or verifies the checksums of a kept one. The file is not visible to reads until
     * {@link Commit}.
     */
    record Seal(ReceiveId id, int sequence, StreamableFile file, ActorRef<? super SealOutcome> replyTo)
            implements Incoming {}

    /** The reply to {@link Seal}. */
    sealed interface SealOutcome permits Sealed, Corrupt, IoFailed {}

    /** The reply when a received file is complete and fsynced. */
    record Sealed(int sequence) implements SealOutcome {}

    /**
     * Makes all sealed files visible to reads, atomically.
     *
     * @param incomplete the ranges in which the sender lacks data. The table first records them durably as incomplete
     * @param selection the {@linkplain FileIdentity#sum sum} of the files that the sender has selected
     */
    record Commit(
            ReceiveId id, List<TokenRange> incomplete, FileIdentity selection, ActorRef<? super CommitOutcome> replyTo)
            implements Incoming {
        /** Asserts that the files which are about to become live are exactly the selected ones. */
        public void requireSelection(List<StreamableFile> sealed) {
            Assertion.COMMITS_ARE_SELECTIONS.require(
                    FileIdentity.sum(sealed).equals(selection),
                    "%s did not select these files of %s",
                    id.peer(),
                    id.table());
        }
    }

    /** The reply to {@link Commit}. */
    sealed interface CommitOutcome permits Committed, IoFailed {}

    /** The reply when the received SSTables are live. */
    record Committed(ReceiveId id, int sstables) implements CommitOutcome {}

    /** Announces a session that may bring old data, so that no tombstone is purged until its {@link Abort}. */
    record Expect(ReceiveId.Session session) implements Command {}

    /**
     * Asks for the kept files of a session's peer that lie in some ranges, and makes the store keep the files of this session.
     *
     * @param tables the {@linkplain TableId#withoutIncarnation names} of the only tables to list; empty for all
     */
    record ListKept(
            ReceiveId.Session session,
            KeptFile.Origin origin,
            List<KeyspaceRanges> ranges,
            List<TableId> tables,
            ActorRef<? super Kept> replyTo)
            implements Command {}

    /**
     * The reply to {@link ListKept}.
     *
     * @param committed the tables that this process has committed in the session's predecessors, each with the {@linkplain
     *     Commit#incomplete incomplete ranges} of its commit
     */
    record Kept(List<KeptFile> files, SortedMap<TableId, List<TokenRange>> committed) {
        public static final Kept NOTHING = new Kept(List.of(), Collections.emptySortedMap());
    }

    /** Deletes the listed files that the peer has not selected again. */
    record Retain(ReceiveId.Session session, List<FileIdentity> selected) implements Command {}

    /** Deletes the matching kept files, and keeps no such file of a session that is open. */
    record Forget(Predicate<KeptFile> isUseless) implements Command {}

    /** A file whose transfer has started, and that is not known to be sealed. */
    record Unfinished(int sequence, StreamableFile file) {}

    /**
     * Deletes or keeps all uncommitted files of a stream session that has ended. Committed SSTables remain.
     *
     * @param isCompleted whether the session has completed, in which case no file may be uncommitted
     * @param unfinished the files of which the store may keep the verified part
     */
    record Abort(ReceiveId.Session session, boolean isCompleted, List<Unfinished> unfinished) implements Command {}
}

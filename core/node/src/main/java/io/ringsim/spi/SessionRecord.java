package io.ringsim.spi;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * What one end of a stream session knows about the session. Every event, result and metric of a session derives from
 * this record. Immutable.
 *
 * @param isSelectingFiles whether this end waits for its own store to select the files to send
 * @param sent the files that this end sends
 * @param received the files that this end receives
 * @param failure why the session has failed; empty unless the state is {@link State#FAILED}
 * @param keepsFiles whether the receiver keeps its files after a failure, so that a later session can reuse them
 */
@API(status = API.Status.EXPERIMENTAL)
public record SessionRecord(
        Id id,
        State state,
        boolean isSelectingFiles,
        Side sent,
        Side received,
        Optional<Failure> failure,
        boolean keepsFiles) {
    /** Creates the record of a session that keeps no files. */
    public SessionRecord(
            Id id, State state, boolean isSelectingFiles, Side sent, Side received, Optional<Failure> failure) {
        this(id, state, isSelectingFiles, sent, received, failure, /* keepsFiles= */ false);
    }

    /** Returns the records without those whose progress a prepared successor has taken over, in the same order. */
    @API(status = API.Status.INTERNAL)
    public static List<SessionRecord> withoutReplaced(Collection<SessionRecord> sessions) {
        var latest = new HashMap<Id, Integer>();
        for (var session : sessions) {
            if (session.id.attempt() > 0 && (session.totalBytes() > 0 || session.state == State.COMPLETE)) {
                latest.merge(session.id.withAttempt(0), session.id.attempt(), Math::max);
            }
        }
        return sessions.stream()
                .filter(session ->
                        latest.isEmpty() || session.id.attempt() >= latest.getOrDefault(session.id.withAttempt(0), 0))
                .toList();
    }

    /**
     * The id of one end of a session. The plan, the initiator, the index and the attempt are the same at both ends.
     *
     * @param index the index among the plan's sessions between the two nodes, from 0
     * @param node the end that keeps the record
     * @param peer the other end
     * @param attempt the number of broken sessions that precede this one. It continues the session whose id differs only in
     *     an attempt that is lower by 1
     */
    public record Id(String plan, NodeId initiator, int index, NodeId node, NodeId peer, int attempt) {
        /** Creates the id of a session that continues no other. */
        public Id(String plan, NodeId initiator, int index, NodeId node, NodeId peer) {
            this(plan, initiator, index, node, peer, /* attempt= */ 0);
        }

        /** {@return the id of the session's other end} */
        public Id ofPeer() {
            return new Id(plan, initiator, index, /* node= */ peer, /* peer= */ node, attempt);
        }

        /** {@return the id of this end in another attempt} */
        public Id withAttempt(int other) {
            return new Id(plan, initiator, index, node, peer, other);
        }
    }

    /** The states of Cassandra's {@code StreamSession.State}. */
    public enum State {
        /** The handshake has not begun. */
        INITIALIZED,
        /** The ends exchange their requests and file summaries. */
        PREPARING,
        /** The ends transfer files. */
        STREAMING,
        /** One end has finished its tasks. */
        WAIT_COMPLETE,
        /** The session has succeeded. */
        COMPLETE,
        /** The session has failed. */
        FAILED
    }

    /**
     * The reason why a session has failed.
     *
     * @param reason what this end has observed, for people; no code may depend on the text
     * @param atFault the end that failed; both ends, the peer first, if the cause lies between them or could be at either
     */
    public record Failure(FailureCause cause, String reason, List<NodeId> atFault) {
        /** Creates the failure with an unmodifiable copy of the list. */
        public Failure {
            atFault = List.copyOf(atFault);
        }
    }

    /**
     * The files of a session in one direction.
     *
     * @param totalFiles the number of files that the handshake has announced; 0 before that
     * @param totalBytes the size of those files
     * @param bytes the content that this end has sent or received, including repeats and unfinished files
     * @param progressBytes the sum of the {@linkplain File#position positions}, in which a repeated file counts once
     * @param retries the number of times that the receiver has asked for a file again
     * @param files the files that have started or are reused, in that order. The list is not copied, and must not be modified
     * @param skippedFiles the part of {@code totalFiles} whose tables a predecessor has committed; they are not in {@code files}
     * @param skippedBytes the size of those files
     */
    public record Side(
            int totalFiles,
            long totalBytes,
            long bytes,
            long progressBytes,
            int retries,
            List<File> files,
            int skippedFiles,
            long skippedBytes) {
        /** Creates a side that skips no table. */
        public Side(int totalFiles, long totalBytes, long bytes, long progressBytes, int retries, List<File> files) {
            this(
                    totalFiles,
                    totalBytes,
                    bytes,
                    progressBytes,
                    retries,
                    files,
                    /* skippedFiles= */ 0,
                    /* skippedBytes= */ 0);
        }

        /** The side of a session that has announced no files. */
        public static final Side EMPTY = new Side(0, 0, 0, 0, 0, List.of());

        /** {@return the part of {@link #totalFiles} that is durable on the receiver} */
        public int durableFiles() {
            return skippedFiles
                    + files.stream()
                            .filter(File::isDurable)
                            .mapToInt(File::components)
                            .sum();
        }

        /** {@return the size of the files that are durable on the receiver} */
        public long durableBytes() {
            return skippedBytes
                    + files.stream()
                            .filter(File::isDurable)
                            .mapToLong(File::bytes)
                            .sum();
        }

        /** {@return the part of {@link #totalFiles} of which the receiver has every byte from an earlier session} */
        public int reusedFiles() {
            return skippedFiles
                    + files.stream()
                            .filter(file -> file.reusedBytes() == file.bytes())
                            .mapToInt(File::components)
                            .sum();
        }

        /** {@return the part of {@link #totalBytes} that the receiver has from earlier sessions, also of unfinished files} */
        public long reusedBytes() {
            return skippedBytes + files.stream().mapToLong(File::reusedBytes).sum();
        }

        /** {@return the size of the received files that reads can see} It is 0 for the files that this end sends. */
        public long visibleBytes() {
            return with(Outcome.VISIBLE).mapToLong(File::bytes).sum();
        }

        private Stream<File> with(Outcome outcome) {
            return files.stream().filter(file -> file.outcome() == outcome);
        }

        private Optional<String> describeFirst(Outcome outcome, String prefix) {
            return with(outcome).findFirst().map(file -> prefix + file);
        }
    }

    /**
     * A file of a session: the sections of one SSTable, or an entire SSTable.
     *
     * @param table the table, as {@code keyspace.table}
     * @param sequence the number of the file within its table and direction, from 0
     * @param sstable the name of the SSTable on the sender
     * @param components the number of files that it counts as; more than 1 for an entire SSTable
     * @param bytes the size of the content
     * @param position the offset that the latest attempt had reached at its last progress report
     * @param attempts the number of times that the sender has started the file
     * @param reusedBytes the leading bytes that the receiver has kept from an earlier session, and that are not sent again
     */
    public record File(
            String table,
            int sequence,
            String sstable,
            int components,
            long bytes,
            long position,
            int attempts,
            Outcome outcome,
            long reusedBytes) {
        /** Creates a file of which no part is reused. */
        public File(
                String table,
                int sequence,
                String sstable,
                int components,
                long bytes,
                long position,
                int attempts,
                Outcome outcome) {
            this(table, sequence, sstable, components, bytes, position, attempts, outcome, /* reusedBytes= */ 0);
        }

        /** {@return whether the file is durable on the receiver} */
        public boolean isDurable() {
            return outcome == Outcome.DURABLE || outcome == Outcome.VISIBLE;
        }

        /** {@return the name by which {@code netstats} lists the file at the end that has sent or received it} */
        public String name(Direction direction) {
            return table.replace('.', '/') + (direction == Direction.SENT ? "/" + sstable : "-" + sequence);
        }

        @Override
        public String toString() {
            return "file " + sequence + " of " + table;
        }
    }

    /** What has become of the latest attempt to transfer a file. */
    public enum Outcome {
        /** Some of the content has yet to be sent, or to arrive. */
        IN_TRANSIT,
        /** All of the content has been sent, or has arrived. */
        TRANSFERRED,
        /** The receiver has found the file corrupt, and has not asked for it again. */
        CORRUPT,
        /** The receiver has asked for the file again, and the next attempt has not started. */
        RETRY_REQUESTED,
        /** The file is on the receiver's disk. If the session fails now, the receiver discards it or keeps it for reuse. */
        DURABLE,
        /** The receiver has added the file to its table. Only the receiver records this. */
        VISIBLE
    }

    /** {@return the files that this end sends or receives} */
    public Side side(Direction direction) {
        return direction == Direction.SENT ? sent : received;
    }

    /** {@return whether the session has completed or failed at this end} */
    public boolean hasEnded() {
        return state == State.COMPLETE || state == State.FAILED;
    }

    /** {@return the retries in both directions} */
    public int retries() {
        return sent.retries() + received.retries();
    }

    /** {@return the {@linkplain Side#reusedBytes reused bytes} in both directions} */
    public long reusedBytes() {
        return sent.reusedBytes() + received.reusedBytes();
    }

    /** {@return the {@linkplain Side#reusedFiles reused files} in both directions} */
    public int reusedFiles() {
        return sent.reusedFiles() + received.reusedFiles();
    }

    /** {@return the bytes that the session has announced in both directions} */
    public long totalBytes() {
        return sent.totalBytes() + received.totalBytes();
    }

    /** {@return the {@linkplain Side#progressBytes progress} in one direction} A failure undoes the unfinished files, unless they are kept. */
    public long progressBytes(Direction direction) {
        var side = side(direction);
        return state == State.FAILED && !keepsFiles ? side.durableBytes() : side.progressBytes();
    }

    /** {@return the part of {@link #totalBytes} that is done} */
    public long progressBytes() {
        return progressBytes(Direction.SENT) + progressBytes(Direction.RECEIVED);
    }

    /** {@return what this end waits for, such as {@code the rest of file 2 of shop.orders}} After a failure, that is what it still waited for. It is empty if the session has completed. */
    public String waitsFor() {
        if (state == State.COMPLETE) {
            return "";
        } else if (isSelectingFiles) {
            return "its store to select the files";
        } else if (state == State.INITIALIZED
                || state == State.PREPARING
                || (state == State.FAILED && sent.totalFiles() + received.totalFiles() == 0)) {
            return "the handshake of " + id.peer();
        }
        return received.describeFirst(Outcome.RETRY_REQUESTED, "an answer to its Retry of ")
                .or(() -> received.describeFirst(Outcome.IN_TRANSIT, "the rest of "))
                .or(() -> sent.describeFirst(Outcome.RETRY_REQUESTED, "its turn to repeat "))
                .or(() -> sent.describeFirst(Outcome.IN_TRANSIT, "its turn to send the rest of "))
                .or(() -> sent.describeFirst(Outcome.TRANSFERRED, "the acknowledgement of "))
                .or(() -> received.describeFirst(Outcome.TRANSFERRED, "its store to sync "))
                .orElseGet(this::waitsBetweenFiles);
    }

    private String waitsBetweenFiles() {
        if (received.durableFiles() < received.totalFiles()) {
            return "the next file of " + id.peer();
        } else if (sent.durableFiles() < sent.totalFiles()) {
            return "its turn to send the next file";
        }
        return received.describeFirst(Outcome.DURABLE, "its store to commit ").orElse("the Complete of " + id.peer());
    }
}

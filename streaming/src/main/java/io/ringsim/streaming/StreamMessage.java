package io.ringsim.streaming;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamableFile;
import java.util.List;
import java.util.Optional;

/**
 * A message between the two ends of a stream session. The messages are those of Cassandra 2.1, plus those of 4.1 and
 * 0.6 where they differ. {@link Credit} is specific to RingSim: it carries the receiving disk's demand, for which
 * Cassandra relies on the TCP window.
 *
 * <p>Wire sizes follow Cassandra's serialization: a header with message type and lengths, UUIDs for plan and table, and
 * 16 bytes per section or range.
 */
public sealed interface StreamMessage extends WireMessage, StreamSession.Command {
    /** The size of the message header: type, plan id, session index and length. */
    int HEADER_BYTES = 32;

    /** The size of a file id: table id and sequence number. */
    int FILE_ID_BYTES = 20;

    int RANGE_BYTES = 16;

    SessionId session();

    /** Returns the size of the header. A message with a payload overrides this. */
    @Override
    default long wireBytes() {
        return HEADER_BYTES;
    }

    /** A message about one file, which its table and sequence number identify. */
    sealed interface OfFile extends StreamMessage {
        TableId table();

        int sequence();
    }

    /** A message that can open a session, in which case the receiver creates the follower. */
    sealed interface Opening extends StreamMessage permits StreamInit, StreamRequest, StreamInitiate {
        String operation();
    }

    /** A message of the handshake that lists the files that its sender will send. */
    interface Announcement {
        List<Summary> summaries();
    }

    /**
     * Opens one of the session's two connections. The first StreamInit creates the follower.
     *
     * @param forOutgoing whether the follower sends on this connection; the initiator opens that connection first
     * @param terms present if the receiving ends keep their files and reuse kept ones
     */
    record StreamInit(SessionId session, String operation, boolean forOutgoing, Optional<Terms> terms)
            implements Opening {
        public StreamInit(SessionId session, String operation, boolean forOutgoing) {
            this(session, operation, forOutgoing, Optional.empty());
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES
                    + 1L
                    + operation.length()
                    + terms.map(known -> bytesOf(known.offers())).orElse(0L);
        }
    }

    /**
     * What a follower needs to know to continue earlier sessions.
     *
     * @param ringVersion the version of the ring for which the plan was made
     * @param retries the retries that the follower has asked for in the session's predecessors
     * @param offers the ranges that the initiator will send, whose {@link Kept} it awaits; empty if it has no files
     * @param tables the names of the only tables that it sends; empty for all
     */
    record Terms(int ringVersion, int retries, List<KeyspaceRanges> offers, List<TableId> tables) {}

    /**
     * What a receiver has of its peer's files in the session's ranges.
     *
     * @param committed the tables that the receiver's process has committed in the session's predecessors
     */
    record Holdings(List<Held> files, List<TableId> committed) {
        static final Holdings NONE = new Holdings(List.of(), List.of());

        public boolean isEmpty() {
            return files.isEmpty() && committed.isEmpty();
        }

        long wireBytes() {
            return (long) (FileIdentity.BYTES + Long.BYTES) * files.size() + (long) FILE_ID_BYTES * committed.size();
        }
    }

    /** A kept file, of which the receiver has this many leading bytes. */
    record Held(FileIdentity identity, long bytes) {}

    /** Answers the offers of a {@link StreamInit}. An initiator sends its own holdings in its {@link Prepare}. */
    record Kept(SessionId session, Holdings holdings) implements StreamMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + holdings.wireBytes();
        }
    }

    /** Reports that the operation of a failed session is over, so that the follower deletes the initiator's kept files. */
    record DiscardKept(SessionId session) implements StreamMessage {}

    private static long bytesOf(List<KeyspaceRanges> requests) {
        return requests.stream()
                .mapToLong(request -> request.keyspace().length()
                        + Prepare.REQUEST_BYTES
                        + (long) RANGE_BYTES * request.ranges().size())
                .sum();
    }

    /** Lists the ranges that the sender requests and the files that it will send. */
    record Prepare(SessionId session, List<KeyspaceRanges> requests, List<Summary> summaries, Holdings holdings)
            implements StreamMessage, Announcement {
        private static final int LIST_LENGTHS_BYTES = 2 * Integer.BYTES;

        /** The size of a request without its keyspace name and its ranges. */
        private static final int REQUEST_BYTES = 18;

        /** The size of a summary: table id, number of files and total size. */
        private static final long SUMMARY_BYTES = 28;

        public Prepare(SessionId session, List<KeyspaceRanges> requests, List<Summary> summaries) {
            this(session, requests, summaries, Holdings.NONE);
        }

        public Prepare {
            requests = List.copyOf(requests);
            summaries = List.copyOf(summaries);
        }

        @Override
        public long wireBytes() {
            long bytes = HEADER_BYTES + LIST_LENGTHS_BYTES + bytesOf(requests) + holdings.wireBytes();
            for (var summary : summaries) {
                bytes += SUMMARY_BYTES
                        + (long) RANGE_BYTES * summary.incomplete().size()
                        + (long) FileIdentity.BYTES * summary.reused().size();
            }
            return bytes;
        }
    }

    /** Profile 4.1: lists the ranges that the initiator requests and the files that it will send. */
    record PrepareSyn(SessionId session, List<KeyspaceRanges> requests, List<Summary> summaries)
            implements StreamMessage, Announcement {
        public PrepareSyn {
            requests = List.copyOf(requests);
            summaries = List.copyOf(summaries);
        }

        @Override
        public long wireBytes() {
            return new Prepare(session, requests, summaries).wireBytes();
        }
    }

    /** Profile 4.1: lists the files that the follower will send. */
    record PrepareSynAck(SessionId session, List<Summary> summaries) implements StreamMessage, Announcement {
        public PrepareSynAck {
            summaries = List.copyOf(summaries);
        }

        @Override
        public long wireBytes() {
            return new Prepare(session, List.of(), summaries).wireBytes();
        }
    }

    /** Profile 4.1: allows the follower to start sending. */
    record PrepareAck(SessionId session) implements StreamMessage {}

    /**
     * Profile 0.6: opens a session and requests ranges.
     *
     * @param summaries the files that the requester will also send, for which Cassandra opened a second stream
     */
    record StreamRequest(SessionId session, String operation, List<KeyspaceRanges> requests, List<Summary> summaries)
            implements Opening, Announcement {
        public StreamRequest {
            requests = List.copyOf(requests);
            summaries = List.copyOf(summaries);
        }

        @Override
        public long wireBytes() {
            return new Prepare(session, requests, summaries).wireBytes();
        }

        @Override
        public String kind() {
            return "STREAM_REQUEST";
        }
    }

    /** Profile 0.6: lists the files that the sender will send. Opens the session if no StreamRequest preceded it. */
    record StreamInitiate(SessionId session, String operation, List<Summary> summaries)
            implements Opening, Announcement {
        public StreamInitiate {
            summaries = List.copyOf(summaries);
        }

        @Override
        public long wireBytes() {
            return new Prepare(session, List.of(), summaries).wireBytes();
        }

        @Override
        public String kind() {
            return "STREAM_INITIATE";
        }
    }

    /** Profile 0.6: signals that the receiver is ready for the first announced file. */
    record StreamInitiateDone(SessionId session) implements StreamMessage {
        @Override
        public String kind() {
            return "STREAM_INITIATE_DONE";
        }
    }

    /**
     * Profile 0.6: reports that a file is durable, so the sender may delete its temporary copy (DELETE), or that the
     * file must be resent (STREAM).
     *
     * @param again whether the file must be resent
     * @param offset the offset from which to resend
     */
    record StreamFinished(SessionId session, TableId table, int sequence, boolean again, long offset)
            implements OfFile {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + FILE_ID_BYTES;
        }

        @Override
        public String kind() {
            return "STREAM_FINISHED";
        }
    }

    /**
     * The number and total size of the files that one end will send for a table.
     *
     * @param stored the estimated size of the files on the receiver's disk
     * @param incomplete the requested ranges in which that end lacks data of the table
     * @param selection the {@linkplain FileIdentity#sum sum} of the files, against which the receiver checks its commit
     * @param reused those of the files that the receiver holds. They have the first sequence numbers, and only their rest is sent
     * @param isCommitted whether the table is skipped, because the receiver has committed it in a predecessor
     */
    record Summary(
            TableId table,
            int files,
            long bytes,
            long stored,
            List<TokenRange> incomplete,
            FileIdentity selection,
            List<FileIdentity> reused,
            boolean isCommitted) {
        public Summary(TableId table, int files, long bytes) {
            this(table, files, bytes, bytes, List.of(), FileIdentity.ZERO, List.of(), /* isCommitted= */ false);
        }

        Summary withReused(List<FileIdentity> identities) {
            return new Summary(table, files, bytes, stored, incomplete, selection, identities, isCommitted);
        }

        Summary asCommitted() {
            return new Summary(table, files, bytes, stored, List.of(), selection, List.of(), /* isCommitted= */ true);
        }

        /** Returns whether the receiver needs a task for the table. */
        boolean needsCommit() {
            return !isCommitted && (files > 0 || isIncomplete());
        }

        boolean isIncomplete() {
            return !incomplete.isEmpty();
        }
    }

    /**
     * Starts a file, whose content follows as {@link Chunk}s.
     *
     * @param offset the file offset of the first chunk; greater than 0 for a resumed retry
     */
    record File(SessionId session, TableId table, int sequence, long offset, FileHeader header) implements OfFile {
        /** The size of the metadata without the SSTable's name and the sections. */
        private static final long METADATA_BYTES = 28;

        @Override
        public long wireBytes() {
            return HEADER_BYTES
                    + FILE_ID_BYTES
                    + header.sstable().length()
                    + METADATA_BYTES
                    + (long) RANGE_BYTES * header.sections().size();
        }
    }

    /**
     * The metadata of a streamed file.
     *
     * @param sections the token ranges that the file covers
     * @param bytes the size of the content as transferred
     * @param stored the size on the receiver's disk, in bytes
     * @param components the number of files that this file counts as in summaries and progress
     * @param data the content of a file of a size-only table, whose chunks have no bytes
     */
    record FileHeader(
            String sstable,
            List<TokenRange> sections,
            long bytes,
            long stored,
            int components,
            List<SizedData.EncodedPiece> data,
            FileIdentity identity) {
        static FileHeader of(StreamableFile file) {
            return new FileHeader(
                    file.sstable(),
                    file.sections().ranges(),
                    file.bytes(),
                    file.stored(),
                    file.components(),
                    file.data().encode(),
                    file.identity());
        }

        /** Returns the file that the header describes. Throws {@link IllegalArgumentException} if it {@link #isEmpty}. */
        StreamableFile toFile(TableId table) {
            return new StreamableFile(
                    table, sstable, Coverage.of(sections), bytes, stored, components, SizedData.decode(data), identity);
        }

        boolean isEmpty() {
            return bytes <= 0 || stored <= 0 || components <= 0;
        }

        public FileHeader {
            sections = List.copyOf(sections);
        }

        /** Returns true if the entire SSTable is sent, component by component. */
        public boolean isEntire() {
            return components > sstableCount();
        }

        /** Returns the number of SSTables in the file, which is 1 unless it is a bundle. */
        public int sstableCount() {
            return StreamableFile.sstableCountOf(sstable);
        }
    }

    /**
     * A part of a file's content. Real content has its own checksums, which the receiving store verifies.
     *
     * @param isPaced whether a {@link Pacer} has already accounted for the transfer time
     * @param corrupt whether the chunk fails its checksum, for modelled content and fault injection
     * @param content the bytes; empty for modelled content
     */
    record Chunk(
            SessionId session,
            TableId table,
            int sequence,
            long offset,
            long length,
            boolean isPaced,
            boolean corrupt,
            Bytes content)
            implements OfFile {
        /** The size of offset, length and checksum. The session and file are implied by the preceding {@link File}. */
        private static final int CHUNK_HEADER_BYTES = 16;

        @Override
        public long wireBytes() {
            return CHUNK_HEADER_BYTES + length;
        }

        @Override
        public long pacedBytes() {
            return isPaced ? length : 0;
        }

        /** Returns a copy with one bit of the content flipped, for fault injection. */
        @Override
        public Chunk garbled() {
            if (content.isEmpty()) {
                return corrupted();
            }
            var bytes = content.toArray();
            bytes[bytes.length / 2] ^= 1;
            return new Chunk(session, table, sequence, offset, length, isPaced, corrupt, Bytes.wrap(bytes));
        }

        /** Returns a copy that fails its checksum. */
        public Chunk corrupted() {
            return new Chunk(session, table, sequence, offset, length, isPaced, /* corrupt= */ true, content);
        }
    }

    /** Acknowledges that a file is durable on the receiver. */
    record Received(SessionId session, TableId table, int sequence) implements OfFile {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + FILE_ID_BYTES;
        }
    }

    /**
     * Asks the sender to resend a file that arrived corrupt.
     *
     * @param offset the offset from which to resend; 0 for the whole file
     */
    record Retry(SessionId session, TableId table, int sequence, long offset) implements OfFile {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + FILE_ID_BYTES;
        }
    }

    /**
     * Allows the peer to send this many more bytes of content.
     *
     * @param isPaced whether the credit is for one step of a {@link Pacer}, and not for ordinary chunks
     */
    record Credit(SessionId session, long bytes, boolean isPaced) implements StreamMessage {
        public Credit(SessionId session, long bytes) {
            this(session, bytes, /* isPaced= */ false);
        }

        /** Returns true for the credit of a step, which stands for many Credit messages sent while the step ran. */
        @Override
        public boolean hasArrived() {
            return isPaced;
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES + Long.BYTES;
        }
    }

    /**
     * Announces the data channel address to which the peer must send content; see
     * {@link io.ringsim.streaming.channel.DataChannels}.
     *
     * @param key the one-time key that the connection must present
     */
    record Listening(SessionId session, String host, int port, Bytes key) implements StreamMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + host.length() + (long) Integer.BYTES + key.size();
        }
    }

    /** Reports that all of the sender's tasks are complete. */
    record Complete(SessionId session) implements StreamMessage {}

    /** Reports that the session failed at the sender's end. The receiver never replies. */
    record SessionFailed(SessionId session, FailureCause cause, String reason) implements StreamMessage {
        /** Replaces malformed Unicode, which cannot be serialized. The reason may quote a corrupted message. */
        public SessionFailed {
            reason = Bytes.utf8(reason).toUtf8();
            if (cause == FailureCause.NONE) {
                throw new IllegalArgumentException("a failed session needs a cause");
            }
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) reason.length();
        }
    }

    /**
     * Shows the peer that the sender is alive, which resets the peer's socket timeout. Every profile also sends it when a
     * {@link StreamPolicy} pauses or resumes the sender's files.
     *
     * @param pause the description of the current pause, for the reason of a timeout; empty if there is none
     */
    record KeepAlive(SessionId session, String pause) implements StreamMessage {}

    /**
     * The envelope that gives a message its place in a lane, so that the receiver notices a loss or a repeat.
     *
     * @param number from 1. A {@link KeepAlive} repeats the number of the lane's last message, so its own loss is harmless
     * @param isProbe whether the message is a keep-alive that serves only to reveal a loss at the end of the lane
     */
    record Numbered(Lane lane, long number, boolean isProbe, StreamMessage message) implements StreamMessage {
        /** The messages of one lane arrive in order. A simulated host sends different lanes by different routes. */
        public enum Lane {
            CONTROL,
            CONTENT,
            PACED_CREDIT;

            static Lane of(StreamMessage message) {
                if (message instanceof File || message instanceof Chunk) {
                    return CONTENT;
                }
                return message.hasArrived() ? PACED_CREDIT : CONTROL;
            }
        }

        @Override
        public SessionId session() {
            return message.session();
        }

        @Override
        public StreamMessage payload() {
            return message;
        }

        @Override
        public long wireBytes() {
            return message.wireBytes();
        }

        @Override
        public long pacedBytes() {
            return message.pacedBytes();
        }

        @Override
        public boolean hasArrived() {
            return message.hasArrived();
        }

        @Override
        public Numbered garbled() {
            return new Numbered(lane, number, isProbe, (StreamMessage) message.garbled());
        }

        @Override
        public String kind() {
            return message.kind();
        }
    }
}

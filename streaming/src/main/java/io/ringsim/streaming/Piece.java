package io.ringsim.streaming;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.FileHeader;
import java.util.Optional;

/**
 * A region of a file that is being sent.
 *
 * @param isPaced whether a {@link Pacer} has already accounted for the transfer time
 * @param content the bytes, once they have been read; empty for modelled content
 * @param corrupt whether the disk returned different bytes than were originally written
 */
record Piece(Outgoing file, long offset, long length, boolean isPaced, Bytes content, boolean corrupt) {
    /**
     * A file that is being sent.
     *
     * @param from the offset at which sending starts
     */
    record Outgoing(TableId table, int sequence, long from, StreamableFile file, int chunkBytes) {
        /** Returns the message that precedes the content. */
        StreamMessage.File announcement(SessionId session) {
            return new StreamMessage.File(session, table, sequence, from, FileHeader.of(file));
        }
    }

    static Piece first(Outgoing file) {
        return at(file, file.from());
    }

    private static Piece at(Outgoing file, long offset) {
        long length = Math.min(file.chunkBytes(), file.file().bytes() - offset);
        return new Piece(file, offset, length, /* isPaced= */ false, Bytes.EMPTY, /* corrupt= */ false);
    }

    /** Returns the ordinary chunk that follows this piece, or empty at the end of the file. */
    Optional<Piece> next() {
        return end() == file.file().bytes() ? Optional.empty() : Optional.of(at(file, end()));
    }

    Piece limitedTo(long lengthMax) {
        return new Piece(file, offset, Math.min(length, lengthMax), isPaced, content, corrupt);
    }

    Piece withPacedLength(long pacedLength) {
        return new Piece(file, offset, pacedLength, /* isPaced= */ true, content, corrupt);
    }

    /** Returns the report that the file has been sent up to the end of this piece. */
    StreamSession.FileProgressed progress() {
        return new StreamSession.FileProgressed(Direction.SENT, file.table(), file.sequence(), end());
    }

    Piece withContent(Bytes bytes, boolean isCorrupt) {
        return new Piece(file, offset, length, isPaced, bytes, isCorrupt);
    }

    boolean isFirst() {
        return offset == file.from();
    }

    /** Returns the file offset just past this piece. */
    long end() {
        return offset + length;
    }
}

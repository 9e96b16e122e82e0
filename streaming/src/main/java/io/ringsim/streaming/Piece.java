package io.ringsim.streaming;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.FileHeader;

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
        FileHeader header() {
            return new FileHeader(
                    file.sstable(), file.sections().ranges(), file.bytes(), file.stored(), file.components());
        }
    }

    Piece read(Bytes bytes, boolean damaged) {
        return new Piece(file, offset, length, isPaced, bytes, damaged);
    }

    boolean isFirst() {
        return offset == file.from();
    }

    /** Returns the file offset just past this piece. */
    long end() {
        return offset + length;
    }
}

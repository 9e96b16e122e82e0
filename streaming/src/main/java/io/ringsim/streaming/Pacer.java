package io.ringsim.streaming;

import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.StreamableFile;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * Lets one chunk stand for a long, steady part of a transfer whose content is only a size. The pacer loads all resources
 * of the transfer at its rate. The chunk is sent when that time has passed, so it can end at any byte, and it is
 * {@linkplain StreamMessage.Chunk#isPaced marked} so that no resource takes time for it again.
 *
 * <p>All calls come from the threads of the sessions.
 */
public interface Pacer {
    /** Paces nothing: every chunk waits for its resources itself. */
    Pacer NONE = (rest, onEnd) -> false;

    /**
     * The rest of a file that is being sent.
     *
     * @param stream identifies the sending stream of one end of a session
     * @param offset the offset of the next chunk
     * @param isFirst whether that chunk starts the file, or a retry
     * @param chunkBytes the size of a chunk that is not paced
     * @param streamBytes the size of all files that the stream has been given so far
     * @param throttles returns the rate limits at a time
     */
    record Rest(
            Object stream,
            NodeId from,
            NodeId to,
            StreamableFile file,
            long offset,
            boolean isFirst,
            int chunkBytes,
            long streamBytes,
            LongFunction<List<Capacity.Use>> throttles) {
        /** Returns the bytes from the offset to the end of the file. */
        public long bytes() {
            return file.bytes() - offset;
        }
    }

    /**
     * Starts to pace the next chunk of a stream, or returns false if the chunk has to wait for its resources itself.
     *
     * @param onEnd later receives the length of a paced chunk, unless the stream is closed before
     */
    boolean pace(Rest rest, LongConsumer onEnd);

    /** Forgets a stream that has ended. */
    default void close(Object stream) {}
}

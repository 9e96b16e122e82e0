package io.ringsim.streaming;

import io.ringsim.data.TableId;
import io.ringsim.resource.Capacity;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.StreamableFile;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * Lets one chunk stand for a <em>step</em>: a long, steady part of a transfer whose content is only a size. The pacer
 * models the time that the resources of both ends take for a step, and reports to each end separately:
 *
 * <ol>
 *   <li>The sender is notified once its throttles, its disk, its CPU and the network would have processed the step.
 *   <li>The receiver is notified once its disk and its CPU would have processed the step, and then grants credit.
 *   <li>The sender sends the chunk when it has that credit. The chunk is {@linkplain StreamMessage.Chunk#isPaced marked},
 *       so that no resource charges time for the same bytes again.
 * </ol>
 *
 * <p>Until its chunk is sent, a step can be shortened to any length. All calls come from the threads of the sessions.
 */
public interface Pacer {
    /** The pacer that starts no steps, so that every chunk passes through the throttles, disks and network. */
    Pacer NONE = (rest, onReady) -> false;

    /** The content of a session in one direction. */
    record Flow(SessionId session, NodeId from, NodeId to) {}

    /**
     * The rest of a file that is being sent.
     *
     * @param offset the offset of the next chunk
     * @param isFirst whether that chunk starts the file, or a retry
     * @param chunkBytes the size of a chunk that is not paced
     * @param streamBytes the size of all files that the flow has been given so far
     * @param stalls how often the node's policy has cut its rate to less than a tenth
     * @param throttles returns the rate limits at a time
     */
    record Rest(
            Flow flow,
            StreamableFile file,
            long offset,
            boolean isFirst,
            int chunkBytes,
            long streamBytes,
            long stalls,
            LongFunction<List<Capacity.Use>> throttles) {
        /** Returns the bytes from the offset to the end of the file. */
        public long bytes() {
            return file.bytes() - offset;
        }
    }

    /**
     * Starts the next step of a flow, or returns false if the next chunk must be sent as an ordinary chunk.
     *
     * @param onReady called later with the length of the step in bytes, unless the sender stops first. The receiver may
     *     grant less credit than this length, which shortens the step.
     */
    boolean pace(Rest rest, LongConsumer onReady);

    /** Returns whether the ends of a flow must report their progress after each chunk. */
    default boolean watchesProgress(Flow flow) {
        return false;
    }

    /** Registers a file that a flow will send. */
    default void onFileQueued(Flow flow, StreamableFile file) {}

    /**
     * Requests a permit for the next file of a flow. Returns true if the flow must wait for the permit, because the
     * sending node is already sending too many other files.
     *
     * @param onPermit runs when the wait ends, unless the sender stops first
     */
    default boolean maybeWaitForPermit(Flow flow, Runnable onPermit) {
        return false;
    }

    /** Returns whether a flow {@linkplain #maybeWaitForPermit waits for a permit}. */
    default boolean isWaiting(Flow flow) {
        return false;
    }

    default void onFileSent(Flow flow, StreamableFile file) {}

    /** Returns whether a table has no bytes that a data channel could carry. */
    default boolean isSizeOnly(TableId table) {
        return false;
    }

    /**
     * Registers the receiver of a flow.
     *
     * @param onDemand called with the length in bytes of each step, once the receiver's disk and CPU would have
     *     processed the step
     */
    default void onReceiverStarted(Flow flow, LongConsumer onDemand) {}

    default void onReceiverStopped(Flow flow) {}

    default void onSenderStopped(Flow flow) {}

    /** Reports that a sender has just stopped waiting for credit, after the given nanoseconds. */
    default void onCreditWait(Flow flow, long nanos) {}
}

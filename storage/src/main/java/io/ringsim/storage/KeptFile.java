package io.ringsim.storage;

import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;

/**
 * A file that a store has received, wholly or in part, and has not committed. A later session may reuse it.
 *
 * @param validBytes the number of leading bytes that the store has; all of {@link StreamableFile#bytes} for a whole file
 */
public record KeptFile(NodeId source, Origin origin, StreamableFile file, long validBytes) {
    /**
     * The work for which a file was streamed, whose end makes the file useless.
     *
     * @param initiator the node that has opened the session
     * @param ringVersion the version of the receiver's ring at that time
     */
    public record Origin(NodeId initiator, boolean isRepair, int ringVersion) {}

    public boolean isWhole() {
        return validBytes == file.bytes();
    }

    /** Returns whether the file has a section in the ranges. Paxos state moves with the ranges of every keyspace. */
    public boolean liesIn(KeyspaceRanges ranges) {
        boolean isOfKeyspace =
                ranges.keyspace().equals(file.table().keyspace()) || LocalStore.isSystemTable(file.table());
        return isOfKeyspace
                && !file.sections().intersect(Coverage.of(ranges.ranges())).isEmpty();
    }

    /** Returns the estimated size on the receiver's disk. */
    public long storedBytes() {
        return isWhole() ? file.stored() : Math.min(validBytes, file.stored());
    }
}

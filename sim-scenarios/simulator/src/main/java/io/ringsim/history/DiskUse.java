package io.ringsim.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The disk that was fullest at any time of a run. All sizes are bytes in use, including temporary files.
 *
 * @param capacity the size of the disk, if it is known
 * @param initial the bytes at the start of the run
 * @param peak the highest value; if the SSTable sizes are uncertain, the median or the highest required space
 * @param end the bytes at the end of the run
 * @param compactionCopies the part of the peak that unfinished compactions of size-only tables took
 * @param cleanupCopies the same for a cleanup
 * @param required the highest space that any disk required, with any SSTable sizes
 * @param fullestAtEnd the fullest disk once the pending compactions have ended
 * @param range the lowest and the highest peak of any disk; empty if the SSTable sizes do not matter. It contains the
 *     peak, and starts at the fullest initial disk or above. Above the capacity, it is the space that is needed.
 */
public record DiskUse(
        NodeId node,
        Optional<Long> capacity,
        long initial,
        long peak,
        long end,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long compactionCopies,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long cleanupCopies,
        Optional<OperationFacts.Disk> required,
        Optional<OperationFacts.Disk> fullestAtEnd,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<OperationFacts.Disk> range) {
    /** Returns whether the top of the range exceeds the capacity, and so is space that is needed but not available. */
    public boolean mayLackSpace() {
        return range.stream().anyMatch(end -> end.share() > 1);
    }
}

package io.ringsim.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.ring.NodeId;
import java.util.Optional;

/**
 * The disk that was fullest at any time of a run. All sizes are bytes in use, including temporary files.
 *
 * @param capacity the size of the disk, if it is known
 * @param initial the bytes at the start of the run
 * @param peak the highest value
 * @param end the bytes at the end of the run
 * @param compactionCopies the part of the peak that unfinished compactions of size-only tables took
 * @param cleanupCopies the same for a cleanup
 */
public record DiskUse(
        NodeId node,
        Optional<Long> capacity,
        long initial,
        long peak,
        long end,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long compactionCopies,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long cleanupCopies) {}

package io.ringsim.history;

import io.ringsim.ring.NodeId;
import java.util.Optional;

/**
 * The disk that was fullest at any time of a run. All sizes are bytes in use, including temporary files.
 *
 * @param capacity the size of the disk, if it is known
 * @param initial the bytes at the start of the run
 * @param peak the highest value
 * @param end the bytes at the end of the run
 */
public record DiskUse(NodeId node, Optional<Long> capacity, long initial, long peak, long end) {}

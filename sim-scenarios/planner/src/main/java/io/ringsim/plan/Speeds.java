package io.ringsim.plan;

import java.util.Optional;

/**
 * The rates that limit a node's streams, in bytes per second. 0 means unlimited.
 *
 * @param entire the limits of entire SSTables, or empty if they count towards {@code streams}
 * @param rewriting the rate at which one core of a receiver rewrites the rows of sections; a session uses one core
 * @param cores the number of cores
 */
public record Speeds(Throttle streams, Optional<Throttle> entire, long bandwidth, long rewriting, int cores) {
    /** An outbound limit, and the limit of the part that goes to other datacenters. */
    public record Throttle(long outbound, long interDc) {}
}

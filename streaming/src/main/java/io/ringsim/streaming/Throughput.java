package io.ringsim.streaming;

import java.util.Optional;
import java.util.stream.LongStream;

/**
 * The outbound streaming rate limits of a node, in bytes per second over all its sessions. A limit of 0 means
 * unlimited. Data sent to another datacenter is subject to both the total and the inter-datacenter limit. Immutable.
 *
 * @param outbound the total limit ({@code stream_throughput_outbound})
 * @param interDc the limit to other datacenters ({@code inter_dc_stream_throughput_outbound})
 * @param entire separate limits for entire SSTables, which then do not count against the other two
 *     ({@code entire_sstable_stream_throughput_outbound} of Cassandra 4.1); empty by default
 */
public record Throughput(long outbound, long interDc, Optional<Throughput> entire) {
    /** No rate limits. */
    public static final Throughput UNLIMITED = of(0, 0);

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if a limit is negative, or if {@code entire} has separate limits itself
     */
    public Throughput {
        if (outbound < 0 || interDc < 0) {
            throw new IllegalArgumentException("a stream throughput must not be negative; use 0 for no limit");
        }
        if (entire.flatMap(Throughput::entire).isPresent()) {
            throw new IllegalArgumentException("the limits of entire SSTables cannot be nested; use Throughput.of");
        }
    }

    /**
     * Creates limits that SSTable sections and entire SSTables share.
     *
     * @param outbound the total limit in bytes per second, or 0 for no limit
     * @param interDc the limit to other datacenters in bytes per second, or 0 for no limit
     * @throws IllegalArgumentException if a limit is negative
     */
    public static Throughput of(long outbound, long interDc) {
        return new Throughput(outbound, interDc, Optional.empty());
    }

    /** Returns the lowest limit that can apply to a peer, or {@link Long#MAX_VALUE} if there is none. */
    long lowestLimit(boolean toOtherDatacenter) {
        long lowestForEntire =
                entire.map(limits -> limits.lowestLimit(toOtherDatacenter)).orElse(0L);
        return LongStream.of(outbound, toOtherDatacenter ? interDc : 0, lowestForEntire)
                .filter(limit -> limit > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}

package io.ringsim.setup;

import io.ringsim.client.ConsistencyLevel;
import java.util.Optional;

/**
 * The background traffic of a size-only table. It occupies CPUs, disks and network interfaces, but sends no messages.
 * Keys are uniformly distributed, and so are the coordinators within a datacenter. Immutable and thread-safe.
 *
 * @param reads the rate of client reads in the whole ring
 * @param writes the rate of client writes in the whole ring; each adds a new row
 * @param rowBytes the bytes that a request reads or writes
 * @param level the consistency level of all requests
 * @param datacenter the datacenter of the clients; empty for an even split among those that have replicas at the start
 */
public record TableTraffic(
        RequestRate reads, RequestRate writes, int rowBytes, ConsistencyLevel level, Optional<String> datacenter) {
    /** No requests, with the defaults of a scenario file: rows of 1 KiB, and LOCAL_QUORUM. */
    public static final TableTraffic NONE =
            new TableTraffic(/* reads= */ 0, /* writes= */ 0, /* rowBytes= */ 1 << 10, ConsistencyLevel.LOCAL_QUORUM);

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if the row is empty, or the level is serial or ANY
     */
    public TableTraffic {
        if (rowBytes < 1 || level.isSerial() || level == ConsistencyLevel.ANY) {
            throw new IllegalArgumentException(
                    "invalid background traffic: rows of " + rowBytes + " bytes at " + level);
        }
    }

    /**
     * Creates traffic whose clients have no stated datacenter.
     *
     * @throws IllegalArgumentException if the row is empty, or the level is serial or ANY
     */
    public TableTraffic(RequestRate reads, RequestRate writes, int rowBytes, ConsistencyLevel level) {
        this(reads, writes, rowBytes, level, Optional.empty());
    }

    /**
     * Creates traffic with constant rates, in requests per second.
     *
     * @throws IllegalArgumentException if a rate is negative or not finite, the row is empty, or the level is serial or ANY
     */
    public TableTraffic(double reads, double writes, int rowBytes, ConsistencyLevel level) {
        this(RequestRate.of(reads), RequestRate.of(writes), rowBytes, level);
    }

    /** {@return whether there are neither reads nor writes} */
    public boolean isIdle() {
        return reads.peak() + writes.peak() == 0;
    }
}

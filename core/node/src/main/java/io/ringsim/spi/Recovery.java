package io.ringsim.spi;

import io.ringsim.data.TableId;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import java.util.List;

/**
 * A step by which a repair recovers a replica from corrupt files. Each step can be repeated.
 *
 * <p>A store <em>salvages</em> a corrupt SSTable: it keeps the readable partitions, and records the tokens of the others
 * as <em>incomplete</em>. It takes part in no read or Paxos round of those tokens until a repair has <em>filled</em> them.
 */
public sealed interface Recovery {
    /** Returns the sentences that tell an operator how to make the incomplete ranges of a node complete. */
    static String remedyFor(NodeId node) {
        return "Repair " + node
                + " once every other replica is up, replaced or removed. If too few replicas have the data,"
                + " restore the damaged files, or accept the loss by a repair with force";
    }

    /**
     * What a repair must know of one table of a replica, within the ranges of its session.
     *
     * @param lossId identifies the table's latest loss of data; 0 if there was none
     * @param repaired the ranges in which the replica may have purged tombstones because of a repair
     * @param purgesByTime whether the table purges tombstones without a repair
     */
    record TableState(
            TableId table, long lossId, List<TokenRange> incomplete, List<Repaired> repaired, boolean purgesByTime) {}

    /**
     * A range that all replicas have repaired.
     *
     * @param beforeSeconds the time before which every write has reached all replicas, in seconds since the epoch. No
     *     tombstone that the repair has released deletes a later write
     * @param endSeconds the end of the repair. A write that was created from then on is no deleted row, whatever its
     *     timestamp. An earlier one may be: a read repair can copy a row until its tombstone has reached all replicas
     */
    record Repaired(TokenRange range, long beforeSeconds, long endSeconds) {}

    /** Verifies all SSTables of a keyspace and of the Paxos state, and salvages the corrupt ones, like {@code nodetool scrub}. */
    record Scrub(String keyspace) implements Recovery {}

    /** Records that all tables with rows are incomplete in ranges that the node does not serve yet. */
    record MarkUnstreamed(List<KeyspaceRanges> ranges) implements Recovery {}

    /**
     * Admits validations and repair streams to incomplete ranges. A lost partition may have had a tombstone that the other
     * replicas have purged, so the store first sets aside the data that such a tombstone can have deleted.
     *
     * @param setAside the parts of the ranges whose old data is set aside. The others keep all their data, and get back
     *     what an earlier attempt has set aside
     * @param repaired the repairs that any replica has recorded
     */
    record BeginFill(
            TableId table, long lossId, List<TokenRange> ranges, List<TokenRange> setAside, List<Repaired> repaired)
            implements Recovery {}

    /**
     * Makes the ranges complete. Fails if the table has lost more data since the {@link BeginFill}.
     *
     * @param owned all ranges of the replica. The corrupt files are deleted once none of these is incomplete
     */
    record EndFill(TableId table, long lossId, List<TokenRange> ranges, List<TokenRange> owned) implements Recovery {}
}

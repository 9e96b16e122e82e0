package io.ringsim.ring;

import org.apiguardian.api.API;

/**
 * A rule in which profile {@code ringsim} deliberately differs from Cassandra. No Cassandra profile has any of them, so
 * code that makes RingSim safer must depend on one: see {@link TopologyRules#has}.
 *
 * <p>The table in {@code docs/reference/fidelity.md} is generated from the comments below. The first paragraph of each
 * describes RingSim, and the second Cassandra.
 */
@API(status = API.Status.INTERNAL)
public enum Improvement {
    /**
     * Membership and failure detection run on Akka Cluster.
     *
     * <p>Nodes gossip Syn, Ack and Ack2.
     */
    CLUSTER_LAYER,
    /**
     * A topology change is an entry of the metadata log, and waits for confirmations. A write needs its level among
     * the old and the new replicas, a replica corrects a stale coordinator, and hints follow their range. A node
     * without a majority of the voters stores hints beyond the window. An ALTER to no replica is refused.
     *
     * <p>A change is gossiped, and the node sleeps for the ring delay. Each pending replica raises the number of
     * acknowledgements (CASSANDRA-833), and an evicted joiner continues without its writes (CASSANDRA-15439).
     */
    METADATA_LOG,
    /**
     * A change of the ring streams enough copies that a write on a majority of a range's replicas stays on a majority.
     *
     * <p>Each new replica streams from one replica, which may have missed writes. A range without a new replica is not streamed.
     */
    QUORUM_SOURCES,
    /**
     * A bootstrap always streams a range from the replica that loses it.
     *
     * <p>Any source is used while a range has fewer replicas than its factor, even in another datacenter.
     */
    ALWAYS_STRICT_SOURCES,
    /**
     * A node forgets which ranges it has streamed when it restarts, and when the operation completes.
     *
     * <p>A repeated decommission, bootstrap or rebuild skips those ranges, whatever was written since (CASSANDRA-16290,
     * CASSANDRA-17679). 5.0 aborts a bootstrap or rebuild instead.
     */
    FORGETS_STREAMED_RANGES,
    /**
     * A cleanup first confirms that the node's view of the ring is current.
     *
     * <p>A cleanup trusts the node's view.
     */
    CLEANUP_CONFIRMS_VIEW,
    /**
     * Token allocation counts the nodes that are joining, and gives concurrent nodes distinct tokens.
     *
     * <p>Only members count, so nodes that start together take the same tokens (CASSANDRA-16364).
     */
    DISTINCT_TOKENS,
    /**
     * Token allocation accepts any number of racks.
     *
     * <p>A node does not start if its datacenter has several racks, but fewer than replicas.
     */
    ANY_NUMBER_OF_RACKS,
    /**
     * Only the user's keyspaces decide whether an operation can run.
     *
     * <p>{@code system_auth} has one replica, so any dead node can stop a bootstrap.
     */
    NO_SYSTEM_KEYSPACES,
    /**
     * A seed bootstraps like any other new node.
     *
     * <p>A seed joins without its data.
     */
    SEEDS_BOOTSTRAP,
    /**
     * A node that was removed, assassinated or replaced cannot rejoin with its data.
     *
     * <p>It takes its tokens back when it starts, and serves its stale data.
     */
    EVICTED_NODES_STAY_OUT,
    /**
     * A node that is restarted stops accepting clients before it drains.
     *
     * <p>The node drains at once.
     */
    CLIENTS_LEAVE_BEFORE_DRAIN,
    /**
     * A replica that rejects a write, as with a full disk, gets a hint.
     *
     * <p>Only a replica that is down or times out gets one.
     */
    HINTS_FOR_REJECTED_WRITES,
    /**
     * A decommission also waits for the hints and batchlog entries that arrive while the node leaves the ring. It fails
     * after a minute without progress.
     *
     * <p>It waits only before the node leaves, and fails after two attempts to transfer the hints.
     */
    AWAITS_LAST_HINTS,

    /**
     * A replacement in another rack or datacenter is refused if it would change the ranges of other nodes.
     *
     * <p>It is accepted, and those nodes gain ranges without their data.
     */
    REPLACEMENT_KEEPS_REPLICAS,

    /**
     * A percentile of {@code speculative_retry} counts as at most half the read timeout.
     *
     * <p>After many timeouts, no read speculates for minutes.
     */
    BOUNDED_SPECULATION,
    /**
     * A read continues past any number of tombstones, until its timeout.
     *
     * <p>A read fails after 100,000 tombstones.
     */
    READS_PAST_TOMBSTONES,
    /**
     * A stream session uses credit-based flow control, and retries a corrupt file.
     *
     * <p>Each version has its own protocol. Since 3.0, a corrupt file fails the session (CASSANDRA-10992).
     */
    OWN_STREAM_PROTOCOL,

    /**
     * A receiver keeps the files of a broken stream session, and a new session takes over and sends only the rest.
     *
     * <p>The operation fails. Its next attempt skips only the ranges of the sessions that have completed.
     */
    RESUMES_STREAMS,
    /**
     * A stream session continues if one of its tables is dropped, or is not yet known to the receiver.
     *
     * <p>The session fails, and with it the operation.
     */
    STREAMS_SURVIVE_SCHEMA_CHANGES,

    /**
     * A receiver rejects a stream session that does not fit on its disk beside the other sessions.
     *
     * <p>The session runs until the disk is full. 5.0 checks the space, which is modelled for size-only tables.
     */
    REJECTS_OVERSIZED_STREAMS,
    /**
     * No tombstone is purged while older data may still arrive by streaming.
     *
     * <p>Compaction considers only the data on disk.
     */
    KEEPS_TOMBSTONES_FOR_STREAMS,
    /**
     * A tombstone is purged only if it is {@code gc_grace_seconds} older than the last repair with all replicas. A
     * replica rejects a write that may be older than a purged tombstone.
     *
     * <p>A tombstone is purged after {@code gc_grace_seconds}, so a replica that has missed it brings the row back.
     */
    PURGES_AFTER_REPAIR,
    /**
     * {@code commitlog_sync} is {@code batch} by default, so a power loss destroys no acknowledged write.
     *
     * <p>It is {@code periodic}, every 10 s.
     */
    SYNCS_BEFORE_ACKNOWLEDGING,

    /**
     * The fsynced position of the commit log is recorded beside its segments, so a node does not start if its newest
     * entries are damaged or cut off.
     *
     * <p>Replay tolerates an unreadable end of the last segment.
     */
    MARKS_SYNCED_POSITION,
    /**
     * Paxos state is fsynced in every sync mode, and moves with its range.
     *
     * <p>Paxos v1 does neither.
     */
    PROTECTS_PAXOS_STATE,
    /**
     * A replica keeps the readable partitions of a corrupt SSTable, and rejects reads of the others until a repair has
     * filled them. A repair also validates the ranges that have only one replica.
     *
     * <p>The validation fails until the operator has scrubbed or removed the SSTable.
     */
    SALVAGES_CORRUPT_TABLES,
    /**
     * A repair session that fails on a file or a disk is repeated for each of its tables, so that the others are repaired.
     *
     * <p>The session fails as a whole.
     */
    REPAIRS_TABLES_SEPARATELY,
    /**
     * A repair fails if a replica is silent for 150 s, or takes three hours to validate a range. A stream session fails
     * after 10 minutes without progress, unless the socket timeout is longer.
     *
     * <p>A repair waits for as long as the replica is up, and a session for 12 hours since 4.1, and for ever before.
     */
    BOUNDED_WAITS_FOR_REPLICAS
}

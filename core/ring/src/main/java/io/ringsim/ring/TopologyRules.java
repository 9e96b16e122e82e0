package io.ringsim.ring;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The checks of topology operations that differ between Cassandra versions. They include the replicated system
 * keyspaces, which hold almost no data but can prevent an operation like any other keyspace.
 */
@API(status = API.Status.INTERNAL)
public enum TopologyRules {
    /** RingSim: no system keyspaces; a decommission must keep the replication factor. */
    RINGSIM,
    /** Cassandra 0.6: no replicated system keyspaces. */
    V0_6,
    /** Cassandra 2.1: {@code system_auth} and {@code system_traces}. */
    V2_1,
    /** Cassandra 3.11: also {@code system_distributed}. */
    V3_11,
    /** Cassandra 4.0 and 4.1: the same keyspaces; a decommission must keep the replication factor. */
    V4_0,
    /** Cassandra 5.0: as 4.0, but a failed bootstrap is not resumed by default. */
    V5_0;

    private static final Keyspace AUTH = new Keyspace("system_auth", new SimpleStrategy(1));
    private static final Keyspace TRACES = new Keyspace("system_traces", new SimpleStrategy(2));
    private static final Keyspace DISTRIBUTED = new Keyspace("system_distributed", new SimpleStrategy(3));

    /** {@return the replicated system keyspaces with their default replication, as an immutable list sorted by name} */
    public List<Keyspace> systemKeyspaces() {
        if (has(Improvement.NO_SYSTEM_KEYSPACES) || this == V0_6) {
            return List.of();
        }
        return this == V2_1 ? List.of(AUTH, TRACES) : List.of(AUTH, DISTRIBUTED, TRACES);
    }

    /**
     * {@return the system keyspaces that still have their default replication, as an immutable list sorted by name}
     *
     * @param defined the keyspaces of the schema, which contains a system keyspace once it has been declared or altered
     */
    public List<Keyspace> unalteredSystemKeyspaces(List<Keyspace> defined) {
        return systemKeyspaces().stream()
                .filter(system ->
                        defined.stream().noneMatch(keyspace -> keyspace.name().equals(system.name())))
                .toList();
    }

    /**
     * {@return whether a decommission is rejected if fewer nodes than replicas would remain} Cassandra has this check
     * since 4.0 ({@code StorageService#decommission}, CASSANDRA-12510).
     */
    public boolean checksReplicationFactor() {
        return this == RINGSIM || compareTo(V4_0) >= 0;
    }

    /** {@return whether a node with pending ranges rejects a cleanup} Cassandra 3.11 and later do (CASSANDRA-16418, CASSANDRA-18824). */
    public boolean checksPendingRangesForCleanup() {
        return this == RINGSIM || compareTo(V3_11) >= 0;
    }

    /**
     * Returns whether consistent range movement streams a range from the replica that loses it. Cassandra uses any
     * source instead if the range has fewer replicas than the replication factor, even if the missing replicas belong
     * to another datacenter ({@code RangeStreamer#calculateRangesToFetchWithPreferredEndpoints}).
     *
     * @param replicas the number of replicas that the range has
     * @param factor the total replication factor of the range's keyspace
     * @return true if the source must be the replica that loses the range
     */
    public boolean findsDisplacedReplica(int replicas, int factor) {
        return has(Improvement.ALWAYS_STRICT_SOURCES) || replicas == factor;
    }

    /**
     * Returns whether a rebuild chooses its sources as Cassandra's {@code RangeStreamer#getRangeFetchMap} does before 4.0.
     * The rebuilding node then counts as a source, unless a filter excludes it. With consistent range movement, even a
     * keyspace with one replica needs a source (CASSANDRA-12296). Since 4.0, {@code RangeStreamer} always excludes the
     * node, and only warns about such a keyspace.
     *
     * @return true before 4.0
     */
    public boolean countsRebuildingNodeAsSource() {
        return this != RINGSIM && compareTo(V4_0) < 0;
    }

    /**
     * Returns whether {@code cassandra.reset_bootstrap_progress} applies to each fetch, including a rebuild
     * ({@code RangeStreamer#fetchAsync}). Before 5.0, only {@code StorageService#bootstrap} reads the property.
     *
     * @return true since 5.0, and for RingSim
     */
    public boolean resetsProgressAtEachFetch() {
        return this == RINGSIM || this == V5_0;
    }

    /** {@return whether these rules include an improvement on Cassandra} RingSim has all of them, and Cassandra none. */
    public boolean has(Improvement improvement) {
        return this == RINGSIM;
    }
}

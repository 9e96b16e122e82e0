package io.ringsim.host.setting;

import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.coordinator.ReadRouting;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TopologyRules;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.streaming.StreamingSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A named set of rules and default settings: those of a deployed RingSim ring, or those of a Cassandra version. Hosts,
 * scenario files and simulated rings all take their defaults from {@link #RINGSIM}.
 */
public enum Profile {
    /** A deployed RingSim ring, and the default. It has the rules of Cassandra 4.1, and every {@link Improvement}. */
    RINGSIM("ringsim"),
    /** Cassandra 0.6. */
    V0_6("0.6"),
    /** Cassandra 2.1. */
    V2_1("2.1"),
    /** Cassandra 3.11. */
    V3_11("3.11"),
    /** Cassandra 4.0. */
    V4_0("4.0"),
    /** Cassandra 4.1. */
    V4_1("4.1"),
    /** Cassandra 5.0. */
    V5_0("5.0");

    /** The least time of {@code Gossiper#waitToSettle}: 5 s, and three polls of 1 s. */
    private static final Duration GOSSIP_SETTLE_WAIT = Duration.ofSeconds(8);

    /** The default {@code dynamic_snitch_badness_threshold} of 2.1 and 3.11. */
    private static final double BADNESS_THRESHOLD_BEFORE_4_0 = 0.1;

    private final String text;

    Profile(String text) {
        this.text = text;
    }

    /**
     * Looks up a profile by its name in scenario files and host configurations.
     *
     * @param name {@code ringsim}, {@code 0.6}, {@code 2.1}, {@code 3.11}, {@code 4.0}, {@code 4.1} or {@code 5.0}
     * @return the profile, or empty if the name is unknown
     */
    public static Optional<Profile> of(String name) {
        return Arrays.stream(values())
                .filter(profile -> profile.text.equalsIgnoreCase(name))
                .findFirst();
    }

    /** {@return the names of all profiles, separated by commas} */
    public static String names() {
        return Arrays.stream(values()).map(Profile::toString).collect(Collectors.joining(", "));
    }

    /** {@return whether this profile models the given version or a later one} {@link #RINGSIM} counts as 4.1. */
    public boolean isAtLeast(Profile version) {
        return release().compareTo(version.release()) >= 0;
    }

    /** {@return whether the profile has an improvement on Cassandra} Only {@link #RINGSIM} has any. */
    public boolean has(Improvement improvement) {
        return rules().has(improvement);
    }

    /** {@return whether the profile models a Cassandra version whose real runs were never compared with it} */
    public boolean lacksRecordings() {
        return this != RINGSIM && this != V5_0;
    }

    private TopologyRules rules() {
        return switch (this) {
            case RINGSIM -> TopologyRules.RINGSIM;
            case V0_6 -> TopologyRules.V0_6;
            case V2_1 -> TopologyRules.V2_1;
            case V3_11 -> TopologyRules.V3_11;
            case V4_0, V4_1 -> TopologyRules.V4_0;
            case V5_0 -> TopologyRules.V5_0;
        };
    }

    /** {@return a copy of the settings with the storage engine's improvements on or off} */
    public EngineSettings withImprovements(EngineSettings engine) {
        return engine.withStreamsSurviveSchemaChanges(has(Improvement.STREAMS_SURVIVE_SCHEMA_CHANGES))
                .withKeepsTombstonesForStreams(has(Improvement.KEEPS_TOMBSTONES_FOR_STREAMS))
                .withPurgesAfterRepair(has(Improvement.PURGES_AFTER_REPAIR))
                .withSalvagesCorruptTables(has(Improvement.SALVAGES_CORRUPT_TABLES))
                .withMarksSyncedPosition(has(Improvement.MARKS_SYNCED_POSITION))
                .withRejectsOversizedStreams(has(Improvement.REJECTS_OVERSIZED_STREAMS))
                .withKeepsStreamedFiles(has(Improvement.RESUMES_STREAMS))
                .withProtectsPaxosState(has(Improvement.PROTECTS_PAXOS_STATE));
    }

    /** {@return the default {@code commitlog_sync} of a scenario} A host uses {@code batch} in every profile. */
    public SyncMode commitLogSync() {
        return has(Improvement.SYNCS_BEFORE_ACKNOWLEDGING) ? SyncMode.batch() : SyncMode.periodic();
    }

    /** {@return the default {@code compaction_throughput} in bytes per second} It is unlimited (0) in 0.6, and 16 MiB/s before 4.0. */
    public long compactionThroughput() {
        return switch (this) {
            case V0_6 -> 0;
            case V2_1, V3_11 -> 16L << 20;
            case V4_0, V4_1, V5_0, RINGSIM -> CompactionSettings.defaults().throughput();
        };
    }

    private Profile release() {
        return this == RINGSIM ? V4_1 : this;
    }

    /** {@return the default token allocator, which balances three replicas; empty before 4.0, where tokens are random} */
    public Optional<CassandraTokenAllocator> tokenAllocator() {
        var allocator =
                CassandraTokenAllocator.forLocalReplicationFactor(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        if (!isAtLeast(V4_0)) {
            return Optional.empty();
        }
        return Optional.of(has(Improvement.ANY_NUMBER_OF_RACKS) ? allocator.lenient() : allocator);
    }

    /** {@return the default {@code num_tokens}: 1 in 0.6, 256 in 2.1 and 3.11, and otherwise 16} */
    public int numTokens() {
        return switch (this) {
            case V0_6 -> 1;
            case V2_1, V3_11 -> 256;
            case V4_0, V4_1, V5_0, RINGSIM -> 16;
        };
    }

    /** {@return the default partitioner: RandomPartitioner in 0.6, and otherwise Murmur3Partitioner} */
    public Partitioner partitioner() {
        return this == V0_6 ? Partitioner.RANDOM : Partitioner.MURMUR3;
    }

    /**
     * {@return the bytes in a megabit of a stream throttle} {@code StreamRateLimiter#BYTES_PER_MEGABIT} counts 1024 * 1024
     * bits in Cassandra 2.1, and 1,000,000 since CASSANDRA-17243 (3.11.12).
     */
    public long bytesPerMegabit() {
        return (isAtLeast(V3_11) ? 1_000_000 : 1024 * 1024) / Byte.SIZE;
    }

    /** {@return the streaming protocol, with its default throttle, retries and timeouts} */
    public StreamingSettings streaming() {
        if (has(Improvement.OWN_STREAM_PROTOCOL)) {
            return StreamingSettings.defaults();
        }
        long megabits200 = 200 * bytesPerMegabit();
        return switch (this) {
            case V0_6 -> StreamingSettings.profile06();
            case V2_1 -> StreamingSettings.profile21();
            // CASSANDRA-10992 removed retries, and CASSANDRA-11841 replaced the socket timeout with keep-alives.
            case V3_11 ->
                StreamingSettings.profile21()
                        .withMaxStreamingRetries(0)
                        .withSendsKeepAlives(true)
                        .withLevelKeepingOperations(
                                StreamingSettings.profile41().levelKeepingOperations())
                        .withTimeouts(StreamingSettings.profile41().timeouts())
                        .withThroughput(megabits200, megabits200);
            case V4_0 ->
                StreamingSettings.profile41().withFailsStalledTransfers(false).withThroughput(megabits200, megabits200);
            case V4_1, RINGSIM -> StreamingSettings.profile41();
            // StreamOperation#keepSSTableLevel, since CASSANDRA-17969.
            case V5_0 ->
                StreamingSettings.profile41()
                        .withLevelKeepingOperations(List.of("Bootstrap", "Rebuild", "Unbootstrap", "Relocation"));
        };
    }

    /** {@return whether an SSTable that lies completely within the requested ranges is streamed as a whole} */
    public boolean streamsEntireSSTables() {
        return isAtLeast(V4_0);
    }

    /** {@return the rules and default delays of topology operations} */
    public OperationSettings operations() {
        var settings = OperationSettings.defaults()
                .withRules(rules())
                .withTopologyProtocol(has(Improvement.METADATA_LOG) ? TopologyProtocol.LOG : TopologyProtocol.GOSSIP)
                .withQuorumSources(has(Improvement.QUORUM_SOURCES));
        return switch (this) {
            case RINGSIM -> settings;
            case V0_6 ->
                settings.withConsistentRangeMovement(false).asCassandra06(OperationSettings.LegacyDelays.DEFAULTS);
            // Bootstraps are resumable since 2.2 (CASSANDRA-8838), rebuilds and decommissions since 3.x.
            case V2_1 -> settings.withoutResumption();
            case V3_11, V4_0, V4_1, V5_0 -> settings.withGossipSettleWait(GOSSIP_SETTLE_WAIT);
        };
    }

    /** {@return the rules and default settings of client requests, such as the hint window and read repair} */
    public CoordinatorSettings requests() {
        var routing = ReadRouting.defaults(
                has(Improvement.BOUNDED_SPECULATION)
                        ? ReadRouting.Speculation.BOUNDED
                        : ReadRouting.Speculation.UNBOUNDED);
        var hints = HintSettings.defaults();
        var modern = CoordinatorSettings.defaults()
                .withTombstoneFailureThreshold(
                        has(Improvement.READS_PAST_TOMBSTONES) ? 0 : CoordinatorSettings.CASSANDRA_TOMBSTONE_THRESHOLD)
                .withRouting(routing)
                .withHints(has(Improvement.HINTS_FOR_REJECTED_WRITES) ? hints : hints.withoutRejections());
        var before40 = modern.withReadRepair(ReadRepair.SOME)
                .withRouting(routing.withBadnessThreshold(BADNESS_THRESHOLD_BEFORE_4_0));
        return switch (this) {
            case V0_6 ->
                modern.withAcknowledgements(AcknowledgementRule.LEVEL_OF_ALL_TARGETS)
                        .withHints(modern.hints().withWindow(HintSettings.NO_WINDOW))
                        .withReadRepair(ReadRepair.ALWAYS)
                        .withRouting(ReadRouting.defaults(ReadRouting.Speculation.NONE)
                                .withDynamicSnitch(false));
            case V2_1 -> before40.withBatchlogAcknowledgements(1);
            case V3_11 -> before40;
            case V4_0, V4_1, V5_0, RINGSIM -> modern;
        };
    }

    @Override
    public String toString() {
        return text;
    }
}

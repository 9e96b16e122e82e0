package io.ringsim.host;

import io.ringsim.coordinator.AcknowledgementRule;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRepair;
import io.ringsim.coordinator.ReadRouting;
import io.ringsim.operation.OperationSettings;
import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TopologyRules;
import io.ringsim.streaming.StreamingSettings;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * A named set of rules and default settings: those of a deployed RingSim ring, or those of a Cassandra version. Hosts,
 * scenario files and simulated rings all take their defaults from {@link #RINGSIM}.
 */
@API(status = API.Status.INTERNAL)
public enum Profile {
    /**
     * A deployed RingSim ring, and the default. It has the rules of Cassandra 4.1, except that the cluster layer replaces
     * gossip, that topology changes go through the metadata log and wait for confirmations instead of the ring delay, that the ranges of a dead node stream from several replicas,
     * that a write needs its level among the old and the new replicas, that reads also speculate after an outage, that token allocation accepts any number of racks, and
     * that streaming retries a corrupt file.
     */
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

    /** 200 Mbit/s in bytes per second. A megabit has 1,000,000 bits since CASSANDRA-17243. */
    private static final long MEGABITS_200 = 25_000_000;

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

    private Profile release() {
        return this == RINGSIM ? V4_1 : this;
    }

    /** {@return the default token allocator, which balances three replicas; empty before 4.0, where tokens are random} */
    public Optional<CassandraTokenAllocator> tokenAllocator() {
        var allocator =
                CassandraTokenAllocator.forLocalReplicationFactor(CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
        return isAtLeast(V4_0) ? Optional.of(this == RINGSIM ? allocator.lenient() : allocator) : Optional.empty();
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

    /** {@return the streaming protocol, with its default throttle, retries and timeouts} */
    public StreamingSettings streaming() {
        return switch (this) {
            case RINGSIM -> StreamingSettings.defaults();
            case V0_6 -> StreamingSettings.profile06();
            case V2_1 -> StreamingSettings.profile21();
            // CASSANDRA-10992 removed retries, and CASSANDRA-11841 replaced the socket timeout with keep-alives.
            case V3_11 ->
                StreamingSettings.profile21()
                        .withMaxStreamingRetries(0)
                        .withTimeouts(StreamingSettings.profile41().timeouts())
                        .withThroughput(MEGABITS_200, MEGABITS_200);
            case V4_0 -> StreamingSettings.profile41().withThroughput(MEGABITS_200, MEGABITS_200);
            case V4_1, V5_0 -> StreamingSettings.profile41();
        };
    }

    /** {@return whether an SSTable that lies completely within the requested ranges is streamed as a whole} */
    public boolean streamsEntireSSTables() {
        return isAtLeast(V4_0);
    }

    /** {@return the rules and default delays of topology operations} */
    public OperationSettings operations() {
        var cassandra = OperationSettings.defaults().withTopologyByGossip().withSingleSource();
        return switch (this) {
            case RINGSIM -> OperationSettings.defaults();
            case V0_6 ->
                cassandra
                        .withConsistentRangeMovement(false)
                        .with(OperationSettings.LegacyDelays.DEFAULTS)
                        .withRules(TopologyRules.V0_6);
            // Bootstraps are resumable since 2.2 (CASSANDRA-8838), rebuilds and decommissions since 3.x.
            case V2_1 -> cassandra.withRules(TopologyRules.V2_1).withoutResumption();
            case V3_11 -> cassandra.withRules(TopologyRules.V3_11);
            case V4_0, V4_1 -> cassandra.withRules(TopologyRules.V4_0);
            case V5_0 -> cassandra.withRules(TopologyRules.V5_0);
        };
    }

    /** {@return the rules and default settings of client requests, such as the hint window and read repair} */
    public CoordinatorSettings requests() {
        var routing = ReadRouting.defaults(ReadRouting.Speculation.UNBOUNDED);
        var modern = CoordinatorSettings.defaults()
                .withRouting(routing)
                .withHints(HintSettings.defaults().withoutRejections());
        var before40 = modern.withReadRepair(ReadRepair.SOME).withRouting(routing.withBadnessThreshold(0.1));
        return switch (this) {
            case V0_6 ->
                modern.withAcknowledgements(AcknowledgementRule.LEVEL_OF_ALL_TARGETS)
                        .withHints(modern.hints().withWindow(HintSettings.NO_WINDOW))
                        .withReadRepair(ReadRepair.ALWAYS)
                        .withRouting(ReadRouting.defaults(ReadRouting.Speculation.NONE)
                                .withDynamicSnitch(false));
            case V2_1 -> before40.withBatchlogAcknowledgements(1);
            case V3_11 -> before40;
            case V4_0, V4_1, V5_0 -> modern;
            case RINGSIM -> CoordinatorSettings.defaults();
        };
    }

    @Override
    public String toString() {
        return text;
    }
}

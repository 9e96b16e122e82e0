package io.ringsim.operation;

import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.ring.movement.SourcePolicies;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.immutables.value.Value;

/**
 * The delays and rules of topology operations. Immutable.
 *
 * @param ringDelay how long a node waits for its state change to propagate through gossip, and a removal
 *     to verify that the node is dead ({@code cassandra.ring_delay_ms}, default 30 s)
 * @param gossipSettleWait the duration of one {@code Gossiper#waitToSettle}. A new node waits once for the schema, and twice
 *     more before it allocates tokens. Zero skips these waits, like {@code cassandra.skip_wait_for_gossip_to_settle=0} (the default)
 * @param replaceDelay how long a replacing node waits to verify that the replaced node is dead (default 60 s)
 * @param batchlogTimeout how long a leaving node allows pending batches to finish before it streams (twice the write
 *     timeout, default 4 s)
 * @param consistentRangeMovement whether a joining node streams each range from the replica that loses it, and is
 *     rejected while other nodes are changing their ranges ({@code cassandra.consistent.rangemovement}, default true)
 * @param sources the policy that chooses among several stream sources (default: the nearest, as in Cassandra)
 * @param tokenAllocator the allocator that a node uses instead of Cassandra's when it chooses its own tokens; empty by default
 * @param resumable whether a retry skips the ranges that were received before a failure, as in Cassandra 2.2 and later
 *     (default true)
 * @param resetBootstrapProgress whether a join discards the progress of earlier attempts when the process begins it
 *     ({@code cassandra.reset_bootstrap_progress}). Since 5.0, every rebuild does too. Empty if the property is not
 *     set (the default)
 * @param legacyDelays the delays specific to Cassandra 0.6; empty for later versions (the default)
 * @param topologyProtocol how the ring changes its topology (default {@link TopologyProtocol#LOG})
 * @param quorumSources whether a change of the ring streams enough copies of each range that a write on a majority of its
 *     replicas stays on a majority; otherwise one copy to each new replica, as in Cassandra (default true)
 * @param rules the checks and system keyspaces of a Cassandra version (default {@link TopologyRules#RINGSIM})
 * @param writeSurvey whether a node stays JOINING after it has streamed, until it receives a {@link Join}
 *     ({@code cassandra.write_survey}, default false); only with {@link TopologyProtocol#GOSSIP}
 * @param unsafeReplace whether a replacement takes the dead node's tokens without streaming ({@code
 *     cassandra.allow_unsafe_replace} on a node that does not bootstrap, default false); only with {@link TopologyProtocol#GOSSIP}
 */
@Value.Builder
@CopyStyle
public record OperationSettings(
        Duration ringDelay,
        Duration gossipSettleWait,
        Duration replaceDelay,
        Duration batchlogTimeout,
        boolean consistentRangeMovement,
        StreamSourcePolicy sources,
        @API(status = API.Status.INTERNAL) Optional<ConfiguredPlugin<TokenAllocator>> tokenAllocator,
        boolean resumable,
        Optional<Boolean> resetBootstrapProgress,
        Optional<LegacyDelays> legacyDelays,
        TopologyProtocol topologyProtocol,
        boolean quorumSources,
        TopologyRules rules,
        boolean writeSurvey,
        boolean unsafeReplace)
        implements WithOperationSettings {
    /** The time in which a new node of Cassandra 5.0.5 received and applied its first schema, in four recordings. */
    private static final Duration FIRST_SCHEMA_DELAY = Duration.ofSeconds(5);

    /**
     * The delays that exist only in Cassandra 0.6. Immutable.
     *
     * @param loads how long a node that joins without a token waits for load information, before it splits the range of
     *     the most loaded member
     * @param left how long a decommissioned node gossips LEFT before it stops
     */
    public record LegacyDelays(Duration loads, Duration left) {
        /**
         * Cassandra 0.6's delays: 90 s for load information (the 60 s broadcast interval plus 30 s to propagate), and 2
         * s (two gossip rounds) after leaving.
         */
        public static final LegacyDelays DEFAULTS = new LegacyDelays(Duration.ofSeconds(90), Duration.ofSeconds(2));
    }

    /** {@return the default settings} */
    public static OperationSettings defaults() {
        return new OperationSettings(
                /* ringDelay= */ Duration.ofSeconds(30),
                /* gossipSettleWait= */ Duration.ZERO,
                /* replaceDelay= */ Duration.ofSeconds(60),
                /* batchlogTimeout= */ Duration.ofSeconds(4),
                /* consistentRangeMovement= */ true,
                SourcePolicies.NEAREST,
                /* tokenAllocator= */ Optional.empty(),
                /* resumable= */ true,
                /* resetBootstrapProgress= */ Optional.empty(),
                /* legacyDelays= */ Optional.empty(),
                TopologyProtocol.LOG,
                /* quorumSources= */ true,
                TopologyRules.RINGSIM,
                /* writeSurvey= */ false,
                /* unsafeReplace= */ false);
    }

    /** Returns the minimum time for which a joining node waits for ring information ({@code StorageService#waitForSchema}). */
    @API(status = API.Status.INTERNAL)
    public Duration schemaDelay(boolean hasSchema) {
        var firstSchema = Collections.min(List.of(FIRST_SCHEMA_DELAY, gossipSettleWait));
        return hasSchema ? gossipSettleWait : gossipSettleWait.plus(firstSchema);
    }

    /** Returns how long a node waits before it allocates tokens ({@code BootStrapper#allocateTokens}). */
    @API(status = API.Status.INTERNAL)
    public Duration allocationDelay() {
        return gossipSettleWait.multipliedBy(2);
    }

    /**
     * Returns how long a leaving node waits before it streams: the longer of the ring delay and the batchlog timeout.
     * With the metadata log, the node does not wait.
     */
    @API(status = API.Status.INTERNAL)
    public Duration leavingDelay() {
        if (topologyProtocol == TopologyProtocol.LOG) {
            return Duration.ZERO;
        }
        return ringDelay.compareTo(batchlogTimeout) > 0 ? ringDelay : batchlogTimeout;
    }

    /** {@return how long a node sleeps for its pending ranges to become known} The metadata log uses confirmations instead. */
    @API(status = API.Status.INTERNAL)
    public Duration pendingRangeDelay() {
        return topologyProtocol == TopologyProtocol.LOG ? Duration.ZERO : ringDelay;
    }

    /** Returns how long a decommissioned node gossips LEFT before it stops. It hands over its hints and batches meanwhile. */
    @API(status = API.Status.INTERNAL)
    public Duration leftDelay() {
        return topologyProtocol == TopologyProtocol.LOG
                ? batchlogTimeout
                : legacyDelays.map(LegacyDelays::left).orElse(ringDelay);
    }

    /**
     * Returns a copy that behaves like Cassandra 0.6: a node without a token splits the range of the most loaded
     * member, the topology comes from gossip, and streaming is not resumable.
     */
    public OperationSettings asCassandra06(LegacyDelays delays) {
        return withoutResumption().withTopologyByGossip().withLegacyDelays(Optional.of(delays));
    }

    /** {@return a copy in which the retry of a failed operation streams all ranges again} */
    public OperationSettings withoutResumption() {
        return withResumable(false);
    }

    /** {@return a copy in which {@code cassandra.reset_bootstrap_progress} has the given value} */
    public OperationSettings withResetBootstrapProgress(boolean reset) {
        return withResetBootstrapProgress(Optional.of(reset));
    }

    /** {@return whether a node forgets its completed transfers when their operation completes, or the node restarts} */
    @API(status = API.Status.INTERNAL)
    public boolean forgetsStreamedRanges() {
        return !resumable || rules.has(Improvement.FORGETS_STREAMED_RANGES);
    }

    /** Returns whether a failed join waits for the operator to decide about its progress (CASSANDRA-17679). */
    @API(status = API.Status.INTERNAL)
    public boolean requiresResumeDecision() {
        return rules == TopologyRules.V5_0 && resetBootstrapProgress.isEmpty();
    }

    /** {@return a copy in which the topology comes from gossip, and no operation requires a majority} */
    public OperationSettings withTopologyByGossip() {
        return withTopologyProtocol(TopologyProtocol.GOSSIP);
    }

    /**
     * {@return the source choice with which an operation plans its transfers}
     *
     * @param strict whether each range is streamed from the replica that loses it
     */
    public SourceChoice sourceChoice(boolean strict, Predicate<NodeId> alive) {
        return new SourceChoice(strict, alive, Proximity.BY_LOCATION, sources, rules);
    }
}

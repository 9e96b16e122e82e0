package io.ringsim.report;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.ARRAY;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Metric;
import io.ringsim.report.player.Recording;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The JSON document that the player reads, built by {@link PlayJson}. The component names are the keys that the player's
 * script uses. Times are milliseconds of virtual time. Frequent records are JSON arrays, which keep the page small;
 * the script reads their components by position.
 *
 * @param live present only for a run in progress
 * @param failedAt the time that the player shows when the page opens
 * @param unmet the expectations that failed before the end of the run
 * @param beliefsOmitted whether {@code beliefs} is empty because there were too many changes to display
 */
record Play(
        @JsonUnwrapped Optional<Live> live,
        String format,
        String name,
        String description,
        RunResult.Verdict outcome,
        Optional<PlanSummary> plan,
        String reason,
        long end,
        long failedAt,
        Replication replication,
        CheckCount checks,
        List<Place> places,
        List<PlayedNode> nodes,
        List<PlayedState> states,
        List<PlayedOperation> operations,
        List<PlayedSession> sessions,
        List<PlayedFault> faults,
        List<PlayedViolation> violations,
        List<FailedExpectation> unmet,
        List<LivenessChange> beliefs,
        boolean beliefsOmitted,
        List<GossipSpread> gossip,
        List<PlayedStep> steps,
        List<Recording.RequestSeries> clients,
        NodeGrid utilization,
        NodeGrid backlogs,
        List<PlayedMetric> metrics,
        List<Bound> bounds,
        List<DiskSample> disks) {

    @JsonFormat(shape = ARRAY)
    record Place(String datacenter, String rack) {}

    /** A change of a node's state. */
    sealed interface PlayedState {}

    @JsonFormat(shape = ARRAY)
    record NewState(long at, NodeId node, String state) implements PlayedState {}

    @JsonFormat(shape = ARRAY)
    record NewStateAndTokens(long at, NodeId node, String state, String tokens) implements PlayedState {}

    @JsonFormat(shape = ARRAY)
    record PlayedViolation(long at, String invariant, String message, String headline, List<NodeId> nodes) {}

    @JsonFormat(shape = ARRAY)
    record FailedExpectation(long at, String name, String detail) {}

    /** A node marks peers DOWN ({@code isDown} is 1) or UP (0). Spaces separate the names of the peers. */
    @JsonFormat(shape = ARRAY)
    record LivenessChange(long at, NodeId node, String peers, int isDown) {}

    /** The number of nodes that have not yet received a ring change. */
    @JsonFormat(shape = ARRAY)
    record GossipSpread(long at, long unaware) {}

    @JsonFormat(shape = ARRAY)
    record PlayedStep(String label, long start, long end) {}

    @JsonFormat(shape = ARRAY)
    record DiskSample(String node, long at, long capacity, List<Long> parts) {}

    /**
     * A time series for which the player has no dedicated chart.
     *
     * @param millis the length of each window
     * @param values the value in each window; empty for a window without a value
     */
    record PlayedMetric(String title, Metric.Unit unit, long millis, List<Optional<Double>> values) {}

    /** The fields that only a run in progress has. The optional fields are empty if the page is read-only. */
    record Live(
            boolean live,
            Optional<Long> speed,
            Optional<LiveSnapshot.State> pace,
            Optional<Boolean> idle,
            Optional<LiveSnapshot.Playground> playground) {}

    /**
     * The replication factors of the first keyspace.
     *
     * @param simple the factor for the whole ring, or 0 if the factors are per datacenter
     * @param factors the factor of each datacenter
     */
    record Replication(int simple, Map<String, Integer> factors) {}

    /**
     * The results of the expectations and invariants.
     *
     * @param held the number of checks that passed
     * @param all the number of checks that passed or that fail the run
     * @param expected the names of the invariants that were violated as the scenario expects
     */
    record CheckCount(long held, long all, List<String> expected) {}

    /**
     * A node that was in the ring at the start or at the end of the run.
     *
     * @param rack the index of the node's location in {@link Play#places}
     * @param first whether the node existed at the start of the run
     * @param tokens the positions of the tokens, as encoded by {@link Positions}
     * @param load the bytes on the node at the start and at the end of the run
     * @param owns the fraction of the data that the node owns at the start and at the end of the run
     */
    record PlayedNode(NodeId id, int rack, boolean first, String tokens, List<Long> load, List<Double> owns) {}

    /**
     * An operation on a node.
     *
     * @param dead the dead node that the operation replaces, or an empty string
     * @param outcome an empty string if the operation has not finished
     */
    record PlayedOperation(
            String name, NodeId node, String dead, long start, long end, String outcome, String reason) {}

    /**
     * A stream session.
     *
     * @param op the index of the session's operation in {@link Play#operations}, or -1 if there is none
     * @param curve the progress, as alternating times and byte counts
     * @param talk the messages, in time order
     */
    record PlayedSession(
            int op,
            NodeId from,
            NodeId to,
            long start,
            long end,
            long bytes,
            String failure,
            List<Long> curve,
            List<Recording.SessionMessage> talk) {}

    record PlayedFault(String kind, Impact impact, String nodes, String detail, long start, long end) {}
}

package io.ringsim.report;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.ARRAY;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.report.player.Recording;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import java.util.List;
import java.util.Optional;

/**
 * The JSON document that the player reads, built by {@link PlayJson}. It holds every number and sentence
 * that the player shows. The component names are the keys that the player's
 * script uses. Times are milliseconds of virtual time. Frequent records are JSON arrays, which keep the page small;
 * the script reads their components by position.
 *
 * @param live present only for a run in progress
 * @param tone the CSS class of the verdict
 * @param opensAt the index of the milestone of the failure, or else of a trial's message; empty if the page has none to open on
 * @param involved the nodes that took part in an operation, a session or a fault, in that order
 * @param isColouredByRack whether the nodes of a rack share a colour
 * @param beliefsOmitted whether {@code beliefs} is empty because there were too many changes to display
 * @param chartsLead whether the charts of disk space and latency come before the player
 * @param hidesUtilization whether a plan's verdict replaces the simulated utilization
 */
record Play(
        @JsonUnwrapped Optional<Live> live,
        String format,
        String name,
        RunResult.Verdict outcome,
        String tone,
        String reason,
        long end,
        List<Milestone> milestones,
        Optional<Integer> opensAt,
        Palette.Hues hues,
        boolean isColouredByRack,
        List<Place> places,
        List<PlayedNode> nodes,
        List<NodeId> involved,
        List<PlayedState> states,
        List<Pending> pending,
        List<Downtime> downtimes,
        List<PlayedOperation> operations,
        List<PlayedSession> sessions,
        List<PlayedFault> faults,
        List<LivenessChange> beliefs,
        boolean beliefsOmitted,
        List<GossipSpread> gossip,
        List<PlayedStep> steps,
        List<Recording.RequestSeries> clients,
        boolean chartsLead,
        boolean hidesUtilization,
        NodeGrid utilization,
        NodeGrid backlogs,
        List<PlayedMetric> metrics,
        List<PlayedBound> bounds,
        List<DiskSample> disks) {
    /**
     * An entry of the timeline.
     *
     * @param session the index of the session that it is about, or -1
     */
    record Milestone(long t, String title, String text, Tone tone, int session) {
        /** A failure is that of an operation or a check. Only the verdict can have passed. */
        enum Tone {
            PLAIN,
            FAULT,
            FAILURE,
            PASSED
        }
    }

    @JsonFormat(shape = ARRAY)
    record Place(String datacenter, String rack) {}

    /** A change of a node's state. */
    sealed interface PlayedState {}

    @JsonFormat(shape = ARRAY)
    record NewState(long at, NodeId node, String state) implements PlayedState {}

    @JsonFormat(shape = ARRAY)
    record NewStateAndTokens(long at, NodeId node, String state, String tokens) implements PlayedState {}

    /** The ranges that a node is about to gain from now on, as the {@link Positions} of their left and right ends. */
    @JsonFormat(shape = ARRAY)
    record Pending(long at, NodeId node, String bounds) {}

    /** A time in which a node's process does not run. */
    @JsonFormat(shape = ARRAY)
    record Downtime(NodeId node, long start, long end) {}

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
     * A bound on disk space or on latency.
     *
     * @param node the only node that counts, or an empty string
     * @param series the index in {@link Play#clients} of the requests that count, or -1 if no series has exactly those
     * @param periods the start and the end of each period that counts
     */
    record PlayedBound(
            String title,
            boolean ofDiskSpace,
            Metric.Unit unit,
            List<Double> values,
            String node,
            int series,
            List<Long> periods) {}

    /**
     * A node that was in the ring at the start or at the end of the run.
     *
     * @param rack the index of the node's location in {@link Play#places}
     * @param first whether the node existed at the start of the run
     * @param tokens the positions of the tokens, as encoded by {@link Positions}
     * @param hue the index of the node's colour in {@link Play#hues}
     * @param load the samples of the node's live data, as alternating times and bytes
     * @param owns the node's effective ownership, as alternating times and fractions
     */
    record PlayedNode(
            NodeId id, int rack, boolean first, String tokens, int hue, List<Number> load, List<Number> owns) {}

    /**
     * An operation on a node.
     *
     * @param outcome an empty string if the operation has not finished
     */
    record PlayedOperation(String name, NodeId node, long start, long end, String outcome, String reason) {}

    /**
     * A stream session. Its direction is from the node that sends more data.
     *
     * @param id the name that {@code ringsim trace} takes; empty if the session has none, or none yet
     * @param op the index of the session's operation in {@link Play#operations}, or -1 if there is none
     * @param discarded the bytes that were carried but do not count as progress, because a retry or a failure undid them
     * @param returned the fraction of the bytes that flows the other way, as in a repair
     * @param reused the part of the progress that earlier sessions have carried
     * @param attempt the number of broken sessions that this one succeeds
     * @param curve the progress, as alternating times and byte counts
     * @param filesNote a sentence on which files are listed
     */
    record PlayedSession(
            String id,
            int op,
            NodeId from,
            NodeId to,
            long start,
            long end,
            long bytes,
            long discarded,
            double returned,
            long reused,
            int attempt,
            RunEvent.SessionEnded.State state,
            String outcome,
            List<Long> curve,
            List<Talk> talk,
            List<PlayedFile> files,
            String filesNote) {}

    /** A row of a sequence diagram: a message, or a note, which has no sender. */
    @JsonFormat(shape = ARRAY)
    record Talk(long at, String from, String text, Style style) {
        enum Style {
            PLAIN,
            FILE,
            RETRY,
            LOST,
            NOTE
        }
    }

    /** A file of a session, and what faults have done to its messages. */
    @JsonFormat(shape = ARRAY)
    record PlayedFile(
            NodeId sender,
            String table,
            int sequence,
            String sstable,
            long bytes,
            int attempts,
            String outcome,
            String faults) {}

    /**
     * A fault, which is active from its start and until before its end.
     *
     * @param a the nodes, or the first side of the links
     * @param b the other sides of the links
     * @param badge the word that the discs of the nodes show; may be empty
     */
    record PlayedFault(
            String label,
            String detail,
            List<NodeId> a,
            List<NodeId> b,
            long start,
            long end,
            Impact impact,
            String badge) {}
}

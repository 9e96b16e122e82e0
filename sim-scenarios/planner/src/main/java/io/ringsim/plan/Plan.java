package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Move;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.immutables.value.Value;

/**
 * The plan of one operation: its verdict, the data that it streams, its duration and its result.
 *
 * @param reason why the operation fails or is refused; empty if it works
 * @param after the topology that the operation leads to if it completes
 * @param tokens the node's tokens after the operation, or the tokens that it gives up if it leaves
 * @param cleanup the nodes that lose ranges, each with the bytes that it keeps until cleanup
 * @param unfilled the nodes that become replicas without receiving the data
 * @param warnings the risks of the operation
 * @param notes the assumptions of the plan, and advice
 */
@Value.Builder
@CopyStyle
public record Plan(
        Request operation,
        PlanVerdict verdict,
        String reason,
        Topology before,
        Topology after,
        List<Token> tokens,
        List<KeyspacePlan> keyspaces,
        List<PeerPlan> peers,
        Estimate estimate,
        Optional<DiskUse> fullestDisk,
        SortedMap<NodeId, Long> cleanup,
        List<NodeId> unfilled,
        List<String> warnings,
        List<String> notes)
        implements WithPlan {
    public Plan {
        tokens = List.copyOf(tokens);
        keyspaces = List.copyOf(keyspaces);
        peers = List.copyOf(peers);
        cleanup = Collections.unmodifiableSortedMap(new TreeMap<>(cleanup));
        unfilled = List.copyOf(unfilled);
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    /** The ranges of one keyspace that are streamed. */
    public record KeyspacePlan(String name, List<RangePlan> fetch) {
        public KeyspacePlan {
            fetch = List.copyOf(fetch);
        }
    }

    /** One streamed range. The bytes of all ranges between two nodes add up to the total for that pair. */
    public record RangePlan(TokenRange range, NodeId from, NodeId to, long bytes) {}

    /**
     * The totals that one node streams to another.
     *
     * @param entireBytes the part of {@code bytes} that is sent as entire SSTables
     */
    public record PeerPlan(NodeId from, NodeId to, int ranges, long bytes, int files, long entireBytes) {
        PeerPlan plus(PeerPlan other) {
            return new PeerPlan(
                    from,
                    to,
                    ranges + other.ranges,
                    bytes + other.bytes,
                    files + other.files,
                    entireBytes + other.entireBytes);
        }

        /** Returns a copy with a fraction of the bytes. */
        public PeerPlan times(double fraction) {
            return new PeerPlan(
                    from, to, ranges, Math.round(bytes * fraction), files, Math.round(entireBytes * fraction));
        }
    }

    /** The bytes on a node's disk, and the disk's capacity if it is known. */
    public record DiskUse(NodeId node, long bytes, Optional<Long> capacity) {
        /** Orders by the share in use. Disks of unknown capacity come first, ordered by bytes. */
        static final Comparator<DiskUse> BY_FULLNESS =
                Comparator.comparingDouble(DiskUse::share).thenComparingLong(DiskUse::bytes);

        private double share() {
            return capacity.isPresent() ? (double) bytes / Math.max(1, capacity.get()) : 0;
        }

        @Override
        public String toString() {
            return node + " " + Amounts.bytes(bytes)
                    + (capacity.isPresent() ? " (" + Math.round(100 * share()) + "%)" : "");
        }
    }

    /** Returns the plan of an operation that ends before it streams. */
    public static Plan stopped(Request operation, Topology topology, PlanVerdict verdict, String reason) {
        var tokens = operation instanceof Bootstrap joining
                ? joining.tokens()
                : operation instanceof Move move
                        ? List.of(move.token())
                        : topology.ring().tokensOf(operation.node());
        return new Plan(
                operation,
                verdict,
                reason,
                topology,
                topology,
                tokens,
                List.of(),
                List.of(),
                Estimate.NONE,
                Optional.empty(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Returns a copy that fails for the given reason. */
    public Plan failing(String cause) {
        return withVerdict(PlanVerdict.WILL_FAIL)
                .withReason(cause)
                .withCleanup(new TreeMap<>())
                .withUnfilled(List.of())
                .withWarnings(List.of());
    }

    /** Returns the plan of a restart: this drain, and then the time until the node's process starts again. */
    public Plan followedByDowntime(Duration downtime) {
        return verdict.works() ? withEstimate(estimate.plusDowntime(downtime)) : this;
    }

    /** Returns a text such as {@code decommission n4}. */
    public String label() {
        return operation.name() + " "
                + (operation instanceof Alter alter ? alter.keyspace().orElse("keyspaces") : operation.node());
    }

    public long totalBytes() {
        return peers.stream().mapToLong(PeerPlan::bytes).sum();
    }

    public int totalFiles() {
        return peers.stream().mapToInt(PeerPlan::files).sum();
    }
}

package io.ringsim.operation;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.copy.CopyStyle;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;
import org.immutables.value.Value;

/**
 * The options of a repair, corresponding to those of {@code nodetool repair}. The {@code with} methods of {@link Repair}
 * set them. Immutable.
 *
 * @param keyspaces the keyspaces to repair; empty for all
 * @param datacenters the datacenters whose replicas take part; empty for all
 * @param isPrimaryOnly whether to repair only the node's primary ranges ({@code -pr})
 * @param parallelism how many replicas build their Merkle trees at the same time
 * @param isPreview whether to report mismatches without streaming
 * @param hosts the replicas that take part, which must include the coordinating node ({@code -hosts}); empty for all
 * @param start the exclusive start token of the range to repair ({@code -st}), as a single element; empty for all
 *     ranges
 * @param end the inclusive end token of the range to repair ({@code -et}), as a single element; empty for all ranges
 * @param isIncremental whether to repair only unrepaired data; not supported, so such a request is rejected
 * @param isForced whether to accept the loss of data that too few replicas hold completely: see {@link Repair#withForce}
 */
@API(status = API.Status.EXPERIMENTAL)
@Value.Builder
@CopyStyle
public record RepairOptions(
        List<String> keyspaces,
        List<String> datacenters,
        boolean isPrimaryOnly,
        Parallelism parallelism,
        boolean isPreview,
        List<NodeId> hosts,
        List<Token> start,
        List<Token> end,
        boolean isIncremental,
        boolean isForced) {
    /** Determines how many replicas of a range build their Merkle trees at the same time. */
    public enum Parallelism {
        /** All replicas at once. */
        PARALLEL,
        /** One replica at a time, so that the others serve requests at full speed ({@code -seq}). */
        SEQUENTIAL,
        /** One replica per datacenter at a time ({@code -dcpar}). */
        DATACENTER_PARALLEL
    }

    /** A full, parallel repair of all keyspaces and ranges of the node. */
    public static final RepairOptions ALL = new RepairOptions(
            List.of(),
            List.of(),
            /* isPrimaryOnly= */ false,
            Parallelism.PARALLEL,
            /* isPreview= */ false,
            List.of(),
            List.of(),
            List.of(),
            /* isIncremental= */ false,
            /* isForced= */ false);

    /** Creates the options with unmodifiable copies of the lists. */
    @API(status = API.Status.INTERNAL)
    public RepairOptions {
        keyspaces = List.copyOf(keyspaces);
        datacenters = List.copyOf(datacenters);
        hosts = List.copyOf(hosts);
        start = List.copyOf(start);
        end = List.copyOf(end);
    }

    /** Returns the requested subrange, or an empty list to repair all ranges. */
    List<TokenRange> ranges() {
        return start.isEmpty() ? List.of() : List.of(new TokenRange(start.get(0), end.get(0)));
    }

    /**
     * Returns the reason why the options are invalid in Cassandra or unsupported in RingSim, or empty if the repair can
     * start.
     */
    Optional<String> rejectionReason(NodeId node, Location location, List<TokenRange> ownedRanges) {
        if (isIncremental) {
            return Optional.of("incremental repair is not supported; omit incremental to run a full repair");
        }
        if (!datacenters.isEmpty() && !hosts.isEmpty()) {
            return Optional.of("Cannot combine -dc and -hosts options.");
        }
        if (isPrimaryOnly && !hosts.isEmpty()) {
            return Optional.of("You need to run primary range repair on all nodes in the cluster.");
        }
        if (!datacenters.isEmpty() && !datacenters.contains(location.datacenter())) {
            return Optional.of("the local data center must be part of the repair: " + node + " is located in "
                    + location.datacenter());
        }
        if (!hosts.isEmpty() && !hosts.contains(node)) {
            return Optional.of("The current host must be part of the repair");
        }
        if (start.size() != end.size()) {
            return Optional.of("Both start and end token are required: give start_token and end_token, or none");
        }
        for (var range : ranges()) {
            if (range.isWholeRing()) {
                return Optional.of("Start and end tokens must be different.");
            }
            if (ownedRanges.stream().noneMatch(ownedRange -> ownedRange.contains(range))) {
                return Optional.of("Requested range " + range + " is not fully contained in one of the node's ranges;"
                        + " this would lead to imprecise repair");
            }
        }
        return Optional.empty();
    }
}

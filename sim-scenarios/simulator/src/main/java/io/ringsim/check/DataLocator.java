package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.operation.Replace;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds missing and foreign data of one table, and describes where data belongs: its {@link DataLocation} and the nodes
 * that should have sent it. <em>Foreign</em> data is data outside the ranges that a node replicates.
 *
 * <p>The locator reads the disks directly and sends no message, so that polling a check does not change the run's trace.
 *
 * @param members the token ring that the check uses
 */
public record DataLocator(RingInspector ring, TokenRing members, ReplicationStrategy replication, TableId table) {
    private static final int RANGES_SHOWN = 3;

    /** A check of one table on the disk of a node that replicates the given ranges. */
    interface DiskCheck {
        Optional<Violation> findViolation(DataLocator locator, NodeId node, Coverage owned);
    }

    public DataLocation locate(Key key) {
        return DataLocation.of(table, key, members, replication.replicas(members, key.token()));
    }

    /** Returns the location of a range. If the range spans several ranges of the ring, only its last part is located. */
    public DataLocation locate(TokenRange range) {
        var part = range.intersection(members.primaryRange(range.right())).stream()
                .filter(candidate -> candidate.right().equals(range.right()))
                .findFirst()
                .orElse(range);
        return DataLocation.of(table, part, replication.replicas(members, range.right()));
    }

    /**
     * Returns the nodes from which a replica should have got the older data of a token: its stream sources, or else the
     * other replicas. Returns no node if the replica has had the token from the start.
     */
    public List<NodeId> sources(Token token, NodeId replica) {
        var streamSources = ring.streams().sourcesOf(table.keyspace(), token, replica);
        var initialReplicas = initialReplication().replicas(ring.design().ring(), token);
        boolean isReplaced = ring.operations().stream().anyMatch(operation -> isReplacementBy(replica, operation));
        if (!streamSources.isEmpty() || (initialReplicas.contains(replica) && !isReplaced)) {
            return streamSources;
        }
        var currentReplicas = replication.replicas(members, token);
        return currentReplicas.size() > 1 ? currentReplicas : initialReplicas;
    }

    /** Returns whether a replica should have got a write from its coordinator, and not by a later stream. */
    public boolean isDueFromCoordinator(Attempt write, NodeId replica) {
        return write.wasKnownReplica(replica)
                && ring.operations().stream()
                        .filter(operation -> isReplacementBy(replica, operation))
                        .noneMatch(replacement -> replacement.startedAt().compareTo(write.began()) > 0);
    }

    private static boolean isReplacementBy(NodeId node, TrackedOperation operation) {
        return operation.hasRequestType(Replace.class)
                && operation.hasBegun()
                && operation.node().equals(node);
    }

    /** Returns the violation for the initial data that a node lacks in its ranges, if there is any. */
    public Optional<Violation> findMissingData(NodeId node, Coverage owned) {
        return DiskContents.findMissing(ring.node(node).disk(), table, owned)
                .map(finding -> rangeMissing(node, finding));
    }

    private Violation rangeMissing(NodeId node, DataLocation.Finding finding) {
        var token = finding.key()
                .map(Key::token)
                .orElseGet(() -> rangesWidestFirst(finding).get(0).right());
        return Violation.of(ViolationKind.RANGE_MISSING, describe(node, finding), node)
                .withLocation(locate(finding).withSender(sources(token, node), node));
    }

    /** Returns whether a node lacks initial data in some ranges. */
    public boolean lacksData(NodeId node, Coverage ranges) {
        return DiskContents.findMissing(ring.node(node).disk(), table, ranges).isPresent();
    }

    /** Returns the violation for the data that a node has outside its ranges, if there is any. */
    Optional<Violation> findForeignData(NodeId node, Coverage owned, Predicate<Key> isChecked) {
        return DiskContents.findForeign(ring.node(node).disk(), table, owned, isChecked)
                .map(finding -> Violation.of(ViolationKind.FOREIGN_DATA, describe(node, finding), node)
                        .withLocation(locate(finding)));
    }

    private DataLocation locate(DataLocation.Finding finding) {
        return finding.key()
                .map(this::locate)
                .orElseGet(() -> locate(rangesWidestFirst(finding).get(0)));
    }

    private String describe(NodeId node, DataLocation.Finding finding) {
        if (finding.key().isPresent()) {
            return node + " " + finding.text();
        }
        var ranges = rangesWidestFirst(finding);
        String listedRanges =
                ranges.stream().limit(RANGES_SHOWN).map(TokenRange::toString).collect(Collectors.joining(", "));
        return node + " " + finding.text() + " (about " + Amounts.bytes(bytesIn(Coverage.of(ranges))) + " in "
                + Amounts.count(ranges.size(), "range") + ": " + listedRanges
                + (ranges.size() > RANGES_SHOWN ? " and " + (ranges.size() - RANGES_SHOWN) + " more)" : ")");
    }

    private static List<TokenRange> rangesWidestFirst(DataLocation.Finding finding) {
        return finding.ranges().stream()
                .sorted(Comparator.comparing((TokenRange range) ->
                                Coverage.of(List.of(range)).width())
                        .reversed())
                .toList();
    }

    /** Returns the average size of the initial copies of the ranges. */
    private long bytesIn(Coverage ranges) {
        long totalBytes = ring.disks().initial().values().stream()
                .mapToLong(store -> store.table(table).bytesIn(ranges))
                .sum();
        var token = ranges.ranges().get(0).right();
        int copies = initialReplication().replicas(ring.design().ring(), token).size();
        return totalBytes / Math.max(1, copies);
    }

    ReplicationStrategy initialReplication() {
        return ring.design().replicationOf(table.keyspace());
    }
}

package io.ringsim.check;

import io.ringsim.data.TableId;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Keyspaces;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.sized.SizedTable;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks that streams, cleanups and compactions neither lose nor invent the initial data of size-only tables.
 *
 * <p>The ring is split at the initial and the current tokens, so that each range has one set of replicas in both rings. If a
 * node stores any initial data in such a range, the size must match that on the initial replicas, and the node must have at most
 * one copy per stream source, besides its own. {@link RingInvariants#replicasHoldTheirRanges} finds the ranges that are missing altogether.
 */
final class ByteConservation {
    /** The relative error of sizes in floating point. */
    private static final double RELATIVE_TOLERANCE = 1e-4;

    /** An upper bound for the total size of the SSTable sections that round to zero bytes, and so are not streamed. */
    private static final long ABSOLUTE_TOLERANCE_BYTES = 100;

    /**
     * The initial data of one table that a node stores now.
     *
     * @param times the write times of the initial data that has not expired
     * @param distinct the data of all SSTables, with overlaps counted once
     * @param sstables the data of each SSTable
     */
    private record StoredData(
            NodeId node,
            Keyspace keyspace,
            TableId table,
            WriteTimes times,
            SizedData distinct,
            List<SizedData> sstables) {
        /** Returns whether the SSTables overlap by more than the rounding error of one byte each. */
        boolean hasDuplicates() {
            return sstables.stream().mapToLong(SizedData::bytes).sum() > distinct.bytes() + sstables.size();
        }

        long bytesWithDuplicates(Coverage coverage) {
            return sstables.stream()
                    .mapToLong(data -> data.within(coverage).bytes())
                    .sum();
        }
    }

    private final RingInspector ring;
    private final Map<NodeId, SizedStore> initialStores;
    private final TokenRing initialRing;
    private final TokenRing members;
    private final Keyspaces currentKeyspaces;
    private final boolean mayHaveDuplicates;

    /** The tokens of the initial and the current ring. */
    private final NavigableSet<Token> splitTokens = new TreeSet<>();

    private final Map<SizedTable, SizedData> initialDataCache = new HashMap<>();
    private final CheckTally tally = new CheckTally();

    private ByteConservation(RingInspector ring, TokenRing members, Map<NodeId, SizedStore> initialStores) {
        this.ring = ring;
        this.members = members;
        this.currentKeyspaces = Keyspaces.copyOf(ring.keyspaces());
        this.initialStores = initialStores;
        this.initialRing = ring.design().ring();
        this.mayHaveDuplicates = mayStreamRangeTwice(ring);
        splitTokens.addAll(initialRing.tokens());
        splitTokens.addAll(members.tokens());
    }

    /**
     * Returns whether a node may have received a range that it already had. That requires a rebuild, a repair, or more than
     * one streaming operation.
     */
    private static boolean mayStreamRangeTwice(RingInspector ring) {
        var streamingOperations = ring.operations().stream()
                .filter(TrackedOperation::hasBegun)
                .filter(operation -> !operation.isRestart() && !operation.hasRequestType(Cleanup.class))
                .toList();
        return streamingOperations.size() > 1
                || streamingOperations.stream().anyMatch(operation -> operation.hasEffect(Effect.REFILLS_REPLICAS));
    }

    /** Checks the tables of all members, given the initial store of each initial member. */
    static CheckResult check(RingInspector ring, TokenRing members, Map<NodeId, SizedStore> initialStores) {
        var conservation = new ByteConservation(ring, members, initialStores);
        for (var node : members.nodes()) {
            var store = ring.node(node).sizedDisk().store();
            for (var keyspace : ring.design().keyspaces()) {
                store.tablesOf(keyspace.name()).forEach(table -> conservation.checkTable(node, keyspace, table));
            }
        }
        return conservation.tally.result();
    }

    private void checkTable(NodeId node, Keyspace keyspace, SizedTable table) {
        long oldestUnexpired =
                ring.node(node).sizedDisk().unexpiredTimes(table.id()).oldest();
        // The initial data was written before the run, which starts at time 0.
        var times = WriteTimes.between(Math.max(WriteTimes.PAST.oldest(), oldestUnexpired), 0);
        if (table.sstables().isEmpty() || times.isEmpty()) {
            return;
        }
        tally.addExamined(1);
        if (table.equals(initialTable(node, table.id()))) {
            return; // nothing has changed the table
        }

        var sstables = table.sstables().stream()
                .map(sstable -> sstable.data().during(times))
                .toList();
        var stored = new StoredData(node, keyspace, table.id(), times, table.dataDuring(times), sstables);
        firstViolation(stored).ifPresent(tally::addViolation);
    }

    /** Returns the violation of the first range in which the node has lost or invented bytes. */
    private Optional<Violation> firstViolation(StoredData stored) {
        boolean hasUnexpectedDuplicates = stored.hasDuplicates() && !mayHaveDuplicates;
        var isPartlyCleaned =
                partlyCleanedTokens(stored.node(), stored.keyspace().name());
        for (var range : splitAtTokens(stored.distinct().coverage())) {
            var coverage = Coverage.of(List.of(range));
            var initialSizes = initialSizes(stored, range);
            if (initialSizes.isEmpty() || coverage.width().signum() == 0) {
                continue;
            }

            var sources = ring.streams().sourcesOf(stored.keyspace().name(), range.right(), stored.node());
            long distinctBytes = stored.distinct().within(coverage).bytes();
            long storedBytes = hasUnexpectedDuplicates ? stored.bytesWithDuplicates(coverage) : distinctBytes;

            boolean isTooSmall =
                    exceeds(Collections.min(initialSizes), distinctBytes) && !isPartlyCleaned.test(range.right());
            boolean isTooLarge = exceeds(distinctBytes, Collections.max(initialSizes));
            // A replica that stays gets the copies of those that a lower factor drops.
            var initialReplicas = stored.keyspace().replication().replicas(initialRing, range.right());
            int copies = sources.size() + (initialReplicas.contains(stored.node()) ? 1 : 0);
            boolean hasTooManyCopies = exceeds(storedBytes, distinctBytes * Math.max(1, copies));
            if (isTooSmall || isTooLarge || hasTooManyCopies) {
                return Optional.of(wrongSize(stored, range, storedBytes, initialSizes, sources));
            }
        }
        return Optional.empty();
    }

    private Violation wrongSize(
            StoredData stored, TokenRange range, long storedBytes, List<Long> initialSizes, List<NodeId> sources) {
        var locator = new DataLocator(ring, members, stored.keyspace().replication(), stored.table());
        var message = stored.node() + " has " + storedBytes + " bytes of " + stored.table() + " in " + range
                + ", but the initial replicas of that range had " + initialSizes;
        return Violation.of(ViolationKind.BYTES_CHANGED, message, stored.node())
                .withLocation(locator.locate(range).withSender(sources, stored.node()));
    }

    /** Returns the unexpired bytes that each initial replica of a range had in that range. */
    private List<Long> initialSizes(StoredData stored, TokenRange range) {
        var coverage = Coverage.of(List.of(range));
        return stored.keyspace().replication().replicas(initialRing, range.right()).stream()
                .map(replica -> initialData(replica, stored.table()))
                .map(data -> data.within(coverage).during(stored.times()).bytes())
                .toList();
    }

    /** Returns whether a size is above a limit by more than the tolerances. */
    private static boolean exceeds(long bytes, long limit) {
        return bytes > (1 + RELATIVE_TOLERANCE) * limit + ABSOLUTE_TOLERANCE_BYTES;
    }

    private SizedTable initialTable(NodeId node, TableId table) {
        return initialStores.getOrDefault(node, SizedStore.EMPTY).table(table);
    }

    private SizedData initialData(NodeId replica, TableId table) {
        return initialDataCache.computeIfAbsent(
                initialTable(replica, table), stored -> stored.dataDuring(WriteTimes.PAST));
    }

    /** Splits the ranges of a coverage at the initial and the current tokens. */
    private List<TokenRange> splitAtTokens(Coverage coverage) {
        var parts = new ArrayList<TokenRange>();
        for (var range : coverage.ranges()) {
            var left = range.left();
            var innerTokens = range.right().isMinimum()
                    ? splitTokens.tailSet(left, false)
                    : splitTokens.subSet(left, false, range.right(), false);
            for (var token : innerTokens) {
                parts.add(new TokenRange(left, token));
                left = token;
            }
            parts.add(new TokenRange(left, range.right()));
        }
        return parts;
    }

    /**
     * Returns a predicate for the tokens whose range an unfinished cleanup may have partly removed from the node. A cleanup
     * rewrites one SSTable at a time, so an interrupted cleanup leaves parts of the ranges that the node no longer replicates.
     */
    private Predicate<Token> partlyCleanedTokens(NodeId node, String keyspaceName) {
        boolean isCleanupUnfinished = hasUnfinishedCleanup(node);
        var currentReplication = currentKeyspaces.find(keyspaceName).map(Keyspace::replication);
        return token -> isCleanupUnfinished && !isReplica(node, token, currentReplication);
    }

    private boolean hasUnfinishedCleanup(NodeId node) {
        return ring.operations().stream()
                .filter(operation -> operation.hasRequestType(Cleanup.class)
                        && operation.node().equals(node))
                .anyMatch(cleanup -> cleanup.hasBegun() && !cleanup.isCompleted());
    }

    /** Returns whether the node replicates the token now. The replication is empty if the keyspace has been dropped. */
    private boolean isReplica(NodeId node, Token token, Optional<ReplicationStrategy> replication) {
        return replication.isPresent()
                && replication.get().replicas(members, token).contains(node);
    }
}

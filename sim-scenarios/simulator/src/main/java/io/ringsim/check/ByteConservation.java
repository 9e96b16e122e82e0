package io.ringsim.check;

import io.ringsim.data.TableId;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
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
 * Checks that streams, cleanups and compactions neither lose nor invent initial data of size-only tables. A node that has
 * some of it in a range must have all of it, at the size that an initial replica had, and in no more copies than were
 * streamed. A range that is missing altogether is left to {@link RingInvariants#replicasHoldTheirRanges}.
 */
final class ByteConservation {
    /** The relative error of sizes in floating point. */
    private static final double ROUNDING = 1e-4;

    /** The sections that round to no byte, and so are not streamed, add up to less than this. */
    private static final long UNSTREAMED_BYTES = 100;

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
    private final boolean mayHaveDuplicates;
    private final NavigableSet<Token> splitTokens = new TreeSet<>();
    private final Map<SizedTable, SizedData> initialDataCache = new HashMap<>();
    private final CheckTally tally = new CheckTally();

    private ByteConservation(RingInspector ring, TokenRing members, Map<NodeId, SizedStore> initialStores) {
        this.members = members;
        this.ring = ring;
        this.initialStores = initialStores;
        this.initialRing = ring.design().ring();
        splitTokens.addAll(initialRing.tokens());
        splitTokens.addAll(members.tokens());
        var streaming = ring.operations().stream()
                .filter(operation -> operation.isBegun() && !operation.isRestart() && !operation.is(Cleanup.class))
                .toList();
        // only a second operation, a rebuild or a repair can bring a range to a node that has it already
        this.mayHaveDuplicates = streaming.size() > 1
                || streaming.stream().anyMatch(operation -> operation.has(Effect.REFILLS_REPLICAS));
    }

    /** Checks the tables of all members, given the initial store of each initial member. */
    static CheckResult of(RingInspector ring, TokenRing members, Map<NodeId, SizedStore> initialStores) {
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
        long oldestUnexpired = ring.node(node).sizedDisk().unexpired(table.id()).oldest();
        var times = WriteTimes.between(Math.max(WriteTimes.PAST.oldest(), oldestUnexpired), 0);
        if (table.sstables().isEmpty() || times.isEmpty()) {
            return;
        }
        tally.examined(1);
        if (table.equals(initialTable(node, table.id()))) {
            return;
        }

        var sstables = table.sstables().stream()
                .map(sstable -> sstable.data().during(times))
                .toList();
        var stored = new StoredData(node, keyspace, table.id(), times, table.dataDuring(times), sstables);
        firstViolation(stored).ifPresent(tally::violation);
    }

    /** Returns the violation of the first range in which the node has lost or invented bytes. */
    private Optional<Violation> firstViolation(StoredData stored) {
        boolean hasUnexpectedDuplicates = stored.hasDuplicates() && !mayHaveDuplicates;
        var isPartlyCleaned = partlyCleaned(stored.node(), stored.keyspace().name());
        for (var range : split(stored.distinct().coverage())) {
            var coverage = Coverage.of(List.of(range));
            var initialSizes = initialSizes(stored, range);
            if (initialSizes.isEmpty() || coverage.width().signum() == 0) {
                continue;
            }

            var sources = ring.streams().sources(stored.keyspace().name(), range.right(), stored.node());
            long distinctBytes = stored.distinct().within(coverage).bytes();
            long storedBytes = hasUnexpectedDuplicates ? stored.bytesWithDuplicates(coverage) : distinctBytes;

            boolean isLost =
                    exceeds(Collections.min(initialSizes), distinctBytes) && !isPartlyCleaned.test(range.right());
            boolean isInvented = exceeds(distinctBytes, Collections.max(initialSizes))
                    || exceeds(storedBytes, distinctBytes * Math.max(1, sources.size()));
            if (isLost || isInvented) {
                var locator = new DataLocator(ring, members, stored.keyspace().replication(), stored.table());
                var message = stored.node() + " has " + storedBytes + " bytes of " + stored.table() + " in " + range
                        + ", but the initial replicas of that range had " + initialSizes;
                return Optional.of(Violation.of(ViolationKind.BYTES_CHANGED, message, stored.node())
                        .at(locator.of(range).sentBy(sources, stored.node())));
            }
        }
        return Optional.empty();
    }

    /** Returns the unexpired bytes that each initial replica of a range had in that range. */
    private List<Long> initialSizes(StoredData stored, TokenRange range) {
        var coverage = Coverage.of(List.of(range));
        return stored.keyspace().replication().replicas(initialRing, range.right()).stream()
                .map(replica -> initialData(replica, stored.table()))
                .map(data -> data.within(coverage).during(stored.times()).bytes())
                .toList();
    }

    private static boolean exceeds(long bytes, long limit) {
        return bytes > (1 + ROUNDING) * limit + UNSTREAMED_BYTES;
    }

    private SizedTable initialTable(NodeId node, TableId table) {
        return initialStores.getOrDefault(node, SizedStore.EMPTY).table(table);
    }

    private SizedData initialData(NodeId replica, TableId table) {
        return initialDataCache.computeIfAbsent(
                initialTable(replica, table), stored -> stored.dataDuring(WriteTimes.PAST));
    }

    /** Splits some ranges at the initial and the present tokens. */
    private List<TokenRange> split(Coverage coverage) {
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
     * Returns a test for the tokens of which the node may have only a part. A cleanup rewrites one SSTable after the other, so
     * one that is cut short leaves parts of the ranges that the node no longer replicates.
     */
    private Predicate<Token> partlyCleaned(NodeId node, String keyspace) {
        boolean isCutShort = ring.operations().stream()
                .anyMatch(operation -> operation.is(Cleanup.class)
                        && operation.node().equals(node)
                        && operation.isBegun()
                        && !operation.isCompleted());
        var current = ring.keyspaces().stream()
                .filter(candidate -> candidate.name().equals(keyspace))
                .toList();
        return token -> isCutShort
                && current.stream()
                        .noneMatch(candidate ->
                                candidate.replication().replicas(members, token).contains(node));
    }
}

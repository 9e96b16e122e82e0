package io.ringsim.storage.sized;

import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.Coverage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The work of a cleanup of size-only tables. Each table's SSTables that lie outside the owned ranges are deleted, and
 * those that lie partly outside are rewritten, smallest first ({@code CompactionManager#performCleanup}).
 *
 * @param rewrites the affected SSTables, in the order in which they are processed
 */
record CleanupPlan(List<Rewrite> rewrites) {
    /** An SSTable, with the ranges and the bytes of it that lie in the owned ranges. */
    record Rewrite(SizedSSTable sstable, Coverage owned, Coverage inside, long kept) {
        /** Returns the rewrite of an SSTable that may have changed since the plan was made. */
        Rewrite of(SizedSSTable current) {
            return current.equals(sstable)
                    ? this
                    : new Rewrite(current, owned, current.coverage().intersect(owned), current.bytesIn(owned));
        }
    }

    CleanupPlan {
        rewrites = List.copyOf(rewrites);
    }

    /** Plans the cleanup of the given keyspaces. Other keyspaces are unaffected. */
    static CleanupPlan of(SizedStore store, List<KeyspaceRanges> owned) {
        var all = new ArrayList<Rewrite>();
        for (var keyspace : owned) {
            var coverage = Coverage.of(keyspace.ranges());
            for (var table : store.tablesOf(keyspace.keyspace())) {
                var rewrites = new ArrayList<Rewrite>();
                var inside = Coverage.NONE;
                long kept = 0;
                for (int i = 0; i < table.sstables().size(); i++) {
                    var sstable = table.sstables().get(i);
                    if (!table.repeats(i)) {
                        inside = sstable.coverage().intersect(coverage);
                        kept = sstable.bytesIn(inside);
                    }
                    if (!inside.equals(sstable.coverage())) {
                        rewrites.add(new Rewrite(sstable, coverage, inside, kept));
                    }
                }
                rewrites.sort(Comparator.comparingLong(
                        rewrite -> rewrite.kept() == 0 ? 0 : rewrite.sstable().bytes()));
                all.addAll(rewrites);
            }
        }
        return new CleanupPlan(all);
    }

    /** Plans the removal of the given ranges. */
    static CleanupPlan without(SizedStore store, List<KeyspaceRanges> unwanted) {
        var kept = new TreeMap<String, Coverage>();
        for (var each : unwanted) {
            if (!each.ranges().isEmpty()) {
                var any = each.ranges().get(0).left();
                var rest = kept.getOrDefault(each.keyspace(), Coverage.of(List.of(new TokenRange(any, any))));
                kept.put(each.keyspace(), rest.minus(Coverage.of(each.ranges())));
            }
        }
        return of(
                store,
                kept.entrySet().stream()
                        .map(each -> new KeyspaceRanges(
                                each.getKey(), each.getValue().ranges()))
                        .toList());
    }
}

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
 * @param after the store after the cleanup
 */
public record CleanupPlan(List<Rewrite> rewrites, SizedStore after) {
    /** An SSTable and the bytes of it that lie in the owned ranges. */
    public record Rewrite(SizedSSTable sstable, Coverage owned, long kept) {
        long freed() {
            return sstable.bytes() - kept;
        }
    }

    public CleanupPlan {
        rewrites = List.copyOf(rewrites);
    }

    /** Plans the cleanup of the given keyspaces. Other keyspaces are unaffected. */
    public static CleanupPlan of(SizedStore store, List<KeyspaceRanges> owned) {
        var all = new ArrayList<Rewrite>();
        var after = store;
        for (var keyspace : owned) {
            var coverage = Coverage.of(keyspace.ranges());
            for (var table : store.tablesOf(keyspace.keyspace())) {
                var rewrites = new ArrayList<Rewrite>();
                var remaining = new ArrayList<SizedSSTable>();
                var inside = Coverage.NONE;
                long kept = 0;
                for (int i = 0; i < table.sstables().size(); i++) {
                    var sstable = table.sstables().get(i);
                    if (!table.repeats(i)) {
                        inside = sstable.coverage().intersect(coverage);
                        kept = sstable.bytesIn(inside);
                    }
                    if (!inside.equals(sstable.coverage())) {
                        rewrites.add(new Rewrite(sstable, coverage, kept));
                    }
                    if (kept > 0) {
                        remaining.add(new SizedSSTable(table.id(), sstable.name(), kept, inside));
                    }
                }
                rewrites.sort(Comparator.comparingLong(
                        rewrite -> rewrite.kept() == 0 ? 0 : rewrite.sstable().bytes()));
                all.addAll(rewrites);
                after = after.with(new SizedTable(table.id(), remaining));
            }
        }
        return new CleanupPlan(all, after);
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

    public long bytesRewritten() {
        return rewrites.stream().mapToLong(Rewrite::kept).sum();
    }

    /** Returns the free bytes needed at the start, so that each copy fits beside its original. */
    public long room() {
        long room = 0;
        long freed = 0;
        for (var rewrite : rewrites) {
            room = Math.max(room, rewrite.kept() - freed);
            freed += rewrite.freed();
        }
        return room;
    }
}

package io.ringsim.storage.sized;

import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.SizedSSTable.Source;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ranges that merged SSTables contain more than once, because several streams have delivered them. A repair, for
 * example, streams a missing range from every other replica. A compaction keeps only the largest copy.
 *
 * <p>A copy of a range counts only if all of its SSTables are merged, so a node always has a whole number of copies.
 */
final class Duplicates {
    /** The merged SSTables of one source. */
    private static final class Copy {
        private final SizedTable sstables;
        private Coverage complete;
        private Coverage dropped = Coverage.NONE;

        Copy(SizedTable sstables) {
            this.sstables = sstables;
            this.complete = sstables.coverage();
        }

        void drop(Coverage ranges) {
            complete = complete.minus(ranges);
            dropped = dropped.union(ranges);
        }
    }

    private final Map<Source, Copy> copies = new LinkedHashMap<>();

    /**
     * Finds the duplicates.
     *
     * @param merged some SSTables of the table
     * @param incoming the sources that may still deliver SSTables
     */
    Duplicates(SizedTable table, List<SizedSSTable> merged, Set<Source> incoming) {
        var bySource = new LinkedHashMap<Source, List<SizedSSTable>>();
        for (var sstable : merged) {
            sstable.source()
                    .filter(source -> !incoming.contains(source))
                    .ifPresent(source -> bySource.computeIfAbsent(source, any -> new ArrayList<>())
                            .add(sstable));
        }
        if (bySource.size() < 2) {
            return;
        }
        bySource.forEach((source, sstables) -> copies.put(source, new Copy(new SizedTable(table.id(), sstables))));
        var names = merged.stream().map(SizedSSTable::name).collect(Collectors.toSet());
        for (var sstable : table.sstables()) {
            if (!names.contains(sstable.name())) {
                copyOf(sstable).ifPresent(copy -> copy.complete = copy.complete.minus(sstable.coverage()));
            }
        }
        var all = List.copyOf(copies.values());
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < i; j++) {
                dropSmaller(all.get(i), all.get(j));
            }
        }
    }

    private Optional<Copy> copyOf(SizedSSTable sstable) {
        return sstable.source().map(copies::get);
    }

    private static void dropSmaller(Copy one, Copy other) {
        for (var range : one.complete.intersect(other.complete).ranges()) {
            var common = Coverage.of(List.of(range));
            var smaller = one.sstables.bytesIn(common) <= other.sstables.bytesIn(common) ? one : other;
            smaller.drop(common);
        }
    }

    /** Returns what remains of a merged SSTable, which may be 0 bytes. */
    SizedSSTable removeFrom(SizedSSTable sstable) {
        var dropped = copyOf(sstable).map(copy -> copy.dropped).orElse(Coverage.NONE);
        if (sstable.coverage().intersect(dropped).isEmpty()) {
            return sstable;
        }
        var kept = sstable.coverage().minus(dropped);
        return sstable.withContent(sstable.bytesIn(kept), kept);
    }
}

package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;

/**
 * An iterator that merges the partitions of several sorted sources, in key order. Each partition must be consumed
 * before the next is requested.
 */
final class MergedPartitions implements Iterator<UnfilteredRows> {
    private static final Comparator<Head> BY_KEY =
            Comparator.comparing(Head::key).thenComparingInt(Head::source);

    private final TableMetadata table;
    private final List<? extends Iterator<UnfilteredRows>> sources;
    private final PriorityQueue<Head> heads = new PriorityQueue<>(BY_KEY);

    /** The sources that contributed to the last partition, and must be advanced before the next. */
    private final List<Integer> consumedSources = new ArrayList<>();

    private record Head(UnfilteredRows rows, int source) {
        Key key() {
            return rows.key();
        }
    }

    MergedPartitions(TableMetadata table, List<? extends Iterator<UnfilteredRows>> sources) {
        this.table = table;
        this.sources = List.copyOf(sources);
        for (int i = 0; i < sources.size(); i++) {
            consumedSources.add(i);
        }
    }

    private void advance() {
        for (int source : consumedSources) {
            var partitions = sources.get(source);
            if (partitions.hasNext()) {
                heads.add(new Head(partitions.next(), source));
            }
        }
        consumedSources.clear();
    }

    @Override
    public boolean hasNext() {
        advance();
        return !heads.isEmpty();
    }

    @Override
    public UnfilteredRows next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        var versions = new ArrayList<UnfilteredRows>(2);
        var key = heads.element().key();
        while (!heads.isEmpty() && heads.element().key().equals(key)) {
            var head = heads.remove();
            versions.add(head.rows());
            consumedSources.add(head.source());
        }
        return UnfilteredRows.merge(versions, table);
    }

    /** Returns the index of the only source that contributed to the last partition, or -1 if several did. */
    int soleSource() {
        return consumedSources.size() == 1 ? consumedSources.get(0) : -1;
    }
}

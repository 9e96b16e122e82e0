package io.ringsim.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * An index for looking up tokens in overlapping ranges. Splits the ring into segments at every range bound.
 *
 * @param ends the right bounds of the segments, ascending; the first segment starts at the last bound
 * @param nodes the nodes of each segment, sorted
 */
record RangeSegments(List<Token> ends, List<List<NodeId>> nodes) {
    static RangeSegments of(SortedMap<TokenRange, List<NodeId>> byRange) {
        var bounds = new TreeSet<Token>();
        for (var range : byRange.keySet()) {
            bounds.add(range.left());
            bounds.add(range.right());
        }
        var ends = bounds.toArray(new Token[0]);
        var nodes = new ArrayList<TreeSet<NodeId>>();
        bounds.forEach(any -> nodes.add(new TreeSet<>()));

        for (var entry : byRange.entrySet()) {
            int lastSegment = Arrays.binarySearch(ends, entry.getKey().right());
            int segment = Arrays.binarySearch(ends, entry.getKey().left());
            do {
                segment = (segment + 1) % ends.length;
                nodes.get(segment).addAll(entry.getValue());
            } while (segment != lastSegment);
        }
        return new RangeSegments(List.of(ends), nodes.stream().map(List::copyOf).toList());
    }

    List<NodeId> nodesAt(Token token) {
        int index = Collections.binarySearch(ends, token);
        int segment = index >= 0 ? index : -index - 1;
        return nodes.get(segment == ends.size() ? 0 : segment);
    }
}

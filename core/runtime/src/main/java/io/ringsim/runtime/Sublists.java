package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** The candidates for minimizing a list by delta debugging (Zeller and Hildebrandt, IEEE TSE 2002). */
@API(status = API.Status.INTERNAL)
public final class Sublists {
    private Sublists() {}

    /**
     * Returns lists that omit all items, then each half, then each quarter, and so on down to single items. Later
     * items are omitted first.
     */
    public static <T> List<List<T>> of(List<T> items) {
        var candidates = new ArrayList<List<T>>();
        for (int size = items.size(); size > 0; size = nextChunkSize(size)) {
            for (int end = items.size(); end > 0; end -= size) {
                candidates.add(without(items, Math.max(0, end - size), end));
            }
        }
        return candidates;
    }

    /** Halves the size, rounding up. Returns 0 after the size 1. */
    private static int nextChunkSize(int size) {
        return size == 1 ? 0 : (size + 1) / 2;
    }

    /** Returns every list that omits exactly one item. Earlier items are omitted first. */
    public static <T> List<List<T>> withoutOne(List<T> items) {
        return IntStream.range(0, items.size())
                .mapToObj(i -> without(items, i, i + 1))
                .toList();
    }

    private static <T> List<T> without(List<T> items, int from, int to) {
        var rest = new ArrayList<>(items);
        rest.subList(from, to).clear();
        return List.copyOf(rest);
    }
}

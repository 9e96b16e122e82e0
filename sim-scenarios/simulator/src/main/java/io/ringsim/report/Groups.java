package io.ringsim.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Groups items in their order of appearance, so that the text built from the groups is deterministic. */
final class Groups {
    private Groups() {}

    /** Groups the items by key. The groups are in the order of their first items. */
    static <T, K> Map<K, List<T>> groupBy(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}

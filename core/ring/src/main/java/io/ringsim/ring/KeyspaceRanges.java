package io.ringsim.ring;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/** Token ranges that apply to all tables of a keyspace. Immutable. */
@API(status = API.Status.INTERNAL)
public record KeyspaceRanges(String keyspace, List<TokenRange> ranges) {
    /** Creates the value with an immutable copy of the list. */
    public KeyspaceRanges {
        ranges = List.copyOf(ranges);
    }

    /** {@return the ranges that a node replicates, with one element per keyspace in the given order} */
    public static List<KeyspaceRanges> replicatedBy(List<Keyspace> keyspaces, TokenRing ring, NodeId node) {
        return keyspaces.stream()
                .map(keyspace -> new KeyspaceRanges(
                        keyspace.name(), List.copyOf(keyspace.replication().rangesOf(ring, node))))
                .toList();
    }

    /** {@return a function that answers as {@link #of} does, without a scan of all elements for each keyspace} */
    public static Function<String, List<TokenRange>> index(List<KeyspaceRanges> elements) {
        var byKeyspace = elements.stream().collect(Collectors.groupingBy(KeyspaceRanges::keyspace));
        return keyspace -> of(keyspace, byKeyspace.getOrDefault(keyspace, List.of()));
    }

    /** {@return the ranges of one keyspace among the elements, normalised} */
    public static List<TokenRange> of(String keyspace, List<KeyspaceRanges> elements) {
        return TokenRange.normalise(elements.stream()
                .filter(element -> element.keyspace.equals(keyspace))
                .flatMap(element -> element.ranges.stream())
                .toList());
    }
}

package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Ranges of a keyspace for which a node becomes a replica in a topology change without receiving the data. Immutable.
 *
 * @param replica the node that lacks the data
 * @param reason why the data was not streamed
 */
@API(status = API.Status.EXPERIMENTAL)
public record MissingData(NodeId replica, String keyspace, List<TokenRange> ranges, String reason) {
    private static final int RANGES_NAMED = 3;

    /** Creates the value with an immutable copy of the list. */
    public MissingData {
        ranges = List.copyOf(ranges);
    }

    /** {@return the data that is missing if the given transfers do not happen, grouped by receiver and keyspace} */
    @API(status = API.Status.INTERNAL)
    public static List<MissingData> of(List<Transfer> transfers, String reason) {
        var places = new TreeMap<NodeId, TreeMap<String, List<TokenRange>>>();
        transfers.forEach(transfer -> places.computeIfAbsent(transfer.to(), any -> new TreeMap<>())
                .computeIfAbsent(transfer.keyspace(), any -> new ArrayList<>())
                .add(transfer.range()));
        var missing = new ArrayList<MissingData>();
        places.forEach((replica, keyspaces) -> keyspaces.forEach(
                (keyspace, ranges) -> missing.add(new MissingData(replica, keyspace, ranges, reason))));
        return missing;
    }

    @Override
    public String toString() {
        var named =
                ranges.stream().limit(RANGES_NAMED).map(TokenRange::toString).collect(Collectors.joining(", "));
        int others = ranges.size() - RANGES_NAMED;
        var suffix = others == 1 ? " more range" : " more ranges";
        return replica + " is missing " + named + (others > 0 ? " and " + others + suffix : "") + " of keyspace "
                + keyspace + ": " + reason;
    }
}

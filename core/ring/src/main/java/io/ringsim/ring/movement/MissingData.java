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
    private static final int MAX_PRINTED_RANGES = 3;

    /** Creates the value with an immutable copy of the list. */
    public MissingData {
        ranges = List.copyOf(ranges);
    }

    /** {@return the data that is missing if the given transfers do not happen, grouped by receiver and keyspace} */
    @API(status = API.Status.INTERNAL)
    public static List<MissingData> of(List<Transfer> transfers, String reason) {
        var rangesByReceiver = new TreeMap<NodeId, TreeMap<String, List<TokenRange>>>();
        for (var transfer : transfers) {
            var byKeyspace = rangesByReceiver.computeIfAbsent(transfer.to(), any -> new TreeMap<>());
            byKeyspace
                    .computeIfAbsent(transfer.keyspace(), any -> new ArrayList<>())
                    .add(transfer.range());
        }
        var missing = new ArrayList<MissingData>();
        rangesByReceiver.forEach((replica, keyspaces) -> keyspaces.forEach(
                (keyspace, ranges) -> missing.add(new MissingData(replica, keyspace, ranges, reason))));
        return missing;
    }

    @Override
    public String toString() {
        var printedRanges = ranges.stream()
                .limit(MAX_PRINTED_RANGES)
                .map(TokenRange::toString)
                .collect(Collectors.joining(", "));
        int omittedCount = ranges.size() - MAX_PRINTED_RANGES;
        var suffix = omittedCount == 1 ? " more range" : " more ranges";
        return replica + " is missing " + printedRanges + (omittedCount > 0 ? " and " + omittedCount + suffix : "")
                + " of keyspace " + keyspace + ": " + reason;
    }
}

package io.ringsim.balance;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.ringsim.data.Amounts;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The distribution of a keyspace's ownership over the nodes of a datacenter.
 *
 * @param keyspace the keyspace, or an empty string if only primary ranges are counted
 * @param min the smallest ownership of any node, from 0 to 1
 */
@JsonPropertyOrder({"datacenter", "keyspace"})
public record Balance(String keyspace, String datacenter, int nodes, double min, double mean, double max) {
    /** The ratio to the mean above which a node's ownership is reported. */
    public static final double MAX_SKEW = 1.2;

    /**
     * Returns a warning for each rack in which a node owns much more than the mean. Racks are not compared with each
     * other, because the nodes of a smaller rack own more whatever their tokens are.
     */
    public static List<String> imbalances(Keyspace keyspace, TokenRing ring) {
        var racks = new TreeMap<String, SortedMap<NodeId, Double>>();
        for (var share : ring.ownership(keyspace.replication()).entrySet()) {
            String rack = ring.location(share.getKey()).toString();
            racks.computeIfAbsent(rack, any -> new TreeMap<>()).put(share.getKey(), share.getValue());
        }

        var warnings = new ArrayList<String>();
        for (var rack : racks.entrySet()) {
            SortedMap<NodeId, Double> shares = rack.getValue();
            var largest = Collections.max(shares.entrySet(), Map.Entry.comparingByValue());
            double mean = shares.values().stream()
                    .mapToDouble(share -> share)
                    .average()
                    .orElse(0);
            if (largest.getValue() > mean * MAX_SKEW) {
                warnings.add(largest.getKey() + " owns " + Amounts.percentage(largest.getValue()) + " of "
                        + keyspace.name() + ", " + Amounts.decimal(largest.getValue() / mean, 2)
                        + " times the mean of rack " + rack.getKey() + ".");
            }
        }
        return warnings;
    }

    /** Returns the balance of each datacenter that has replicas of the keyspace. */
    public static List<Balance> of(Keyspace keyspace, TokenRing ring) {
        return of(keyspace.name(), ring, ring.ownership(keyspace.replication()));
    }

    /** Returns the balance of primary ranges in each datacenter, ignoring replication. */
    public static List<Balance> primary(TokenRing ring) {
        return of("", ring, ring.ownership());
    }

    static List<Balance> of(String keyspace, TokenRing ring, SortedMap<NodeId, Double> shares) {
        var byDatacenter = new TreeMap<String, List<Double>>();
        shares.forEach((node, share) -> byDatacenter
                .computeIfAbsent(ring.location(node).datacenter(), any -> new ArrayList<>())
                .add(share));
        var balances = new ArrayList<Balance>();
        for (var datacenter : byDatacenter.entrySet()) {
            var owned = datacenter.getValue().stream()
                    .mapToDouble(Double::doubleValue)
                    .summaryStatistics();
            if (owned.getSum() > 0) {
                int nodes = datacenter.getValue().size();
                balances.add(new Balance(
                        keyspace, datacenter.getKey(), nodes, owned.getMin(), owned.getAverage(), owned.getMax()));
            }
        }
        return balances;
    }

    /** Returns the largest ownership divided by the mean. A perfectly balanced datacenter has 1. */
    @JsonProperty
    public double skew() {
        return max / mean;
    }
}

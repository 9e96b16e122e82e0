package io.ringsim.gossip.cluster;

import java.time.Duration;

/**
 * The settings for replicating node states between hosts.
 *
 * @param role the Akka Cluster role of the members that may run the layer, or the empty string for all members
 * @param keys the number of top-level Distributed Data keys over which nodes are hashed; must be the same on all hosts
 * @param updateInterval the minimum time between the batches of changes that a host publishes
 * @param updateEntries the maximum number of nodes in a batch. Distributed Data sends all changes in one message, which
 *     must fit in an Artery frame
 * @param updateBytes the maximum size of a batch, for the same reason; by default half of Artery's default frame size
 * @param failedBootstrapTimeout how long a joining node may be down before it is evicted
 *     ({@code cassandra.failed_bootstrap_timeout_ms}: 60 s)
 * @param leftExpiry how long the state of a node that has left is kept (3 days in Cassandra)
 */
public record ClusterLayerSettings(
        String role,
        int keys,
        Duration updateInterval,
        int updateEntries,
        long updateBytes,
        Duration failedBootstrapTimeout,
        Duration leftExpiry) {

    public ClusterLayerSettings {
        if (keys < 1 || updateEntries < 1 || updateBytes < 1) {
            throw new IllegalArgumentException("keys " + keys + ", updateEntries " + updateEntries + " and updateBytes "
                    + updateBytes + " must be positive");
        }
    }

    /** Returns settings that suit up to about 10,000 nodes. */
    public static ClusterLayerSettings defaults() {
        return new ClusterLayerSettings(
                /* role= */ "",
                /* keys= */ 64,
                /* updateInterval= */ Duration.ofMillis(200),
                /* updateEntries= */ 1_500,
                /* updateBytes= */ 128 << 10,
                /* failedBootstrapTimeout= */ Duration.ofSeconds(60),
                /* leftExpiry= */ Duration.ofDays(3));
    }

    /** Returns a copy in which only members with the role take part; all members if the role is empty. */
    public ClusterLayerSettings withRole(String newRole) {
        return new ClusterLayerSettings(
                newRole, keys, updateInterval, updateEntries, updateBytes, failedBootstrapTimeout, leftExpiry);
    }
}

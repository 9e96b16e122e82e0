package io.ringsim.check.exemption;

import io.ringsim.data.Key;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.workload.Clients.TolerateLoss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides which acknowledged writes of one workload an event may cost a replica.
 *
 * <p>A new replica that does not copy from the replica it displaces inherits the gaps of its source. That affects only
 * the keys whose replicas change, and only writes that a node acknowledged which is no longer a replica.
 *
 * <p>If a replacement or removal streams from enough replicas, it spares the writes of quorums, unless it reports missing
 * data.
 */
public record PossibleLosses(RunningRing ring, ReplicationStrategy replication, List<Key> keys) {
    /**
     * Returns the loss that a change of the token ring may cause, if it comes from an operation without consistent
     * range movement. An operation that was rejected, or has not taken effect yet, changes no ring.
     *
     * @param isStrict whether a bootstrap streams from the displaced replicas
     */
    public Optional<TolerateLoss> ofRingChange(TokenRing before, TokenRing after, boolean isStrict) {
        return ring.operations().stream()
                .filter(RingOperation::isBegun)
                .filter(operation -> operation
                                .dead()
                                .filter(dead -> before.isMember(dead) && !after.isMember(dead))
                                .isPresent()
                        || ((operation.is(Replace.class) || (operation.is(Bootstrap.class) && !isStrict))
                                && !before.isMember(operation.node())
                                && after.isMember(operation.node())))
                .reduce((earlier, later) -> later)
                .map(operation -> {
                    var then = NaiveReplicas.in(before);
                    var now = NaiveReplicas.in(after);
                    // a joining node gets the later writes as a pending replica
                    var until = operation.progress().began().filter(any -> operation.is(Bootstrap.class));
                    return loss(
                            key -> {
                                var old = then.of(replication, key.token());
                                var current = now.of(replication, key.token());
                                return old.containsAll(current) && current.containsAll(old)
                                        ? Optional.empty()
                                        : Optional.of(current.stream()
                                                .filter(old::contains)
                                                .toList());
                            },
                            until.orElseGet(ring::now),
                            operation.dead().isPresent()
                                    && operation.has(Effect.STREAMS_GAINED_RANGES)
                                    && streamsFromQuorums(),
                            operation.name() + " " + operation.node()
                                    + " gave the key to a node that did not copy it from the displaced replica");
                });
    }

    /** Returns whether the ranges of a dead node are restored from enough replicas, and a change reports it if they are not. */
    public boolean streamsFromQuorums() {
        var settings = ring.settings().operations();
        return settings.isTopologyLogged() && settings.quorumSources();
    }

    /** Returns the loss of a member that starts from nothing, and copies each range from other replicas. */
    public TolerateLoss ofEmptyReplica(NodeId node, TokenRing members, boolean sparesQuorums, String reason) {
        var placement = NaiveReplicas.in(members);
        return loss(
                key -> Optional.of(placement.of(replication, key.token()))
                        .filter(replicas -> replicas.contains(node))
                        .map(replicas -> replicas.stream()
                                .filter(replica -> !replica.equals(node))
                                .toList()),
                ring.now(),
                sparesQuorums,
                reason);
    }

    /** Returns the loss in the ranges that a change will not stream from enough replicas. */
    public TolerateLoss ofMissingData(MissingData missing, TokenRing members, Optional<NodeId> dead) {
        var placement = NaiveReplicas.in(members);
        return loss(
                key -> Optional.of(placement.of(replication, key.token()).stream()
                                .filter(replica -> !dead.equals(Optional.of(replica)))
                                .toList())
                        .filter(any -> missing.ranges().stream().anyMatch(range -> range.contains(key.token()))),
                ring.now(),
                false,
                missing.replica() + " was reported to be missing the key's range: " + missing.reason());
    }

    /**
     * Returns the loss of the writes to some keys that a node has acknowledged since the given time.
     *
     * @param areOnAllOthers whether all other replicas have everything that the node has for these keys
     */
    public TolerateLoss ofUnsyncedWrites(
            NodeId node, List<Key> affected, boolean areOnAllOthers, Duration since, String reason) {
        var suspects = new TreeMap<Key, List<NodeId>>();
        affected.forEach(key -> suspects.put(key, List.of(node)));
        return new TolerateLoss(
                suspects,
                since,
                ring.now(),
                areOnAllOthers,
                ring.settings().engine().protectsPaxosState(),
                reason);
    }

    /** Builds a loss from the replicas that keep each key's data; the function returns empty for an unaffected key. */
    private TolerateLoss loss(
            Function<Key, Optional<List<NodeId>>> survivors, Duration until, boolean sparesQuorums, String reason) {
        var suspects = new TreeMap<Key, List<NodeId>>();
        for (var key : keys) {
            survivors
                    .apply(key)
                    .ifPresent(kept -> suspects.put(
                            key,
                            ring.nodes().stream()
                                    .map(RingNode::id)
                                    .filter(node -> !kept.contains(node))
                                    .toList()));
        }
        boolean isSpared = sparesQuorums && replication.replicationFactor(ring.latestMembers()) > 1;
        return new TolerateLoss(
                suspects,
                Duration.ZERO,
                until,
                isSpared,
                isSpared && ring.settings().engine().protectsPaxosState(),
                reason);
    }
}

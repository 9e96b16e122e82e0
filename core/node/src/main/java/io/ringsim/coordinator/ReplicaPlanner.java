package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Validates requests before they start, and selects the replicas that take part in them. */
record ReplicaPlanner(NodeId self, Schema schema, AcknowledgementRule acknowledgements, Proximity snitch) {
    private static final int BATCHLOG_REPLICAS = 2;

    /**
     * Returns the metadata of a table.
     *
     * @throws java.util.NoSuchElementException if the table does not exist; requests for such a table must be rejected
     *     first
     */
    TableMetadata table(TableId id) {
        return schema.table(id).map(TableDefinition::metadata).orElseThrow();
    }

    /** Returns the shortest gc grace period of the mutation's tables, in seconds, or 0 if one of them was dropped. */
    long gcGraceSeconds(Mutation write) {
        return write.updates().stream()
                .mapToLong(update -> schema.table(update.table())
                        .map(table -> table.metadata().gcGrace().toSeconds())
                        .orElse(0L))
                .min()
                .orElse(0);
    }

    /**
     * Returns a keyspace from the ring snapshot, whose replication settings match the snapshot's epoch. Falls back to
     * the schema if the snapshot does not contain the keyspace yet.
     */
    private Keyspace keyspace(String name, RingSnapshot ring) {
        for (var keyspace : ring.keyspaces()) {
            if (keyspace.name().equals(name)) {
                return keyspace;
            }
        }
        return schema.keyspace(name).map(KeyspaceDefinition::keyspace).orElseThrow();
    }

    private Predicate<NodeId> isAliveIn(RingSnapshot ring) {
        return node -> node.equals(self) || ring.up().contains(node);
    }

    Optional<NotCoordinated> rejection(Mutation write, RingSnapshot ring) {
        return rejection(write.keyspace(), Incarnations.tablesOf(write), ring);
    }

    Optional<NotCoordinated> rejection(TableId table, RingSnapshot ring) {
        return rejection(table.keyspace(), List.of(table), ring);
    }

    private Optional<NotCoordinated> rejection(String keyspace, List<TableId> tables, RingSnapshot ring) {
        if (!ring.view().ring().isMember(self)) {
            return Optional.of(new NotCoordinated(new Rejection.NotAMember(self.value())));
        }
        if (schema.keyspace(keyspace).isEmpty()) {
            return Optional.of(new NotCoordinated("Keyspace " + keyspace + " does not exist"));
        }
        for (var table : tables) {
            var current = schema.table(table)
                    .map(definition -> definition.metadata().id())
                    .filter(table::isSameTable);
            if (current.isEmpty()) {
                return Optional.of(new NotCoordinated("unconfigured table " + table.table()));
            }
            if (!current.get().equals(table)) {
                return Optional.of(new NotCoordinated(new Rejection.ObsoleteTable(table)));
            }
        }
        return Optional.empty();
    }

    Optional<NotCoordinated> readRejection(TableId table, ConsistencyLevel level, RingSnapshot ring) {
        var rejection = rejection(table, ring);
        if (rejection.isEmpty() && level == ConsistencyLevel.ANY) {
            return Optional.of(new NotCoordinated("ANY ConsistencyLevel is only supported for writes"));
        }
        return rejection;
    }

    /**
     * Returns the rejection or Unavailable error that prevents a write from starting. A batch checks all of its writes
     * first, so that it is not applied in part.
     */
    Optional<? extends WriteOutcome> writeRejection(Mutation write, ConsistencyLevel level, RingSnapshot ring) {
        var rejected = rejection(write, ring);
        return rejected.isPresent() ? rejected : planWrite(write, level, ring).unavailable();
    }

    WritePlan planWrite(Mutation write, ConsistencyLevel level, RingSnapshot ring) {
        return planWrite(
                write.keyspace(), write.key().token(), level, ring.view().location(self), ring);
    }

    /**
     * Plans a write.
     *
     * @param coordinatorLocation the coordinator's location, which the ring lacks if the coordinator has left during the write
     */
    WritePlan planWrite(
            String keyspace, Token token, ConsistencyLevel level, Location coordinatorLocation, RingSnapshot ring) {
        return ring.planWrite(
                keyspace(keyspace, ring), token, level, coordinatorLocation, isAliveIn(ring), acknowledgements);
    }

    /**
     * Returns the plan for a batchlog replay, which requires all live replicas, or empty if none is alive. Also works
     * on a node that has left the ring.
     */
    Optional<WritePlan> planReplay(Mutation write, RingSnapshot ring) {
        return planForAllReplicas(write, ring)
                .filter(plan -> !plan.alive().isEmpty())
                .map(WritePlan::requiringAllLive);
    }

    /** Returns the plan of a write at ALL, or empty if the keyspace or the ring is unknown. */
    Optional<WritePlan> planForAllReplicas(Mutation write, RingSnapshot ring) {
        var members = ring.view().ring();
        if (members.nodes().isEmpty() || schema.keyspace(write.keyspace()).isEmpty()) {
            return Optional.empty();
        }
        // The location does not matter at ALL, and this node has none if it has left the ring.
        var location = members.location(members.nodes().get(0));
        return Optional.of(planWrite(write.keyspace(), write.key().token(), ConsistencyLevel.ALL, location, ring));
    }

    /** Returns a plan that requires an acknowledgement from every ring member. */
    WritePlan planForAllMembers(RingSnapshot ring) {
        return WritePlan.ofAllMembers(ring.view(), isAliveIn(ring));
    }

    ReadPlan planRead(TableId table, Token token, ConsistencyLevel level, RingSnapshot ring) {
        var keyspace = keyspace(table.keyspace(), ring);
        var plan = ReadPlan.of(
                ring.view(), ring.switchingRings(keyspace), keyspace, token, level, self, snitch, isAliveIn(ring));
        boolean readsOneReplica = level == ConsistencyLevel.ONE || level == ConsistencyLevel.LOCAL_ONE;
        if (ring.pendingRings(keyspace).isEmpty() || readsOneReplica) {
            return plan;
        }
        return plan.withPending(
                planWrite(keyspace.name(), token, level, ring.view().location(self), ring)
                        .requirement()
                        .toIntersectFutureQuorums());
    }

    /** Splits the query's range into subranges that each have a single set of replicas. */
    List<TokenRange> subranges(RangeQuery query, RingSnapshot ring) {
        var keyspace = keyspace(query.table().keyspace(), ring);
        var rings = new ArrayList<>(ring.pendingRings(keyspace));
        rings.add(new ReplicatedRing(ring.view().ring(), keyspace.replication()));
        return RangeCoordinator.subranges(query, rings);
    }

    PaxosPlan planPaxos(
            PartitionQuery query, ConsistencyLevel serial, Location coordinatorLocation, RingSnapshot ring) {
        var keyspace = keyspace(query.table().keyspace(), ring);
        return ring.planPaxos(keyspace, query.key().token(), serial, coordinatorLocation, isAliveIn(ring));
    }

    /** Returns the leader for a counter update: this node if it is a replica, otherwise the closest live replica. Empty if all have failed. */
    Optional<NodeId> counterLeader(Mutation increments, RingSnapshot ring, List<NodeId> failed) {
        var view = ring.view();
        var natural = keyspace(increments.keyspace(), ring)
                .replication()
                .replicas(view.ring(), increments.key().token());
        var candidates = natural.stream()
                .filter(isAliveIn(ring))
                .filter(replica -> !failed.contains(replica))
                .toList();
        return natural.contains(self) && !failed.contains(self)
                ? Optional.of(self)
                : Proximity.BY_LOCATION.sort(self, candidates, view::location).stream()
                        .findFirst();
    }

    /**
     * Returns up to two random live peers in the local datacenter to store a batchlog entry, if possible in two other racks
     * ({@code ReplicaPlans.filterBatchlogEndpoints}). Returns only this node if it has no peers there, or if all are down and
     * the level is ANY. Otherwise the list is empty when all peers are down.
     */
    List<NodeId> batchlogNodes(ConsistencyLevel level, RingSnapshot ring, Randomness random) {
        var view = ring.view();
        var local = view.location(self);
        var peers = view.ring().nodes().stream()
                .filter(node -> !(ring.hasHandedOver(node) && ring.up().contains(node)))
                .filter(node ->
                        !node.equals(self) && view.location(node).datacenter().equals(local.datacenter()))
                .toList();
        var alive = peers.stream().filter(peer -> ring.up().contains(peer)).toList();
        boolean fallsBackToSelf = alive.isEmpty() && level == ConsistencyLevel.ANY;
        if (peers.isEmpty() || fallsBackToSelf) {
            return List.of(self);
        }
        return alive.size() <= BATCHLOG_REPLICAS ? alive : pickAcrossRacks(alive, view, random);
    }

    /** Picks two of the peers at random, avoiding this node's rack and a shared rack where possible. */
    private List<NodeId> pickAcrossRacks(List<NodeId> alive, RingView view, Randomness random) {
        var local = view.location(self);
        var inOtherRacks = alive.stream()
                .filter(peer -> !view.location(peer).equals(local))
                .toList();
        var byRack = new TreeMap<String, List<NodeId>>();
        for (var peer : inOtherRacks.size() >= BATCHLOG_REPLICAS ? inOtherRacks : alive) {
            byRack.computeIfAbsent(view.location(peer).rack(), rack -> new ArrayList<>())
                    .add(peer);
        }
        var racks = new ArrayList<>(byRack.values());
        if (racks.size() == 1) {
            random.shuffle(racks.get(0));
            return List.copyOf(racks.get(0).subList(0, BATCHLOG_REPLICAS));
        }
        random.shuffle(racks);
        return List.of(random.pick(racks.get(0)), random.pick(racks.get(1)));
    }
}

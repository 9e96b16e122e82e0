package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.RequestListener;
import io.ringsim.client.Unavailable;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.ExpectedReplicas.Level;
import io.ringsim.coordinator.WriteCoordinator.HintSink;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts client writes (mutations, batches, counter updates and truncations), hint deliveries and batchlog replays. */
final class ClientWrites {
    private final Coordinator.Setup setup;
    private final ClientRequests requests;
    private final Replicas replicas;
    private final PartitionQueue partitionQueue;
    private Optional<ActorRef<Hints.Command>> hints = Optional.empty();

    ClientWrites(Coordinator.Setup setup, ClientRequests requests, Replicas replicas, PartitionQueue partitionQueue) {
        this.setup = setup;
        this.requests = requests;
        this.replicas = replicas;
        this.partitionQueue = partitionQueue;
    }

    /** Returns a copy that records its work in a request trace. */
    ClientWrites withTracing(Replicas tracedReplicas) {
        var traced = new ClientWrites(setup, requests, tracedReplicas, partitionQueue);
        traced.hints = hints;
        return traced;
    }

    /** Enables hinted handoff: writes that a replica misses are sent to the given actor from now on. */
    void enableHints(ActorRef<Hints.Command> hintsActor) {
        hints = Optional.of(hintsActor);
    }

    void write(Coordinator.Write write, WaitingClient.OnObsolete onObsolete) {
        write(
                write.mutation(),
                WriteType.SIMPLE,
                write.level(),
                write.ring(),
                requests.newClient(RequestListener.Kind.WRITE, write.replyTo(), onObsolete));
    }

    private void write(
            Mutation mutation,
            WriteType type,
            ConsistencyLevel level,
            RingSnapshot ring,
            WaitingClient<WriteOutcome> client) {
        var rejection = requests.planner().rejection(mutation, ring);
        if (rejection.isPresent()) {
            client.tell(rejection.get());
            return;
        }
        replicas.tracing().step("Determining replicas for mutation");
        var plan = requests.planner().planWrite(mutation, level, ring);
        // A counter update has passed this check before the leader applied it.
        var overload = type == WriteType.COUNTER ? Optional.<NotCoordinated>empty() : hintOverload(mutation, ring);
        if (overload.isPresent()) {
            client.tell(overload.get());
            return;
        }
        var storeHint = hintSink(mutation, () -> ring);
        var unavailable = plan.unavailable();
        // Cassandra acknowledges a write at ANY even if the keyspace has no replica to store a hint for.
        boolean isHintEnough = level == ConsistencyLevel.ANY
                && storeHint.isPresent()
                && (!plan.downReplicas().isEmpty() || ring.topology().isEmpty());
        if (unavailable.isPresent() && isHintEnough) {
            plan.downReplicas().forEach(storeHint.get());
            client.tell(new WriteOutcome.Written(List.of())); // at ANY, a hint satisfies the consistency level
            return;
        }
        if (unavailable.isPresent()) {
            client.tell(unavailable.get());
            return;
        }
        var localLocation = ring.view().location(setup.self());
        var planner = requests.planner();
        var replanner = new Replanner<>(
                setup,
                ring,
                newerRing -> Optional.of(planner.planWrite(
                        mutation.keyspace(), mutation.key().token(), level, localLocation, newerRing)));
        // The rule of Cassandra 0.6 can succeed with fewer natural replicas than the level promises, so it is not
        // asserted.
        boolean keepsLevel = planner.acknowledgements() != AcknowledgementRule.LEVEL_OF_ALL_TARGETS;
        var assertedLevel = keepsLevel ? new Level(level, localLocation.datacenter()) : Level.NONE;
        executePlan(mutation, plan, replanner, assertedLevel, type, client);
    }

    /** Returns the rejection of a write that depends on its hints, if those of a replica have reached their size limit. */
    private Optional<NotCoordinated> hintOverload(Mutation write, RingSnapshot ring) {
        var full = setup.budgets().fullOfHints();
        if (full.isEmpty() || !ring.dependsOnHints(write, setup.self())) {
            return Optional.empty();
        }
        return requests.planner().planWrite(write, ConsistencyLevel.ALL, ring).downReplicas().stream()
                .filter(full::contains)
                .findFirst()
                .map(replica -> new NotCoordinated(new Rejection.Overloaded(setup.self()
                        + " reaches no majority of the voters, and its hints for " + replica
                        + " have reached their size limit; restore its links, or use another node")));
    }

    private Optional<? extends WriteOutcome> writeRejection(Mutation write, ConsistencyLevel level, RingSnapshot ring) {
        var rejection = requests.planner().writeRejection(write, level, ring);
        return rejection.isPresent() ? rejection : hintOverload(write, ring);
    }

    private void spawnWrite(
            long id,
            StorageMessage.Mutate request,
            WriteType type,
            WritePlan plan,
            Replanner<WritePlan> replanner,
            Level level,
            WaitingClient<WriteOutcome> client,
            Optional<HintSink> storeHint) {
        var timeout = setup.settings().writeRequestTimeout();
        requests.spawn(
                "write-",
                id,
                WriteCoordinator.create(new WriteCoordinator.Setup(
                        id,
                        request,
                        type,
                        plan,
                        replanner,
                        level,
                        replicas,
                        timeout,
                        client,
                        storeHint,
                        requests.coordinator())));
    }

    /**
     * Replays a batchlog mutation. All live replicas must acknowledge it, and the others get hints. A mutation older
     * than the gc grace period of its tables is skipped, because it could resurrect deleted data. So are updates to
     * tables that were dropped or truncated. A departing node cannot wait for replicas, and stores hints for all.
     */
    void replayBatchlog(Coordinator.Replay replay, RingSnapshot ring) {
        var client = requests.<WriteOutcome>internalClient(RequestListener.Kind.WRITE, replay.replyTo());
        var schema = requests.planner().schema();
        if (Incarnations.tablesOf(replay.write()).stream().anyMatch(schema::isBehind)) {
            client.tell(new NotCoordinated(setup.self() + " cannot replay the batch: its schema is behind"));
            return;
        }
        var live = Incarnations.withoutObsolete(replay.write(), schema);
        if (live.isEmpty()) {
            requests.discards().add(RequestListener.Discard.OBSOLETE, 1, "a write of a logged batch");
            client.tell(new WriteOutcome.Written(List.of()));
            return;
        }
        var write = live.get();
        long ageSeconds = requests.nowSeconds() - replay.createdAtSeconds();
        if (ageSeconds >= requests.planner().gcGraceSeconds(write)) {
            requests.discards().add(RequestListener.Discard.EXPIRED, 1, "a write of a logged batch");
            client.tell(new WriteOutcome.Written(List.of()));
            return;
        }
        replayWrite(write, ring, client);
    }

    private void replayWrite(Mutation write, RingSnapshot ring, WaitingClient<WriteOutcome> client) {
        var planner = requests.planner();
        var allReplicas = planner.planForAllReplicas(write, ring);
        boolean handsOffAsHints =
                ring.isDeparting(setup.self()) && hintSink(write, () -> ring).isPresent();
        if (handsOffAsHints && allReplicas.isPresent()) {
            hintAll(write, allReplicas.get(), ring, () -> client.tell(new WriteOutcome.Written(List.of())));
            return;
        }

        var replanner = new Replanner<>(setup, ring, newerRing -> planner.planReplay(write, newerRing));
        var plan = planner.planReplay(write, ring);
        if (plan.isPresent()) {
            executePlan(write, plan.get(), replanner, Level.NONE, WriteType.BATCH, client);
        } else {
            client.tell(new NotCoordinated(setup.self() + " cannot replay the batch: no replica is up"));
        }
    }

    /** Stores hints for the replicas that are down, and sends the mutation to the others. */
    private void executePlan(
            Mutation mutation,
            WritePlan plan,
            Replanner<WritePlan> replanner,
            Level level,
            WriteType type,
            WaitingClient<WriteOutcome> client) {
        var storeHint = hintSink(mutation, replanner::plannedRing);
        storeHint.ifPresent(plan.downReplicas()::forEach);
        long id = requests.nextRequestId();
        spawnWrite(id, new StorageMessage.Mutate(id, mutation), type, plan, replanner, level, client, storeHint);
    }

    /** Returns the sink for the hints of a mutation, or empty if hinted handoff is disabled. */
    private Optional<HintSink> hintSink(Mutation mutation, Supplier<RingSnapshot> plannedRing) {
        if (hints.isEmpty() || !setup.settings().hints().isEnabled()) {
            return Optional.empty();
        }
        var hintsActor = hints.get();
        return Optional.of(new HintSink(
                replica -> new Hints.Store(replica, mutation, plannedRing.get().version()).sendTo(hintsActor, setup),
                new TreeSet<>()));
    }

    void writeBatch(Coordinator.WriteBatch batch, WaitingClient.OnObsolete onObsolete) {
        WaitingClient<WriteOutcome> client =
                requests.newClient(RequestListener.Kind.WRITE, batch.replyTo(), onObsolete);
        for (var write : batch.writes()) {
            var rejection = writeRejection(write, batch.level(), batch.ring());
            if (rejection.isPresent()) {
                client.tell(rejection.get());
                return;
            }
        }
        if (batch.writes().isEmpty()) {
            client.tell(new WriteOutcome.Written(List.of()));
            return;
        }
        boolean isLogged = batch.logged() && batch.writes().size() > 1;
        var batchlogNodes = isLogged ? requests.batchlogNodes(batch) : List.<NodeId>of();
        if (isLogged && batchlogNodes.isEmpty()) {
            client.tell(new Unavailable(ConsistencyLevel.TWO, /* required= */ 2, /* alive= */ 0));
            return;
        }
        long id = requests.nextRequestId();
        requests.spawn(
                "batch-",
                id,
                BatchCoordinator.create(new BatchCoordinator.Setup(
                        id,
                        batch.writes(),
                        batchlogNodes,
                        Math.min(batchlogNodes.size(), setup.settings().batchlogAcknowledgements()),
                        batch.level(),
                        batch.ring(),
                        replicas,
                        setup.settings().writeRequestTimeout(),
                        client,
                        requests.coordinator())));
    }

    void updateCounter(Coordinator.UpdateCounter updateCounter, WaitingClient.OnObsolete onObsolete) {
        WaitingClient<WriteOutcome> client =
                requests.newClient(RequestListener.Kind.WRITE, updateCounter.replyTo(), onObsolete);
        var rejection = writeRejection(updateCounter.increments(), updateCounter.level(), updateCounter.ring());
        if (rejection.isPresent()) {
            client.tell(rejection.get());
            return;
        }
        sendToLeader(
                updateCounter,
                updateCounter.failedLeaders(),
                client,
                new Rejection.Other("no live replica can read the counter"));
    }

    /** Passes an update on to another replica. Cassandra, whose topology is not in a log, fails the update instead. */
    void onCounterUnreadable(Coordinator.CounterUnreadable unreadable) {
        var update = unreadable.update();
        if (update.ring().topology().isPresent() && unreadable.reason() instanceof Rejection.Other) {
            var failed = Stream.concat(update.failedLeaders().stream(), Stream.of(setup.self()))
                    .toList();
            sendToLeader(update, failed, unreadable.client(), unreadable.reason());
        } else {
            unreadable.client().tell(new NotCoordinated(unreadable.reason()));
        }
    }

    private void sendToLeader(
            Coordinator.UpdateCounter updateCounter,
            List<NodeId> failed,
            WaitingClient<WriteOutcome> client,
            Rejection ifNoLeader) {
        var leader = requests.planner()
                .counterLeader(updateCounter.increments(), updateCounter.ring(), failed)
                .orElse(null);
        if (leader == null) {
            client.tell(new NotCoordinated(ifNoLeader));
            return;
        }
        if (leader.equals(setup.self())) {
            leadCounterUpdate(updateCounter, client);
            return;
        }
        long id = requests.nextRequestId();
        var timeout = setup.settings().writeRequestTimeout();
        requests.spawn(
                "count-",
                id,
                ForwardedCounterUpdate.create(id, updateCounter.level(), timeout, client, requests.coordinator()));
        setup.send(
                leader,
                new StorageMessage.CounterMutation(id, updateCounter.increments(), updateCounter.level(), failed));
    }

    private void leadCounterUpdate(Coordinator.UpdateCounter updateCounter, WaitingClient<WriteOutcome> client) {
        var table = updateCounter.increments().updates().get(0).table();
        var coordinator = requests.coordinator();
        var result = new CounterTask.Result() {
            @Override
            public void onCounterApplied(Mutation write) {
                coordinator.tell(replicas.traced(new Coordinator.CounterApplied(updateCounter, client, write)));
            }

            @Override
            public void onUnreadable(Rejection reason) {
                coordinator.tell(new Coordinator.CounterUnreadable(updateCounter, client, reason));
            }

            @Override
            public void onRejected(Rejection reason) {
                client.tell(new NotCoordinated(reason));
            }
        };
        partitionQueue.add(
                new PartitionId(table, updateCounter.increments().key()),
                WireSizes.of(updateCounter.increments()),
                result::onRejected,
                CounterTask.create(new CounterTask.Setup(
                        setup.self(),
                        setup.generation().getAsInt(),
                        updateCounter.ring().version(),
                        updateCounter.increments(),
                        requests.planner().table(table),
                        setup.store(),
                        result,
                        coordinator)));
    }

    /** Replicates the counter shards that this node, as the leader, has applied locally. */
    void onCounterApplied(Coordinator.CounterApplied applied) {
        var update = applied.count();
        var shards = applied.write().datedAt(requests.nowSeconds());
        write(shards, WriteType.COUNTER, update.level(), update.ring(), applied.client());
    }

    void truncate(Coordinator.Truncate truncate) {
        WaitingClient<WriteOutcome> client =
                requests.newClient(RequestListener.Kind.WRITE, truncate.replyTo(), WaitingClient.OnObsolete.FAIL);
        var table = requests.planner()
                .schema()
                .table(truncate.table())
                .map(current -> current.metadata().id())
                .orElse(truncate.table());
        var rejection = requests.planner().rejection(table, truncate.ring());
        if (rejection.isPresent()) {
            client.tell(rejection.get());
            return;
        }
        var plan = requests.planner().planForAllMembers(truncate.ring());
        var unavailable = plan.unavailable();
        if (unavailable.isPresent()) {
            client.tell(unavailable.get());
            return;
        }
        var truncation = new TruncateCoordinator(setup.self(), table, plan.natural(), setup.node(), client);
        requests.spawn("truncate-", truncation.propose(requests.planner().schema()));
    }

    void deliverHint(Coordinator.DeliverHint hint) {
        var client = requests.<WriteOutcome>internalClient(RequestListener.Kind.WRITE, hint.replyTo());
        long id = requests.nextRequestId();
        var request = new StorageMessage.Mutate(id, hint.mutation());
        var noReplanning = new Replanner<WritePlan>(setup, setup.ring().get(), newerRing -> Optional.empty());
        spawnWrite(
                id,
                request,
                WriteType.SIMPLE,
                WritePlan.ofSingleNode(hint.replica()),
                noReplanning,
                Level.NONE,
                client,
                Optional.empty());
    }

    /**
     * Stores a hint for each natural and pending replica. The hints actor runs {@code onStored} when all are on disk.
     */
    private void hintAll(Mutation write, WritePlan plan, RingSnapshot ring, Runnable onStored) {
        Probe.BATCH_HANDED_OFF.reach();
        var unstored = new TreeSet<>(plan.natural());
        unstored.addAll(plan.pending());
        for (var replica : List.copyOf(unstored)) {
            Runnable acknowledge = () -> {
                if (unstored.remove(replica) && unstored.isEmpty()) {
                    onStored.run();
                }
            };
            new Hints.Store(replica, write, ring.version(), Optional.of(acknowledge))
                    .sendTo(hints.orElseThrow(), setup);
        }
    }
}

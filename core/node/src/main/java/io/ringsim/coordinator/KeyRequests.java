package io.ringsim.coordinator;

import akka.actor.ActorPath;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks the requests for one partition by observing the messages of all coordinators, in order to explain a simulated
 * run. The messages are never changed. Not thread-safe.
 *
 * <p>A mutation message does not say whether it is a client write, a hint or a repair. This class therefore records the
 * <em>origin</em> of each update object when a coordinator command carries it, and looks the origin up when the same
 * object is sent or applied.
 */
public final class KeyRequests {
    /** The purpose of the updates that a read sends to stale replicas. */
    public static final String READ_REPAIR = "read repair";

    private static final int MAX_HINT_BYTES = 256 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_HINT_BYTES);

    /** The types of client requests. */
    public enum Type {
        WRITE,
        BATCH,
        INCREMENT,
        CONDITIONAL_WRITE,
        READ,
        RANGE_READ
    }

    /** A client's request, whose text is a phrase such as {@code write at QUORUM}. */
    public record Request(Type type, ConsistencyLevel level) {
        @Override
        public String toString() {
            return type.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " at " + level;
        }
    }

    /** Receives the steps of the requests. A purpose is a phrase such as {@code Paxos commit}. */
    public interface Listener {
        /** Returns whether a range query would return the partition, if the page were large enough. */
        boolean isSelectedBy(RangeQuery query);

        /** Called when a coordinator receives a client's request, other than a range read. */
        void onRequest(NodeId coordinator, Request request, Optional<Partition> update, RingSnapshot ring);

        /**
         * Called when a coordinator responds to a client.
         *
         * @param data the data that was read, or else the update of the request
         */
        void onResponse(NodeId coordinator, Request request, RequestListener.Outcome outcome, Optional<Partition> data);

        /** Called when a node sends an update to a peer. */
        void onUpdateSent(NodeId from, NodeId to, WireMessage message, String purpose, Partition update);

        /** Called when a node passes an update to its store. {@code from} is the node itself for a local update. */
        void onApply(NodeId node, NodeId from, String purpose, Partition update);

        /** Called when a coordinator asks for a hint, which the hint window may still prevent. */
        void onWriteMissed(NodeId coordinator, NodeId replica, Partition update);

        /** Called when a hint is written to disk or sent. */
        void onHint(NodeId coordinator, NodeId replica, Partition update);

        /** Called when a replica responds to a Paxos prepare request. */
        void onPromise(NodeId replica, boolean isGranted, long ballot, NodeId proposer);

        /** Called when a replica responds to a Paxos proposal, whose update is empty for a serial read. */
        void onAccept(NodeId replica, boolean isGranted, long ballot, NodeId proposer, Optional<Partition> update);
    }

    /** A client request that has no response yet. {@code range} is present for a range read. */
    private record Open(NodeId coordinator, Request request, Optional<Partition> update, Optional<RangeQuery> range) {}

    /** The node from which an update comes, and the reason for which it was sent. */
    private record Origin(NodeId node, String purpose) {}

    private record Sent(NodeId to, Partition update) {}

    /** The origins of updates by node. Equal updates may have different origins, so they are compared by identity. */
    private static final class Origins {
        private final Map<NodeId, IdentityHashMap<Partition, Origin>> byNode = new TreeMap<>();

        IdentityHashMap<Partition, Origin> forNode(NodeId node) {
            return byNode.computeIfAbsent(node, any -> new IdentityHashMap<>());
        }
    }

    private final TableId table;
    private final Key key;
    private final Listener listener;
    private final Map<ActorPath, Open> openRequests = new HashMap<>();
    private final Map<Ballot, Optional<Partition>> ballots = new TreeMap<>();

    /** The actors that have received rows from a replica. A local write by such an actor is a read repair. */
    private final Set<ActorPath> readers = new HashSet<>();

    /** The updates that each node coordinates. */
    private final Origins coordinatedUpdates = new Origins();
    /** The hints that are about to be sent to each replica. */
    private final Origins hintedUpdates = new Origins();
    /** The updates that were sent to each node, and that the node has not applied yet. */
    private final Origins arrivingUpdates = new Origins();

    /** The latest origin of each sent update, by value: an update that travels between hosts arrives as a copy. */
    private final Map<Sent, Origin> sentOrigins = new HashMap<>();

    public KeyRequests(TableId table, Key key, Listener listener) {
        this.table = table;
        this.key = key;
        this.listener = listener;
    }

    /**
     * Inspects a message to an actor of a node.
     *
     * @param isClient tests whether an actor runs outside the nodes
     */
    public void onNodeMessage(NodeId node, ActorPath recipient, Object message, Predicate<ActorPath> isClient) {
        if (message instanceof Coordinator.Substep step) {
            onCommand(node, step.request());
        } else if (message instanceof Coordinator.Command command) {
            onClientRequest(node, command, isClient);
            onCommand(node, command);
        } else if (message instanceof LocalStore.Apply apply) {
            onApply(node, apply);
        } else if (message instanceof Hints.Store hint) {
            findUpdate(hint.mutation()).ifPresent(update -> listener.onWriteMissed(node, hint.replica(), update));
        } else if (message instanceof Replicas.Answered answered) {
            if (answered.answer() instanceof StorageMessage.Rows || answered.answer() instanceof StorageMessage.Page) {
                readers.add(recipient);
            } else if (answered.replica().equals(node)) {
                onVote(node, answered.answer());
            }
        }
    }

    /** Inspects a message to an actor outside the nodes. */
    public void onClientMessage(ActorPath client, Object message) {
        if (!(message instanceof RequestListener.Outcome outcome)) {
            return;
        }
        var request = openRequests.remove(client);
        if (request == null) {
            return;
        }
        var data = request.update();
        if (outcome instanceof ReadOutcome.Found found) {
            data = Optional.of(found.partition());
        } else if (outcome instanceof ConditionalOutcome.Decided decided) {
            data = Optional.of(decided.current());
        } else if (outcome instanceof ReadOutcome.Page page) {
            data = findInPage(page.partitions(), page.next());
        }
        if (data.isPresent() || request.range().isEmpty()) {
            listener.onResponse(request.coordinator(), request.request(), outcome, data);
        }
    }

    /**
     * Looks for the tracked partition in a page of a range query that selects its key. Returns a partition without rows
     * if the page covers the key but has no data for it, and empty if the key belongs to a later page.
     */
    public Optional<Partition> findInPage(List<Partition> page, Optional<RangeQuery> next) {
        for (var partition : page) {
            if (partition.key().equals(key)) {
                return Optional.of(partition);
            }
        }
        boolean isInLaterPage = next.isPresent() && listener.isSelectedBy(next.get());
        return isInLaterPage ? Optional.empty() : Optional.of(Partition.empty(key));
    }

    /** Inspects a message from one node to another. */
    public void onSent(NodeId from, NodeId to, WireMessage sent) {
        var message = StorageMessage.unstamped(sent);
        if (message instanceof StorageMessage.Mutate mutate) {
            findUpdate(mutate.mutation()).ifPresent(update -> onUpdateSent(from, to, sent, update));
        } else if (message instanceof StorageMessage.Propose propose) {
            findUpdate(propose.proposal())
                    .ifPresent(update -> listener.onUpdateSent(from, to, sent, "Paxos proposal", update));
        } else if (message instanceof StorageMessage.Commit commit) {
            findUpdate(commit.proposal())
                    .ifPresent(update -> listener.onUpdateSent(from, to, sent, "Paxos commit", update));
        } else if (message instanceof StorageMessage.StoreBatch batch) {
            findUpdate(batch.writes())
                    .ifPresent(update -> listener.onUpdateSent(from, to, sent, "batchlog entry", update));
        } else if (message instanceof StorageMessage.Hint hint) {
            findUpdate(hint.write())
                    .ifPresent(update -> listener.onUpdateSent(from, to, sent, "hint for " + hint.replica(), update));
        } else if (message instanceof StorageMessage.Response response) {
            onVote(from, response);
        }
    }

    private void onUpdateSent(NodeId from, NodeId to, WireMessage message, Partition update) {
        var origin = hintedUpdates.forNode(to).remove(update);
        if (origin == null) {
            origin = coordinatedUpdates.forNode(from).getOrDefault(update, new Origin(from, READ_REPAIR));
        }
        arrivingUpdates.forNode(to).put(update, origin);
        sentOrigins.put(new Sent(to, update), origin);
        listener.onUpdateSent(from, to, message, origin.purpose(), update);
    }

    /** Starts to track a command if it is a client's request for the partition. */
    private void onClientRequest(NodeId node, Coordinator.Command command, Predicate<ActorPath> isClient) {
        var noUpdate = Optional.<Partition>empty();
        if (command instanceof Coordinator.Write write
                && isClient.test(write.replyTo().path())) {
            var update = findUpdate(write.mutation());
            if (update.isPresent()) {
                track(node, new Request(Type.WRITE, write.level()), update, write);
            }
        } else if (command instanceof Coordinator.WriteBatch batch) {
            var update = findUpdate(batch.writes());
            if (update.isPresent()) {
                track(node, new Request(Type.BATCH, batch.level()), update, batch);
            }
        } else if (command instanceof Coordinator.UpdateCounter increment) {
            if (isClient.test(increment.replyTo().path())
                    && findUpdate(increment.increments()).isPresent()) {
                track(node, new Request(Type.INCREMENT, increment.level()), noUpdate, increment);
            }
        } else if (command instanceof Coordinator.WriteIf write && readsTrackedPartition(write.read())) {
            track(node, new Request(Type.CONDITIONAL_WRITE, write.serial()), noUpdate, write);
        } else if (command instanceof Coordinator.Read read) {
            if (readsTrackedPartition(read.query())
                    && isClient.test(read.replyTo().path())) {
                track(node, new Request(Type.READ, read.level()), noUpdate, read);
            }
        } else if (command instanceof Coordinator.ReadRange read && listener.isSelectedBy(read.query())) {
            var request = new Request(Type.RANGE_READ, read.level());
            openRequests.put(read.replyTo().path(), new Open(node, request, noUpdate, Optional.of(read.query())));
        }
    }

    private void track(NodeId node, Request request, Optional<Partition> update, Coordinator.ClientRequest command) {
        openRequests.put(command.replyTo().path(), new Open(node, request, update, Optional.empty()));
        listener.onRequest(node, request, update, command.ring());
    }

    private void onCommand(NodeId node, Coordinator.Command command) {
        if (command instanceof Coordinator.Write write) {
            recordOrigin(node, write.mutation(), "write");
        } else if (command instanceof Coordinator.CounterApplied applied) {
            recordOrigin(node, applied.write(), "counter shard");
        } else if (command instanceof Coordinator.ReplayBatchlog replay) {
            recordOrigin(node, replay.replay().write(), "batchlog replay");
        } else if (command instanceof Coordinator.DeliverHint hint) {
            findUpdate(hint.mutation()).ifPresent(update -> onHintDelivery(node, hint.replica(), update));
        } else if (command instanceof Coordinator.LocalPaxosRequest local) {
            onPaxos(node, node, local.request().request());
        } else if (command instanceof Coordinator.FromPeer from
                && StorageMessage.unstamped(from.message()) instanceof StorageMessage.PaxosRequest paxos) {
            onPaxos(node, from.peer(), paxos);
        }
    }

    private void onHintDelivery(NodeId node, NodeId replica, Partition update) {
        var origins = replica.equals(node) ? arrivingUpdates : hintedUpdates;
        origins.forNode(replica).put(update, new Origin(node, "hint"));
        listener.onHint(node, replica, update);
    }

    private void recordOrigin(NodeId node, Mutation mutation, String purpose) {
        findUpdate(mutation)
                .ifPresent(update -> coordinatedUpdates.forNode(node).put(update, new Origin(node, purpose)));
    }

    private void onPaxos(NodeId node, NodeId from, StorageMessage.PaxosRequest request) {
        if (!request.table().withoutIncarnation().equals(table)
                || !request.key().equals(key)) {
            return;
        }
        if (request instanceof StorageMessage.Prepare prepare) {
            ballots.putIfAbsent(prepare.ballot(), Optional.empty());
        } else if (request instanceof StorageMessage.Propose propose) {
            ballots.put(propose.proposal().ballot(), findUpdate(propose.proposal()));
        } else if (request instanceof StorageMessage.Commit commit) {
            findUpdate(commit.proposal())
                    .ifPresent(update -> arrivingUpdates.forNode(node).put(update, new Origin(from, "Paxos commit")));
        }
    }

    private void onVote(NodeId replica, StorageMessage.Response response) {
        if (response instanceof StorageMessage.Promised vote && ballots.containsKey(vote.ballot())) {
            listener.onPromise(
                    replica,
                    vote.granted(),
                    vote.ballot().micros(),
                    vote.ballot().coordinator());
        } else if (response instanceof StorageMessage.Accepted vote && ballots.containsKey(vote.ballot())) {
            var update = ballots.getOrDefault(vote.ballot(), Optional.empty());
            listener.onAccept(
                    replica,
                    vote.granted(),
                    vote.ballot().micros(),
                    vote.ballot().coordinator(),
                    update);
        }
    }

    private void onApply(NodeId node, LocalStore.Apply apply) {
        var first = apply.mutation().updates().get(0);
        if (first.table().equals(LocalStore.HINTS.id())) {
            onHintStored(node, first.partition());
            return;
        }
        var update = findUpdate(apply.mutation());
        if (update.isPresent()) {
            var origin = takeOrigin(node, update.get(), apply.replyTo());
            listener.onApply(node, origin.node(), origin.purpose(), update.get());
        }
    }

    /** Returns the origin of an update that a node applies, and forgets the update's arrival. */
    private Origin takeOrigin(NodeId node, Partition update, LocalStore.Recipient<?> replyTo) {
        var origin = arrivingUpdates.forNode(node).remove(update);
        if (origin == null) {
            origin = coordinatedUpdates.forNode(node).get(update);
        }
        if (origin != null) {
            return origin;
        }
        if (isRead(replyTo)) {
            return new Origin(node, READ_REPAIR);
        }
        return sentOrigins.getOrDefault(new Sent(node, update), new Origin(node, "counter shard"));
    }

    /** Returns whether the outcome of a write goes to a {@link ReadCoordinator}. */
    private boolean isRead(LocalStore.Recipient<?> replyTo) {
        return replyTo instanceof Replicas.StoreReply reply
                && reply.respond() instanceof Replicas.LocalAnswer answer
                && readers.contains(answer.request().path());
    }

    private void onHintStored(NodeId node, Partition hints) {
        PeerTable.values(hints)
                .forEach((id, hint) ->
                        findUpdate(decodeHint(hint)).ifPresent(update -> listener.onHint(node, id.peer(), update)));
    }

    private static Mutation decodeHint(Bytes hint) {
        try {
            return CODEC.read(Mutation.class, hint.toArray());
        } catch (UnreadableException e) {
            throw new IllegalStateException("cannot deserialize a hint: " + e.getMessage(), e);
        }
    }

    private boolean readsTrackedPartition(PartitionQuery query) {
        return query.table().withoutIncarnation().equals(table) && query.key().equals(key);
    }

    private Optional<Partition> findUpdate(Proposal<Mutation> proposal) {
        return proposal.value().flatMap(this::findUpdate);
    }

    private Optional<Partition> findUpdate(List<Mutation> batch) {
        return batch.stream().flatMap(write -> findUpdate(write).stream()).findFirst();
    }

    private Optional<Partition> findUpdate(Mutation mutation) {
        return mutation.updates().stream()
                .filter(update -> mutation.key().equals(key)
                        && update.table().withoutIncarnation().equals(table))
                .map(Mutation.Update::partition)
                .findFirst();
    }
}

package io.ringsim.coordinator;

import akka.actor.ActorPath;
import akka.actor.typed.ActorRef;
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
 * Follows the requests for one partition through the messages of all coordinators, to explain a simulated run. It only
 * reads the messages. A mutation does not say why it was sent, so this class remembers the command that carried the same
 * object before. Not thread-safe.
 */
public final class KeyRequests {
    /** The purpose of the updates that a read sends to stale replicas. */
    public static final String READ_REPAIR = "read repair";

    private static final WireCodec CODEC = new WireCodec(256 << 20);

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
        void requested(NodeId coordinator, Request request, Optional<Partition> update, Coordinator.RingSnapshot ring);

        /**
         * Called when a coordinator responds to a client.
         *
         * @param data the data that was read, or else the update of the request
         */
        void answered(NodeId coordinator, Request request, RequestListener.Outcome outcome, Optional<Partition> data);

        /** Called when a node sends an update to a peer. */
        void sent(NodeId from, NodeId to, WireMessage message, String purpose, Partition update);

        /** Called when a node passes an update to its store. {@code from} is the node itself for a local update. */
        void applying(NodeId node, NodeId from, String purpose, Partition update);

        /** Called when a coordinator asks for a hint, which the hint window may still prevent. */
        void missed(NodeId coordinator, NodeId replica, Partition update);

        /** Called when a hint is written to disk or sent. */
        void hinted(NodeId coordinator, NodeId replica, Partition update);

        /** Called when a replica responds to a Paxos prepare request. */
        void promised(NodeId replica, boolean isGranted, long ballot, NodeId proposer);

        /** Called when a replica responds to a Paxos proposal, whose update is empty for a serial read. */
        void accepted(NodeId replica, boolean isGranted, long ballot, NodeId proposer, Optional<Partition> update);
    }

    private record Open(NodeId coordinator, Request request, Optional<Partition> update, Optional<RangeQuery> range) {}

    private record Origin(NodeId node, String purpose) {}

    private record Sent(NodeId to, Partition update) {}

    /** The origins of updates by node. Equal updates may have different origins, so they are compared by identity. */
    private static final class Origins {
        private final Map<NodeId, IdentityHashMap<Partition, Origin>> byNode = new TreeMap<>();

        IdentityHashMap<Partition, Origin> at(NodeId node) {
            return byNode.computeIfAbsent(node, any -> new IdentityHashMap<>());
        }
    }

    private final TableId table;
    private final Key key;
    private final Listener listener;
    private final Map<ActorPath, Open> open = new HashMap<>();
    private final Map<Ballot, Optional<Partition>> ballots = new TreeMap<>();

    /** The actors that have received rows from a replica. A read repairs only after it has. */
    private final Set<ActorPath> readers = new HashSet<>();

    private final Origins coordinating = new Origins();
    private final Origins hinting = new Origins();
    private final Origins arriving = new Origins();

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
            update(hint.mutation()).ifPresent(update -> listener.missed(node, hint.replica(), update));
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
        var request = open.remove(client);
        if (request == null) {
            return;
        }
        var data = request.update();
        if (outcome instanceof ReadOutcome.Found found) {
            data = Optional.of(found.partition());
        } else if (outcome instanceof ConditionalOutcome.Decided decided) {
            data = Optional.of(decided.current());
        } else if (outcome instanceof ReadOutcome.Page page) {
            data = inPage(page.partitions(), page.next());
        }
        if (data.isPresent() || request.range().isEmpty()) {
            listener.answered(request.coordinator(), request.request(), outcome, data);
        }
    }

    /**
     * Returns the partition in a page of a query that selects it, which has no rows if the page has passed the key.
     * Returns empty if the page ends before the key.
     */
    public Optional<Partition> inPage(List<Partition> page, Optional<RangeQuery> next) {
        return page.stream()
                .filter(partition -> partition.key().equals(key))
                .findFirst()
                .or(() -> next.filter(listener::isSelectedBy).isPresent()
                        ? Optional.empty()
                        : Optional.of(Partition.empty(key)));
    }

    /** Inspects a message from one node to another. */
    public void onSent(NodeId from, NodeId to, WireMessage sent) {
        var message = StorageMessage.unstamped(sent);
        if (message instanceof StorageMessage.Mutate mutate) {
            update(mutate.mutation()).ifPresent(update -> {
                var origin = Optional.ofNullable(hinting.at(to).remove(update))
                        .orElseGet(() -> coordinating.at(from).getOrDefault(update, new Origin(from, READ_REPAIR)));
                arriving.at(to).put(update, origin);
                sentOrigins.put(new Sent(to, update), origin);
                listener.sent(from, to, sent, origin.purpose(), update);
            });
        } else if (message instanceof StorageMessage.Propose propose) {
            update(propose.proposal()).ifPresent(update -> listener.sent(from, to, sent, "Paxos proposal", update));
        } else if (message instanceof StorageMessage.Commit commit) {
            update(commit.proposal()).ifPresent(update -> listener.sent(from, to, sent, "Paxos commit", update));
        } else if (message instanceof StorageMessage.StoreBatch batch) {
            update(batch.writes()).ifPresent(update -> listener.sent(from, to, sent, "batchlog entry", update));
        } else if (message instanceof StorageMessage.Hint hint) {
            update(hint.write())
                    .ifPresent(update -> listener.sent(from, to, sent, "hint for " + hint.replica(), update));
        } else if (message instanceof StorageMessage.Response response) {
            onVote(from, response);
        }
    }

    private void onClientRequest(NodeId node, Coordinator.Command command, Predicate<ActorPath> isClient) {
        var none = Optional.<Partition>empty();
        if (command instanceof Coordinator.Write write
                && isClient.test(write.replyTo().path())) {
            update(write.mutation())
                    .ifPresent(update -> open(
                            node,
                            new Request(Type.WRITE, write.level()),
                            Optional.of(update),
                            write.ring(),
                            write.replyTo()));
        } else if (command instanceof Coordinator.WriteBatch batch) {
            update(batch.writes())
                    .ifPresent(update -> open(
                            node,
                            new Request(Type.BATCH, batch.level()),
                            Optional.of(update),
                            batch.ring(),
                            batch.replyTo()));
        } else if (command instanceof Coordinator.UpdateCounter count
                && isClient.test(count.replyTo().path())) {
            update(count.increments())
                    .ifPresent(any -> open(
                            node, new Request(Type.INCREMENT, count.level()), none, count.ring(), count.replyTo()));
        } else if (command instanceof Coordinator.WriteIf write && isFor(write.read())) {
            open(node, new Request(Type.CONDITIONAL_WRITE, write.serial()), none, write.ring(), write.replyTo());
        } else if (command instanceof Coordinator.Read read
                && isFor(read.query())
                && isClient.test(read.replyTo().path())) {
            open(node, new Request(Type.READ, read.level()), none, read.ring(), read.replyTo());
        } else if (command instanceof Coordinator.ReadRange read && listener.isSelectedBy(read.query())) {
            open.put(
                    read.replyTo().path(),
                    new Open(node, new Request(Type.RANGE_READ, read.level()), none, Optional.of(read.query())));
        }
    }

    private void open(
            NodeId node,
            Request request,
            Optional<Partition> update,
            Coordinator.RingSnapshot ring,
            ActorRef<?> client) {
        open.put(client.path(), new Open(node, request, update, Optional.empty()));
        listener.requested(node, request, update, ring);
    }

    private void onCommand(NodeId node, Coordinator.Command command) {
        if (command instanceof Coordinator.Write write) {
            coordinate(node, write.mutation(), "write");
        } else if (command instanceof Coordinator.CounterApplied applied) {
            coordinate(node, applied.write(), "counter shard");
        } else if (command instanceof Coordinator.ReplayBatchlog replay) {
            coordinate(node, replay.replay().write(), "batchlog replay");
        } else if (command instanceof Coordinator.DeliverHint hint) {
            update(hint.mutation()).ifPresent(update -> {
                (hint.replica().equals(node) ? arriving : hinting)
                        .at(hint.replica())
                        .put(update, new Origin(node, "hint"));
                listener.hinted(node, hint.replica(), update);
            });
        } else if (command instanceof Coordinator.LocalPaxosRequest local) {
            onPaxos(node, node, local.request().request());
        } else if (command instanceof Coordinator.FromPeer from
                && StorageMessage.unstamped(from.message()) instanceof StorageMessage.PaxosRequest paxos) {
            onPaxos(node, from.peer(), paxos);
        }
    }

    private void coordinate(NodeId node, Mutation mutation, String purpose) {
        update(mutation).ifPresent(update -> coordinating.at(node).put(update, new Origin(node, purpose)));
    }

    private void onPaxos(NodeId node, NodeId from, StorageMessage.PaxosRequest request) {
        if (!request.table().named().equals(table) || !request.key().equals(key)) {
            return;
        }
        if (request instanceof StorageMessage.Prepare prepare) {
            ballots.putIfAbsent(prepare.ballot(), Optional.empty());
        } else if (request instanceof StorageMessage.Propose propose) {
            ballots.put(propose.proposal().ballot(), update(propose.proposal()));
        } else if (request instanceof StorageMessage.Commit commit) {
            update(commit.proposal())
                    .ifPresent(update -> arriving.at(node).put(update, new Origin(from, "Paxos commit")));
        }
    }

    private void onVote(NodeId replica, StorageMessage.Response response) {
        if (response instanceof StorageMessage.Promised vote && ballots.containsKey(vote.ballot())) {
            listener.promised(
                    replica,
                    vote.granted(),
                    vote.ballot().micros(),
                    vote.ballot().coordinator());
        } else if (response instanceof StorageMessage.Accepted vote && ballots.containsKey(vote.ballot())) {
            var update = ballots.getOrDefault(vote.ballot(), Optional.empty());
            listener.accepted(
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
        update(apply.mutation()).ifPresent(update -> {
            var origin = Optional.ofNullable(arriving.at(node).remove(update))
                    .or(() -> Optional.ofNullable(coordinating.at(node).get(update)))
                    .or(() -> Optional.ofNullable(sentOrigins.get(new Sent(node, update)))
                            .filter(any -> !isRead(apply.replyTo())))
                    .orElseGet(() -> new Origin(node, isRead(apply.replyTo()) ? READ_REPAIR : "counter shard"));
            listener.applying(node, origin.node(), origin.purpose(), update);
        });
    }

    /** Returns whether a reply address is a message adapter of a {@link ReadCoordinator}. */
    private boolean isRead(ActorRef<?> replyTo) {
        return readers.contains(replyTo.path().parent());
    }

    private void onHintStored(NodeId node, Partition hints) {
        PeerTable.values(hints)
                .forEach((id, hint) ->
                        update(mutation(hint)).ifPresent(update -> listener.hinted(node, id.peer(), update)));
    }

    private static Mutation mutation(Bytes hint) {
        try {
            return CODEC.read(Mutation.class, hint.toArray());
        } catch (UnreadableException e) {
            throw new IllegalStateException("cannot deserialize a hint: " + e.getMessage(), e);
        }
    }

    private boolean isFor(PartitionQuery query) {
        return query.table().named().equals(table) && query.key().equals(key);
    }

    private Optional<Partition> update(Proposal<Mutation> proposal) {
        return proposal.value().flatMap(this::update);
    }

    private Optional<Partition> update(List<Mutation> batch) {
        return batch.stream().flatMap(write -> update(write).stream()).findFirst();
    }

    private Optional<Partition> update(Mutation mutation) {
        return mutation.updates().stream()
                .filter(update ->
                        mutation.key().equals(key) && update.table().named().equals(table))
                .map(Mutation.Update::partition)
                .findFirst();
    }
}

package io.ringsim.sim;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteType;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.TableRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Carries the requests of workloads over the native protocol, through the CQL servers of whole hosts.
 *
 * <p>The values and the success of a request are those of the CQL response. The checks also need to know which
 * replicas responded, which the protocol does not say, so that is taken from the coordinator's own outcome.
 */
final class CqlTransport {
    /** What identifies a request at its coordinator. Requests with equal ones are matched in the order of sending. */
    private record Signature(NodeId coordinator, Key key, boolean isRead, ConsistencyLevel level) {}

    private static final class Exchange {
        private final Signature signature;
        private boolean hasArrived;
        private Optional<RequestListener.Outcome> outcome = Optional.empty();

        private Exchange(Signature signature) {
            this.signature = signature;
        }
    }

    private final SimulatedRing ring;
    private final SortedMap<NodeId, ActorRef<Node.Command>> gateways = new TreeMap<>();
    private final List<Exchange> open = new ArrayList<>();

    CqlTransport(SimulatedRing ring) {
        this.ring = ring;
    }

    /** Returns an actor that sends writes, batches and partition reads to a node as CQL. */
    ActorRef<Node.Command> to(SimulatedNode node) {
        return gateways.computeIfAbsent(
                node.id(),
                any -> ring.spawnHelper(Behaviors.receiveMessage(command -> {
                    if (command instanceof ClientCommand.Read read) {
                        send(node, read);
                    } else if (command instanceof ClientCommand.Write write) {
                        send(node, List.of(write.mutation()), "BEGIN UNLOGGED BATCH ", write.level(), write.replyTo());
                    } else {
                        var batch = (ClientCommand.WriteBatch) command;
                        send(node, batch.writes(), "BEGIN BATCH ", batch.level(), batch.replyTo());
                    }
                    return Behaviors.same();
                })));
    }

    private void send(SimulatedNode node, ClientCommand.Read read) {
        var key = read.query().key();
        var exchange = new Exchange(new Signature(node.id(), key, true, read.level()));
        send(node, TableRequests.cql(read.query()), exchange, reply -> {
            var outcome = exchange.outcome.map(ReadOutcome.class::cast);
            var found = outcome.filter(ReadOutcome.Found.class::isInstance).map(ReadOutcome.Found.class::cast);
            read.replyTo()
                    .tell(
                            switch (reply.status()) {
                                case OK ->
                                    new ReadOutcome.Found(
                                            TableRequests.partition(key, reply.rows()),
                                            found.map(ReadOutcome.Found::replicas)
                                                    .orElse(List.of()));
                                case INVALID, REJECTED ->
                                    outcome.filter(any -> found.isEmpty()).orElse(new NotCoordinated(reply.error()));
                                case UNKNOWN ->
                                    outcome.filter(any -> found.isEmpty())
                                            .orElse(new ReadOutcome.ReadTimedOut(read.level(), 0, 1));
                            });
        });
    }

    private void send(
            SimulatedNode node,
            List<Mutation> writes,
            String begin,
            ConsistencyLevel level,
            ActorRef<? super WriteOutcome> replyTo) {
        var cql = writes.stream().flatMap(TableRequests::cql).collect(Collectors.joining("; ", begin, "; APPLY BATCH"));
        var exchange = new Exchange(signature(node.id(), writes, level));
        send(node, cql, exchange, reply -> {
            var outcome = exchange.outcome.map(WriteOutcome.class::cast);
            var written = outcome.filter(WriteOutcome.Written.class::isInstance);
            replyTo.tell(
                    switch (reply.status()) {
                        case OK -> written.orElse(new WriteOutcome.Written(List.of()));
                        case INVALID, REJECTED ->
                            outcome.filter(any -> written.isEmpty()).orElse(new NotCoordinated(reply.error()));
                        case UNKNOWN ->
                            outcome.filter(any -> written.isEmpty())
                                    .orElse(new WriteOutcome.WriteTimedOut(level, 0, 1, WriteType.SIMPLE));
                    });
        });
    }

    private void send(SimulatedNode node, String cql, Exchange exchange, Consumer<CqlReply> callback) {
        open.add(exchange);
        node.cql().send(cql, exchange.signature.level(), 0, reply -> {
            open.remove(exchange);
            callback.accept(reply);
        });
    }

    private static Signature signature(NodeId coordinator, List<Mutation> writes, ConsistencyLevel level) {
        return new Signature(
                coordinator, Collections.min(writes.stream().map(Mutation::key).toList()), false, level);
    }

    /** Returns a command that a node receives, changed so that its outcome is also seen here if it came over CQL. */
    Node.Command tap(NodeId node, Node.Command command) {
        if (open.isEmpty()) {
            return command;
        } else if (command instanceof ClientCommand.Read read) {
            var signature = new Signature(node, read.query().key(), true, read.level());
            return new ClientCommand.Read(read.query(), read.level(), this.<ReadOutcome>tee(signature, read.replyTo()));
        } else if (command instanceof ClientCommand.Write write) {
            var signature = signature(node, List.of(write.mutation()), write.level());
            return new ClientCommand.Write(
                    write.mutation(), write.level(), this.<WriteOutcome>tee(signature, write.replyTo()));
        } else if (command instanceof ClientCommand.WriteBatch batch) {
            var signature = signature(node, batch.writes(), batch.level());
            return new ClientCommand.WriteBatch(
                    batch.writes(), batch.logged(), batch.level(), this.<WriteOutcome>tee(signature, batch.replyTo()));
        }
        return command;
    }

    private <T extends RequestListener.Outcome> ActorRef<? super T> tee(
            Signature signature, ActorRef<? super T> server) {
        for (var exchange : open) {
            if (!exchange.hasArrived && exchange.signature.equals(signature)) {
                exchange.hasArrived = true;
                return ring.spawnHelper(SimulatedRing.<T>once(outcome -> {
                    exchange.outcome = Optional.of(outcome);
                    server.tell(outcome);
                }));
            }
        }
        return server;
    }
}

package io.ringsim.sim;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.TableRequests;
import io.ringsim.workload.TransportFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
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
        private Optional<Outcome> outcome = Optional.empty();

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
        send(node, TableRequests.cql(read.query()), exchange, read.replyTo(), reply -> {
            var found =
                    exchange.outcome.filter(ReadOutcome.Found.class::isInstance).map(ReadOutcome.Found.class::cast);
            var replicas = found.map(ReadOutcome.Found::replicas).orElse(List.of());
            return new ReadOutcome.Found(TableRequests.partition(key, reply.rows()), replicas);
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
        send(node, cql, exchange, replyTo, reply -> {
            var written = exchange.outcome.filter(WriteOutcome.Written.class::isInstance);
            return written.orElse(new WriteOutcome.Written(List.of()));
        });
    }

    /** Sends a statement. The client accepts every kind of outcome, which the type of its command does not show. */
    private void send(
            SimulatedNode node,
            String cql,
            Exchange exchange,
            ActorRef<?> client,
            Function<CqlReply, Outcome> success) {
        open.add(exchange);
        node.cql().send(cql, exchange.signature.level(), 0, reply -> {
            open.remove(exchange);
            var outcome = reply.status() == CqlReply.Status.OK ? success.apply(reply) : failure(reply, exchange);
            client.unsafeUpcast().tell(outcome);
        });
    }

    private static Outcome failure(CqlReply reply, Exchange exchange) {
        var atCoordinator = exchange.outcome.filter(outcome -> outcome.result() != RequestListener.Result.OK);
        if (atCoordinator.isPresent() && !reply.errorKind().equals(MeasuredRequest.CONNECTION_LOST)) {
            return atCoordinator.get();
        }
        return reply.status() == CqlReply.Status.INVALID
                ? new NotCoordinated(reply.error())
                : new TransportFailure(reply.errorKind(), reply.status() == CqlReply.Status.UNKNOWN, reply.error());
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

    private <T extends Outcome> ActorRef<? super T> tee(Signature signature, ActorRef<? super T> server) {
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

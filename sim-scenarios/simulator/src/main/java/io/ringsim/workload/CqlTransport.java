package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeQuery;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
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
    private record Signature(NodeId coordinator, Class<?> command, Object keyOrRange, ConsistencyLevel level) {}

    /** A statement that waits for its response, and the coordinator's own outcome of it. */
    private static final class Exchange {
        private final Signature signature;
        private boolean hasArrived;
        private Optional<Outcome> outcome = Optional.empty();

        private Exchange(Signature signature) {
            this.signature = signature;
        }

        private <T extends Outcome> Optional<T> outcomeAs(Class<T> type) {
            return outcome.filter(type::isInstance).map(type::cast);
        }

        private void onOutcome(Outcome coordinatorOutcome) {
            outcome = Optional.of(coordinatorOutcome);
            // The server continues a scan with further commands, and the last one reaches the end of the range.
            boolean hasMorePages = coordinatorOutcome instanceof ReadOutcome.Page page
                    && page.next().isPresent();
            hasArrived = !hasMorePages;
        }
    }

    private final Workloads workloads;
    private final RunningRing ring;
    private final SortedMap<NodeId, ActorRef<Node.Command>> gateways = new TreeMap<>();
    private final List<Exchange> openExchanges = new ArrayList<>();

    CqlTransport(Workloads workloads, RunningRing ring) {
        this.workloads = workloads;
        this.ring = ring;
    }

    /** Returns an actor that sends the commands of clients to a node as CQL. */
    ActorRef<Node.Command> to(RunningNode node) {
        return gateways.computeIfAbsent(node.id(), any -> ring.spawnHelper(gateway(node)));
    }

    private Behavior<Node.Command> gateway(RunningNode node) {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof ClientCommand.Read read) {
                sendRead(node, read);
            } else if (command instanceof ClientCommand.ReadRange scan) {
                sendScan(node, scan);
            } else if (command instanceof ClientCommand.WriteIf write) {
                sendConditionalWrite(node, write);
            } else if (command instanceof ClientCommand.Write write) {
                sendBatch(node, List.of(write.mutation()), "BEGIN UNLOGGED BATCH ", write.level(), write.replyTo());
            } else {
                var batch = (ClientCommand.WriteBatch) command;
                sendBatch(node, batch.writes(), "BEGIN BATCH ", batch.level(), batch.replyTo());
            }
            return Behaviors.same();
        });
    }

    private void sendRead(RunningNode node, ClientCommand.Read read) {
        var key = read.query().key();
        var exchange = new Exchange(signature(node.id(), read));
        send(node, TableRequests.cql(read.query()), exchange, read.replyTo(), reply -> {
            var found = exchange.outcomeAs(ReadOutcome.Found.class);
            var replicas = found.map(ReadOutcome.Found::replicas).orElse(List.of());
            return new ReadOutcome.Found(partitions(reply).stream().findFirst().orElse(Partition.empty(key)), replicas);
        });
    }

    /** Reads the first part of a range in one page. CQL cannot express a range that wraps around. */
    private void sendScan(RunningNode node, ClientCommand.ReadRange scan) {
        var parts = scan.query().remainingRanges().stream()
                .map(scan.query()::within)
                .toList();
        var exchange = new Exchange(signature(node.id(), parts.get(0), scan.level()));
        send(node, TableRequests.cql(parts.get(0)), exchange, scan.replyTo(), reply -> {
            var page = exchange.outcomeAs(ReadOutcome.Page.class);
            var replicas = page.map(ReadOutcome.Page::replicas).orElse(List.of());
            return new ReadOutcome.Page(
                    partitions(reply),
                    reply.rows().size(),
                    parts.stream().skip(1).findFirst(),
                    replicas);
        });
    }

    private void sendConditionalWrite(RunningNode node, ClientCommand.WriteIf write) {
        var update = (CompareAndSet) write.casRequest();
        send(
                node,
                update.cql(),
                new Exchange(signature(node.id(), write)),
                write.replyTo(),
                reply -> update.outcome(reply.rows().get(0)));
    }

    private List<Partition> partitions(CqlReply reply) {
        return TableRequests.partitions(ring.design().partitioner(), reply.rows());
    }

    private void sendBatch(
            RunningNode node,
            List<Mutation> writes,
            String begin,
            ConsistencyLevel level,
            ActorRef<? super WriteOutcome> replyTo) {
        var cql = writes.stream().flatMap(TableRequests::cql).collect(Collectors.joining("; ", begin, "; APPLY BATCH"));
        var exchange = new Exchange(signature(node.id(), writes, level));
        send(node, cql, exchange, replyTo, reply -> {
            var written = exchange.outcomeAs(WriteOutcome.Written.class);
            return written.orElse(new WriteOutcome.Written(List.of()));
        });
    }

    /** Sends a statement. The client accepts every kind of outcome, which the type of its command does not show. */
    private void send(
            RunningNode node, String cql, Exchange exchange, ActorRef<?> client, Function<CqlReply, Outcome> success) {
        openExchanges.add(exchange);
        workloads.cql(node).send(cql, exchange.signature.level(), 0, CqlRequest.Paging.NONE, reply -> {
            openExchanges.remove(exchange);
            var outcome = reply.status() == CqlReply.Status.OK ? success.apply(reply) : failure(reply, exchange);
            client.unsafeUpcast().tell(outcome);
        });
    }

    private static Outcome failure(CqlReply reply, Exchange exchange) {
        var atCoordinator = exchange.outcome.filter(outcome -> outcome.result() != RequestListener.Result.OK);
        if (atCoordinator.isPresent() && !reply.errorKind().equals(MeasuredRequest.CONNECTION_LOST)) {
            return atCoordinator.get();
        }
        return reply.status() == CqlReply.Status.INVALID ? new NotCoordinated(reply.error()) : reply.outcome();
    }

    private static Signature signature(NodeId coordinator, List<Mutation> writes, ConsistencyLevel level) {
        return new Signature(
                coordinator,
                ClientCommand.Write.class,
                Collections.min(writes.stream().map(Mutation::key).toList()),
                level);
    }

    private static Signature signature(NodeId coordinator, ClientCommand.Read read) {
        return new Signature(coordinator, read.getClass(), read.query().key(), read.level());
    }

    private static Signature signature(NodeId coordinator, ClientCommand.WriteIf write) {
        return new Signature(coordinator, write.getClass(), write.read().key(), write.commit());
    }

    private static Signature signature(NodeId coordinator, RangeQuery query, ConsistencyLevel level) {
        return new Signature(
                coordinator,
                ClientCommand.ReadRange.class,
                List.of(query.table().named(), query.range()),
                level);
    }

    /** Returns a command that a node receives, changed so that its outcome is also seen here if it came over CQL. */
    public Node.Command tap(NodeId node, Node.Command command) {
        if (openExchanges.isEmpty()) {
            return command;
        } else if (command instanceof ClientCommand.Read read) {
            return new ClientCommand.Read(
                    read.query(), read.level(), this.<ReadOutcome>copyOutcome(signature(node, read), read.replyTo()));
        } else if (command instanceof ClientCommand.ReadRange scan) {
            var signature = signature(node, scan.query(), scan.level());
            return new ClientCommand.ReadRange(
                    scan.query(), scan.level(), this.<ReadOutcome>copyOutcome(signature, scan.replyTo()));
        } else if (command instanceof ClientCommand.WriteIf write) {
            var replyTo = this.<ConditionalOutcome>copyOutcome(signature(node, write), write.replyTo());
            return new ClientCommand.WriteIf(write.read(), write.casRequest(), write.serial(), write.commit(), replyTo);
        } else if (command instanceof ClientCommand.Write write) {
            var signature = signature(node, List.of(write.mutation()), write.level());
            return new ClientCommand.Write(
                    write.mutation(), write.level(), this.<WriteOutcome>copyOutcome(signature, write.replyTo()));
        } else if (command instanceof ClientCommand.WriteBatch batch) {
            var signature = signature(node, batch.writes(), batch.level());
            return new ClientCommand.WriteBatch(
                    batch.writes(),
                    batch.logged(),
                    batch.level(),
                    this.<WriteOutcome>copyOutcome(signature, batch.replyTo()));
        }
        return command;
    }

    /** Returns a reply address that also passes the outcome to the first matching exchange, if there is one. */
    private <T extends Outcome> ActorRef<? super T> copyOutcome(Signature signature, ActorRef<? super T> server) {
        for (var exchange : openExchanges) {
            if (!exchange.hasArrived && exchange.signature.equals(signature)) {
                exchange.hasArrived = true;
                return ring.spawnHelper(RunningRing.<T>once(outcome -> {
                    exchange.onOutcome(outcome);
                    server.tell(outcome);
                }));
            }
        }
        return server;
    }
}

package io.ringsim.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** A client that writes rows sequentially at QUORUM through any node, and records which writes were acknowledged. */
public final class AcknowledgedWrites {
    private static final TableId ORDERS = new TableId("shop", "orders");
    private static final Bytes ORDER = Bytes.utf8("order");
    private static final Bytes ITEM = Bytes.utf8("item");
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * The number of read attempts per row, one per second. A connection to a machine that lost power retries after up
     * to 50 s; until then two hosts may be unable to communicate, and may restart.
     */
    private static final int TRIES = 180;

    private final DrivenHosts hosts;
    private final Partitioner partitioner;
    private final IntFunction<String> names;
    private final List<Key> acknowledged = new ArrayList<>();
    private int written;

    public AcknowledgedWrites(DrivenHosts hosts) {
        this(hosts, Partitioner.MURMUR3, number -> "host" + number);
    }

    /** Creates the client from the host names, from which the node names are derived. */
    public AcknowledgedWrites(DrivenHosts hosts, Partitioner partitioner, IntFunction<String> names) {
        this.hosts = hosts;
        this.partitioner = partitioner;
        this.names = names;
    }

    /** Writes the given number of rows sequentially through a host's nodes, and returns how many were acknowledged. */
    public int write(int rows, int host) {
        int before = acknowledged.size();
        for (int i = 0; i < rows; i++) {
            var key = Key.of(partitioner, Bytes.utf8("order " + ++written));
            var row = Row.of(ORDER, Cell.live(ITEM, written, Bytes.ofLong(written)));
            var mutation = Mutation.of(ORDERS, Partition.of(key, row));
            var outcome = this.<WriteOutcome>ask(
                    host, replyTo -> new ClientCommand.Write(mutation, ConsistencyLevel.QUORUM, replyTo));
            if (outcome.filter(WriteOutcome.Written.class::isInstance).isPresent()) {
                acknowledged.add(key);
            }
        }
        return acknowledged.size() - before;
    }

    public int acknowledged() {
        return acknowledged.size();
    }

    /** Returns the number of acknowledged rows in a range. */
    public long within(TokenRange range) {
        return acknowledged.stream().filter(key -> range.contains(key.token())).count();
    }

    /** Reads every acknowledged row at QUORUM through a host, and returns the missing rows. */
    public List<Key> missing(int host) {
        var missing = new ArrayList<Key>();
        for (var key : acknowledged) {
            if (!isThere(key, host)) {
                missing.add(key);
            }
        }
        return missing;
    }

    /** Reads every acknowledged row once at QUORUM, and returns the rows that are missing or whose read has failed. */
    public List<Key> unreadAtFirstAttempt(int host) {
        return acknowledged.stream()
                .filter(key -> !(read(key, host).orElse(null) instanceof ReadOutcome.Found found
                        && found.partition().rowCount() > 0))
                .toList();
    }

    private Optional<ReadOutcome> read(Key key, int host) {
        var query = PartitionQuery.all(ORDERS, key);
        return ask(host, replyTo -> new ClientCommand.Read(query, ConsistencyLevel.QUORUM, replyTo));
    }

    private boolean isThere(Key key, int host) {
        Optional<ReadOutcome> last = Optional.empty();
        for (int attempt = 0; attempt < TRIES; attempt++) {
            last = read(key, host);
            if (last.isPresent() && last.get() instanceof ReadOutcome.Found found) {
                return found.partition().rowCount() > 0;
            }
            hosts.runFor(Duration.ofSeconds(1));
        }
        throw new AssertionError("no answer to a read of " + key + " through host " + host + ": " + last);
    }

    private interface Request<T> {
        Node.Command of(ActorRef<T> replyTo);
    }

    private <T> Optional<T> ask(int host, Request<T> request) {
        var node = hosts.node(host, new NodeId(names.apply(host) + "-" + (1 + written % 2)))
                .or(() -> hosts.node(host, new NodeId(names.apply(host) + "-1")));
        if (node.isEmpty()) {
            return Optional.empty();
        }
        var scheduler = hosts.system(host).scheduler();
        CompletableFuture<T> answer = AskPattern.<Node.Command, T>ask(node.get(), request::of, TIMEOUT, scheduler)
                .toCompletableFuture();
        hosts.simulation().runUntil(answer::isDone, TIMEOUT.multipliedBy(2));
        return answer.isDone() && !answer.isCompletedExceptionally() ? Optional.of(answer.join()) : Optional.empty();
    }
}

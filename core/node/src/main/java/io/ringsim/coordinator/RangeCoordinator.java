package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.Page;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.data.Partition;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Coordinates one page of a range read. Reads the subranges in token order until the page is full or the range is
 * exhausted. Each subrange has a single set of replicas and is read by its own {@link ReadCoordinator}. The page fails
 * if any subrange fails.
 */
final class RangeCoordinator {
    /**
     * The parameters of one page.
     *
     * @param subranges the subranges of the query's range, starting where the previous page ended
     * @param coordinator the actor that reads each subrange
     */
    record Setup(
            RangeQuery query,
            TableMetadata table,
            List<TokenRange> subranges,
            ConsistencyLevel level,
            Coordinator.RingSnapshot ring,
            Duration timeout,
            WaitingClient<ReadOutcome> client,
            Replicas replicas,
            ActorRef<Coordinator.Command> coordinator) {}

    private final ActorContext<ReadOutcome> context;
    private final Setup setup;
    private final List<Partition> partitions = new ArrayList<>();
    private final TreeSet<NodeId> replicas = new TreeSet<>();
    private int rows;
    private long bytes;
    private int subrangeIndex;

    private RangeCoordinator(ActorContext<ReadOutcome> context, Setup setup) {
        this.context = context;
        this.setup = setup;
    }

    static Behavior<ReadOutcome> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(new ReadTimedOut(setup.level(), 0, 1), setup.timeout());
            return new RangeCoordinator(context, setup).read(setup.query());
        }));
    }

    /**
     * Splits the remainder of the query's range into subranges that each have a single set of replicas in each ring, in token order.
     */
    static List<TokenRange> subranges(RangeQuery query, List<TokenRing> rings, ReplicationStrategy replication) {
        var tokens = rings.size() == 1
                ? rings.get(0).tokens()
                : rings.stream()
                        .flatMap(ring -> ring.tokens().stream())
                        .distinct()
                        .sorted()
                        .toList();
        var subranges = new ArrayList<TokenRange>();
        for (var range : query.remainingRanges()) {
            List<TreeSet<NodeId>> nodes = List.of();
            int first = subranges.size();
            for (var piece : pieces(range, tokens)) {
                var pieceReplicas = rings.stream()
                        .map(ring -> new TreeSet<>(replication.replicas(ring, piece.right())))
                        .toList();
                int last = subranges.size() - 1;
                if (last >= first && pieceReplicas.equals(nodes)) {
                    subranges.set(last, new TokenRange(subranges.get(last).left(), piece.right()));
                } else {
                    subranges.add(piece);
                }
                nodes = pieceReplicas;
            }
        }
        var from = query.after().map(place -> place.key().token());
        while (from.isPresent() && !subranges.isEmpty() && !subranges.get(0).contains(from.get())) {
            subranges.remove(0);
        }
        return subranges;
    }

    /** Splits a non-wrapping range at the ring tokens that it contains. */
    private static List<TokenRange> pieces(TokenRange range, List<Token> tokens) {
        var pieces = new ArrayList<TokenRange>();
        var left = range.left();
        for (var token : tokens) {
            boolean isWithin =
                    token.compareTo(left) > 0 && (range.right().isMinimum() || token.compareTo(range.right()) < 0);
            if (isWithin) {
                pieces.add(new TokenRange(left, token));
                left = token;
            }
        }
        pieces.add(new TokenRange(left, range.right()));
        return pieces;
    }

    /** Reads the current subrange, or completes the page if no subrange remains. */
    private Behavior<ReadOutcome> read(RangeQuery from) {
        if (subrangeIndex == setup.subranges().size()) {
            return end(page(Optional.empty()));
        }
        var query = from.within(setup.subranges().get(subrangeIndex))
                .withLimit(setup.query().limit() - rows);
        setup.coordinator()
                .tell(setup.replicas()
                        .traced(new Coordinator.ReadPart(query, setup.level(), setup.ring(), context.getSelf())));
        return Behaviors.receive(ReadOutcome.class)
                .onMessage(Page.class, page -> onPage(query, page))
                .onAnyMessage(this::end)
                .build();
    }

    private Behavior<ReadOutcome> onPage(RangeQuery query, Page page) {
        page.partitions().forEach(this::add);
        replicas.addAll(page.replicas());
        rows += page.rows();
        var end = page.next().flatMap(RangeQuery::after);
        if (rows == setup.query().limit()) {
            return end(page(end.map(setup.query()::from)));
        }
        if (bytes >= RangePage.MAX_BYTES) {
            var last = partitions.get(partitions.size() - 1).key();
            return end(page(Optional.of(setup.query().from(end.orElse(RangeQuery.PagingPosition.after(last))))));
        }
        if (end.isPresent()) {
            return read(query.from(end.get()));
        }
        subrangeIndex++;
        return read(query);
    }

    private void add(Partition partition) {
        bytes += WireSizes.of(partition);
        int last = partitions.size() - 1;
        if (last >= 0 && partitions.get(last).key().equals(partition.key())) {
            partitions.set(last, partitions.get(last).merge(partition, setup.table()));
        } else {
            partitions.add(partition);
        }
    }

    private Page page(Optional<RangeQuery> next) {
        return new Page(partitions, rows, next, List.copyOf(replicas));
    }

    private Behavior<ReadOutcome> end(ReadOutcome outcome) {
        setup.client().tell(outcome);
        return Behaviors.stopped();
    }
}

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
import io.ringsim.ring.ReplicatedRing;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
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
            RingSnapshot ring,
            Duration timeout,
            WaitingClient<ReadOutcome> client,
            Replicas replicas,
            ActorRef<Coordinator.Command> coordinator) {}

    /** The factor by which the replicas' row limit grows after a short read. Their size limit still applies. */
    private static final int SHORT_READ_GROWTH = 16;

    private final ActorContext<ReadOutcome> context;
    private final Setup setup;
    private final List<Partition> partitions = new ArrayList<>();
    private final TreeSet<NodeId> replicas = new TreeSet<>();
    private int rowCount;
    private long pageBytes;
    private int subrangeIndex;

    /** The row limit of the replicas as a multiple of the rows that are needed. A stale replica may return only deleted rows. */
    private long overfetch = 1;

    private RangeCoordinator(ActorContext<ReadOutcome> context, Setup setup) {
        this.context = context;
        this.setup = setup;
    }

    static Behavior<ReadOutcome> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            // The timer's message is the timeout outcome itself, and ends the page like the failure of a subrange.
            timers.startSingleTimer(
                    new ReadTimedOut(setup.level(), /* received= */ 0, /* required= */ 1), setup.timeout());
            return new RangeCoordinator(context, setup).read(setup.query());
        }));
    }

    /**
     * Splits the remainder of the query's range into subranges that each have a single set of replicas in each ring, in token order.
     */
    static List<TokenRange> subranges(RangeQuery query, List<ReplicatedRing> rings) {
        var tokens = rings.size() == 1
                ? rings.get(0).ring().tokens()
                : rings.stream()
                        .flatMap(ring -> ring.ring().tokens().stream())
                        .distinct()
                        .sorted()
                        .toList();
        var subranges = new ArrayList<TokenRange>();
        for (var range : query.remainingRanges()) {
            subranges.addAll(mergeEqualReplicas(splitAtTokens(range, tokens), rings));
        }

        // Skips the subranges that earlier pages have completed.
        if (query.after().isPresent()) {
            var resumeToken = query.after().get().key().token();
            while (!subranges.isEmpty() && !subranges.get(0).contains(resumeToken)) {
                subranges.remove(0);
            }
        }
        return subranges;
    }

    /** Merges adjacent pieces of a range that have the same replicas in each ring. */
    private static List<TokenRange> mergeEqualReplicas(List<TokenRange> pieces, List<ReplicatedRing> rings) {
        var merged = new ArrayList<TokenRange>();
        List<TreeSet<NodeId>> previousReplicas = List.of();
        for (var piece : pieces) {
            var pieceReplicas = rings.stream()
                    .map(ring -> new TreeSet<>(ring.replicas(piece.right())))
                    .toList();
            if (!merged.isEmpty() && pieceReplicas.equals(previousReplicas)) {
                int last = merged.size() - 1;
                merged.set(last, new TokenRange(merged.get(last).left(), piece.right()));
            } else {
                merged.add(piece);
            }
            previousReplicas = pieceReplicas;
        }
        return merged;
    }

    /** Splits a non-wrapping range at the ring tokens that it contains. */
    private static List<TokenRange> splitAtTokens(TokenRange range, List<Token> tokens) {
        var pieces = new ArrayList<TokenRange>();
        var left = range.left();
        for (var token : tokens) {
            boolean isBeforeEnd = range.right().isMinimum() || token.compareTo(range.right()) < 0;
            if (token.compareTo(left) > 0 && isBeforeEnd) {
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
        var query = from.restrictTo(setup.subranges().get(subrangeIndex))
                .withLimit(setup.query().limit() - rowCount);
        int replicaLimit = (int) Math.min(Integer.MAX_VALUE, overfetch * query.limit());
        setup.coordinator()
                .tell(setup.replicas()
                        .traced(new Coordinator.ReadPart(
                                query, replicaLimit, setup.level(), setup.ring(), context.getSelf())));
        return Behaviors.receive(ReadOutcome.class)
                .onMessage(Page.class, page -> onPage(query, page))
                .onAnyMessage(this::end)
                .build();
    }

    private Behavior<ReadOutcome> onPage(RangeQuery query, Page page) {
        page.partitions().forEach(this::appendPartition);
        replicas.addAll(page.replicas());
        rowCount += page.rows();
        var stoppedAt = page.next().flatMap(RangeQuery::after);
        if (rowCount == setup.query().limit()) {
            return end(page(stoppedAt.map(setup.query()::resumeAfter)));
        }
        if (pageBytes >= RangePage.MAX_BYTES) {
            var lastKey = partitions.get(partitions.size() - 1).key();
            var resumeAt = stoppedAt.orElse(RangeQuery.PagingPosition.after(lastKey));
            return end(page(Optional.of(setup.query().resumeAfter(resumeAt))));
        }
        if (stoppedAt.isPresent()) {
            overfetch = Math.min(Integer.MAX_VALUE, SHORT_READ_GROWTH * overfetch);
            return read(query.resumeAfter(stoppedAt.get()));
        }
        subrangeIndex++;
        return read(query);
    }

    private void appendPartition(Partition partition) {
        pageBytes += WireSizes.of(partition);
        int last = partitions.size() - 1;
        if (last >= 0 && partitions.get(last).key().equals(partition.key())) {
            partitions.set(last, partitions.get(last).merge(partition, setup.table()));
        } else {
            partitions.add(partition);
        }
    }

    private Page page(Optional<RangeQuery> next) {
        return new Page(partitions, rowCount, next, List.copyOf(replicas));
    }

    private Behavior<ReadOutcome> end(ReadOutcome outcome) {
        setup.client().tell(outcome);
        return Behaviors.stopped();
    }
}

package io.ringsim.operation.maintenance;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.TableId;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.RingHandover;
import io.ringsim.spi.Recovery.TableState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a repair session fills the incomplete ranges of one table on one replica. All ranges are normalised.
 *
 * @param ranges the incomplete ranges that the replica owns
 * @param supplied the ranges that another participant holds completely
 * @param atRisk the ranges whose complete participants do not intersect every quorum, so that writes may be lost. Only
 *     a forced repair completes them
 * @param absent the replicas of the ranges at risk that take no part. They may have those writes, so they prevent the fill
 */
record FillPlan(
        NodeId replica,
        TableState state,
        List<TokenRange> ranges,
        List<TokenRange> supplied,
        List<TokenRange> atRisk,
        SortedSet<NodeId> absent) {

    /** Ranges that the same participants hold completely. */
    private record Part(List<TokenRange> ranges, List<NodeId> complete) {
        Stream<Part> splitBy(NodeId participant, List<TokenRange> incomplete) {
            var held = TokenRange.difference(ranges, incomplete);
            var holders =
                    Stream.concat(complete.stream(), Stream.of(participant)).toList();
            return Stream.of(new Part(held, holders), new Part(TokenRange.difference(ranges, held), complete))
                    .filter(part -> !part.ranges().isEmpty());
        }
    }

    /** Returns the plan of a replica, given the table's state on each participant. */
    static FillPlan of(NodeId replica, SortedMap<NodeId, TableState> states, TokenRing ring, Keyspace keyspace) {
        var state = requireNonNull(states.get(replica));
        var strategy = keyspace.replication();
        var ranges = new ArrayList<TokenRange>();
        var supplied = new ArrayList<TokenRange>();
        var atRisk = new ArrayList<TokenRange>();
        var absent = new TreeSet<NodeId>();
        for (var owned : ring.isMember(replica) ? strategy.rangesOf(ring, replica) : List.<TokenRange>of()) {
            var replicas = strategy.replicas(ring, owned.right());
            var incomplete = state.incomplete().stream()
                    .flatMap(range -> range.intersection(owned).stream())
                    .toList();
            for (var part : split(incomplete, replicas, states)) {
                ranges.addAll(part.ranges());
                if (!part.complete().isEmpty()) {
                    supplied.addAll(part.ranges());
                }
                if (!RingHandover.canRefill(ring, keyspace, owned, replica, part.complete()::contains)) {
                    atRisk.addAll(part.ranges());
                    replicas.stream().filter(node -> !states.containsKey(node)).forEach(absent::add);
                }
            }
        }
        return new FillPlan(
                replica,
                state,
                TokenRange.normalise(ranges),
                TokenRange.normalise(supplied),
                TokenRange.normalise(atRisk),
                absent);
    }

    private static List<Part> split(
            List<TokenRange> ranges, List<NodeId> replicas, SortedMap<NodeId, TableState> states) {
        var parts = List.of(new Part(ranges, List.of()));
        for (var replica : replicas) {
            var state = states.get(replica);
            if (state != null) {
                parts = parts.stream()
                        .flatMap(part -> part.splitBy(replica, state.incomplete()))
                        .toList();
            }
        }
        return parts;
    }

    TableId table() {
        return state.table();
    }
}

package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rule from which each change of a range's replicas derives its transfers: a write that one, a majority or all of the old
 * replicas had is afterwards on one, a majority or all of the new replicas. It counts the actual replicas, not the replication
 * factor, so that it holds for any sequence of changes. Immutable.
 *
 * <p>The transfers use sources that are down only if the live ones do not suffice. The caller then waits for those sources, or
 * reports the range as missing.
 *
 * @param alive tests whether a node is up and has its data
 * @param isGone tests whether a replica loses its ranges without taking part. A new replica may have its name
 */
record HandoverRule(
        String keyspace, TokenRing oldRing, TokenRing newRing, Predicate<NodeId> alive, Predicate<NodeId> isGone) {
    /** Returns the transfers that keep the rule in the whole ring, and in each of the selected datacenters. */
    List<Transfer> transfersOf(ReplicaChange change, Predicate<String> isSelected) {
        return groupsOf(change, isSelected).stream()
                .flatMap(group -> transfersIn(group).stream())
                .distinct()
                .toList();
    }

    /** Returns the change itself, and its part in each selected datacenter, if they have replicas before and after. */
    List<ReplicaChange> groupsOf(ReplicaChange change, Predicate<String> isSelected) {
        var local = change.after().stream()
                .map(node -> newRing.location(node).datacenter())
                .distinct()
                .sorted()
                .filter(isSelected)
                .map(datacenter -> new ReplicaChange(
                        change.range(),
                        nodesIn(datacenter, change.before(), oldRing),
                        nodesIn(datacenter, change.after(), newRing)))
                .filter(group -> !group.before().stream().allMatch(isGone));
        return Stream.concat(Stream.of(change), local)
                .filter(group -> !group.before().isEmpty() && !group.after().isEmpty())
                .filter(group -> !losing(group).isEmpty() || !gaining(group).isEmpty())
                .distinct()
                .toList();
    }

    /** Pairs losing with gaining replicas, which keeps the number of copies, and then serves those that remain. */
    private List<Transfer> transfersIn(ReplicaChange group) {
        var losing = losing(group);
        var gaining = gaining(group);
        if (losing.stream().anyMatch(isGone)) {
            return withoutGoneReplicas(group);
        }
        int pairs = Math.min(losing.size(), gaining.size());
        var transfers = spread(group, losing.subList(0, pairs), gaining.subList(0, pairs));
        var dropped = losing.subList(pairs, losing.size());
        transfers.addAll(spread(group, dropped, dropped.size() == 1 ? liveMajorityOrAll(group) : group.after()));

        var added = gaining.subList(pairs, gaining.size());
        if (added.size() >= group.before().size() && group.before().stream().allMatch(alive)) {
            transfers.addAll(spread(group, group.before(), added));
        } else {
            boolean needsMoreCopies = majority(group.after()) > majority(group.before());
            transfers.addAll(fromNearest(group, needsMoreCopies ? half(group) : 1, added));
        }
        return transfers;
    }

    /**
     * Streams from enough replicas to intersect every old majority. The replicas that stay receive too, unless a majority of
     * the old replicas leaves enough copies on them and on the gaining ones.
     */
    private List<Transfer> withoutGoneReplicas(ReplicaChange group) {
        var present = losing(group).stream().filter(isGone.negate()).toList();
        var transfers = spread(group, present, liveMajorityOrAll(group));
        int copyCount =
                majority(group.before()) - losing(group).size() + gaining(group).size();
        var receivers = copyCount >= majority(group.after()) ? gaining(group) : group.after();
        transfers.addAll(fromNearest(group, half(group), receivers));
        return transfers;
    }

    /**
     * Lays the sources and the receivers side by side over the same length, and connects those that overlap. Whatever share
     * of the sources has a write, at least the same share of the receivers gets it.
     */
    private List<Transfer> spread(ReplicaChange group, List<NodeId> sources, List<NodeId> receivers) {
        var transfers = new ArrayList<Transfer>();
        for (int from = 0; from < sources.size(); from++) {
            int first = from * receivers.size() / sources.size();
            for (int to = first; to * sources.size() < (from + 1) * receivers.size(); to++) {
                transfers.add(new Transfer(keyspace, group.range(), sources.get(from), receivers.get(to)));
            }
        }
        return transfers;
    }

    /** Gives each receiver the data of so many live replicas, its own included, or of all replicas if too few are up. */
    private List<Transfer> fromNearest(ReplicaChange group, int count, List<NodeId> receivers) {
        var live = group.before().stream().filter(alive).toList();
        var transfers = new ArrayList<Transfer>();
        for (var receiver : receivers) {
            var nearest = Proximity.BY_LOCATION.sort(
                    receiver, live, node -> (node.equals(receiver) ? newRing : oldRing).location(node));
            for (var source : live.size() < count ? group.before() : nearest.subList(0, count)) {
                if (!source.equals(receiver) || isGone.test(source)) {
                    transfers.add(new Transfer(keyspace, group.range(), source, receiver));
                }
            }
        }
        return transfers;
    }

    private List<NodeId> liveMajorityOrAll(ReplicaChange group) {
        var live = group.after().stream().filter(alive).toList();
        return live.size() >= majority(group.after()) ? live : group.after();
    }

    private List<NodeId> losing(ReplicaChange group) {
        return group.before().stream()
                .filter(isGone.or(node -> !group.after().contains(node)))
                .toList();
    }

    private List<NodeId> gaining(ReplicaChange group) {
        return group.after().stream()
                .filter(isGone.or(node -> !group.before().contains(node)))
                .toList();
    }

    private static List<NodeId> nodesIn(String datacenter, List<NodeId> nodes, TokenRing ring) {
        return nodes.stream()
                .filter(node -> ring.location(node).datacenter().equals(datacenter))
                .toList();
    }

    private static int majority(List<NodeId> replicas) {
        return replicas.size() / 2 + 1;
    }

    /** Returns the number of old replicas that intersect every majority. */
    private static int half(ReplicaChange group) {
        return (group.before().size() + 1) / 2;
    }
}

package io.ringsim.streaming;

import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The assignment of a node's transfers to stream sessions. Each peer gets up to the configured number of sessions, and
 * its transfers are distributed over them round-robin. Sessions are ordered by peer.
 */
record StreamPlan(List<Session> sessions) {
    StreamPlan {
        sessions = List.copyOf(sessions);
    }

    /**
     * The transfers of one session.
     *
     * @param requests the ranges to fetch from the peer
     * @param offers the ranges to send to the peer
     * @param transfers the original transfers in both directions
     */
    record Session(
            NodeId peer,
            int index,
            List<KeyspaceRanges> requests,
            List<KeyspaceRanges> offers,
            List<Transfer> transfers) {
        Session {
            requests = List.copyOf(requests);
            offers = List.copyOf(offers);
            transfers = List.copyOf(transfers);
        }
    }

    /** Creates the plan. {@code self} must be either the source or the destination of each transfer. */
    static StreamPlan of(NodeId self, List<Transfer> transfers, int sessionsPerPeer) {
        var byPeer = new TreeMap<NodeId, List<Transfer>>();
        for (var transfer : transfers) {
            byPeer.computeIfAbsent(peerOf(self, transfer), any -> new ArrayList<>())
                    .add(transfer);
        }
        var sessions = new ArrayList<Session>();
        for (var entry : byPeer.entrySet()) {
            List<Transfer> peerTransfers = entry.getValue();
            for (int index = 0; index < Math.min(sessionsPerPeer, peerTransfers.size()); index++) {
                sessions.add(
                        newSession(self, entry.getKey(), index, roundRobin(peerTransfers, index, sessionsPerPeer)));
            }
        }
        return new StreamPlan(sessions);
    }

    private static NodeId peerOf(NodeId self, Transfer transfer) {
        boolean isIncoming = transfer.to().equals(self);
        if (isIncoming == transfer.from().equals(self)) {
            throw new IllegalArgumentException(transfer + " is not between " + self + " and another node");
        }
        return isIncoming ? transfer.from() : transfer.to();
    }

    private static List<Transfer> roundRobin(List<Transfer> transfers, int index, int sessions) {
        var share = new ArrayList<Transfer>();
        for (int i = index; i < transfers.size(); i += sessions) {
            share.add(transfers.get(i));
        }
        return share;
    }

    private static Session newSession(NodeId self, NodeId peer, int index, List<Transfer> transfers) {
        return new Session(
                peer,
                index,
                groupRangesByKeyspace(transfers, transfer -> transfer.to().equals(self)),
                groupRangesByKeyspace(transfers, transfer -> transfer.from().equals(self)),
                transfers);
    }

    private static List<KeyspaceRanges> groupRangesByKeyspace(List<Transfer> transfers, Predicate<Transfer> filter) {
        SortedMap<String, List<TokenRange>> byKeyspace = new TreeMap<>();
        for (var transfer : transfers) {
            if (filter.test(transfer)) {
                byKeyspace
                        .computeIfAbsent(transfer.keyspace(), any -> new ArrayList<>())
                        .add(transfer.range());
            }
        }
        return byKeyspace.entrySet().stream()
                .map(entry -> new KeyspaceRanges(entry.getKey(), entry.getValue()))
                .toList();
    }
}

package io.ringsim.streaming;

import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.Event;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The progress of a stream plan, computed from its events. Immutable. Each peer's totals are known before the transfer
 * starts. Progress reaches 100% only when the sessions have completed, because only then is all data durable.
 */
public final class StreamState {
    private static final double MAX_INCOMPLETE_PERCENT = 99.99;

    private final String plan;
    private final String operation;
    private final SortedMap<NodeId, Peer> peers;

    /**
     * The progress of a plan with one peer, in one direction.
     *
     * @param files the latest progress of each file that has started, in the order in which the files started
     */
    public record Transfer(
            String plan,
            NodeId peer,
            Direction direction,
            int totalFiles,
            long totalBytes,
            long transferredFiles,
            long transferredBytes,
            List<Progress> files) {
        public Transfer {
            files = List.copyOf(files);
        }
    }

    /** The expected totals and per-file progress in one direction, summed over all sessions with a peer. */
    private record Side(int files, long bytes, Map<String, Progress> progressByFile) {
        static final Side NOTHING = new Side(0, 0, Collections.emptyMap());

        Side plusTotals(int moreFiles, long moreBytes) {
            return new Side(files + moreFiles, bytes + moreBytes, progressByFile);
        }

        Side withProgress(Progress progress) {
            var changed = new LinkedHashMap<>(progressByFile);
            changed.put(progress.file(), progress);
            return new Side(files, bytes, Collections.unmodifiableMap(changed));
        }

        long transferredBytes() {
            return progressByFile.values().stream().mapToLong(Progress::bytes).sum();
        }

        long transferredFiles() {
            return progressByFile.values().stream()
                    .filter(file -> file.bytes() == file.total())
                    .count();
        }
    }

    /** The progress with one peer, and the numbers of its sessions that were prepared and that have completed. */
    private record Peer(Side received, Side sent, int preparedSessions, int completedSessions) {
        static final Peer NEW = new Peer(Side.NOTHING, Side.NOTHING, 0, 0);

        Peer withPreparedSession(Prepared session) {
            return new Peer(
                    received.plusTotals(session.filesToReceive(), session.bytesToReceive()),
                    sent.plusTotals(session.filesToSend(), session.bytesToSend()),
                    preparedSessions + 1,
                    completedSessions);
        }

        Peer withProgress(Progress progress) {
            return progress.direction() == Direction.RECEIVED
                    ? new Peer(received.withProgress(progress), sent, preparedSessions, completedSessions)
                    : new Peer(received, sent.withProgress(progress), preparedSessions, completedSessions);
        }

        Peer withCompletedSession() {
            return new Peer(received, sent, preparedSessions, completedSessions + 1);
        }

        boolean isDone() {
            return completedSessions > 0 && completedSessions >= preparedSessions;
        }
    }

    private StreamState(String plan, String operation, SortedMap<NodeId, Peer> peers) {
        this.plan = plan;
        this.operation = operation;
        this.peers = peers;
    }

    /** Returns the initial state of a plan. */
    public static StreamState of(String plan, String operation) {
        return new StreamState(plan, operation, Collections.emptySortedMap());
    }

    /** Returns a copy updated with an event of the plan. */
    public StreamState withEvent(Event event) {
        if (event instanceof Prepared prepared) {
            return withPeer(prepared.peer(), peer(prepared.peer()).withPreparedSession(prepared));
        } else if (event instanceof Progress progress) {
            return withPeer(progress.peer(), peer(progress.peer()).withProgress(progress));
        } else if (event instanceof SessionEnded ended && ended.result().completed()) {
            NodeId node = ended.result().peer();
            return withPeer(node, peer(node).withCompletedSession());
        }
        return this;
    }

    /** Returns the bytes that the prepared sessions send and receive. */
    public long totalBytes() {
        return sides().mapToLong(Side::bytes).sum();
    }

    /** Returns the bytes that were sent and received so far. */
    public long transferredBytes() {
        return sides().mapToLong(Side::transferredBytes).sum();
    }

    private Stream<Side> sides() {
        return peers.values().stream().flatMap(peer -> Stream.of(peer.received(), peer.sent()));
    }

    private Peer peer(NodeId node) {
        return peers.getOrDefault(node, Peer.NEW);
    }

    private StreamState withPeer(NodeId node, Peer peer) {
        var newPeers = new TreeMap<>(peers);
        newPeers.put(node, peer);
        return new StreamState(plan, operation, Collections.unmodifiableSortedMap(newPeers));
    }

    private static double percent(long transferred, long total, boolean isDone) {
        if (isDone) {
            return 100;
        }
        return total == 0 ? 0 : Math.min(MAX_INCOMPLETE_PERCENT, 100.0 * transferred / total);
    }

    /** Returns the transfers that have files, ordered by peer, with the received files before the sent ones. */
    public List<Transfer> transfers() {
        return peers.keySet().stream().flatMap(this::transfersWith).toList();
    }

    private Stream<Transfer> transfersWith(NodeId node) {
        var peer = peer(node);
        return Stream.of(
                        transfer(node, Direction.RECEIVED, peer.received(), peer.isDone()),
                        transfer(node, Direction.SENT, peer.sent(), peer.isDone()))
                .filter(transfer -> transfer.totalFiles() > 0);
    }

    private Transfer transfer(NodeId node, Direction direction, Side side, boolean isDone) {
        return new Transfer(
                plan,
                node,
                direction,
                side.files(),
                side.bytes(),
                isDone ? side.files() : Math.min(side.transferredFiles(), side.files()),
                side.transferredBytes(),
                List.copyOf(side.progressByFile().values()));
    }

    /** Formats the progress like {@code nodetool netstats}. */
    public List<String> netstats() {
        var lines = new ArrayList<String>();
        lines.add(operation + " " + plan);
        for (var node : peers.keySet()) {
            lines.add("    /" + node);
            for (var transfer : transfersWith(node).toList()) {
                addLines(lines, transfer, peer(node).isDone());
            }
        }
        return lines;
    }

    private static void addLines(List<String> lines, Transfer transfer, boolean isDone) {
        boolean isIncoming = transfer.direction() == Direction.RECEIVED;
        lines.add(String.format(
                Locale.ROOT,
                "        %s %d files, %d bytes total. Already %s %d files (%.2f%%), %d bytes total (%.2f%%)",
                isIncoming ? "Receiving" : "Sending",
                transfer.totalFiles(),
                transfer.totalBytes(),
                isIncoming ? "received" : "sent",
                transfer.transferredFiles(),
                percent(transfer.transferredFiles(), transfer.totalFiles(), isDone),
                transfer.transferredBytes(),
                percent(transfer.transferredBytes(), transfer.totalBytes(), isDone)));
        for (var file : transfer.files()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "            %s %d/%d bytes (%d%%) %s idx:0/%s",
                    file.file(),
                    file.bytes(),
                    file.total(),
                    100 * file.bytes() / file.total(),
                    isIncoming ? "received from" : "sent to",
                    transfer.peer()));
        }
    }
}

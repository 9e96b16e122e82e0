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
    private record Side(int files, long bytes, Map<String, Progress> moved) {
        static final Side NOTHING = new Side(0, 0, Collections.emptyMap());

        Side more(int moreFiles, long moreBytes) {
            return new Side(files + moreFiles, bytes + moreBytes, moved);
        }

        Side with(Progress progress) {
            var changed = new LinkedHashMap<>(moved);
            changed.put(progress.file(), progress);
            return new Side(files, bytes, Collections.unmodifiableMap(changed));
        }

        long movedBytes() {
            return moved.values().stream().mapToLong(Progress::bytes).sum();
        }

        long movedFiles() {
            return moved.values().stream()
                    .filter(file -> file.bytes() == file.total())
                    .count();
        }
    }

    private record Peer(Side received, Side sent, int prepared, int completed) {
        static final Peer NEW = new Peer(Side.NOTHING, Side.NOTHING, 0, 0);

        boolean isDone() {
            return completed > 0 && completed >= prepared;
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
    public StreamState with(Event event) {
        if (event instanceof Prepared prepared) {
            var peer = peer(prepared.peer());
            return with(
                    prepared.peer(),
                    new Peer(
                            peer.received().more(prepared.filesToReceive(), prepared.bytesToReceive()),
                            peer.sent().more(prepared.filesToSend(), prepared.bytesToSend()),
                            peer.prepared() + 1,
                            peer.completed()));
        } else if (event instanceof Progress progress) {
            var peer = peer(progress.peer());
            boolean received = progress.direction() == Direction.RECEIVED;
            return with(
                    progress.peer(),
                    new Peer(
                            received ? peer.received().with(progress) : peer.received(),
                            received ? peer.sent() : peer.sent().with(progress),
                            peer.prepared(),
                            peer.completed()));
        } else if (event instanceof SessionEnded ended && ended.result().completed()) {
            var peer = peer(ended.result().peer());
            return with(
                    ended.result().peer(),
                    new Peer(peer.received(), peer.sent(), peer.prepared(), peer.completed() + 1));
        }
        return this;
    }

    /** Returns the bytes that the prepared sessions send and receive. */
    public long totalBytes() {
        return sides().mapToLong(Side::bytes).sum();
    }

    /** Returns the bytes that were sent and received so far. */
    public long transferredBytes() {
        return sides().mapToLong(Side::movedBytes).sum();
    }

    private Stream<Side> sides() {
        return peers.values().stream().flatMap(peer -> Stream.of(peer.received(), peer.sent()));
    }

    private Peer peer(NodeId node) {
        return peers.getOrDefault(node, Peer.NEW);
    }

    private StreamState with(NodeId node, Peer changed) {
        var newPeers = new TreeMap<>(peers);
        newPeers.put(node, changed);
        return new StreamState(plan, operation, Collections.unmodifiableSortedMap(newPeers));
    }

    private static double percent(long moved, long total, boolean done) {
        if (done) {
            return 100;
        }
        return total == 0 ? 0 : Math.min(MAX_INCOMPLETE_PERCENT, 100.0 * moved / total);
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

    private Transfer transfer(NodeId node, Direction direction, Side side, boolean done) {
        return new Transfer(
                plan,
                node,
                direction,
                side.files(),
                side.bytes(),
                done ? side.files() : Math.min(side.movedFiles(), side.files()),
                side.movedBytes(),
                List.copyOf(side.moved().values()));
    }

    /** Formats the progress like {@code nodetool netstats}. */
    public List<String> netstats() {
        var lines = new ArrayList<String>();
        lines.add(operation + " " + plan);
        peers.forEach((node, peer) -> {
            lines.add("    /" + node);
            transfersWith(node).forEach(transfer -> addLines(lines, transfer, peer.isDone()));
        });
        return lines;
    }

    private static void addLines(List<String> lines, Transfer transfer, boolean done) {
        boolean received = transfer.direction() == Direction.RECEIVED;
        lines.add(String.format(
                Locale.ROOT,
                "        %s %d files, %d bytes total. Already %s %d files (%.2f%%), %d bytes total (%.2f%%)",
                received ? "Receiving" : "Sending",
                transfer.totalFiles(),
                transfer.totalBytes(),
                received ? "received" : "sent",
                transfer.transferredFiles(),
                percent(transfer.transferredFiles(), transfer.totalFiles(), done),
                transfer.transferredBytes(),
                percent(transfer.transferredBytes(), transfer.totalBytes(), done)));
        transfer.files()
                .forEach(file -> lines.add(String.format(
                        Locale.ROOT,
                        "            %s %d/%d bytes (%d%%) %s idx:0/%s",
                        file.file(),
                        file.bytes(),
                        file.total(),
                        100 * file.bytes() / file.total(),
                        received ? "received from" : "sent to",
                        transfer.peer())));
    }
}

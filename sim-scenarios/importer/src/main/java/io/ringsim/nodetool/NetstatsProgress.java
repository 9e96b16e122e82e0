package io.ringsim.nodetool;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * The progress of a node's streams, from one or more outputs of {@code nodetool netstats}.
 *
 * @param mode the node's mode in the last output, or an empty string if the line is missing
 * @param interval the time between the compared outputs, or empty if no rate could be measured
 */
public record NetstatsProgress(String mode, List<Peer> peers, Optional<Duration> interval) {
    private static final String SENDING = "sending";

    public NetstatsProgress {
        peers = List.copyOf(peers);
    }

    /**
     * The progress of one direction of a session.
     *
     * @param direction {@code receiving} or {@code sending}
     * @param bytesPerSecond the rate between the compared outputs
     * @param waiting whether the session waits for its turn: a node sends at most one file per processor at a time
     *     ({@code StreamingMultiplexedChannel#fileTransferSemaphore})
     */
    public record Peer(
            String operation,
            String peer,
            String direction,
            int doneFiles,
            int files,
            long doneBytes,
            long bytes,
            OptionalDouble bytesPerSecond,
            boolean waiting) {
        /** Returns true if the output shows no total, as that of ScyllaDB does. */
        public boolean hasUnknownSize() {
            return bytes == 0 && (files > 0 || doneBytes > 0);
        }

        public long remainingBytes() {
            return Math.max(0, bytes - doneBytes);
        }

        /** Returns true if the session is unfinished, and transferred nothing between the outputs although it could. */
        public boolean isStalled() {
            return remainingBytes() > 0 && bytesPerSecond.orElse(1) == 0 && !waiting;
        }

        /** Returns the time to completion at the measured rate, or empty if the rate is unknown or zero. */
        public Optional<Duration> remaining() {
            return hasUnknownSize() ? Optional.empty() : timeFor(remainingBytes(), bytesPerSecond.orElse(0));
        }
    }

    /**
     * Compares the last output with the first output that has streams.
     *
     * @param interval the time between the two outputs, or empty to use the times printed before them
     * @throws BadInputException if a source is not netstats, or the outputs do not belong together
     */
    public static NetstatsProgress read(List<Source> sources, Optional<Duration> interval) {
        List<Netstats> outputs = sources.stream()
                .flatMap(source -> Netstats.read(source).stream())
                .toList();
        Netstats last = outputs.get(outputs.size() - 1);
        Optional<Netstats> first = outputs.stream()
                .limit(outputs.size() - 1L)
                .filter(output -> !output.transfers().isEmpty())
                .findFirst();
        if (first.isEmpty() && interval.isPresent()) {
            throw BadInputException.in(
                    "--interval", "there is no earlier output with streams", "add one, or omit the option");
        }
        var before = new LinkedHashMap<Netstats.Transfer, Long>();
        first.ifPresent(output ->
                output.transfers().forEach(transfer -> before.merge(transfer.key(), transfer.doneBytes(), Math::min)));
        var now = new ArrayList<>(last.transfers());
        if (first.isPresent()
                && !now.isEmpty()
                && Collections.disjoint(first.get().plans(), last.plans())
                && now.stream().noneMatch(transfer -> before.containsKey(transfer.key()))) {
            throw error(
                    last,
                    "this output has no stream in common with the first",
                    "take both on the same node during the same operation");
        }
        // netstats omits the totals of a finished session while its plan is running.
        before.keySet().stream()
                .filter(key -> last.plans().contains(key.plan())
                        && last.transfers().stream()
                                .noneMatch(transfer -> transfer.key().equals(key)))
                .forEach(key ->
                        now.add(key.withDone(key.files(), Math.max(key.bytes(), before.getOrDefault(key, 0L)))));
        Optional<Duration> elapsed = interval.or(() ->
                first.flatMap(Netstats::time).flatMap(start -> last.time().map(end -> end.since(start))));
        if (elapsed.filter(time -> time.toMillis() <= 0).isPresent()) {
            throw error(
                    last,
                    "this output is not later than the first",
                    "put the older output first, or use a positive --interval");
        }
        boolean isSending = now.stream()
                .anyMatch(transfer -> transfer.direction().equals(SENDING)
                        && transfer.doneBytes() < transfer.bytes()
                        && transfer.doneBytes() > before.getOrDefault(transfer.key(), 0L));
        var peers = new ArrayList<Peer>();
        for (Netstats.Transfer transfer : now) {
            long moved = transfer.doneBytes() - before.getOrDefault(transfer.key(), 0L);
            if (moved < 0) {
                throw error(
                        last,
                        transfer.peer() + " shows fewer bytes here than in the first output",
                        "put the older output first");
            }
            peers.add(new Peer(
                    transfer.plan().isEmpty() ? "Streaming" : transfer.plan().replaceFirst(" \\S+$", ""),
                    transfer.peer(),
                    transfer.direction(),
                    transfer.doneFiles(),
                    transfer.files(),
                    transfer.doneBytes(),
                    transfer.bytes(),
                    elapsed.stream()
                            .mapToDouble(time -> moved * 1e3 / time.toMillis())
                            .findFirst(),
                    isSending
                            && moved == 0
                            && transfer.direction().equals(SENDING)
                            && transfer.doneBytes() < transfer.bytes()
                            && transfer.doneBytes() == transfer.inWholeFiles()));
        }
        return new NetstatsProgress(last.mode(), peers, elapsed);
    }

    private static BadInputException error(Netstats output, String description, String remedy) {
        return BadInputException.at(output.source().name(), output.line(), description, remedy);
    }

    public long bytes() {
        return peers.stream().mapToLong(Peer::bytes).sum();
    }

    public long doneBytes() {
        return peers.stream()
                .mapToLong(peer -> peer.hasUnknownSize() ? peer.doneBytes : peer.bytes - peer.remainingBytes())
                .sum();
    }

    public boolean hasUnknownSize() {
        return peers.stream().anyMatch(Peer::hasUnknownSize);
    }

    /** Returns the time until the slowest session completes, or empty if a rate is unknown or zero. */
    public Optional<Duration> remaining() {
        var times = new ArrayList<Optional<Duration>>();
        peers.stream().filter(peer -> !peer.waiting).forEach(peer -> times.add(peer.remaining()));
        if (peers.stream().anyMatch(Peer::waiting)) {
            // The waiting sessions inherit the rate of those that finish.
            times.add(timeFor(
                    sending().mapToLong(Peer::remainingBytes).sum(),
                    sending().mapToDouble(peer -> peer.bytesPerSecond.orElse(0)).sum()));
        }
        return times.contains(Optional.<Duration>empty())
                ? Optional.empty()
                : times.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    private Stream<Peer> sending() {
        return peers.stream().filter(peer -> peer.direction.equals(SENDING));
    }

    /** Returns the time to completion if every sender streams at the given bytes per second, or empty if that is 0. */
    public Optional<Duration> remainingAt(long throughput) {
        if (hasUnknownSize()) {
            return Optional.empty();
        }
        long sending = sending().mapToLong(Peer::remainingBytes).sum();
        return timeFor(peers.stream().mapToLong(Peer::remainingBytes).reduce(sending, Math::max), (double) throughput);
    }

    private static Optional<Duration> timeFor(long bytes, double rate) {
        if (bytes == 0) {
            return Optional.of(Duration.ZERO);
        }
        return rate == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds((long) Math.ceil(bytes / rate)));
    }
}

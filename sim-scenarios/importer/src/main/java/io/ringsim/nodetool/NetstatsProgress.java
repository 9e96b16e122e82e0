package io.ringsim.nodetool;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
        var bytesBefore = new LinkedHashMap<Netstats.Transfer, Long>();
        if (first.isPresent()) {
            for (Netstats.Transfer transfer : first.get().transfers()) {
                bytesBefore.merge(transfer.key(), transfer.doneBytes(), Math::min);
            }
            requireCommonStream(first.get(), last, bytesBefore);
        }

        Optional<Duration> elapsed = interval.or(() -> first.flatMap(start -> timeBetween(start, last)));
        if (elapsed.isPresent() && elapsed.get().toMillis() <= 0) {
            throw error(
                    last,
                    "this output is not later than the first",
                    "put the older output first, or use a positive --interval");
        }
        return new NetstatsProgress(last.mode(), measurePeers(last, bytesBefore, elapsed), elapsed);
    }

    private static void requireCommonStream(Netstats first, Netstats last, Map<Netstats.Transfer, Long> bytesBefore) {
        boolean hasCommonStream = !Collections.disjoint(first.plans(), last.plans())
                || last.transfers().stream().anyMatch(transfer -> bytesBefore.containsKey(transfer.key()));
        if (!hasCommonStream && !last.transfers().isEmpty()) {
            throw error(
                    last,
                    "this output has no stream in common with the first",
                    "take both on the same node during the same operation");
        }
    }

    private static Optional<Duration> timeBetween(Netstats first, Netstats last) {
        return first.time().flatMap(start -> last.time().map(end -> end.since(start)));
    }

    /**
     * Returns the transfers of the last output, followed by those that have finished since the first output. Netstats
     * omits the totals of a finished transfer, even while its stream plan is still running.
     */
    private static List<Netstats.Transfer> allTransfers(Netstats last, Map<Netstats.Transfer, Long> bytesBefore) {
        var transfers = new ArrayList<>(last.transfers());
        for (var earlier : bytesBefore.entrySet()) {
            Netstats.Transfer key = earlier.getKey();
            boolean isListed = last.transfers().stream()
                    .anyMatch(transfer -> transfer.key().equals(key));
            if (!isListed && last.plans().contains(key.plan())) {
                transfers.add(key.withDone(key.files(), Math.max(key.bytes(), earlier.getValue())));
            }
        }
        return transfers;
    }

    private static List<Peer> measurePeers(
            Netstats last, Map<Netstats.Transfer, Long> bytesBefore, Optional<Duration> elapsed) {
        List<Netstats.Transfer> transfers = allTransfers(last, bytesBefore);
        boolean isSending = transfers.stream()
                .anyMatch(transfer -> hasBytesToSend(transfer)
                        && transfer.doneBytes() > bytesBefore.getOrDefault(transfer.key(), 0L));
        var peers = new ArrayList<Peer>();
        for (Netstats.Transfer transfer : transfers) {
            long movedBytes = transfer.doneBytes() - bytesBefore.getOrDefault(transfer.key(), 0L);
            if (movedBytes < 0) {
                throw error(
                        last,
                        transfer.peer() + " shows fewer bytes here than in the first output",
                        "put the older output first");
            }
            boolean isIdleBetweenFiles = movedBytes == 0 && transfer.doneBytes() == transfer.inWholeFiles();
            boolean isWaiting = isSending && hasBytesToSend(transfer) && isIdleBetweenFiles;
            OptionalDouble rate = elapsed.stream()
                    .mapToDouble(time -> movedBytes * 1e3 / time.toMillis())
                    .findFirst();
            peers.add(new Peer(
                    transfer.plan().isEmpty() ? "Streaming" : transfer.plan().replaceFirst(" \\S+$", ""),
                    transfer.peer(),
                    transfer.direction(),
                    transfer.doneFiles(),
                    transfer.files(),
                    transfer.doneBytes(),
                    transfer.bytes(),
                    rate,
                    isWaiting));
        }
        return peers;
    }

    private static boolean hasBytesToSend(Netstats.Transfer transfer) {
        return transfer.direction().equals(SENDING) && transfer.doneBytes() < transfer.bytes();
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
        for (Peer peer : peers) {
            if (!peer.waiting) {
                times.add(peer.remaining());
            }
        }
        if (peers.stream().anyMatch(Peer::waiting)) {
            // The waiting sessions inherit the rate of those that finish.
            times.add(timeFor(
                    sendingPeers().mapToLong(Peer::remainingBytes).sum(),
                    sendingPeers()
                            .mapToDouble(peer -> peer.bytesPerSecond.orElse(0))
                            .sum()));
        }
        return times.contains(Optional.<Duration>empty())
                ? Optional.empty()
                : times.stream().flatMap(Optional::stream).max(Comparator.naturalOrder());
    }

    private Stream<Peer> sendingPeers() {
        return peers.stream().filter(peer -> peer.direction.equals(SENDING));
    }

    /** Returns the time to completion if every sender streams at the given bytes per second, or empty if that is 0. */
    public Optional<Duration> remainingAt(long throughput) {
        if (hasUnknownSize()) {
            return Optional.empty();
        }
        // The sending sessions share this node's throughput, while each receiving session has a sender to itself.
        long bytesToSend = sendingPeers().mapToLong(Peer::remainingBytes).sum();
        long maxBytesPerSender = peers.stream().mapToLong(Peer::remainingBytes).reduce(bytesToSend, Math::max);
        return timeFor(maxBytesPerSender, (double) throughput);
    }

    private static Optional<Duration> timeFor(long bytes, double rate) {
        if (bytes == 0) {
            return Optional.of(Duration.ZERO);
        }
        return rate == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds((long) Math.ceil(bytes / rate)));
    }
}

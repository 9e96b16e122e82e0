package io.ringsim.deployment;

import static java.util.Objects.requireNonNull;

import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.Capacity.Use;
import io.ringsim.resource.FairShares;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.streaming.Pacer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams size-only tables in large steps, so that the number of events does not grow with the bytes. Each step is a
 * paced transfer, whose rate is its fair share of the throttles, disks, CPUs and links on its way.
 *
 * <p>A stream keeps its ordinary chunks where a rate cannot describe it: if a fault can affect its messages, or if it
 * waits for credit or retransmissions.
 */
final class StreamPacer implements Pacer {
    /** A smaller stream needs few events anyway, and the start and the end of its pipeline matter for its duration. */
    private static final long STREAM_BYTES_MIN = 128 << 20;

    /** The number of steps of a large stream, which is the resolution of its progress. */
    private static final int STEPS = 100;

    private static final long STEP_BYTES_MIN = 32 << 20;

    /** The number of ordinary chunks after which a stream that its link limits tests whether that is still so. */
    private static final int CHUNKS_PER_TEST = 256;

    /** Two default windows. Ordinary chunks show how much of a fault the window absorbs. */
    private static final int CHUNKS_AFTER_FAULT = 16;

    /** The share of a stream's time that retransmissions may take, and that large steps then ignore. */
    private static final double RETRANSMISSION_MAX = 0.01;

    /** A step ends when its rate changes by this factor, so that charts of the progress show the change. */
    private static final double RATE_CHANGE = 2;

    private static final int MEBIBYTE = 1 << 20;

    /** The sending stream of one end of a session. */
    private final class Sender {
        /** The stream uses one thread on each node. */
        private final Capacity thread = new Capacity(now -> 1);

        private Rest rest;

        /** The callback of the running step, or null between steps. */
        private @Nullable LongConsumer onEnd;

        private boolean sendsOrdinaryChunks;
        private int ordinaryChunksLeft;

        /** Whether the previous chunk was paced, so that the rate is known and the next step may be large. */
        private boolean isSteady;

        private long length;
        private long deadline;

        /** The bytes of the step that had passed at {@link #updatedAt}, and the bytes per nanosecond since then. */
        private double passed;

        private double rate;

        Sender(Rest rest) {
            this.rest = rest;
        }

        boolean pace(Rest next, LongConsumer callback) {
            rest = next;
            boolean isPaced = next.streamBytes() >= STREAM_BYTES_MIN
                    && isSizeOnly()
                    && --ordinaryChunksLeft < 0
                    && delays().isPresent();
            boolean wasOrdinary = sendsOrdinaryChunks;
            sendsOrdinaryChunks = !isPaced && next.bytes() > next.chunkBytes();
            if (isPaced) {
                advance();
                onEnd = callback;
                passed = 0;
                // Faults of a disk and the check of its free space act on the first chunk of a file.
                length = Math.min(next.bytes(), isSteady && !next.isFirst() ? stepBytes() : next.chunkBytes());
                deadline = now() + stepNanosMax;
                updateWithin(0);
            } else {
                thread.charge(now(), threadNanosPerByte() * Math.min(next.bytes(), next.chunkBytes()));
                if (sendsOrdinaryChunks && !wasOrdinary && updateAt < Long.MAX_VALUE) {
                    update(); // the paced streams make room before the chunk is queued
                }
            }
            isSteady = isPaced;
            return isPaced;
        }

        private boolean isSizeOnly() {
            return !ring.node(rest.from())
                    .sizedDisk()
                    .store()
                    .table(rest.file().table())
                    .sstables()
                    .isEmpty();
        }

        /** Steps get smaller while the receiver's disk fills up, so that the right chunk fails. */
        private long stepBytes() {
            var receiver = ring.node(rest.to());
            long free = receiver.sizedDisk().free(receiver.settings().storage().capacityOf(receiver.id()));
            long planned = Math.max(STEP_BYTES_MIN, rest.streamBytes() / STEPS);
            return Math.max(rest.chunkBytes(), Math.min(planned, free / (2L * senders.size())));
        }

        private Optional<SimulatedNetwork.Delays> delays() {
            return ring.network().delaysIfClear(rest.from(), rest.to());
        }

        List<Use> uses() {
            var sender = ring.node(rest.from());
            var receiver = ring.node(rest.to());
            var uses = new ArrayList<>(ring.network().uses(rest.from(), rest.to()));
            uses.addAll(rest.throttles().apply(now()));
            uses.add(new Use(thread, threadNanosPerByte()));
            uses.add(sender.cpu().queue().use(now(), sendingNanosPerByte()));
            uses.add(receiver.cpu().queue().use(now(), receivingNanosPerByte()));
            uses.add(diskOf(sender, sender.settings().storage().readBytesPerSecond()));
            uses.add(diskOf(receiver, receiver.settings().storage().writeBytesPerSecond()));
            return uses;
        }

        private double threadNanosPerByte() {
            return Math.max(1.0 / MEBIBYTE, Math.max(sendingNanosPerByte(), receivingNanosPerByte()));
        }

        private double sendingNanosPerByte() {
            return (double) ring.node(rest.from()).settings().costs().cpuNanos(MEBIBYTE) / MEBIBYTE;
        }

        private double receivingNanosPerByte() {
            return (double) ring.node(rest.to())
                            .settings()
                            .costs()
                            .receiveNanos(MEBIBYTE, rest.file().isEntire())
                    / MEBIBYTE;
        }

        private Use diskOf(RingNode node, long bytesPerSecond) {
            return node.sizedDisk().queue().resource().use(now(), bytesPerSecond == 0 ? 0 : 1e9 / bytesPerSecond);
        }

        void setRate(double next) {
            // The receiver grants credit for half a window at a time.
            boolean waitsForLink = delays().filter(delays -> next * delays.roundTrip() <= windowBytes / 2.0
                            && next * delays.retransmission() <= RETRANSMISSION_MAX * rest.chunkBytes())
                    .isEmpty();
            ordinaryChunksLeft = waitsForLink ? CHUNKS_PER_TEST : Math.min(ordinaryChunksLeft, CHUNKS_AFTER_FAULT);
            if (waitsForLink || next > rate * RATE_CHANGE || next < rate / RATE_CHANGE) {
                endAfter(0);
            }
            rate = next;
            endAfter((double) (deadline - now()));
        }

        /** Shortens the step to the given time from now, but not below one ordinary chunk. */
        void endAfter(double nanos) {
            length =
                    Math.min(length, Math.max(rest.chunkBytes(), (long) Math.ceil(passed + rate * Math.max(0, nanos))));
        }

        /** Returns whether the step has passed, apart from rounding. */
        boolean isDue() {
            return passed > length - 1;
        }

        void end() {
            requireNonNull(onEnd).accept(length);
            onEnd = null;
        }
    }

    private final RunningRing ring;
    private final long windowBytes;

    /** A session checks at each keep-alive whether it has made progress. */
    private final long stepNanosMax;

    private final FairShares shares = new FairShares(this::updateWithin);
    private final Map<Object, Sender> senders = new LinkedHashMap<>();
    private EventQueue.@Nullable Event update;
    private long updateAt = Long.MAX_VALUE;
    private long updatedAt;

    StreamPacer(RunningRing ring) {
        this.ring = ring;
        var streaming = ring.settings().streaming();
        var timeouts = streaming.timeouts();
        this.windowBytes = streaming.chunks().windowBytes();
        this.stepNanosMax = Math.min(
                timeouts.streamingKeepAlivePeriod().toNanos(),
                timeouts.streamTransferTaskTimeout().toNanos() / 2);
    }

    @Override
    public boolean pace(Rest rest, LongConsumer onEnd) {
        return senders.computeIfAbsent(rest.stream(), any -> new Sender(rest)).pace(rest, onEnd);
    }

    @Override
    public void close(Object stream) {
        var closed = senders.remove(stream);
        if (closed != null && closed.onEnd != null) {
            updateWithin(0);
        }
    }

    /**
     * Sends all bytes that have passed, and continues each stream with ordinary chunks. A fault that is injected next
     * therefore cannot stop or corrupt their sending, but finds them in flight like any last chunk. Runs the simulation, without advancing its time.
     */
    void flush() {
        var running = running();
        if (!running.isEmpty()) {
            advance();
            for (var sender : running) {
                sender.ordinaryChunksLeft = CHUNKS_AFTER_FAULT;
                sender.endAfter(0);
            }
            update();
            ring.simulation().runFor(Duration.ZERO);
        }
    }

    /** Ends the running steps from and to a node at the latest when they have the given length in total. */
    void endAfter(NodeId node, double bytes) {
        var own = running().stream()
                .filter(sender -> node.equals(sender.rest.from()) || node.equals(sender.rest.to()))
                .toList();
        // Only a real change may have an effect, so that the number of calls does not decide the trace.
        if (own.stream()
                        .mapToLong(sender -> sender.length - sender.rest.chunkBytes())
                        .sum()
                > bytes) {
            advance();
            double missing =
                    bytes - own.stream().mapToDouble(sender -> sender.passed).sum();
            double rate = own.stream().mapToDouble(sender -> sender.rate).sum();
            own.forEach(sender -> sender.endAfter(missing / rate));
            updateWithin(0);
        }
    }

    private List<Sender> running() {
        return senders.values().stream().filter(sender -> sender.onEnd != null).toList();
    }

    private void advance() {
        long elapsed = now() - updatedAt;
        if (elapsed > 0) {
            senders.values().forEach(sender -> sender.passed += sender.rate * elapsed);
            updatedAt = now();
        }
    }

    /** Waits at least 1 ns, so that the streams whose steps have just ended can first begin their next ones. */
    private void updateWithin(long delay) {
        long nanos = Math.max(1, delay);
        if (nanos < updateAt - now()) {
            cancelUpdate();
            updateAt = now() + nanos;
            update = ring.simulation().events().schedule(nanos, this::update);
        }
    }

    private void cancelUpdate() {
        if (update != null) {
            update.cancel();
        }
        updateAt = Long.MAX_VALUE;
    }

    /** Ends the steps that are due, or else computes the rates and waits for the next end. */
    private void update() {
        cancelUpdate();
        advance();
        var running = running();
        if (running.stream().anyMatch(Sender::isDue)) {
            running.stream().filter(Sender::isDue).forEach(Sender::end);
            updateWithin(0);
            return;
        }
        var ordinary = senders.values().stream()
                .filter(sender -> sender.sendsOrdinaryChunks)
                .map(Sender::uses)
                .toList();
        var rates = shares.allocate(now(), running.stream().map(Sender::uses).toList(), ordinary);
        for (int i = 0; i < rates.length; i++) {
            var sender = running.get(i);
            sender.setRate(rates[i]);
            updateWithin((long) Math.ceil((sender.length - sender.passed) / sender.rate));
        }
    }

    private long now() {
        return ring.simulation().clock().nanos();
    }
}

package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.TableId;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.resource.Capacity;
import io.ringsim.resource.Capacity.Use;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.setup.Shortcut;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.Pacer;
import io.ringsim.streaming.Pacer.Flow;
import io.ringsim.streaming.StreamProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams size-only tables in {@linkplain PacedSteps large steps}, so that the number of events does not grow with the
 * bytes. A step loads the resources of both ends evenly, as the ordinary chunks that it stands for would. The sender is
 * ready as soon as its own resources allow, so a slow receiver holds it back only by its credit.
 *
 * <p>Ordinary chunks are the messages that a stream sends without this class, each with its own events. A stream keeps
 * its ordinary chunks where a rate cannot describe it: if a fault can affect its messages, or if it
 * waits for round trips or retransmissions.
 *
 * <p>With the default settings, a stream between datacenters waits for round trips above about 44 MiB/s, and a stream
 * with a loss of 0.1 % waits for retransmissions above about 50 MiB/s.
 */
final class StreamPacer implements Pacer {
    /** The number of steps of a large stream, which is the resolution of its progress. */
    private static final int STEPS = 100;

    /** The end of each step recomputes the rates of all streams, so many concurrent streams share this number of steps. */
    private static final int STEPS_OF_ALL = 240;

    private static final long STEP_BYTES_MIN = 32 << 20;

    /** A stream that waits for its link sends this many ordinary chunks, and then tries a large step again. */
    private static final int CHUNKS_PER_TEST = 256;

    /**
     * The number of windows that a stream sends as ordinary chunks after a fault. Only ordinary chunks show how much of the
     * fault the flow-control window absorbs.
     */
    private static final int WINDOWS_AFTER_FAULT = 2;

    /**
     * A sender that is faster than its link or receiver fills its window, which then bridges a short stall. Large steps lack
     * that reserve. Such a stream takes them only if it has this many windows, and only this many windows after a stall.
     */
    private static final int WINDOWS_PER_STALL = 64;

    /**
     * A policy may stall a stream at any time, so the stream also begins with ordinary chunks. They absorb up to two
     * windows of each cut in the policy's rate.
     */
    private static final int WINDOWS_PER_STALL_WITH_POLICY = 2 * WINDOWS_PER_STALL;

    /** More concurrent streams take large steps even if they are short, because their chunks would cost too many events. */
    private static final int SHORT_STREAMS_MAX = 8;

    /** A policy can fail a session at any time, which loses a step. A step is thus at most this part of the bytes before it. */
    private static final int STEPS_WITH_POLICY = 64;

    /** The share of a stream's time that retransmissions may take, and that large steps then ignore. */
    private static final double RETRANSMISSION_MAX = 0.01;

    /** A step ends when its rate changes by this factor, so that charts of the progress show the change. */
    private static final double RATE_CHANGE_FACTOR = 2;

    /** A smaller difference between the rates of the two ends is a rounding error. */
    private static final double RATE_TOLERANCE_FACTOR = 1.001;

    /** The time within which all sessions of a plan are prepared in one datacenter. */
    private static final long HANDSHAKE_NANOS = 20_000_000;

    private static final int MEBIBYTE = 1 << 20;

    /** A condition that has not been checked for this long no longer waits. */
    private static final long CONDITION_NANOS = 1_000_000_000;

    /** The bytes that a node must still stream for its nearest condition. */
    private record Awaited(double bytes, long checkedAt) {}

    /** The sending end of a flow. */
    private final class Sender implements PacedSteps.Transfer {
        private final Flow flow;
        private final RunningNode sender;
        private final RunningNode receiver;

        /** The threads of the stream, as one resource. */
        private final Capacity threadCapacity = new Capacity(now -> 1);

        private Rest rest;
        private PacedSteps.@Nullable Step step;

        /** The callback of the running step, until it has been called. */
        private @Nullable LongConsumer onReady;

        private EventQueue.@Nullable Event readyEvent;
        /** Whether more ordinary chunks will follow, so that the paced transfers must leave capacity for this stream. */
        private boolean sendsOrdinaryChunks;

        /** The number of ordinary chunks that must be sent before the next large step. */
        private long ordinaryChunksLeft;

        /** Whether the previous chunk was paced, so that the rate is known and the next step may be large. */
        private boolean wasLastChunkPaced;

        private double rate;
        private long pacedBytes;

        /** Whether the sender is faster than its link or receiver. */
        private boolean fillsWindow;

        /** The bytes of the step that the sender could have sent by {@link #offeredAt}, and its own rate since then. */
        private double offeredBytes;

        private long offeredAt;
        private double senderRate;

        Sender(Rest rest) {
            this.flow = rest.flow();
            this.sender = ring.node(flow.from());
            this.receiver = ring.node(flow.to());
            this.rest = rest;
            this.ordinaryChunksLeft = hasPolicy ? chunksAfterStall() : 0;
            if (condition(flow.from()).isPresent() || condition(flow.to()).isPresent()) {
                ordinaryChunksLeft = Math.max(ordinaryChunksLeft, chunksIn(WINDOWS_AFTER_FAULT));
            }
        }

        /** Starts a large step if possible. Returns false if the caller must send an ordinary chunk instead. */
        boolean pace(Rest next, LongConsumer callback) {
            stop();
            if (next.stalls() != rest.stalls()) {
                ordinaryChunksLeft = chunksAfterStall();
            }
            rest = next;
            boolean isEligible = isLarge() && ring.usesShortcut(Shortcut.LARGE_STEPS);
            if (isEligible) {
                ordinaryChunksLeft--;
            }
            boolean isPaced = isEligible
                    && ordinaryChunksLeft < 0
                    && hasClearLinkToReceiver()
                    && !isNearCondition(flow.from())
                    && !isNearCondition(flow.to());
            if (isPaced) {
                startStep(callback);
            } else {
                chargeOrdinaryChunk();
            }
            wasLastChunkPaced = isPaced;
            return isPaced;
        }

        private boolean involves(NodeId node) {
            return node.equals(flow.from()) || node.equals(flow.to());
        }

        private boolean isLarge() {
            return rest.streamBytes() >= PacedSteps.TRANSFER_BYTES_MIN
                    && isSizeOnly(rest.file().table());
        }

        /** Ends the running step, and continues with ordinary chunks. */
        private void stopPacing(PacedSteps.Step running, long chunks) {
            ordinaryChunksLeft = chunks;
            running.endAfter(0);
        }

        private long chunksAfterChange() {
            return fillsWindow ? chunksAfterStall() : chunksIn(WINDOWS_AFTER_FAULT);
        }

        private long chunksAfterStall() {
            return chunksIn(hasPolicy ? WINDOWS_PER_STALL_WITH_POLICY : WINDOWS_PER_STALL);
        }

        private long chunksIn(int windows) {
            return windows * windowBytes / rest.chunkBytes();
        }

        private void startStep(LongConsumer callback) {
            sendsOrdinaryChunks = false;
            onReady = callback;
            offeredBytes = 0;
            senderRate = 0;
            // A file begins with a single chunk, because disk faults and the check of the free space act on that chunk.
            long length =
                    Math.min(rest.bytes(), wasLastChunkPaced && !rest.isFirst() ? stepBytes() : rest.chunkBytes());
            step = steps.start(this, length, rest.chunkBytes(), stepNanosMax);
        }

        private void chargeOrdinaryChunk() {
            boolean wasOrdinary = sendsOrdinaryChunks;
            sendsOrdinaryChunks = rest.bytes() > rest.chunkBytes();
            threadCapacity.charge(now(), threadNanosPerByte() * Math.min(rest.bytes(), rest.chunkBytes()));
            if (sendsOrdinaryChunks && !wasOrdinary) {
                steps.update(); // the paced transfers make room before the chunk is queued
            }
        }

        /**
         * Returns the length of the next large step. Steps get smaller while the receiver's disk fills up, so that the
         * stream fails at the same chunk as without steps. The previous step of each sender may not be written yet, so
         * all senders together take at most a quarter of the free space.
         */
        private long stepBytes() {
            long freeBytes = receiver.sizedDisk().freeBytes();
            int stepCount = Math.max(1, Math.min(STEPS, STEPS_OF_ALL / senders.size()));
            long plannedBytes = Math.max(STEP_BYTES_MIN, rest.streamBytes() / stepCount);
            if (hasPolicy) {
                plannedBytes =
                        Math.min(plannedBytes, (WINDOWS_PER_STALL * windowBytes + pacedBytes) / STEPS_WITH_POLICY);
            }
            return Math.max(rest.chunkBytes(), Math.min(plannedBytes, freeBytes / (4L * senders.size())));
        }

        private boolean hasClearLinkToReceiver() {
            return receivers.containsKey(flow) && delays().isPresent();
        }

        /** Returns whether round trips and retransmissions allow a rate. The receiver grants half a window at a time. */
        private boolean canSustain(double bytesPerNano, SimulatedNetwork.Delays delays) {
            return bytesPerNano * delays.roundTrip() <= windowBytes / 2.0
                    && bytesPerNano * delays.retransmission() <= RETRANSMISSION_MAX * rest.chunkBytes();
        }

        private Optional<SimulatedNetwork.Delays> delays() {
            return ring.network().delaysIfClear(flow.from(), flow.to());
        }

        @Override
        public List<Use> uses() {
            var uses = senderUses();
            uses.add(new Use(threadCapacity, threadNanosPerByte()));
            uses.add(receiver.cpu().queue().preparePacedTransfer(now(), receivingNanosPerByte()));
            uses.add(diskUse(receiver, receiver.settings().storage().writeBytesPerSecond()));
            return uses;
        }

        /** Returns the shared resources that a byte passes before it reaches the receiver. */
        private List<Use> senderUses() {
            var uses = new ArrayList<>(ring.network().transferCosts(flow.from(), flow.to()));
            uses.addAll(ownUses());
            return uses;
        }

        /** Returns the resources that a byte passes before it counts against the window. */
        private List<Use> ownUses() {
            var uses = new ArrayList<>(rest.throttles().apply(now()));
            uses.add(sender.cpu().queue().preparePacedTransfer(now(), sendingNanosPerByte()));
            uses.add(diskUse(sender, sender.settings().storage().readBytesPerSecond()));
            return uses;
        }

        private double threadNanosPerByte() {
            return Math.max(sendingNanosPerByte(), receivingNanosPerByte() / receiverThreads(flow.from(), flow.to()));
        }

        private double sendingNanosPerByte() {
            return Math.max(1.0, (double) sender.settings().costs().cpuNanos(MEBIBYTE)) / MEBIBYTE;
        }

        private double receivingNanosPerByte() {
            return receiverNanosPerByte(flow, rest.file());
        }

        private Use diskUse(RunningNode node, long bytesPerSecond) {
            return node.sizedDisk()
                    .queue()
                    .resource()
                    .preparePacedTransfer(now(), bytesPerSecond == 0 ? 0 : 1e9 / bytesPerSecond);
        }

        @Override
        public void onRate(PacedSteps.Step running, double next) {
            boolean waitsForLink =
                    delays().filter(delays -> canSustain(next, delays)).isEmpty();
            boolean nowFillsWindow = next + steps.spareRate(ownUses()) > RATE_TOLERANCE_FACTOR * next;
            boolean hasStalled = fillsWindow && !nowFillsWindow && next * RATE_TOLERANCE_FACTOR < rate;
            boolean isTooShort = nowFillsWindow && hasShortStream(flow.to());
            fillsWindow = nowFillsWindow || hasStalled;
            if (waitsForLink) {
                stopPacing(running, CHUNKS_PER_TEST);
            } else if (hasStalled || isTooShort) {
                stopPacing(running, chunksAfterChange());
            } else if (next > rate * RATE_CHANGE_FACTOR || next < rate / RATE_CHANGE_FACTOR) {
                running.endAfter(0);
            }
            if (Math.max(next, rate) > RATE_TOLERANCE_FACTOR * Math.min(next, rate)) {
                ring.beforeWork(sender);
                ring.beforeWork(receiver);
            }
            rate = next;
            if (onReady != null) {
                scheduleReady(running);
            }
        }

        /** Makes the sender ready before the end of the step, if its own resources are faster than the receiver's. */
        private void scheduleReady(PacedSteps.Step running) {
            cancelReady();
            offeredBytes += senderRate * (now() - offeredAt);
            offeredAt = now();
            senderRate = Math.min(rate + steps.spareRate(senderUses()), 1 / sendingNanosPerByte());
            if (senderRate > RATE_TOLERANCE_FACTOR * rate) {
                // The step's deadline will shorten it to what passes at this rate.
                double length = Math.min((double) running.length(), Math.max(rest.chunkBytes(), rate * stepNanosMax));
                readyEvent = ring.simulation()
                        .events()
                        .schedule((long) ((length - offeredBytes) / senderRate), () -> becomeReady(running.length()));
            }
        }

        private void becomeReady(long length) {
            cancelReady();
            if (onReady != null) {
                onReady.accept(length);
                onReady = null;
            }
        }

        private void cancelReady() {
            if (readyEvent != null) {
                readyEvent.cancel();
            }
        }

        @Override
        public void onEnd(long length) {
            step = null;
            pacedBytes += length;
            becomeReady(length);
            receivers.getOrDefault(flow, stopped -> {}).accept(length);
        }

        void stop() {
            cancelReady();
            if (step != null) {
                step.cancel();
                step = null;
            }
        }
    }

    private final RunningRing ring;
    private final long windowBytes;
    private final boolean hasPolicy;

    /** The longest time of a step. A session checks at each keep-alive that it has made progress. */
    private long stepNanosMax;

    private final PacedSteps steps;
    private final Map<Flow, Sender> senders = new LinkedHashMap<>();
    private final Map<Flow, LongConsumer> receivers = new HashMap<>();

    private final Map<NodeId, FilePermits> permits = new HashMap<>();
    private final Map<NodeId, Awaited> awaited = new HashMap<>();

    void limitSteps(Duration length) {
        stepNanosMax = Math.min(stepNanosMax, length.toNanos());
    }

    StreamPacer(RunningRing ring) {
        this.ring = ring;
        var streaming = ring.settings().streaming();
        var timeouts = streaming.timeouts();
        this.windowBytes = streaming.chunks().windowBytes();
        this.hasPolicy = streaming.policy().isPresent();
        this.stepNanosMax = Math.min(
                timeouts.effectivePeriod().toNanos(),
                timeouts.streamTransferTaskTimeout().toNanos() / 2);
        this.steps = new PacedSteps(
                ring.simulation(),
                () -> senders.values().stream()
                        .filter(sender -> sender.sendsOrdinaryChunks)
                        .map(Sender::uses)
                        .toList());
    }

    /** Returns the steps, with which other transfers must share their resources. */
    PacedSteps steps() {
        return steps;
    }

    @Override
    public boolean pace(Rest rest, LongConsumer onReady) {
        return senders.computeIfAbsent(rest.flow(), any -> new Sender(rest)).pace(rest, onReady);
    }

    @Override
    public boolean watchesProgress(Flow flow) {
        return isWatched(flow.from()) || isWatched(flow.to());
    }

    /** Returns whether a condition waits for the bytes of a node whose streams could take large steps. */
    private boolean isWatched(NodeId node) {
        return condition(node).isPresent()
                && senders.values().stream().anyMatch(sender -> sender.involves(node) && sender.isLarge());
    }

    /** Returns whether a node receives a stream in which one window counts. Its other streams compete with that one. */
    private boolean hasShortStream(NodeId receiver) {
        return senders.size() <= SHORT_STREAMS_MAX
                && senders.values().stream()
                        .filter(sender -> sender.flow.to().equals(receiver))
                        .anyMatch(sender -> sender.rest.streamBytes() < WINDOWS_PER_STALL * windowBytes);
    }

    private Optional<Awaited> condition(NodeId node) {
        return Optional.ofNullable(awaited.get(node)).filter(last -> now() - last.checkedAt() <= CONDITION_NANOS);
    }

    private boolean isNearCondition(NodeId node) {
        return condition(node)
                .filter(next -> next.bytes() <= bytesBeforeCondition(node))
                .isPresent();
    }

    /** Returns so many bytes that half a window more or less in each stream of a node hardly counts. */
    private long bytesBeforeCondition(NodeId node) {
        long streams = senders.values().stream()
                .filter(sender -> sender.involves(node))
                .count();
        return Math.min(streams, SHORT_STREAMS_MAX) * WINDOWS_PER_STALL * windowBytes / 2;
    }

    @Override
    public void onFileQueued(Flow flow, StreamableFile file) {
        if (ring.settings().streaming().protocol() == StreamProtocol.V4_1) {
            permits.computeIfAbsent(flow.from(), this::newPermits)
                    .onQueued(flow, file.sstableCount(), file.bytes() * receiverNanosPerByte(flow, file));
        }
    }

    private FilePermits newPermits(NodeId sender) {
        return new FilePermits(
                ring.node(sender).settings().costs().cores(),
                this::canUseWholeThrottle,
                task -> ring.simulation().events().schedule(HANDSHAKE_NANOS, task));
    }

    private double receiverNanosPerByte(Flow flow, StreamableFile file) {
        double rewriteCost = ring.disks().shapeOf(file.table()).rewriteCost();
        return (double) ring.node(flow.to()).settings().costs().receiveNanos(MEBIBYTE, file.isEntire(), rewriteCost)
                / MEBIBYTE;
    }

    /** Returns the threads with which a node receives a session of a peer. Before Cassandra 4.0, there is one. */
    double receiverThreads(NodeId sender, NodeId receiver) {
        return permits.containsKey(sender) ? permits.get(sender).threadsOf(receiver) : 1;
    }

    /** Returns whether one thread of a flow is fast enough for the sender's throttle, in every table. */
    private boolean canUseWholeThrottle(Flow flow) {
        long throttle = ring.node(flow.from())
                .tuningAt(ring.now())
                .streaming()
                .throughput()
                .outbound();
        double rewriteCost = ring.design().tables().stream()
                .mapToDouble(table -> table.shape().rewriteCost())
                .max()
                .orElse(1);
        return throttle > 0
                && rewriteCost * ring.node(flow.to()).settings().costs().rewriteNanos(throttle) <= 1e9;
    }

    @Override
    public boolean maybeWaitForPermit(Flow flow, Runnable onPermit) {
        return permitsOf(flow)
                .map(flowPermits -> flowPermits.acquireOrEnqueue(flow, onPermit))
                .orElse(false);
    }

    @Override
    public boolean isWaiting(Flow flow) {
        return permitsOf(flow).map(flowPermits -> flowPermits.isWaiting(flow)).orElse(false);
    }

    @Override
    public void onFileSent(Flow flow, StreamableFile file) {
        permitsOf(flow).ifPresent(flowPermits -> flowPermits.onSent(flow, file.sstableCount()));
    }

    private Optional<FilePermits> permitsOf(Flow flow) {
        return Optional.ofNullable(permits.get(flow.from()));
    }

    void onProcessEnded(NodeId node) {
        permits.remove(node);
    }

    @Override
    public boolean isSizeOnly(TableId table) {
        return ring.disks().isSizeOnly(table);
    }

    @Override
    public void onReceiverStarted(Flow flow, LongConsumer onDemand) {
        receivers.put(flow, onDemand);
    }

    @Override
    public void onReceiverStopped(Flow flow) {
        receivers.remove(flow);
    }

    @Override
    public void onSenderStopped(Flow flow) {
        permitsOf(flow).ifPresent(flowPermits -> flowPermits.onStopped(flow));
        var stopped = senders.remove(flow);
        if (stopped != null) {
            stopped.stop();
        }
    }

    @Override
    public void onCreditWait(Flow flow, long nanos) {
        ring.onCreditWait(flow, Duration.ofNanos(nanos));
    }

    /**
     * Ends each running step at its current progress, and continues each stream with ordinary chunks. A fault that is
     * injected next therefore finds the step's bytes already in flight, like the last ordinary chunk. This method runs
     * the simulation without advancing its time.
     */
    void flush() {
        var running =
                senders.values().stream().filter(sender -> sender.step != null).toList();
        if (!running.isEmpty()) {
            for (var sender : running) {
                sender.stopPacing(requireNonNull(sender.step), sender.chunksAfterChange());
            }
            steps.update();
            ring.simulation().runFor(Duration.ZERO);
        }
    }

    /**
     * Registers a condition that waits for a node to stream some more bytes. The last of them pass as ordinary chunks, so
     * that the condition's step finds the same bytes in flight as without large steps.
     */
    void awaitBytes(NodeId node, double bytes) {
        awaited.merge(
                node,
                new Awaited(bytes, now()),
                (known, next) -> known.checkedAt() == now() && known.bytes() < bytes ? known : next);
        endStepsAfter(node, Math.max(0, bytes - bytesBeforeCondition(node)));
    }

    /** Ends the running steps from and to a node at the latest when they have the given length in total. */
    private void endStepsAfter(NodeId node, double bytes) {
        var flowSteps = new ArrayList<PacedSteps.Step>();
        long shortenableBytes = 0;
        double missingBytes = bytes;
        double rate = 0;
        for (var sender : senders.values()) {
            var step = sender.step;
            if (step != null && sender.involves(node)) {
                flowSteps.add(step);
                shortenableBytes += step.length() - sender.rest.chunkBytes();
                missingBytes -= step.passedBytes();
                rate += step.rate();
            }
        }
        // A call that cannot shorten any step must schedule nothing, or the trace would depend on the number of calls.
        if (shortenableBytes > bytes) {
            for (var step : flowSteps) {
                step.endAfter(missingBytes / rate);
            }
            steps.updateSoon();
        }
    }

    private long now() {
        return ring.simulation().clock().nanos();
    }
}

package io.ringsim.coordinator;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * The hinted handoff actor. Stores the writes that replicas missed because they were down or timed out, and delivers
 * these hints once the replica is up. The hints are on disk in a {@link HintLog}, which is read one segment at a time,
 * so the heap does not grow with the number of hints and delivery resumes after a restart.
 *
 * <p>This actor numbers and stores new hints. It delegates the other work: {@link HintDelivery} sends hints to their
 * replicas, {@link HintReviews} adapts the stored hints to changes of the schema and the topology, and {@link
 * HintTransfer} hands the hints to a peer when the node leaves the ring.
 */
final class Hints extends AbstractBehavior<Hints.Command> {

    interface Command extends DeadLetterSuppression {}

    /**
     * Stores a hint for a replica.
     *
     * @param version the {@linkplain RingSnapshot#version version} of the ring for whose replicas the write, or the
     *     transferred hint, was planned
     * @param acknowledgement responds to the leaving peer that has transferred the hint; empty for the node's own hints
     */
    record Store(NodeId replica, Mutation mutation, int version, Optional<Runnable> acknowledgement)
            implements Command {
        Store(NodeId replica, Mutation mutation, int version) {
            this(replica, mutation, version, Optional.empty());
        }

        /** Sends this command, and counts it as a hint in progress until the actor has handled it. */
        void sendTo(ActorRef<Command> hints, Coordinator.Setup setup) {
            setup.budgets().hints().add(bytes());
            hints.tell(this);
        }

        private long bytes() {
            return MemoryBudget.REQUEST_BYTES + WireSizes.of(mutation);
        }
    }

    /** Updates the hints actor's view of the ring. */
    record RingChanged(RingSnapshot ring) implements Command {}

    /** Updates the schema, which may have dropped or truncated tables that have hints. */
    record SchemaChanged(Schema schema) implements Command {}

    /**
     * Starts or continues the transfer of all hints to a peer, on behalf of a {@link io.ringsim.spi.Handoff}.
     *
     * @param ignoresNew whether to leave the hints that were stored since the handoff began out of the count
     * @param remaining receives the number of hints that are still on this node
     */
    record Transfer(boolean ignoresNew, IntConsumer remaining) implements Command {}

    /** A peer has stored a transferred hint. */
    record Transferred(PeerTable.Id hint) implements Command {}

    enum Timer implements Command {
        /** The periodic check for live replicas that have pending hints. */
        TICK,
        /** The throttle allows the next batch to be sent. */
        NEXT_BATCH,
        /** The peer has not acknowledged all transferred hints in time. */
        TRANSFER_TIMEOUT
    }

    /** The outcome of the delivery of one hint. */
    record Delivered(PeerTable.Id hint, Batch batch, WriteOutcome outcome) implements Command {}

    /** Hints of one segment that are sent together, like a page of Cassandra's {@code HintsDispatcher}. */
    static final class Batch {
        final long startNanos;
        long bytes;
        int inFlight;
        boolean hasRejection;
        boolean hasTimeout;

        Batch(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    private final TimerScheduler<Command> timers;
    private final Coordinator.Setup setup;
    private final Clock clock;
    private final DiscardLog discards;
    private final HintLog log;
    private final HintTargets targets;
    private final HintExpiry expiry;
    private final HintTransfer transfer;
    private final HintReviews reviews;
    private final HintDelivery delivery;

    /**
     * The number of the next hint. The upper 32 bits hold the time of storage in seconds since the epoch, from which
     * the age of the hint is computed. The node's generation is used instead if it is later than that time.
     */
    private long nextNumber;

    /** The last hint that its replica or a peer has acknowledged, or rejected as too old. Only an assertion uses it. */
    private Optional<PeerTable.Id> lastAcknowledged = Optional.empty();

    private Hints(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Coordinator.Setup setup,
            RingSnapshot restoredFor,
            RingSnapshot ring,
            Schema schema,
            DiscardLog discards,
            ActorRef<? super Coordinator.DeliverHint> coordinator) {
        super(context);
        context.setLoggerName(Hints.class);
        this.timers = timers;
        this.setup = setup;
        this.nextNumber = (long) setup.generation().getAsInt() << Integer.SIZE;
        this.log = new HintLog(context, setup, restoredFor, discards, this::mayDelete, nextNumber);
        this.clock = Clock.of(context.getSystem());
        this.discards = discards;
        this.targets = new HintTargets(setup.self(), clock, ring);
        this.expiry = new HintExpiry(log, clock, schema);
        this.transfer = new HintTransfer(setup, timers, log, expiry);
        this.reviews = new HintReviews(setup, log, targets, expiry, transfer, ring);
        this.delivery = new HintDelivery(setup, timers, clock, log, targets, expiry, reviews, coordinator);
    }

    /**
     * Creates the hints actor, which first lists the persisted hints.
     *
     * @param restoredFor the ring for whose replicas the persisted hints have copies
     * @param coordinator the actor that sends each hint to its replica
     */
    static Behavior<Command> create(
            Coordinator.Setup setup,
            RingSnapshot restoredFor,
            RingSnapshot ring,
            Schema schema,
            DiscardLog discards,
            ActorRef<? super Coordinator.DeliverHint> coordinator) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new Hints(context, timers, setup, restoredFor, ring, schema, discards, coordinator)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Store.class, this::onStore)
                .onMessage(HintLog.Reply.class, this::onReply)
                .onMessage(RingChanged.class, this::onRingChanged)
                .onMessage(SchemaChanged.class, this::onSchemaChanged)
                .onMessage(Delivered.class, this::onDelivered)
                .onMessageEquals(Timer.TICK, this::onTick)
                .onMessageEquals(Timer.NEXT_BATCH, this::onNextBatch)
                .onMessage(Transferred.class, this::onTransferred)
                .onMessageEquals(Timer.TRANSFER_TIMEOUT, this::onTransferTimeout)
                .onMessage(Transfer.class, this::onTransfer)
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    /**
     * Stores a hint and its copies for new replicas, unless the replica has been down for longer than the hint window.
     * The window does not apply while this node is cut off from the voters.
     */
    private Behavior<Command> onStore(Store store) {
        setup.budgets().hints().release(store.bytes());
        if (targets.isDownLongerThan(store.replica(), settings().window())) {
            discards.add(Discard.EXPIRED, 1, "a hint for " + store.replica());
            store.acknowledgement().ifPresent(Runnable::run);
            return this;
        }

        // Uses the previous second, because a restart within this second would number its hints from the current one.
        nextNumber = Math.max(nextNumber, (clock.instant().getEpochSecond() - 1) << Integer.SIZE);
        var latestRing = setup.ring().get();
        var replicas = new ArrayList<>(List.of(store.replica()));
        // While the write waited for its timeout, a new replica may have streamed the key from the replica that missed
        // the write. If the ring has changed since the write was planned, every replica therefore gets a copy.
        boolean isSameRing = store.version() == latestRing.version();
        var unchangedReplicas = isSameRing
                ? HintCopies.unchangedReplicas(store.replica(), store.mutation(), latestRing, latestRing)
                : List.<NodeId>of();
        replicas.addAll(HintCopies.newReplicas(store.replica(), store.mutation(), unchangedReplicas, latestRing));

        var hint = new PeerTable.Id(store.replica(), nextNumber);
        nextNumber++;
        var segment = log.append(hint.number(), store.mutation(), replicas, reviews.targetRing());
        store.acknowledgement().ifPresent(respond -> segment.maybeDeferAcknowledgement(hint, respond));

        var formerReplicas =
                isSameRing ? ExpectedReplicas.of(latestRing, store.mutation()).currentReplicas() : List.<NodeId>of();
        reviews.checkCopies(segment, hint, store.mutation(), formerReplicas, latestRing);
        Probe.HINT_CREATED.reach();
        if (transfer.isLeaving()) {
            log.markStale(segment::equals);
        }
        return makeProgress();
    }

    private Behavior<Command> onReply(HintLog.Reply reply) {
        log.onReply(reply);
        nextNumber = Math.max(nextNumber, log.restoredEnd());
        return makeProgress();
    }

    private Behavior<Command> onRingChanged(RingChanged change) {
        targets.onRingChanged(change.ring());
        transfer.onRingChanged();
        delivery.maybeUpdatePause(); // a change of the settings also sends this message
        return makeProgress();
    }

    private Behavior<Command> onSchemaChanged(SchemaChanged change) {
        expiry.onSchemaChanged(change.schema());
        return makeProgress();
    }

    private Behavior<Command> onTransfer(Transfer request) {
        transfer.onRequest(request, nextNumber);
        return makeProgress();
    }

    private Behavior<Command> onTransferred(Transferred transferred) {
        lastAcknowledged = Optional.of(transferred.hint());
        transfer.onAcknowledged(transferred.hint());
        return makeProgress();
    }

    private Behavior<Command> onTransferTimeout() {
        transfer.onTimeout();
        return makeProgress();
    }

    private Behavior<Command> onStop() {
        if (transfer.isLeaving()) {
            discards.add(Discard.UNDELIVERABLE, log.count(), "the hints that it had not transferred when it stopped");
        }
        return this;
    }

    /**
     * Runs the periodic work: retries failed disk operations, schedules reviews for the hints of replicas that have
     * left, and starts a round of deliveries to one live replica unless a round is already running.
     */
    private Behavior<Command> onTick() {
        log.onTick();
        reviews.onTick();
        delivery.onTick(nextNumber);
        return makeProgress();
    }

    private Behavior<Command> onNextBatch() {
        delivery.resume();
        return makeProgress();
    }

    private Behavior<Command> onDelivered(Delivered delivered) {
        if (delivered.outcome() instanceof WriteOutcome.Written
                || delivered.outcome().isTooOld()) {
            lastAcknowledged = Optional.of(delivered.hint());
        }
        delivery.onDelivered(delivered);
        if (delivered.batch().inFlight > 0) {
            return this;
        }
        delivery.onBatchEnded(delivered.batch());
        return makeProgress();
    }

    /**
     * Does all the work that is possible without waiting, and is called at the end of the message handlers. The order
     * matters: a topology change must mark the segments as stale before a hint is delivered, deliveries load their
     * segment ahead of background reviews, and segments are unloaded only after both have used them.
     */
    private Behavior<Command> makeProgress() {
        reviews.markStaleIfTopologyChanged();
        delivery.advance();
        reviews.reviewInBackground();
        log.unload(delivery.currentSegment());
        log.maybeReportPending();
        if (!log.isEmpty() && !timers.isTimerActive(Timer.TICK)) {
            timers.startSingleTimer(Timer.TICK, settings().period());
        }
        return this;
    }

    /**
     * Returns whether there is a valid reason to delete a hint. Only the assertion in {@link HintLog#remove} calls this
     * method, which deliberately repeats the rules of the code that it checks. An unreadable hint is discarded at once.
     */
    private boolean mayDelete(HintSegment segment, PeerTable.Id hint) {
        boolean hasFailedTooOften = segment.failedDeliveries(hint.peer()) >= HintLog.MAX_FAILURES;
        boolean isAcknowledged = lastAcknowledged.equals(Optional.of(hint));
        if (isAcknowledged || hasFailedTooOften || !targets.isKnown(hint.peer())) {
            return true;
        }
        var write = log.decodeOrDiscard(segment, hint);
        return write.isEmpty() || isUnneeded(hint, write.get());
    }

    private boolean isUnneeded(PeerTable.Id hint, Mutation write) {
        if (expiry.isObsoleteOrExpired(hint, write)) {
            return true;
        }
        var targetRing = reviews.targetRing();
        return targetRing.epoch() > 0
                && !ExpectedReplicas.of(targetRing, write).allReplicas().contains(hint.peer());
    }

    private HintSettings settings() {
        return setup.settings().hints();
    }
}

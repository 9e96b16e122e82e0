package io.ringsim.coordinator;

import static java.util.Objects.requireNonNull;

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
import io.ringsim.coordinator.Coordinator.RingSnapshot;
import io.ringsim.data.Mutation;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hinted handoff actor. Stores the writes that replicas missed because they were down or timed out, and delivers
 * the hints in batches, throttled by their size, once the replica is up. Hints are on disk in a {@link HintLog}, which is read one
 * segment at a time, so the heap does not grow with them and delivery resumes after a restart.
 *
 * <p>No hint blocks another. After a failed delivery, the replica's next hint follows, and the next round of
 * deliveries goes to another replica. Hints for tables that were dropped or truncated are discarded,
 * and so are hints older than {@code gc_grace_seconds}.
 *
 * <p>A new replica may stream a range from one that has not received its hints yet. If the topology comes from the
 * metadata log, each hint is therefore copied for the nodes that gain its key, and deleted for a node that loses it.
 *
 * <p>A leaving node transfers its hints to a peer, and keeps each one until the peer has stored it (Cassandra's
 * {@code HintsDispatchExecutor.TransferHintsTask}). After a timeout it tries the next peer.
 *
 * <p>An event that concerns stored hints marks their segments as stale. Stale segments are reviewed in the background, and
 * always before a delivery.
 *
 * <p>A batch doubles from one hint to 256 hints or 128 KiB while the replica keeps up. After a timeout the deliveries
 * pause for 10 s, and start again with one hint.
 */
final class Hints extends AbstractBehavior<Hints.Command> {
    /** The longest pause after a rejected hint, so that large undeliverable hints do not hold up the others. */
    private static final Duration MAX_PAUSE_AFTER_REJECTION = Duration.ofMillis(100);

    /** The limits of a batch. The first batch of a round has one hint, and each success doubles the number. */
    private static final int MAX_BATCH_HINTS = 256;

    private static final long MAX_BATCH_BYTES = 128 << 10;

    /** A batch takes at most this part of a second's throttle, so that a low throttle causes no bursts. */
    private static final int BATCHES_PER_SECOND = 10;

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
    record RingChanged(Coordinator.RingSnapshot ring) implements Command {}

    /** Updates the schema, which may have dropped or truncated tables that have hints. */
    record SchemaChanged(Schema schema) implements Command {}

    /** Transfers all hints to a peer, and reports how many remain, as for a {@link io.ringsim.spi.Handoff}. */
    record Transfer(boolean ignoresNew, IntConsumer remaining) implements Command {}

    /** A peer has stored a transferred hint. */
    record Transferred(PeerTable.Id hint) implements Command {}

    private enum Timer implements Command {
        /** The periodic check for live replicas that have pending hints. */
        TICK,
        /** The throttle allows the next batch to be sent. */
        NEXT_BATCH,
        /** The peer has not acknowledged all transferred hints in time. */
        TRANSFER_TIMEOUT
    }

    /** The outcome of the delivery of one hint. */
    private record Delivered(PeerTable.Id hint, Batch batch, WriteOutcome outcome) implements Command {}

    /**
     * A round of deliveries, which tries each of a replica's hints at most once.
     *
     * @param end the number at which the round stops
     * @param start the number at which it began. If that is not 0, the round then continues with the hints before it
     */
    private record Round(NodeId replica, long start, long end) {}

    /** Hints of one segment that are sent together, like a page of Cassandra's {@code HintsDispatcher}. */
    private static final class Batch {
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
    private final ActorRef<? super Coordinator.DeliverHint> coordinator;
    private final HintLog log;
    private final SortedMap<NodeId, Long> downSince = new TreeMap<>();

    /** The number at which the deliveries to each replica continue. */
    private final SortedMap<NodeId, Long> cursors = new TreeMap<>();

    private Coordinator.RingSnapshot ring;

    /** The ring whose new replicas have copies of all hints, except in stale segments. */
    private Coordinator.RingSnapshot copiedFor;

    private Schema schema;

    /** The number of the next hint. The upper half is the second before it is stored, or the generation if that is later. */
    private long next;

    private @Nullable Round round;

    /** The segment that the round has reached. */
    private @Nullable HintSegment current;

    /** Whether the round waits for a replica or for the throttle. */
    private boolean isWaiting;

    private int batchHints = 1;

    private boolean isLeaving;

    /** The number of the first hint that is new to the running handoff. */
    private long countedBelow;

    /** The number of transfers that have timed out, which selects the peer. */
    private int failedTransfers;

    /** The replicas that have hints, and had left the ring at the last tick. */
    private List<NodeId> departed = List.of();

    /** The replica of the most recent failed delivery. Rounds start with the replica after it. */
    private Optional<NodeId> lastFailed = Optional.empty();

    /** The last hint that its replica or a peer has acknowledged. Only an assertion uses it. */
    private Optional<PeerTable.Id> acknowledged = Optional.empty();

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
        this.timers = timers;
        this.setup = setup;
        this.next = (long) setup.generation().getAsInt() << Integer.SIZE;
        this.log = new HintLog(context, setup, restoredFor, discards, this::mayDelete, next);
        this.clock = Clock.of(context.getSystem());
        this.ring = ring;
        this.copiedFor = ring;
        this.schema = schema;
        this.discards = discards;
        this.coordinator = coordinator;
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
            Coordinator.RingSnapshot ring,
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
                .onMessageEquals(Timer.NEXT_BATCH, this::resumeRound)
                .onMessage(Transferred.class, this::onTransferred)
                .onMessageEquals(Timer.TRANSFER_TIMEOUT, this::onTransferTimeout)
                .onMessage(Transfer.class, this::onTransfer)
                .onSignal(PostStop.class, stop -> onStop())
                .build();
    }

    private Behavior<Command> onStore(Store store) {
        setup.budgets().hints().release(store.bytes());
        long down = elapsedNanos() - downSince.getOrDefault(store.replica(), elapsedNanos());
        if (down > settings().window().toNanos()) {
            discards.add(Discard.EXPIRED, 1, "a hint for " + store.replica());
            store.acknowledgement().ifPresent(Runnable::run);
            return this;
        }
        // Stays below the next generation, which may begin within this second.
        next = Math.max(next, (nowSeconds() - 1) << Integer.SIZE);
        var now = setup.ring().get();
        var replicas = new ArrayList<>(List.of(store.replica()));
        // While a write waits for its timeout, a new replica can stream the key from the one that missed it.
        boolean isSameRing = store.version() == now.version();
        var kept = isSameRing ? keptReplicas(store.replica(), store.mutation(), now, now) : List.<NodeId>of();
        replicas.addAll(newReplicas(store.replica(), store.mutation(), kept, now));
        var hint = new PeerTable.Id(store.replica(), next++);
        var segment = log.append(hint.number(), store.mutation(), replicas, copiedFor);
        if (segment.hints.containsKey(hint)) {
            store.acknowledgement().ifPresent(respond -> segment.acknowledgements.put(hint, respond));
        }
        var former = isSameRing ? ExpectedReplicas.of(now, store.mutation()).current() : List.<NodeId>of();
        checkCopies(segment, hint, store.mutation(), former, now);
        Probe.HINT_CREATED.reach();
        if (isLeaving) {
            log.markStale(segment::equals);
        }
        return work();
    }

    private Behavior<Command> onReply(HintLog.Reply reply) {
        log.onReply(reply);
        next = Math.max(next, log.restoredEnd());
        return work();
    }

    private Behavior<Command> onRingChanged(RingChanged change) {
        ring = change.ring();
        isLeaving &= setup.ring().get().isDeparting(setup.self()); // A decommission can be aborted.

        var members = ring.view().ring();
        downSince.keySet().removeIf(node -> members.isMember(node) && isUp(node));
        NodeSet.of(ring.up())
                .absentMembers(members)
                .filter(member -> !isUp(member))
                .forEach(member -> downSince.putIfAbsent(member, elapsedNanos()));
        return work();
    }

    private Behavior<Command> onSchemaChanged(SchemaChanged change) {
        var before = schema;
        schema = change.schema();
        if (!log.isEmpty() && !before.droppedIn(schema).isEmpty()) {
            log.markStale(any -> true);
        }
        return work();
    }

    private Behavior<Command> onTransfer(Transfer transfer) {
        if (!isLeaving) {
            isLeaving = true;
            log.markStale(any -> true);
        }
        countedBelow = transfer.ignoresNew() ? countedBelow : next;
        transfer.remaining().accept(log.countBelow(countedBelow));
        return work();
    }

    private Behavior<Command> onTransferred(Transferred transferred) {
        acknowledged = Optional.of(transferred.hint());
        for (var segment : log.inTransfer()) {
            if (segment.inTransfer.contains(transferred.hint())) {
                log.remove(segment, transferred.hint());
            }
        }
        if (log.inTransfer().isEmpty()) {
            timers.cancel(Timer.TRANSFER_TIMEOUT);
        }
        return work();
    }

    private Behavior<Command> onTransferTimeout() {
        var unacknowledged = log.inTransfer();
        Probe.HINT_TRANSFER_REPEATED.reachIf(!unacknowledged.isEmpty());
        unacknowledged.forEach(segment -> segment.inTransfer.clear());
        log.markStale(unacknowledged::contains);
        failedTransfers++;
        return work();
    }

    private Behavior<Command> onStop() {
        if (isLeaving) {
            discards.add(Discard.UNDELIVERABLE, log.count(), "the hints that it had not transferred when it stopped");
        }
        return this;
    }

    /** Starts a round of deliveries to one live replica, unless a round is already running. */
    private Behavior<Command> onTick() {
        log.onTick();
        departed = log.replicas().stream().filter(this::hasLeft).toList();
        log.markStale(segment -> isLeaving || departed.stream().anyMatch(segment::hasHintsFor));
        cursors.keySet().retainAll(log.replicas());
        var live = log.replicas().stream().filter(this::isUp).toList();
        if (round == null && !live.isEmpty()) {
            var replica = live.stream()
                    .filter(node -> lastFailed.isEmpty() || node.compareTo(lastFailed.get()) > 0)
                    .findFirst()
                    .orElse(live.get(0));
            round = new Round(replica, cursors.getOrDefault(replica, 0L), next);
            batchHints = 1;
        }
        return work();
    }

    private Behavior<Command> resumeRound() {
        isWaiting = false;
        return work();
    }

    /** Continues the round and the reviews until they have to wait, and frees the segments that they no longer need. */
    private Behavior<Command> work() {
        followTopology();
        boolean canContinue = true;
        while (round != null && !isWaiting && !log.isBusy() && canContinue) {
            canContinue = advance(round);
        }
        var stale = log.nextStale();
        while (stale.filter(log::isLoaded).isPresent()) {
            reviewIfStale(stale.get());
            stale = log.nextStale();
        }
        if (!log.isBusy() && !timers.isTimerActive(Timer.TRANSFER_TIMEOUT)) {
            stale.ifPresent(log::load);
        }
        log.unload(current);
        log.reportPending();
        if (!log.isEmpty() && !timers.isTimerActive(Timer.TICK)) {
            timers.startSingleTimer(Timer.TICK, settings().period());
        }
        return this;
    }

    private void followTopology() {
        var now = setup.ring().get();
        if (now.epoch() != copiedFor.epoch()) {
            copiedFor = now;
            log.markStale(any -> true);
        }
    }

    /**
     * Applies the current schema and ring to a loaded segment. A copy has the number of its original, and so its age and
     * its segment. No replica has two hints with the same number.
     */
    private void reviewIfStale(HintSegment segment) {
        if (!log.takeIfStale(segment)) {
            return;
        }
        new TreeMap<>(segment.hints)
                .forEach((hint, value) -> log.mutation(segment, hint).ifPresent(mutation -> {
                    if (Incarnations.withoutObsolete(mutation, schema).isEmpty()) {
                        log.discard(segment, hint, Discard.OBSOLETE, "");
                        return;
                    }
                    var kept = keptReplicas(hint.peer(), mutation, segment.copiedFor, copiedFor);
                    newReplicas(hint.peer(), mutation, kept, copiedFor)
                            .forEach(node -> log.add(segment, new PeerTable.Id(node, hint.number()), value));
                    var former =
                            ExpectedReplicas.of(segment.copiedFor, mutation).current();
                    checkCopies(segment, hint, mutation, former, copiedFor);
                    if (departed.contains(hint.peer()) && hasLeft(hint.peer())) {
                        Probe.HINTS_ORPHANED.reach();
                        log.discard(segment, hint, Discard.REPLICA_LEFT, "");
                    }
                }));
        segment.copiedFor = copiedFor;
        if (isLeaving) {
            transfer(segment);
        }
    }

    /** Asserts that a hint has a copy for each current or future replica of its key, except the former ones. */
    private void checkCopies(
            HintSegment segment, PeerTable.Id hint, Mutation write, Collection<NodeId> former, RingSnapshot now) {
        var lacking = ExpectedReplicas.of(now, write).all();
        lacking.removeAll(former);
        lacking.removeIf(node -> segment.hints.containsKey(new PeerTable.Id(node, hint.number())) || log.isFull(node));
        Assertion.HINTS_FOLLOW_THEIR_RANGE.check(
                now.epoch() == 0 || lacking.isEmpty(),
                "%s lack the hint of %s for %s",
                lacking,
                write.key(),
                hint.peer());
    }

    /** Restates all reasons to delete a hint, for the assertion of {@link HintLog#remove}. */
    private boolean mayDelete(HintSegment segment, PeerTable.Id hint) {
        boolean isGivenUp = segment.failures.getOrDefault(hint.peer(), 0) >= HintLog.MAX_FAILURES;
        if (acknowledged.equals(Optional.of(hint)) || isGivenUp || !ring.view().knows(hint.peer())) {
            return true;
        }
        var write = log.mutation(segment, hint);
        return write.isEmpty()
                || Incarnations.tablesOf(write.get()).stream().allMatch(schema::isObsolete)
                || nowSeconds() > lastSecond(hint, write.get())
                || (copiedFor.epoch() > 0
                        && !ExpectedReplicas.of(copiedFor, write.get()).all().contains(hint.peer()));
    }

    /** Returns the last second in which a hint may be delivered, for assertions. */
    private long lastSecond(PeerTable.Id hint, Mutation write) {
        return Incarnations.tablesOf(write).stream()
                .flatMap(table -> schema.table(table).stream())
                .mapToLong(table -> (hint.number() >>> Integer.SIZE)
                        + table.metadata().gcGrace().toSeconds())
                .reduce(Long.MAX_VALUE, Math::min);
    }

    private void transfer(HintSegment segment) {
        var now = setup.ring().get();
        var peers = now.view().ring().nodes().stream()
                .filter(node -> now.up().contains(node) && !now.isDeparting(node))
                .toList();
        if (peers.isEmpty()) {
            return;
        }
        var peer = peers.get(failedTransfers % peers.size());
        for (var hint : List.copyOf(segment.hints.keySet())) {
            var mutation = deliverable(segment, hint);
            if (mutation.isPresent() && segment.inTransfer.add(hint)) {
                Probe.HINTS_TRANSFERRED.reach();
                var message = new StorageMessage.Hint(
                        hint.number(), hint.peer(), mutation.get(), segment.copiedFor.version());
                setup.network().send(setup.self(), peer, StorageMessage.CHANNEL, message);
                timers.startSingleTimer(Timer.TRANSFER_TIMEOUT, setup.settings().writeRequestTimeout());
            }
        }
    }

    /** Returns the updates of a hint that may still be applied. If there are none, discards the hint. */
    private Optional<Mutation> deliverable(HintSegment segment, PeerTable.Id hint) {
        return log.mutation(segment, hint).flatMap(mutation -> {
            var live = Incarnations.withoutObsolete(mutation, schema);
            if (live.isPresent() && !isExpired(hint, mutation)) {
                return live;
            }
            log.discard(segment, hint, live.isPresent() ? Discard.EXPIRED : Discard.OBSOLETE, "");
            return Optional.empty();
        });
    }

    /** Returns the other current and pending replicas of a hint's key, except those that have kept it. */
    private static List<NodeId> newReplicas(NodeId replica, Mutation mutation, List<NodeId> kept, RingSnapshot now) {
        if (now.epoch() == 0) {
            return List.of();
        }
        return targets(now, mutation)
                .filter(node -> !node.equals(replica) && !kept.contains(node))
                .distinct()
                .toList();
    }

    /**
     * Returns the nodes that have certainly replicated a hint's key from one ring to another, and so need no copy. Within
     * two changes, any node can have lost the key and streamed it back. If the hint's node was no replica in the first
     * ring, the hint is older than that ring.
     */
    private static List<NodeId> keptReplicas(NodeId replica, Mutation mutation, RingSnapshot before, RingSnapshot now) {
        if (now.epoch() == 0
                || now.version() - before.version() > 1
                || targets(before, mutation).noneMatch(replica::equals)) {
            return List.of();
        }
        var current = replicasIn(now.view().ring(), now, mutation).toList();
        return replicasIn(before.view().ring(), before, mutation)
                .filter(current::contains)
                .toList();
    }

    private static Stream<NodeId> targets(Coordinator.RingSnapshot ring, Mutation mutation) {
        return Stream.concat(Stream.of(ring.view().ring()), ring.view().futureRings().values().stream())
                .flatMap(members -> replicasIn(members, ring, mutation));
    }

    private static Stream<NodeId> replicasIn(TokenRing members, Coordinator.RingSnapshot ring, Mutation mutation) {
        return ring.keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals(mutation.keyspace()) && members.size() > 0)
                .flatMap(keyspace ->
                        keyspace.replication().replicas(members, mutation.key().token()).stream());
    }

    /** Takes one step of a round. Returns false if the round must wait for a segment. */
    private boolean advance(Round running) {
        var replica = running.replica();
        long from = cursors.getOrDefault(replica, 0L);
        current = from < running.end() ? log.find(replica, from).orElse(null) : null;
        if (!isUp(replica)) {
            endRound();
        } else if (current == null) {
            cursors.remove(replica);
            round = running.start() == 0 ? null : new Round(replica, 0, running.start());
        } else if (log.isLoaded(current)) {
            reviewIfStale(current);
            sendBatch(current, running, from);
        } else {
            log.load(current);
            return false;
        }
        return true;
    }

    private void endRound() {
        round = null;
        current = null;
    }

    private void sendBatch(HintSegment segment, Round running, long from) {
        var batch = new Batch(clock.nanos());
        double rate = bytesPerSecond();
        double maxBytes = rate == 0 ? MAX_BATCH_BYTES : Math.min(MAX_BATCH_BYTES, rate / BATCHES_PER_SECOND);
        long end = Math.min(running.end(), log.endOf(segment));
        long cursor = from;
        do {
            var hint = segment.first(running.replica(), cursor);
            cursor = hint.isPresent() ? hint.get().number() + 1 : log.endOf(segment);
            hint.ifPresent(storedHint -> deliver(segment, storedHint, batch));
        } while (cursor < end && batch.inFlight < batchHints && batch.bytes < maxBytes);
        cursors.put(running.replica(), cursor);
        isWaiting = batch.inFlight > 0;
        Probe.HINT_BATCH_SENT.reachIf(batch.inFlight > 1);
    }

    private void deliver(HintSegment segment, PeerTable.Id hint, Batch batch) {
        long now = nowSeconds();
        deliverable(segment, hint).ifPresent(mutation -> {
            boolean isInTime = now <= lastSecond(hint, mutation);
            if (!Assertion.OLD_HINT_IS_NOT_DELIVERED.check(isInTime, "the hint of %s has expired", mutation.key())) {
                return;
            }
            if (hasLostKey(hint.peer(), mutation)) {
                log.remove(segment, hint);
                return;
            }
            batch.inFlight++;
            batch.bytes += WireSizes.of(mutation);
            ActorRef<WriteOutcome> replyTo = log.replyTo(outcome -> new Delivered(hint, batch, outcome));
            coordinator.tell(new Coordinator.DeliverHint(hint.peer(), mutation, replyTo));
        });
    }

    /** Returns whether the key has passed to other nodes, so that the hint would undo a cleanup of its node. */
    private boolean hasLostKey(NodeId replica, Mutation mutation) {
        var targets = targets(copiedFor, mutation).toList();
        return copiedFor.epoch() > 0 && !targets.isEmpty() && !targets.contains(replica);
    }

    private Behavior<Command> onDelivered(Delivered delivered) {
        var segment = requireNonNull(current);
        long knownEpoch = setup.ring().get().epoch();
        acknowledged =
                delivered.outcome() instanceof WriteOutcome.Written ? Optional.of(delivered.hint()) : acknowledged;
        followTopology(); // the replica may have streamed its range before it applied the hint
        reviewIfStale(segment);
        boolean isCopied = Assertion.HINTS_FOLLOW_THEIR_RANGE.check(
                segment.copiedFor.epoch() >= knownEpoch, "a delivered hint has no copies for epoch %s", knownEpoch);
        var batch = delivered.batch();
        // The hint may have been discarded or transferred while it was in flight.
        if (isCopied && segment.hints.containsKey(delivered.hint())) {
            if (delivered.outcome() instanceof WriteOutcome.Written) {
                log.remove(segment, delivered.hint());
            } else {
                onFailed(segment, delivered.hint(), delivered.outcome());
                boolean isRejected = delivered.outcome() instanceof WriteOutcome.WriteFailed;
                batch.hasRejection |= isRejected;
                batch.hasTimeout |= !isRejected;
            }
        }
        batch.inFlight--;
        return batch.inFlight > 0 ? this : onBatchEnded(batch);
    }

    /** Waits for the rest of the time that the throttle gives the batch's bytes. */
    private Behavior<Command> onBatchEnded(Batch batch) {
        if (batch.hasTimeout) {
            endRound();
            return resumeRound();
        }
        batchHints = batch.hasRejection ? 1 : Math.min(2 * batchHints, MAX_BATCH_HINTS);
        var pause = timeFor(batch.bytes, bytesPerSecond()).minusNanos(clock.nanos() - batch.startNanos);
        if (batch.hasRejection) {
            pause = Collections.min(List.of(pause, MAX_PAUSE_AFTER_REJECTION));
        }
        if (pause.isZero() || pause.isNegative()) {
            return resumeRound();
        }
        timers.startSingleTimer(Timer.NEXT_BATCH, pause);
        return work();
    }

    /** Returns this node's part of the throttle, or 0 for no limit. All other nodes may deliver to the same replica. */
    private double bytesPerSecond() {
        return (double) settings().bytesPerSecond()
                / Math.max(1, ring.view().ring().nodes().size() - 1);
    }

    /** Leaves a hint for a later round, or discards it if it has failed too often. */
    private void onFailed(HintSegment segment, PeerTable.Id hint, WriteOutcome outcome) {
        Probe.HINT_FAILED.reach();
        lastFailed = Optional.of(hint.peer());
        int increment = segment.first(hint.peer(), 0).equals(Optional.of(hint)) ? 1 : 0;
        if (segment.failures.merge(hint.peer(), increment, Integer::sum) >= HintLog.MAX_FAILURES) {
            log.discard(segment, hint, Discard.UNDELIVERABLE, " after " + outcome);
        }
    }

    /** Returns the time that some bytes take at a rate. A rate of 0 means no limit. */
    private static Duration timeFor(long bytes, double bytesPerSecond) {
        return Duration.ofNanos(bytesPerSecond == 0 ? 0 : (long) (bytes / bytesPerSecond * 1e9));
    }

    /** An older hint could bring back data whose tombstone has been purged (Cassandra's {@code Hint#isLive}). */
    private boolean isExpired(PeerTable.Id hint, Mutation mutation) {
        long age = nowSeconds() - (hint.number() >>> Integer.SIZE);
        return mutation.updates().stream()
                .flatMap(update -> schema.table(update.table()).stream())
                .anyMatch(table -> age > table.metadata().gcGrace().toSeconds());
    }

    /** A node has hints for itself if its own store timed out, or if a leaving peer transferred them. */
    private boolean isUp(NodeId replica) {
        return replica.equals(setup.self()) || ring.up().contains(replica);
    }

    private boolean hasLeft(NodeId replica) {
        return !ring.view().knows(replica) && !isUp(replica);
    }

    /** Returns the monotonic time, including the time that a test has skipped. */
    private long elapsedNanos() {
        return clock.nanos() + clock.offset().toNanos();
    }

    private long nowSeconds() {
        return clock.instant().getEpochSecond();
    }

    private HintSettings settings() {
        return setup.settings().hints();
    }
}

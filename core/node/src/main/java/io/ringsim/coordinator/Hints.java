package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.Schema;
import io.ringsim.spi.LocalStore;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The hinted handoff actor. Stores the writes that replicas missed because they were down or timed out, and delivers
 * the hints one at a time and throttled, once the replica is up. On nodes that store rows, hints are also persisted, so
 * delivery resumes after a restart.
 *
 * <p>No hint blocks another. A hint whose delivery fails moves to the end of its replica's queue, and the next round of
 * deliveries goes to another replica. Hints for tables that were dropped or truncated are discarded,
 * and so are hints older than {@code gc_grace_seconds}.
 *
 * <p>A new replica may stream a range from one that has not received its hints yet. If the topology comes from the
 * metadata log, each hint is therefore copied for the nodes that gain its key, and deleted for a node that loses it.
 */
final class Hints extends AbstractBehavior<Hints.Command> {
    /** The number of failed deliveries after which a hint is discarded: at least three hours with default settings. */
    private static final int MAX_FAILURES = 1_080;

    /** The longest pause after a rejected hint, so that large undeliverable hints do not hold up the others. */
    private static final Duration MAX_PAUSE_AFTER_REJECTION = Duration.ofMillis(100);

    sealed interface Command {}

    /** Stores a hint for a replica. */
    record Store(NodeId replica, Mutation mutation) implements Command {}

    /** Updates the hints actor's view of the ring. */
    record RingChanged(Coordinator.RingSnapshot ring) implements Command {}

    /** Updates the schema, which may have dropped or truncated tables that have hints. */
    record SchemaChanged(Schema schema) implements Command {}

    /** Transfers all hints to a peer, because this node is leaving the ring. */
    enum Transfer implements Command {
        INSTANCE
    }

    /** The periodic check for live replicas that have pending hints. */
    private enum DeliveryTick implements Command {
        INSTANCE
    }

    /** Signals that the throttle allows the next hint to be sent to the replica. */
    private record Next(NodeId replica) implements Command {}

    private record Delivered(NodeId replica, long number, WriteOutcome outcome) implements Command {}

    /** The hints that were read from disk at startup. */
    private record Loaded(LocalStore.ReadOutcome outcome) implements Command {}

    /** The outcome of creating the hints table. A store that holds no rows rejects the request. */
    private record TableCreated(LocalStore.ApplyOutcome outcome) implements Command {}

    /**
     * A stored hint.
     *
     * @param number unique on this node; the upper half is the second before the hint was stored, or the generation if that is later
     * @param failedInRound the last round in which its delivery failed; 0 if none has failed
     */
    private record Hint(long number, Mutation mutation, int failures, long failedInRound) {}

    private final TimerScheduler<Command> timers;
    private final Coordinator.Setup setup;
    private final Clock clock;
    private final DiscardLog discards;
    private final ActorRef<? super Coordinator.DeliverHint> coordinator;
    private final PeerTable<Mutation> table;
    private final Coordinator.RingSnapshot firstRing;
    private final SortedMap<NodeId, Deque<Hint>> hintsByReplica = new TreeMap<>();
    private final SortedMap<NodeId, Long> downSince = new TreeMap<>();
    private Coordinator.RingSnapshot ring;
    /** The ring whose new replicas have copies of all hints. */
    private Coordinator.RingSnapshot copiedFor;

    private Schema schema;
    private long next;

    /** The timestamp of the last write to the table. A copy can return to a replica whose earlier copy was deleted. */
    private long timestamp;

    private int count;
    private long round;
    private boolean delivering;
    private boolean isLeaving;

    /** The replica of the most recent failed delivery. Rounds start with the replica after it. */
    private Optional<NodeId> lastFailed = Optional.empty();

    /** Whether the hints table exists. The table is created when the first hint is stored. */
    private boolean isOnDisk;

    private Hints(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            Coordinator.Setup setup,
            Coordinator.RingSnapshot ring,
            Schema schema,
            DiscardLog discards,
            ActorRef<? super Coordinator.DeliverHint> coordinator) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.table = new PeerTable<>(
                LocalStore.HINTS,
                Mutation.class,
                setup.store(),
                ring.view().ring().partitioner());
        this.next = (long) setup.generation().getAsInt() << Integer.SIZE;
        this.timestamp = next;
        this.clock = Clock.of(context.getSystem());
        this.ring = ring;
        this.copiedFor = ring;
        this.firstRing = ring;
        this.schema = schema;
        this.discards = discards;
        this.coordinator = coordinator;
        setup.requests().onPendingHints(setup.self(), 0);
        table.load(settings().maxHints(), context.messageAdapter(LocalStore.ReadOutcome.class, Loaded::new));
    }

    /**
     * Creates the hints actor, which first loads the persisted hints.
     *
     * @param coordinator the actor that sends each hint to its replica
     */
    static Behavior<Command> create(
            Coordinator.Setup setup,
            Coordinator.RingSnapshot ring,
            Schema schema,
            DiscardLog discards,
            ActorRef<? super Coordinator.DeliverHint> coordinator) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new Hints(context, timers, setup, ring, schema, discards, coordinator)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Store.class, this::onStore)
                .onMessage(RingChanged.class, this::onRingChanged)
                .onMessage(SchemaChanged.class, this::onSchemaChanged)
                .onMessageEquals(DeliveryTick.INSTANCE, this::onDeliveryTick)
                .onMessage(Next.class, next -> deliver(next.replica()))
                .onMessage(Delivered.class, this::onDelivered)
                .onMessage(Loaded.class, this::onLoaded)
                .onMessageEquals(Transfer.INSTANCE, this::onTransfer)
                .onMessage(TableCreated.class, this::onTableCreated)
                .build();
    }

    private Behavior<Command> onLoaded(Loaded loaded) {
        if (loaded.outcome() instanceof LocalStore.Page page) {
            isOnDisk = true;
            table.read(
                            page.page(),
                            nowSeconds(),
                            discards,
                            getContext().getSystem().ignoreRef())
                    .forEach((replica, hints) -> hints.forEach((number, mutation) -> add(replica, number, mutation)));
            Probe.HINTS_RESTORED.reachIf(count > 0);
            discardObsolete();
            copyForNewReplicas(firstRing);
            scheduleDelivery();
        }
        return this;
    }

    private Behavior<Command> onSchemaChanged(SchemaChanged change) {
        var before = schema;
        schema = change.schema();
        if (count > 0 && !before.droppedIn(schema).isEmpty()) {
            discardObsolete();
        }
        return this;
    }

    private void discardObsolete() {
        hintsByReplica
                .keySet()
                .forEach(replica -> discard(
                        replica,
                        Discard.OBSOLETE,
                        hint -> Incarnations.withoutObsolete(hint.mutation(), schema)
                                .isEmpty()));
    }

    private void discard(NodeId replica, Discard reason, Predicate<Hint> isDiscarded) {
        var discarded = hintsFor(replica).stream().filter(isDiscarded).toList();
        hintsFor(replica).removeIf(isDiscarded);
        discarded.forEach(hint -> remove(replica, hint));
        Probe.HINTS_ORPHANED.reachIf(reason == Discard.REPLICA_LEFT && !discarded.isEmpty());
        discards.add(reason, discarded.size(), "hints for " + replica);
    }

    /** Discards the hint at the head of a replica's queue. */
    private void discardFirst(NodeId replica, Discard reason, String detail) {
        remove(replica, hintsFor(replica).removeFirst());
        discards.add(reason, 1, "a hint for " + replica + detail);
    }

    /** Sends all hints, including those stored later, to the first live peer that is not leaving. */
    private Behavior<Command> onTransfer() {
        isLeaving = true;
        hintsByReplica.keySet().forEach(replica -> discard(replica, Discard.EXPIRED, this::isExpired));
        var recipient = ring.view().ring().nodes().stream()
                .filter(node ->
                        ring.up().contains(node) && !ring.view().leaving().contains(node))
                .findFirst();
        recipient.ifPresent(peer -> {
            hintsByReplica.forEach((replica, hints) -> hints.forEach(hint -> {
                Probe.HINTS_TRANSFERRED.reach();
                var message = new StorageMessage.Hint(hint.number(), replica, hint.mutation());
                setup.network().send(setup.self(), peer, StorageMessage.CHANNEL, message);
                remove(replica, hint);
            }));
            hintsByReplica.clear();
        });
        return this;
    }

    /** Persists the hints that were stored before the hints table existed. */
    private Behavior<Command> onTableCreated(TableCreated created) {
        if (created.outcome() instanceof LocalStore.Applied && !isOnDisk) {
            isOnDisk = true;
            hintsByReplica.forEach(
                    (replica, hints) -> hints.forEach(hint -> write(replica, hint.number(), hint.mutation())));
        }
        return this;
    }

    private void add(NodeId replica, long number, Mutation mutation) {
        hintsFor(replica).add(new Hint(number, mutation, 0, 0));
        setup.requests().onPendingHints(setup.self(), ++count);
    }

    private void write(NodeId replica, long number, Mutation mutation) {
        table.put(
                replica, number, ++timestamp, mutation, getContext().getSystem().ignoreRef());
    }

    /** Deletes a hint that the caller takes out of its queue. */
    private void remove(NodeId replica, Hint hint) {
        setup.requests().onPendingHints(setup.self(), --count);
        if (isOnDisk) {
            table.delete(
                    replica,
                    hint.number(),
                    ++timestamp,
                    nowSeconds(),
                    getContext().getSystem().ignoreRef());
        }
    }

    /** Returns the monotonic time, including the time that a test has skipped. */
    private long elapsedNanos() {
        return clock.nanos() + clock.offset().toNanos();
    }

    /** An older hint could bring back data whose tombstone has been purged (Cassandra's {@code Hint#isLive}). */
    private boolean isExpired(Hint hint) {
        long age = nowSeconds() - (hint.number() >>> Integer.SIZE);
        return hint.mutation().updates().stream()
                .flatMap(update -> schema.table(update.table()).stream())
                .anyMatch(table -> age > table.metadata().gcGrace().toSeconds());
    }

    private long nowSeconds() {
        return clock.instant().getEpochSecond();
    }

    private HintSettings settings() {
        return setup.settings().hints();
    }

    private Deque<Hint> hintsFor(NodeId replica) {
        return hintsByReplica.computeIfAbsent(replica, any -> new ArrayDeque<>());
    }

    /** A node has hints for itself if its own store timed out, or if a leaving peer transferred them. */
    private boolean isUp(NodeId replica) {
        return replica.equals(setup.self()) || ring.up().contains(replica);
    }

    private Behavior<Command> onStore(Store store) {
        long down = elapsedNanos() - downSince.getOrDefault(store.replica(), elapsedNanos());
        if (down > settings().window().toNanos()) {
            discards.add(Discard.EXPIRED, 1, "a hint for " + store.replica());
            return this;
        }
        // Stays below the next generation, which may begin within this second.
        next = Math.max(next, (nowSeconds() - 1) << Integer.SIZE);
        long number = next++;
        store(store.replica(), number, store.mutation());
        var now = setup.ring().get();
        newReplicas(store.replica(), store.mutation(), now, now).forEach(node -> store(node, number, store.mutation()));
        Probe.HINT_CREATED.reach();
        if (isLeaving) {
            return onTransfer();
        }
        scheduleDelivery();
        return this;
    }

    private void store(NodeId replica, long number, Mutation mutation) {
        if (count >= settings().maxHints()) {
            hintsByReplica.entrySet().stream()
                    .filter(hints -> !hints.getValue().isEmpty())
                    .max(Comparator.comparingInt(hints -> hints.getValue().size()))
                    .ifPresent(longest -> discardFirst(longest.getKey(), Discard.OVERFLOW, ""));
        }
        add(replica, number, mutation);
        if (isOnDisk) {
            write(replica, number, mutation);
        } else if (count == 1) {
            table.create(getContext().messageAdapter(LocalStore.ApplyOutcome.class, TableCreated::new));
        }
    }

    /** Copies the hints if the topology has changed since the last call. */
    private void followTopology() {
        if (setup.ring().get().epoch() != copiedFor.epoch()) {
            copyForNewReplicas(copiedFor);
        }
    }

    /** A copy has the number of its original, and so its age. No replica has two hints with the same number. */
    private void copyForNewReplicas(Coordinator.RingSnapshot before) {
        copiedFor = setup.ring().get();
        var copies = new TreeMap<NodeId, SortedMap<Long, Mutation>>();
        hintsByReplica.forEach((replica, hints) ->
                hints.forEach(hint -> newReplicas(replica, hint.mutation(), before, copiedFor)
                        .forEach(node -> copies.computeIfAbsent(node, any -> new TreeMap<>())
                                .put(hint.number(), hint.mutation()))));
        copies.forEach((node, hints) -> {
            hintsFor(node).forEach(known -> hints.remove(known.number()));
            hints.forEach((number, mutation) -> store(node, number, mutation));
            scheduleDelivery();
        });
    }

    /**
     * Returns the other nodes that have gained a hint's key between two rings, or are gaining it. Returns all replicas if
     * the hint is so old that its node was no replica in the first ring.
     */
    private static List<NodeId> newReplicas(
            NodeId replica, Mutation mutation, Coordinator.RingSnapshot before, Coordinator.RingSnapshot now) {
        if (now.epoch() == 0) {
            return List.of();
        }
        var old = replicasIn(before.view().ring(), before, mutation).toList();
        boolean wasTarget = targets(before, mutation).anyMatch(replica::equals);
        return targets(now, mutation)
                .filter(node -> !node.equals(replica) && !(wasTarget && old.contains(node)))
                .distinct()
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

    private void scheduleDelivery() {
        if (!timers.isTimerActive(DeliveryTick.INSTANCE)) {
            timers.startSingleTimer(DeliveryTick.INSTANCE, settings().period());
        }
    }

    private Behavior<Command> onRingChanged(RingChanged change) {
        ring = change.ring();
        followTopology();
        var members = ring.view().ring();
        downSince.keySet().removeIf(node -> members.isMember(node) && isUp(node));
        NodeSet.of(ring.up())
                .absentMembers(members)
                .filter(member -> !isUp(member))
                .forEach(member -> downSince.putIfAbsent(member, elapsedNanos()));
        return this;
    }

    /** Starts a round of deliveries to one live replica, unless a round is already running. */
    private Behavior<Command> onDeliveryTick() {
        hintsByReplica.keySet().stream()
                .filter(replica -> !ring.view().knows(replica) && !isUp(replica))
                .forEach(replica -> discard(replica, Discard.REPLICA_LEFT, hint -> true));
        scheduleIfPending();
        var live = hintsByReplica.keySet().stream().filter(this::isUp).toList();
        if (delivering || live.isEmpty()) {
            return this;
        }
        round++;
        return deliver(live.stream()
                .filter(replica -> lastFailed.isEmpty() || replica.compareTo(lastFailed.get()) > 0)
                .findFirst()
                .orElse(live.get(0)));
    }

    private void scheduleIfPending() {
        hintsByReplica.values().removeIf(Deque::isEmpty);
        if (!hintsByReplica.isEmpty()) {
            scheduleDelivery();
        }
    }

    /** Sends the next hint, or ends the round if every remaining hint has already failed in this round. */
    private Behavior<Command> deliver(NodeId replica) {
        followTopology();
        var hints = hintsFor(replica);
        while (isUp(replica) && !hints.isEmpty() && hints.getFirst().failedInRound() != round) {
            var hint = hints.getFirst();
            if (hasLostKey(replica, hint.mutation())) {
                remove(replica, hints.removeFirst());
                continue;
            }
            var live = Incarnations.withoutObsolete(hint.mutation(), schema);
            if (live.isPresent() && !isExpired(hint)) {
                send(replica, hint.number(), live.get());
                return this;
            }
            discardFirst(replica, live.isPresent() ? Discard.EXPIRED : Discard.OBSOLETE, "");
        }
        return endRound();
    }

    /** Returns whether the key has passed to other nodes, so that the hint would undo a cleanup of its node. */
    private boolean hasLostKey(NodeId replica, Mutation mutation) {
        var targets = targets(copiedFor, mutation).toList();
        return copiedFor.epoch() > 0 && !targets.isEmpty() && !targets.contains(replica);
    }

    private void send(NodeId replica, long number, Mutation mutation) {
        delivering = true;
        var self = getContext().getSelf();
        ActorRef<WriteOutcome> replyTo = getContext().spawnAnonymous(Behaviors.receiveMessage(outcome -> {
            self.tell(new Delivered(replica, number, outcome));
            return Behaviors.stopped();
        }));
        coordinator.tell(new Coordinator.DeliverHint(replica, mutation, replyTo));
    }

    private Behavior<Command> endRound() {
        delivering = false;
        scheduleIfPending();
        return this;
    }

    private Behavior<Command> onDelivered(Delivered delivered) {
        followTopology(); // the replica may have streamed its range before it applied the hint

        var replica = delivered.replica();
        var hint = hintsFor(replica).peekFirst();
        if (hint == null || hint.number() != delivered.number()) {
            return deliver(replica); // the hint was discarded or transferred while it was in flight
        }
        int others = Math.max(1, ring.view().ring().nodes().size() - 1);
        long throttle = settings().bytesPerSecond();
        double seconds = throttle == 0 ? 0 : (double) WireSizes.of(hint.mutation()) * others / throttle;
        long pauseNanos = (long) (seconds * 1e9);
        if (delivered.outcome() instanceof WriteOutcome.Written) {
            remove(replica, hintsFor(replica).removeFirst());
        } else {
            postpone(replica, hint, delivered.outcome());
            if (!(delivered.outcome() instanceof WriteOutcome.WriteFailed)) {
                return endRound(); // the replica does not respond
            }
            pauseNanos = Math.min(pauseNanos, MAX_PAUSE_AFTER_REJECTION.toNanos());
        }
        timers.startSingleTimer(new Next(replica), Duration.ofNanos(pauseNanos));
        return this;
    }

    /** Moves a hint whose delivery failed to the end of its queue, or discards it if it has failed too often. */
    private void postpone(NodeId replica, Hint hint, WriteOutcome outcome) {
        Probe.HINT_FAILED.reach();
        lastFailed = Optional.of(replica);
        if (hint.failures() + 1 == MAX_FAILURES) {
            discardFirst(replica, Discard.UNDELIVERABLE, " after " + outcome);
        } else {
            hintsFor(replica).removeFirst();
            hintsFor(replica).add(new Hint(hint.number(), hint.mutation(), hint.failures() + 1, round));
        }
    }
}

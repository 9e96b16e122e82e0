package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteOutcome.Written;
import io.ringsim.data.Mutation;
import io.ringsim.probe.Probe;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One batchlog entry, stored on disk until the coordinating peer reports that the batch is complete. If no such report
 * arrives in time, this node replays the batch, and retries until every replica has it. [batchlog/BatchlogManager]
 */
final class BatchlogEntry {
    /** Constant write timestamps suffice, because the id of a removed entry is never used again. */
    private static final long STORE_TIMESTAMP = 1;

    private static final long REMOVE_TIMESTAMP = 2;

    /**
     * The number of replay timeouts after which the remaining writes are left to hinted handoff. The limit is needed
     * because a node that has left the ring never learns that a replica is down.
     */
    private static final int MAX_TIMEOUTS = 20;

    /** The number of replays with a rejected write after which the entry is discarded: about three hours by default. */
    private static final int MAX_REJECTED_ROUNDS = 2_700;

    sealed interface Command {}

    /** Removes the entry, because the coordinator has completed the batch. */
    enum Drop implements Command {
        INSTANCE
    }

    /** Signals that the replay delay has elapsed. */
    private enum Due implements Command {
        INSTANCE
    }

    private record Replayed(WriteOutcome outcome) implements Command {}

    /** The store's reply to the write of the entry, or to the creation of the table. */
    private record Done(LocalStore.ApplyOutcome outcome) implements Command {}

    /**
     * The persisted form of a batch.
     *
     * @param since the time at which the batch was stored, in seconds since the epoch
     */
    record Batch(long since, List<Mutation> writes) {
        Batch {
            writes = List.copyOf(writes);
        }
    }

    /**
     * The parameters of one batchlog entry.
     *
     * @param replayDelay how long to wait for the coordinator before replaying the batch
     * @param node the actor that replays the remaining mutations
     */
    record Setup(
            Coordinator.BatchlogId id,
            Batch batch,
            PeerTable<Batch> table,
            Duration replayDelay,
            ActorRef<? super Coordinator.Replay> node,
            DiscardLog discards) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Setup setup;
    private boolean hasTriedToCreateTable;
    private int timeouts;
    private int rejectedRounds;
    private boolean isRoundRejected;

    private BatchlogEntry(ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
    }

    /**
     * Creates a new entry and persists it.
     *
     * @param reply receives the response to the coordinator, once the entry is persisted or rejected
     */
    static Behavior<Command> create(Setup setup, Consumer<StorageMessage.Response> reply) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new BatchlogEntry(context, timers, setup).storing(reply)));
    }

    /** Resumes an entry that was loaded from disk after a restart. */
    static Behavior<Command> resume(Setup setup) {
        Probe.BATCH_RESTORED.reach();
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new BatchlogEntry(context, timers, setup)
                .awaitingRemoval(setup.batch().writes())));
    }

    /** Writes the entry to the store, and waits for the outcome. */
    private Behavior<Command> storing(Consumer<StorageMessage.Response> reply) {
        var table = setup.table();
        table.put(setup.id().id(), row(setup.id()), STORE_TIMESTAMP, table.encode(setup.batch()), storeAdapter());
        return Behaviors.receive(Command.class)
                .onMessageEquals(Drop.INSTANCE, this::remove)
                .onMessage(Done.class, replied -> onStoreReplied(replied.outcome(), reply))
                .build();
    }

    /** Reports the outcome to the coordinator. A first rejection is retried, because the table may not exist yet. */
    private Behavior<Command> onStoreReplied(LocalStore.ApplyOutcome outcome, Consumer<StorageMessage.Response> reply) {
        if (!(outcome instanceof LocalStore.Refused refused)) {
            reply.accept(new StorageMessage.BatchStored(setup.id().id()));
            return awaitingRemoval(setup.batch().writes());
        }
        if (!hasTriedToCreateTable) {
            return creatingTable(reply);
        }
        reply.accept(new StorageMessage.Refused(setup.id().id(), refused.reason()));
        return Behaviors.stopped();
    }

    /** Waits for the batchlog table to be created, then retries the write. */
    private Behavior<Command> creatingTable(Consumer<StorageMessage.Response> reply) {
        hasTriedToCreateTable = true;
        setup.table().create(storeAdapter());
        return Behaviors.receive(Command.class)
                .onMessageEquals(Drop.INSTANCE, Behaviors::stopped)
                .onMessage(Done.class, created -> storing(reply))
                .build();
    }

    private ActorRef<LocalStore.ApplyOutcome> storeAdapter() {
        return context.messageAdapter(LocalStore.ApplyOutcome.class, Done::new);
    }

    /** Waits for the coordinator to remove the entry, and replays the batch if the timeout expires first. */
    private Behavior<Command> awaitingRemoval(List<Mutation> remaining) {
        timers.startSingleTimer(Due.INSTANCE, setup.replayDelay());
        return Behaviors.receive(Command.class)
                .onMessageEquals(Drop.INSTANCE, this::remove)
                .onMessageEquals(Due.INSTANCE, () -> replay(remaining, new ArrayList<>()))
                .build();
    }

    /** Replays the remaining mutations one at a time. Failed mutations are retried after another timeout. */
    private Behavior<Command> replay(List<Mutation> remaining, List<Mutation> failedWrites) {
        if (remaining.isEmpty()) {
            return endRound(failedWrites);
        }
        var next = remaining.get(0);
        var replyTo = context.messageAdapter(WriteOutcome.class, Replayed::new);
        Probe.BATCH_REPLAYED.reach();
        setup.node().tell(new Coordinator.Replay(next, setup.batch().since(), replyTo));
        return Behaviors.receive(Command.class)
                .onMessageEquals(Drop.INSTANCE, this::remove)
                .onMessage(Replayed.class, replayed -> {
                    recordOutcome(next, replayed.outcome(), failedWrites);
                    return replay(remaining.subList(1, remaining.size()), failedWrites);
                })
                .build();
    }

    /** Counts a rejection or a timeout, and adds the write to {@code failedWrites} if the next round must repeat it. */
    private void recordOutcome(Mutation write, WriteOutcome outcome, List<Mutation> failedWrites) {
        if (outcome.isTooOld()) {
            setup.discards().add(RequestListener.Discard.EXPIRED, 1, "a write of a logged batch");
            return;
        }
        isRoundRejected |= outcome instanceof WriteOutcome.WriteFailed;
        boolean isLeftToHints = false;
        if (outcome instanceof WriteOutcome.WriteTimedOut) {
            timeouts++;
            isLeftToHints = timeouts > MAX_TIMEOUTS;
        }
        if (!(outcome instanceof Written) && !isLeftToHints) {
            Probe.BATCH_REPLAY_FAILED.reach();
            failedWrites.add(write);
        }
    }

    private Behavior<Command> endRound(List<Mutation> failedWrites) {
        if (isRoundRejected) {
            rejectedRounds++;
            isRoundRejected = false;
        }
        if (rejectedRounds == MAX_REJECTED_ROUNDS) {
            var subject = "a logged batch from " + setup.id().peer();
            setup.discards().add(RequestListener.Discard.UNDELIVERABLE, 1, subject);
            return remove();
        }
        return failedWrites.isEmpty() ? remove() : awaitingRemoval(failedWrites);
    }

    private Behavior<Command> remove() {
        delete(setup.table(), setup.id(), context.getSystem());
        return Behaviors.stopped();
    }

    static void delete(PeerTable<Batch> table, Coordinator.BatchlogId id, ActorSystem<?> system) {
        table.delete(
                id.id(), row(id), REMOVE_TIMESTAMP, Clock.of(system).instant().getEpochSecond(), system.ignoreRef());
    }

    private static PeerTable.Id row(Coordinator.BatchlogId id) {
        return new PeerTable.Id(id.peer(), id.id());
    }
}

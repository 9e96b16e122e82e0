package io.ringsim.storage.sized;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.LocalStore.Command;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.StreamStore;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A store with both size-only tables and tables with rows, in one actor. A command for one table goes to that table's
 * store. A command for whole keyspaces goes to both, and the two replies are merged.
 */
public final class MixedStorage extends BehaviorInterceptor<Command, Command> {
    private final ActorContext<Command> context;
    private final Behavior<Command> sized;
    private final SizedDisk disk;
    private final Predicate<TableId> hasRows;

    private MixedStorage(
            ActorContext<Command> context, Behavior<Command> sized, SizedDisk disk, Predicate<TableId> hasRows) {
        super(Command.class);
        this.context = context;
        this.sized = sized;
        this.disk = disk;
        this.hasRows = hasRows;
    }

    /** Returns a behavior that adds the size-only tables of a disk to a store with rows. */
    public static Behavior<Command> create(
            Behavior<Command> rows, Predicate<TableId> hasRows, SizedDisk disk, StorageSettings settings) {
        return Behaviors.setup(context -> Behaviors.intercept(
                () -> new MixedStorage(
                        context, Behavior.start(SizedStorage.create(disk, settings), context), disk, hasRows),
                rows));
    }

    @Override
    public Behavior<Command> aroundReceive(
            TypedActorContext<Command> sameContext, Command command, ReceiveTarget<Command> rows) {
        var table = streamedTable(command);
        boolean isSnapshotWithoutRows = command instanceof Snapshots.Take take
                && take.spec().schema().tables().isEmpty();
        boolean isForSizedTable = table != null && !hasRows.test(table);
        if (command instanceof SizedStorage.Signal || isSnapshotWithoutRows || isForSizedTable) {
            sendToSized(command);
            return Behaviors.same();
        }
        return rows.apply(context, splitBetweenStores(command));
    }

    private void sendToSized(Command command) {
        Behavior.interpretMessage(sized, context, command);
    }

    private static @Nullable TableId streamedTable(Command command) {
        if (command instanceof StreamStore.Read read) {
            return read.table();
        }
        if (command instanceof StreamStore.Incoming incoming) {
            return incoming.id().table();
        }
        return command instanceof StreamStore.Release release ? release.table() : null;
    }

    /** Sends the size-only store its part of a command, and returns the part for the store with rows. */
    private Command splitBetweenStores(Command command) {
        return switch (command) {
            case StreamStore.Select select
            when select.snapshot().isEmpty() ->
                askBoth(
                        StreamStore.Selected.class,
                        select.replyTo(),
                        replyTo -> new StreamStore.Select(
                                select.selection(),
                                select.requests(),
                                Optional.empty(),
                                select.repairPeer(),
                                select.tables(),
                                select.keepsLevels(),
                                replyTo),
                        MixedStorage::mergeSelections);
            case StreamStore.ListKept list ->
                askBoth(
                        StreamStore.Kept.class,
                        list.replyTo(),
                        replyTo -> new StreamStore.ListKept(
                                list.session(), list.origin(), list.ranges(), list.tables(), replyTo),
                        MixedStorage::mergeKept);
            case LocalStore.GetLoad get ->
                askBoth(LocalStore.Load.class, get.replyTo(), LocalStore.GetLoad::new, MixedStorage::addLoads);
            case Maintenance.Cleanup cleanup ->
                askBoth(
                        Maintenance.Done.class,
                        cleanup.replyTo(),
                        replyTo -> new Maintenance.Cleanup(cleanup.owned(), replyTo),
                        MixedStorage::addBytes);
            case Maintenance.SetAside setAside ->
                askBoth(
                        Maintenance.Done.class,
                        setAside.replyTo(),
                        replyTo -> new Maintenance.SetAside(setAside.ranges(), replyTo),
                        MixedStorage::addBytes);
            case Maintenance.Validate validate
            when validate.tables().isEmpty() ->
                askBoth(
                        Maintenance.Validated.class,
                        validate.replyTo(),
                        replyTo -> new Maintenance.Validate(validate.ranges(), List.of(), validate.gcBefore(), replyTo),
                        MixedStorage::mergeTrees);
            case Maintenance.GetOpenResources get ->
                askBoth(
                        Maintenance.OpenResources.class,
                        get.replyTo(),
                        Maintenance.GetOpenResources::new,
                        MixedStorage::addResources);
            default -> splitWithoutMerging(command);
        };
    }

    /** Like {@link #splitBetweenStores}, for a command to which at most one of the stores replies. */
    private Command splitWithoutMerging(Command command) {
        var system = context.getSystem();
        if (command instanceof Maintenance.RestoreOldCopies restore) {
            sendToSized(new Maintenance.RestoreOldCopies(restore.ranges(), system.ignoreRef()));
        } else if (command instanceof Snapshots.Take take) {
            sendToSized(new Snapshots.Take(take.spec(), take.isSelected(), take.ttl(), system.ignoreRef()));
        } else if (command instanceof Snapshots.Clear clear && disk.snapshots().contains(clear.name())) {
            sendToSized(clear);
            return new Snapshots.Clear(clear.name(), system.ignoreRef());
        } else if (command instanceof Maintenance.SaveRecordAndReply save) {
            sendToSized(new LocalStore.SaveRecord(save.record()));
        } else if (isOneWayForBothStores(command)) {
            sendToSized(command);
        }
        return command;
    }

    private static boolean isOneWayForBothStores(Command command) {
        return command instanceof LocalStore.SaveRecord
                || command instanceof Maintenance.StopCleanup
                || command instanceof Maintenance.CompactOldCopies
                || command instanceof Maintenance.ResumeRanges
                || command instanceof Maintenance.SetCompactionThroughput
                || command instanceof StreamStore.ReleaseAll
                || command instanceof StreamStore.Retain
                || command instanceof StreamStore.Forget
                || command instanceof StreamStore.Abort;
    }

    private static StreamStore.Kept mergeKept(StreamStore.Kept first, StreamStore.Kept second) {
        var committed = new TreeMap<>(first.committed());
        committed.putAll(second.committed());
        return new StreamStore.Kept(
                Stream.concat(first.files().stream(), second.files().stream()).toList(), committed);
    }

    private static StreamStore.Selected mergeSelections(StreamStore.Selected first, StreamStore.Selected second) {
        var incomplete = new TreeMap<>(first.incomplete());
        incomplete.putAll(second.incomplete());
        return new StreamStore.Selected(
                Stream.concat(first.files().stream(), second.files().stream()).toList(), incomplete);
    }

    private static LocalStore.Load addLoads(LocalStore.Load first, LocalStore.Load second) {
        return new LocalStore.Load(first.bytes() + second.bytes());
    }

    private static Maintenance.Done addBytes(Maintenance.Done first, Maintenance.Done second) {
        return new Maintenance.Done(first.bytes() + second.bytes());
    }

    private static Maintenance.Validated mergeTrees(Maintenance.Validated first, Maintenance.Validated second) {
        var trees = new TreeMap<>(first.trees());
        trees.putAll(second.trees());
        return new Maintenance.Validated(trees);
    }

    private static Maintenance.OpenResources addResources(
            Maintenance.OpenResources first, Maintenance.OpenResources second) {
        return new Maintenance.OpenResources(
                first.references() + second.references(),
                first.temporaries() + second.temporaries(),
                first.kept() + second.kept());
    }

    /**
     * Sends a request to the size-only store, and returns it for the store with rows. The requester receives the merged
     * successes of both stores, or the first failure.
     */
    private <T> Command askBoth(
            Class<T> success,
            ActorRef<? super T> replyTo,
            Function<ActorRef<Object>, Command> request,
            BinaryOperator<T> merge) {
        ActorRef<Object> requester = replyTo.unsafeUpcast();
        var command = request.apply(context.spawnAnonymous(awaitingReplies(success, requester, merge)));
        sendToSized(command);
        return command;
    }

    private static <T> Behavior<Object> awaitingReplies(
            Class<T> success, ActorRef<Object> requester, BinaryOperator<T> merge) {
        return Behaviors.receiveMessage(first -> Behaviors.receiveMessage(second -> {
            requester.tell(mergeReplies(success, merge, first, second));
            return Behaviors.stopped();
        }));
    }

    private static <T> Object mergeReplies(Class<T> success, BinaryOperator<T> merge, Object first, Object second) {
        if (!success.isInstance(first)) {
            return first;
        }
        return success.isInstance(second) ? merge.apply(success.cast(first), success.cast(second)) : second;
    }
}

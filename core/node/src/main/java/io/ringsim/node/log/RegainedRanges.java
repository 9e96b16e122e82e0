package io.ringsim.node.log;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.metadata.SavedMetadata.Unfilled;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Maintenance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps a node from serving outdated data when it gains a range that it has replicated before. Runs on the node's actor.
 *
 * <p>The data that the node still has in such a range is its <em>old copy</em>. The old copy has missed deletions whose
 * tombstones may be purged by now, so serving it could resurrect rows. The store therefore <em>sets it aside</em>: the
 * data stays on disk, but is not read. The range is <em>unfilled</em> until the node has received the current data from a
 * {@linkplain RangeSources source}. If no source is left, the old copy is better than nothing, and the store
 * <em>restores</em> it. A {@linkplain RetainedCopies retained} copy is one that is recent enough not to be set aside at all.
 *
 * <p>The ranges to set aside are saved together with the entry that gives them to the node. The store holds back requests
 * for those ranges until the completion is saved too. A restart can therefore repeat the step without hiding a new write.
 *
 * <p>A removal does not wait for a new replica that is down. When that replica learns of the removal, the same steps mark
 * its <em>unfetched</em> ranges as incomplete, so that the store serves them only after a repair.
 */
final class RegainedRanges {
    /** The longest time for which the node postpones a new topology, so that the store can finish its tasks first. */
    private static final Duration PAUSE_MAX = Duration.ofMillis(500);

    /** The pause also delays requests for other ranges, so it is limited to a request timeout divided by this. */
    private static final int PAUSES_PER_TIMEOUT = 4;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    sealed interface Event extends MetadataLog.Event {}

    private enum Action {
        SET_ASIDE("set aside its old copy of"),
        RESTORE("restore its old copy of"),
        MARK_INCOMPLETE("record that it lacks");

        private final String description;

        Action(String description) {
            this.description = description;
        }
    }

    /** A command for the store. */
    private record Task(Action action, List<KeyspaceRanges> ranges) {
        Maintenance.Command toCommand(ActorRef<Maintenance.Result> replyTo) {
            return switch (action) {
                case SET_ASIDE -> new Maintenance.SetAside(ranges, replyTo);
                case RESTORE -> new Maintenance.RestoreOldCopies(ranges, replyTo);
                case MARK_INCOMPLETE -> new Maintenance.MarkIncomplete(ranges, replyTo);
            };
        }
    }

    /**
     * The end of an attempt.
     *
     * @param wasSettled whether the store had all tables when the attempt began, and was setting nothing aside. Otherwise a
     *     mark does not last: a new table lacks it, and setting a range aside removes it
     */
    private record Ended(Task task, boolean hadFailed, boolean wasSettled, Maintenance.Result result)
            implements Event {}

    private record Retry(Task task, boolean hasFailed) implements Event {}

    private enum PauseEnded implements Event {
        INSTANCE
    }

    private final MetadataLog.Setup setup;
    private final NodeId self;
    private final MetadataLog.Local local;
    private final UnfilledRanges unfilled;
    private final RetainedCopies retainedCopies;
    private final Consumer<Maintenance.Failed> onFailure;

    /** Tests whether the store has created the tables of the newest entry. */
    private final BooleanSupplier hasTables;

    /** The number of tasks that the store has not completed, including the failed ones. */
    private int runningTasks;

    private int runningSetAsides;

    /** The number of tasks that have failed, and have not succeeded since. */
    private int failedTasks;

    private boolean isBusy;

    /** Creates the component, and starts the tasks that the node had not completed before its restart. Each failed attempt of a task is passed to {@code onFailure}. */
    RegainedRanges(MetadataLog.Setup setup, BooleanSupplier hasTables, Consumer<Maintenance.Failed> onFailure) {
        this.hasTables = hasTables;
        this.onFailure = onFailure;
        this.setup = setup;
        this.self = setup.settings().node();
        this.local = setup.local();
        this.unfilled = new UnfilledRanges(local);
        this.retainedCopies = new RetainedCopies(setup);
        maybeStartTask(new Task(Action.SET_ASIDE, local.metadata().suspended()));
        Probe.DISCARD_RESUMED.reachIf(isBusy);
        maybeStartTask(new Task(Action.MARK_INCOMPLETE, local.metadata().unfetched()));
        maybeRestore();
    }

    /** Returns whether a task is running, or its end is not saved yet. */
    boolean isBusy() {
        return isBusy;
    }

    /** Returns whether a task has failed, and has not succeeded since. A barrier does not count that as progress. */
    boolean hasFailed() {
        return failedTasks > 0;
    }

    /** Returns whether the node should wait a moment before it uses a newer entry. */
    boolean isPausing() {
        return setup.mailbox().isTimerActive(PauseEnded.INSTANCE);
    }

    /**
     * Starts to set aside the ranges that this node will gain from a planned change. Until that change starts, no writes
     * to those ranges are sent to this node, so none are held back.
     */
    void prepareFor(Endpoint planned) {
        var placement = new RingTopology.NodePlacement(planned, /* incarnation= */ 0, /* isSwitching= */ false);
        var entry = local.metadata().committed().orElse(null);
        if (entry != null) {
            var plannedEntry = entry.with(entry.topology().with(placement));
            maybeSetAside(RangeGains.find(sourcesBetween(entry, plannedEntry), List.of()), plannedEntry);
        }
    }

    private RangeSources sourcesBetween(ClusterMetadata before, ClusterMetadata entry) {
        var empty = setup.settings().emptyView();
        return new RangeSources(
                self,
                before,
                before.topology().view(empty),
                entry,
                entry.topology().view(empty),
                local.knowledge().alive(self));
    }

    /**
     * Handles a change of the topology: sets aside the gained ranges, updates the sources of all unfilled ranges, and
     * records the lost ranges. Restoring comes afterwards, because it depends on which sources are left.
     */
    void onLearned(ClusterMetadata before, ClusterMetadata entry) {
        retainedCopies.onLearned(before, entry);
        if (before.topology().epoch() == entry.topology().epoch() || local.hasLeft()) {
            return;
        }
        var change = sourcesBetween(before, entry);
        var losses = RangeLoss.find(change);
        var gains = RangeGains.find(change, losses);
        maybeSetAside(gains, entry);
        maybeMarkIncomplete(RangeGains.unfetched(change, losses));

        var metadataBeforeUpdate = local.metadata();
        unfilled.update(change, gains);
        retainedCopies.retainLosses(change, losses);
        for (var copy : local.metadata().retained()) {
            if (copy.isOrphaned()) {
                unfilled.dropSources(copy.ranges(), any -> true);
            }
        }
        maybeRestore();
        compactFilledKeyspaces(entry, metadataBeforeUpdate);
    }

    /** Compacts the old copies of each keyspace in which a range is no longer unfilled. */
    private void compactFilledKeyspaces(ClusterMetadata entry, SavedMetadata before) {
        var unfilledBefore = before.unfilledRanges();
        var unfilledNow = local.metadata().unfilledRanges();
        for (var keyspace : entry.keyspaces()) {
            var name = keyspace.name();
            var filled = TokenRange.difference(unfilledBefore.apply(name), unfilledNow.apply(name));
            if (!filled.isEmpty()) {
                setup.store().tell(new Maintenance.CompactOldCopies(name));
            }
        }
    }

    /**
     * Marks ranges as filled if the data came from one of their sources. The old copies are compacted only when the
     * whole keyspace is filled, because a repair reports each of its many sessions separately.
     */
    void onFilled(MetadataMessage.Filled filled) {
        var keyspace = filled.ranges().keyspace();
        var newlyFilled = unfilled.remove(filled.ranges(), sources -> !Collections.disjoint(sources, filled.sources()));
        if (!newlyFilled.isEmpty()
                && local.metadata().unfilledRanges().apply(keyspace).isEmpty()) {
            setup.store().tell(new Maintenance.CompactOldCopies(keyspace));
        }
    }

    /** Removes a peer from the sources of the ranges, because the peer has only its own old copy of them. */
    void onRestoredBy(NodeId peer, KeyspaceRanges ranges) {
        unfilled.dropSources(ranges, peer::equals);
        maybeRestore();
    }

    /** Begins to set aside the old copy of the gained ranges that have a source, and are not retained. */
    private void maybeSetAside(List<Unfilled> gains, ClusterMetadata entry) {
        var retained = KeyspaceRanges.index(retainedCopies.unexpiredCopies(entry).stream()
                .map(SavedMetadata.Retained::ranges)
                .toList());
        var outdated = new ArrayList<KeyspaceRanges>();
        for (var gain : gains) {
            if (!gain.sources().isEmpty()) {
                gain.without(retained.apply(gain.ranges().keyspace())).ifPresent(part -> outdated.add(part.ranges()));
            }
        }

        if (!outdated.isEmpty()) {
            var suspended = Stream.concat(local.metadata().suspended().stream(), outdated.stream())
                    .toList();
            local.setMetadata(local.metadata().withSuspended(suspended));
            Probe.DISCARD_STARTED.reach();
            maybeStartTask(new Task(Action.SET_ASIDE, outdated));
        }
    }

    private void maybeMarkIncomplete(List<KeyspaceRanges> ranges) {
        if (!ranges.isEmpty()) {
            var unfetched = Stream.concat(local.metadata().unfetched().stream(), ranges.stream());
            local.setMetadata(local.metadata().withUnfetched(unfetched.toList()));
            Probe.UNFETCHED_RANGES_MARKED.reach();
            maybeStartTask(new Task(Action.MARK_INCOMPLETE, ranges));
        }
    }

    private Duration pauseDuration() {
        var requests = setup.settings().requests();
        return Stream.of(requests.readRequestTimeout(), requests.writeRequestTimeout(), requests.rangeRequestTimeout())
                .map(timeout -> timeout.dividedBy(PAUSES_PER_TIMEOUT))
                .reduce(PAUSE_MAX, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    /** Restores the old copies of ranges without a source, unless a task is running, which may set the same ranges aside. */
    private void maybeRestore() {
        if (runningTasks == 0) {
            maybeStartTask(new Task(Action.RESTORE, unfilled.withoutSource()));
        }
    }

    /** Sends a task to the store, unless it has no ranges. If no task was in progress, the node also pauses. */
    private void maybeStartTask(Task task) {
        if (task.ranges().isEmpty()) {
            return;
        }
        if (!isBusy) {
            setup.mailbox().startSingleTimer(PauseEnded.INSTANCE, pauseDuration());
        }
        runningTasks++;
        runningSetAsides += task.action() == Action.SET_ASIDE ? 1 : 0;
        isBusy = true;
        send(task, /* hasFailed= */ false);
    }

    private void send(Task task, boolean hasFailed) {
        boolean wasSettled = isSettled();
        var replyTo = setup.context().spawnAnonymous(Behaviors.<Maintenance.Result>receiveMessage(result -> {
            setup.mailbox().tell(new Ended(task, hasFailed, wasSettled, result));
            return Behaviors.stopped();
        }));
        setup.store().tell(task.toCommand(replyTo));
    }

    /** Handles the end of a task, or its retry. {@link PauseEnded} needs no action here: it only wakes up the node. */
    void on(Event event) {
        if (event instanceof Retry retry) {
            onRetry(retry);
        } else if (event instanceof Ended ended) {
            if (ended.hadFailed()) {
                failedTasks--;
            }
            if (ended.result() instanceof Maintenance.Failed failure) {
                onTaskFailed(ended.task(), failure);
            } else if (ended.task().action() == Action.MARK_INCOMPLETE && !ended.wasSettled()) {
                setup.mailbox().scheduleOnce(new Retry(ended.task(), /* hasFailed= */ false), pauseDuration());
            } else {
                onTaskCompleted(ended.task());
            }
        }
    }

    private void onRetry(Retry retry) {
        if (retry.task().action() == Action.MARK_INCOMPLETE && !isSettled()) {
            setup.mailbox().scheduleOnce(retry, pauseDuration());
        } else {
            send(retry.task(), retry.hasFailed());
        }
    }

    private boolean isSettled() {
        return hasTables.getAsBoolean() && runningSetAsides == 0;
    }

    private void onTaskFailed(Task task, Maintenance.Failed failure) {
        failedTasks++;
        onFailure.accept(failure);
        setup.context()
                .getLog()
                .warn("{} cannot {} gained ranges, retrying: {}", self, task.action().description, failure.reason());
        setup.mailbox().scheduleOnce(new Retry(task, /* hasFailed= */ true), RETRY_DELAY);
    }

    private void onTaskCompleted(Task task) {
        if (task.action() == Action.RESTORE) {
            onRestored(task.ranges());
        }
        runningTasks--;
        runningSetAsides -= task.action() == Action.SET_ASIDE ? 1 : 0;
        if (runningTasks == 0) {
            local.setMetadata(local.metadata().withSuspended(List.of()).withUnfetched(List.of()));
            maybeRestore();
        }
    }

    /**
     * Marks the restored ranges as filled, and reports them to all live nodes, because any of those may be running the
     * operation that caused the restore. A node that is not a member yet has no old copy, and reports nothing.
     */
    private void onRestored(List<KeyspaceRanges> restored) {
        for (var keyspace :
                restored.stream().map(KeyspaceRanges::keyspace).distinct().toList()) {
            var ranges = new KeyspaceRanges(keyspace, KeyspaceRanges.of(keyspace, restored));
            unfilled.remove(ranges, List::isEmpty);
            if (local.knowledge().view().ring().isMember(self)) {
                Probe.OLD_COPY_RESTORED.reach();
                var message = new MetadataMessage.Restored(ranges);
                setup.context().getLog().warn("{}", message.asMissingOn(self));
                setup.send(self, message);
                local.knowledge().up().forEach(peer -> setup.send(peer, message));
            }
        }
    }

    /** Lets the store serve the held-back requests, once all tasks have ended and their completion is saved. */
    void onSaved(SavedMetadata written) {
        boolean isEndSaved = written.suspended().isEmpty()
                && written.unfetched().isEmpty()
                && written.epoch() == local.metadata().epoch();
        if (isBusy && runningTasks == 0 && isEndSaved) {
            isBusy = false;
            setup.mailbox().cancel(PauseEnded.INSTANCE);
            setup.store().tell(Maintenance.ResumeRanges.INSTANCE);
        }
    }
}

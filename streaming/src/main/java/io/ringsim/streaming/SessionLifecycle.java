package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.function.Function;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.SessionRecord.Failure;
import io.ringsim.spi.SessionRecord.State;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.streaming.StreamMessage.KeepAlive;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.Summary;
import io.ringsim.streaming.StreamSession.Cancel;
import io.ringsim.streaming.StreamSession.Command;
import io.ringsim.streaming.StreamSession.ConnectionLost;
import io.ringsim.streaming.StreamSession.ContentFailed;
import io.ringsim.streaming.StreamSession.Ended;
import io.ringsim.streaming.StreamSession.EventOccurred;
import io.ringsim.streaming.StreamSession.ProtocolViolated;
import io.ringsim.streaming.StreamSession.Setup;
import io.ringsim.streaming.StreamSession.Tick;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The behavior common to all states of a session: handles messages that can arrive at any time, ends the session, and
 * reports to its owner.
 */
final class SessionLifecycle {
    private final ActorContext<Command> context;
    private final Setup setup;
    private final List<Transfer> transfers;
    private final SessionContent content;
    private final SessionTimeouts timeouts;
    private final String selectionId;
    private final SessionRecorder recorder;

    /** What this end does while the peer may not have the session; empty in all other states. */
    private String activityWithoutPeer = "";

    private boolean hasPeerCompleted;

    /** The ranges of this end's selection in which its tables lack data. */
    private SortedMap<TableId, List<TokenRange>> incomplete = Collections.emptySortedMap();

    /** The ranges that this end records as incomplete, because the peer lacks data in them. */
    private List<MissingData> missing = List.of();

    /** The {@link KeepAlive#pause} of this end. */
    private String pause = "";

    private String peerPause = "";

    /**
     * Creates the lifecycle of a new session.
     *
     * @param transfers the transfers to report as done when the session completes
     * @param selectionId the id under which the store holds references to the outgoing SSTables
     */
    SessionLifecycle(
            ActorContext<Command> context,
            Setup setup,
            List<Transfer> transfers,
            SessionContent content,
            String selectionId) {
        this.context = context;
        this.setup = setup;
        this.transfers = transfers;
        this.content = content;
        this.selectionId = selectionId;
        this.timeouts = new SessionTimeouts(setup.clock(), setup.settings());
        this.recorder = setup.wire().recorder();
        recorder.exposeTimeout(
                () -> activityWithoutPeer.isEmpty() ? timeouts.predict(content.usesDataChannel()) : nextTimeout());
        var system = context.getSystem();
        setup.wire()
                .numbers()
                .onProbesNeeded(() -> system.scheduler()
                        .scheduleOnce(MessageNumbers.PROBE_DELAY, this::probeUnlessEnded, system.executionContext()));
    }

    /** Moves the session to the given state and reports the change. Does nothing if the session is in that state. */
    void enter(State next) {
        if (recorder.enter(next)) {
            report(SessionStep.Type.valueOf(next.name()), /* text= */ "");
        }
    }

    /**
     * Reports a step to the observer. The observer is called directly, because an extra message to an actor would change
     * the order of events in a simulation.
     */
    void report(SessionStep.Type type, String text) {
        setup.stepObserver()
                .accept(new SessionStep(setup.id(), setup.wire().self(), setup.peer(), type, text), recorder);
    }

    /** Adds the handlers that apply in every state. */
    BehaviorBuilder<Command> withCommonHandlers(BehaviorBuilder<Command> builder) {
        activityWithoutPeer = "";
        return builder.onMessage(KeepAlive.class, fromPeer(this::onKeepAlive))
                .onMessage(Tick.class, this::onTick)
                .onMessage(SessionFailed.class, this::onPeerFailed)
                .onMessage(ConnectionLost.class, this::onConnectionLost)
                .onMessage(ContentFailed.class, failure -> fail(failure.cause(), failure.reason()))
                .onMessage(ProtocolViolated.class, violation -> fail(setup.peer() + " " + violation.description()))
                .onMessage(Cancel.class, cancel -> fail(FailureCause.CANCELLED, "cancelled: " + cancel.reason()))
                .onSignal(
                        PostStop.class,
                        stop -> fail(FailureCause.SHUTDOWN, setup.wire().self() + " is shutting down"));
    }

    /** Runs on any thread. */
    private void probeUnlessEnded() {
        if (!recorder.record().hasEnded()) {
            setup.wire().probe(setup.id());
        }
    }

    private Behavior<Command> onKeepAlive(KeepAlive keepAlive) {
        peerPause = keepAlive.pause();
        return Behaviors.same();
    }

    /** Records whether the policy plug-in holds back this end's files. The peer learns it too, because it may time out first. */
    void setPaused(boolean isPaused) {
        if (isPaused == pause.isEmpty()) {
            var policy = setup.settings().policy().orElseThrow();
            pause = isPaused
                    ? policy + " has paused the streams of " + setup.wire().self()
                    : "";
            timeouts.setPaused(isPaused);
            setup.wire().send(new KeepAlive(setup.id(), pause));
        }
    }

    private Behavior<Command> onPeerFailed(SessionFailed failure) {
        boolean rejectsSelection = failure.cause() == FailureCause.CORRUPT_FILE && !incomplete.isEmpty();
        var origin = rejectsSelection ? setup.wire().self() : setup.peer();
        return failLocally(origin, failure.cause(), setup.peer() + " reported: " + failure.reason());
    }

    private Behavior<Command> onConnectionLost(ConnectionLost lost) {
        return failLocally(
                setup.peer(), FailureCause.CONNECTION, "connection with " + setup.peer() + " lost: " + lost.reason());
    }

    /** Starts a state in which the peer does not know the session yet. */
    BehaviorBuilder<Command> unconnected(String activity) {
        return withoutPeer(Behaviors.receive(Command.class), activity);
    }

    /**
     * Adds the common handlers for an end that only commits its files, and whose peer may already have completed.
     * SessionFailed is ignored, because it may be the reply to a keep-alive that crossed the peer's last message.
     */
    BehaviorBuilder<Command> committing(BehaviorBuilder<Command> builder) {
        var activity = awaitsAcknowledgement() ? "waiting for an acknowledgement" : "committing files";
        return withoutPeer(builder.onMessage(SessionFailed.class, late -> Behaviors.same()), activity);
    }

    private boolean awaitsAcknowledgement() {
        var sent = recorder.side(Direction.SENT);
        return sent.durableFiles() < sent.totalFiles();
    }

    /**
     * Adds the common handlers for a state in which the peer may not have the session. Such a state sends no
     * keep-alives, which the peer would answer with SessionFailed, and it ignores the socket timeout.
     */
    private BehaviorBuilder<Command> withoutPeer(BehaviorBuilder<Command> builder, String activity) {
        var handlers = withCommonHandlers(builder);
        activityWithoutPeer = activity;
        return handlers;
    }

    /** Starts a state of the handshake, in which nothing has been transferred yet. */
    BehaviorBuilder<Command> negotiating() {
        return withCommonHandlers(Behaviors.receive(Command.class));
    }

    private SessionTimeout nextTimeout() {
        if (activityWithoutPeer.isEmpty()) {
            return timeouts.next(content.usesDataChannel());
        }
        return timeouts.ofTransferTask(awaitsAcknowledgement() ? FailureCause.STALLED : FailureCause.DISK_ERROR);
    }

    private Behavior<Command> onTick(Tick tick) {
        boolean hasPeer = activityWithoutPeer.isEmpty();
        if (hasPeer && content.awaitsPermit() && anyPause().isEmpty()) {
            timeouts.recordWaitForPermit();
        }
        var timeout = nextTimeout();
        if (timeout.remaining().isZero()) {
            Probe.SESSION_TIMED_OUT.reachIf(hasPeer);
            return hasPeer
                    ? failByTimeout(timeout)
                    : failLocally(setup.wire().self(), timeout.cause(), activityWithoutPeer + ": " + timeout.reason());
        }
        maybeCheckAtExpiry(timeout);
        if (tick == Tick.INSTANCE && hasPeer && setup.settings().hasKeepAlivesOn()) {
            setup.wire().send(new KeepAlive(setup.id(), pause));
        }
        return Behaviors.same();
    }

    private String anyPause() {
        return pause.isEmpty() ? peerPause : pause;
    }

    /** A pause explains a lack of content, and also a lack of messages if the peer sends no keep-alives. */
    private Behavior<Command> failByTimeout(SessionTimeout timeout) {
        if (setup.settings().resumesStreams() && timeouts.isPeerSilent()) {
            return fail(FailureCause.CONNECTION, setup.peer() + ": " + timeout.reason());
        }
        boolean mayBePause =
                timeout.cause() == FailureCause.STALLED || !setup.settings().sendsKeepAlives();
        if (mayBePause && !anyPause().isEmpty()) {
            return failByPolicy(FailureCause.STALLED, anyPause() + ": " + timeout.reason());
        }
        recorder.markTimedOut();
        return fail(timeout.cause(), setup.peer() + ": " + timeout.reason());
    }

    /** Adds a check if the timeout expires before the next tick, because Cassandra's timeouts are punctual. */
    private void maybeCheckAtExpiry(SessionTimeout timeout) {
        if (timeout.remaining().compareTo(setup.settings().timeouts().effectivePeriod()) < 0) {
            context.scheduleOnce(timeout.remaining(), context.getSelf(), Tick.EXPIRY);
        }
    }

    /** Records that the store has selected the files to send, and returns them. */
    List<StreamableFile> onSelected(StreamSession.FilesSelected selected) {
        recorder.setSelectingFiles(false);
        incomplete = selected.incomplete();
        return selected.files();
    }

    /** Returns the announcement of the selected files, with the ranges in which they are incomplete. */
    List<Summary> summaries(List<StreamableFile> files) {
        return OpenTasks.summaries(files, incomplete);
    }

    /** Fails the session because its operation needs ranges in which the source lacks data. */
    Behavior<Command> rejectIncomplete(NodeId source, List<Summary> summaries) {
        var tables = summaries.stream()
                .filter(Summary::isIncomplete)
                .map(Summary::table)
                .toList();
        var reason =
                source + " lacks data of " + tables + " in ranges that it must stream. " + Recovery.remedyFor(source);
        if (source.equals(setup.peer())) {
            notifyPeer(FailureCause.CORRUPT_FILE, reason);
        }
        return failLocally(source, FailureCause.CORRUPT_FILE, reason);
    }

    /**
     * Handles a message that is invalid in the current state. A peer's message is a protocol violation and fails the
     * session. A local message is merely stale and is ignored.
     */
    Behavior<Command> onUnexpected(Command message, String activity) {
        if (message instanceof StreamMessage peerMessage) {
            return fail(setup.peer() + " violated the stream protocol: " + peerMessage.kind() + " while " + activity);
        }
        return Behaviors.same();
    }

    /** Wraps the handler of a peer's message so that the message also resets the socket timeout. */
    <M extends StreamMessage> Function<M, Behavior<Command>> fromPeer(Function<M, Behavior<Command>> handler) {
        return message -> {
            timeouts.recordMessage();
            hasPeerCompleted |= message instanceof StreamMessage.Complete;
            return handler.apply(message);
        };
    }

    /** Records progress, which resets the timeouts. */
    void recordProgress() {
        timeouts.recordProgress();
    }

    /** Ends the session successfully, after checking that all files were transferred and confirmed. */
    Behavior<Command> complete() {
        var sent = recorder.side(Direction.SENT);
        var received = recorder.side(Direction.RECEIVED);
        boolean isDone = sent.durableFiles() == sent.totalFiles() && received.durableFiles() >= received.totalFiles();
        if (!Assertion.SESSION_AWAITS_ALL_FILES.check(
                isDone,
                "a session with %s ends with %s files sent and %s received",
                setup.peer(),
                sent.durableFiles(),
                received.durableFiles())) {
            return fail("internal error: not all files were transferred");
        }
        boolean isInitiator = setup.id().initiator().equals(setup.wire().self());
        boolean isConfirmed = hasPeerCompleted
                || sent.totalFiles() == 0
                || !setup.settings().protocol().awaitsComplete(isInitiator);
        if (!Assertion.SENDER_AWAITS_COMPLETE.check(isConfirmed, "%s has not completed", setup.peer())) {
            return fail("internal error: the peer has not completed");
        }
        setup.wire().probe(setup.id()); // nothing else would reveal the loss of this end's Complete
        return end(Optional.empty());
    }

    Behavior<Command> fail(String reason) {
        return fail(FailureCause.OTHER, reason);
    }

    /** Fails the session, and notifies the peer. */
    Behavior<Command> fail(FailureCause cause, String reason) {
        notifyPeer(cause, reason);
        return failLocally(setup.wire().self(), cause, reason);
    }

    private void notifyPeer(FailureCause cause, String reason) {
        setup.wire().send(new SessionFailed(setup.id(), cause, reason));
        setup.wire().probe(setup.id());
    }

    /** Fails a successor whose plan is older than the ring that this node knows. */
    Behavior<Command> rejectOutdated() {
        Probe.SESSION_NOT_REPLACED_ON_NEW_RING.reach();
        return fail(
                FailureCause.NOT_A_REPLICA,
                setup.wire().self() + " knows a newer ring than the plan's, so the session cannot continue");
    }

    /** Fails the session with a reason that names the node's policy plug-in. */
    Behavior<Command> failByPolicy(FailureCause cause, String reason) {
        recorder.markFailedByPolicy();
        return fail(cause, reason);
    }

    /**
     * Fails the session without notifying the peer, which is unreachable or does not have the session.
     *
     * @param origin the end that has detected the cause
     */
    private Behavior<Command> failLocally(NodeId origin, FailureCause cause, String reason) {
        reachFailureProbe();
        var atFault = switch (cause) {
            case CONNECTION, STALLED, CORRUPT_TRANSFER, NOT_A_REPLICA ->
                List.of(setup.peer(), setup.wire().self());
            default -> List.of(origin);
        };
        return end(Optional.of(new Failure(cause, reason, atFault)));
    }

    private void reachFailureProbe() {
        var state = recorder.state();
        Probe.SESSION_FAILED_PREPARING.reachIf(state != State.STREAMING && state != State.WAIT_COMPLETE);
        Probe.SESSION_FAILED_STREAMING.reachIf(state == State.STREAMING);
        Probe.SESSION_FAILED_COMPLETING.reachIf(state == State.WAIT_COMPLETE);
    }

    /** Fails the session because the peer requested or sent ranges that this node does not own. */
    Behavior<Command> rejectUnowned(String subject, List<KeyspaceRanges> unowned) {
        var reason = setup.wire().self() + " received " + subject + " from " + setup.peer()
                + " for ranges outside its owned ranges: " + unowned;
        return fail(FailureCause.NOT_A_REPLICA, reason);
    }

    private Behavior<Command> end(Optional<Failure> failure) {
        var id = setup.id();
        recorder.end(failure);
        report(
                failure.isEmpty() ? SessionStep.Type.COMPLETE : SessionStep.Type.FAILED,
                failure.map(Failure::reason).orElse(""));
        content.close();
        boolean isCorrupt = failure.map(Failure::cause).equals(Optional.of(FailureCause.CORRUPT_TRANSFER));
        setup.store().tell(new StreamStore.ReleaseAll(selectionId, isCorrupt));
        setup.store().tell(new StreamStore.Abort(setup.receiving(), failure.isEmpty(), recorder.takeUnfinished()));
        setup.owner()
                .tell(new Ended(
                        id, new SessionEnded(recorder.record(), transfers, failure.isEmpty() ? missing : List.of())));
        return terminated();
    }

    /** The final state, complete or failed. Ignores late messages until the owner stops the actor. */
    private static Behavior<Command> terminated() {
        return Behaviors.receive(Command.class)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /**
     * Records the totals of both directions, against which {@link #complete} checks the files.
     *
     * @param committed the incomplete ranges of the tables that the predecessors have committed
     */
    void recordTotals(List<Summary> outgoing, List<Summary> incoming, SortedMap<TableId, List<TokenRange>> committed) {
        recorder.update(Direction.SENT, side -> Sides.withTotals(side, outgoing));
        recorder.update(Direction.RECEIVED, side -> Sides.withTotals(side, incoming));
        var ranges = new TreeMap<TableId, List<TokenRange>>();
        incoming.forEach(summary -> ranges.put(summary.table(), summary.incomplete()));
        ranges.putAll(committed);
        missing = ranges.entrySet().stream()
                .filter(table -> !table.getValue().isEmpty())
                .map(table -> missingOf(table.getKey(), table.getValue()))
                .toList();
    }

    /** Records the files of one table that the receiver has kept, in the order of their sequence numbers. */
    void recordReused(Direction direction, List<ReusedFile> files) {
        for (int sequence = 0; sequence < files.size(); sequence++) {
            recorder.onReused(direction, sequence, files.get(sequence));
            (files.get(sequence).isWhole() ? Probe.FILE_REUSED : Probe.FILE_CONTINUED).reach();
        }
        if (!files.isEmpty()) {
            timeouts.allowVerification(() -> Math.max(
                    Sides.largestUnverified(recorder.side(Direction.SENT)),
                    Sides.largestUnverified(recorder.side(Direction.RECEIVED))));
        }
    }

    private MissingData missingOf(TableId table, List<TokenRange> ranges) {
        var reason = "its source " + setup.peer() + " lacks data of " + table
                + " there, so both reject reads of those keys until a repair";
        return new MissingData(setup.wire().self(), table.keyspace(), ranges, reason);
    }

    void reportPrepared() {
        publish(new Prepared(recorder.record()));
    }

    /** Reports a file whose position has advanced, which resets the timeouts. */
    void reportProgress(Direction direction, TableId table, int sequence) {
        recordProgress();
        var session = recorder.record();
        Sides.find(session.side(direction), table, sequence)
                .ifPresent(file -> publish(new Progress(session, direction, file)));
    }

    private void publish(RangeStreamer.Event event) {
        setup.owner().tell(new EventOccurred(setup.id(), event));
    }
}

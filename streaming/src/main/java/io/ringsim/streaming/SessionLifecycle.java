package io.ringsim.streaming;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.function.Function;
import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionResult;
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
import java.util.List;

/**
 * The behavior common to all states of a session: handles messages that can arrive at any time, ends the session, and
 * reports to its owner.
 */
final class SessionLifecycle {
    private final Setup setup;
    private final List<Transfer> transfers;
    private final SessionContent content;
    private final SessionTimeouts timeouts;
    private final String selectionId;
    private SessionStep.Type state = SessionStep.Type.INITIALIZED;
    private int filesToSend;
    private int filesToReceive;
    private boolean hasPeerCompleted;

    /**
     * Creates the lifecycle of a new session.
     *
     * @param transfers the transfers to report as done when the session completes
     * @param selectionId the id under which the store holds references to the outgoing SSTables
     */
    SessionLifecycle(Setup setup, List<Transfer> transfers, SessionContent content, String selectionId) {
        this.setup = setup;
        this.transfers = transfers;
        this.content = content;
        this.selectionId = selectionId;
        this.timeouts = new SessionTimeouts(setup.clock(), setup.settings());
    }

    /** Moves the session to the given state and reports the change. Does nothing if the session is in that state. */
    void enter(SessionStep.Type next) {
        if (next != state) {
            state = next;
            report(next, /* text= */ "");
        }
    }

    /**
     * Reports a step to the observer. The observer is called directly, because an extra message to an actor would change
     * the order of events in a simulation.
     */
    void report(SessionStep.Type type, String text) {
        setup.stepObserver().accept(new SessionStep(setup.id(), setup.wire().self(), setup.peer(), type, text));
    }

    /** Adds the handlers that apply in every state. */
    BehaviorBuilder<Command> withCommonHandlers(BehaviorBuilder<Command> builder, SessionCounters counters) {
        return builder.onMessage(KeepAlive.class, fromPeer(keepAlive -> Behaviors.same()))
                .onMessageEquals(Tick.INSTANCE, () -> onTick(counters))
                .onMessage(SessionFailed.class, failure -> onPeerFailed(failure, counters))
                .onMessage(ConnectionLost.class, lost -> onConnectionLost(lost, counters))
                .onMessage(ContentFailed.class, failure -> fail(failure.cause(), failure.reason(), counters))
                .onMessage(
                        ProtocolViolated.class,
                        violation -> fail(setup.peer() + " " + violation.description(), counters))
                .onMessage(
                        Cancel.class, cancel -> fail(FailureCause.CANCELLED, "cancelled: " + cancel.reason(), counters))
                .onSignal(
                        PostStop.class,
                        stop -> fail(FailureCause.SHUTDOWN, setup.wire().self() + " is shutting down", counters));
    }

    private Behavior<Command> onPeerFailed(SessionFailed failure, SessionCounters counters) {
        return failLocally(setup.peer(), failure.cause(), setup.peer() + " reported: " + failure.reason(), counters);
    }

    private Behavior<Command> onConnectionLost(ConnectionLost lost, SessionCounters counters) {
        return failLocally(
                setup.peer(),
                FailureCause.CONNECTION,
                "connection with " + setup.peer() + " lost: " + lost.reason(),
                counters);
    }

    /** Starts a state in which the peer does not know the session yet. */
    BehaviorBuilder<Command> unconnected() {
        return withoutPeer(Behaviors.receive(Command.class), "selecting files", SessionCounters.ZERO);
    }

    /**
     * Adds the common handlers for an end that only commits its files, and whose peer may already have completed.
     * SessionFailed is ignored, because it may be the reply to a keep-alive that crossed the peer's last message.
     */
    BehaviorBuilder<Command> committing(BehaviorBuilder<Command> builder, SessionCounters counters) {
        return withoutPeer(
                builder.onMessage(SessionFailed.class, late -> Behaviors.same()), "committing files", counters);
    }

    /**
     * Adds the common handlers for a state in which the peer may not have the session. Such a state sends no
     * keep-alives, which the peer would answer with SessionFailed, and it ignores the socket timeout.
     */
    private BehaviorBuilder<Command> withoutPeer(
            BehaviorBuilder<Command> builder, String activity, SessionCounters counters) {
        return withCommonHandlers(
                builder.onMessageEquals(Tick.INSTANCE, () -> failIfStalled(activity, counters)), counters);
    }

    private Behavior<Command> failIfStalled(String activity, SessionCounters counters) {
        var stallReason = timeouts.stallReason();
        return stallReason.isEmpty()
                ? Behaviors.same()
                : failLocally(setup.wire().self(), FailureCause.DISK_ERROR, activity + ": " + stallReason, counters);
    }

    /** Starts a state of the handshake, in which nothing has been transferred yet. */
    BehaviorBuilder<Command> negotiating() {
        return withCommonHandlers(Behaviors.receive(Command.class), SessionCounters.ZERO);
    }

    private Behavior<Command> onTick(SessionCounters counters) {
        if (content.awaitsPermit()) {
            timeouts.recordWaitForPermit();
        }
        var timeoutReason = timeouts.timeoutReason(content.usesDataChannel());
        if (!timeoutReason.isEmpty()) {
            Probe.SESSION_TIMED_OUT.reach();
            var cause = timeouts.isPeerSilent() ? FailureCause.CONNECTION : FailureCause.STALLED;
            return fail(cause, setup.peer() + ": " + timeoutReason, counters);
        }
        setup.wire().send(new KeepAlive(setup.id()));
        return Behaviors.same();
    }

    /**
     * Handles a message that is invalid in the current state. A peer's message is a protocol violation and fails the
     * session. A local message is merely stale and is ignored.
     */
    Behavior<Command> onUnexpected(Command message, String activity, SessionCounters counters) {
        if (message instanceof StreamMessage peerMessage) {
            return fail(
                    setup.peer() + " violated the stream protocol: " + peerMessage.kind() + " while " + activity,
                    counters);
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
    Behavior<Command> complete(SessionCounters counters) {
        boolean isDone = counters.filesSent() == filesToSend && counters.filesReceived() >= filesToReceive;
        if (!Assertion.SESSION_AWAITS_ALL_FILES.check(isDone, "a session with %s ends at %s", setup.peer(), counters)) {
            return fail("internal error: not all files were transferred", counters);
        }
        boolean isInitiator = setup.id().initiator().equals(setup.wire().self());
        boolean isConfirmed = hasPeerCompleted
                || filesToSend == 0
                || !setup.settings().protocol().awaitsComplete(isInitiator);
        if (!Assertion.SENDER_AWAITS_COMPLETE.check(isConfirmed, "%s has not completed", setup.peer())) {
            return fail("internal error: the peer has not completed", counters);
        }
        return end(counters.toCompletedResult(setup.peer(), transfers));
    }

    private Behavior<Command> fail(String reason, SessionCounters counters) {
        return fail(FailureCause.OTHER, reason, counters);
    }

    /** Fails the session, and notifies the peer. */
    Behavior<Command> fail(FailureCause cause, String reason, SessionCounters counters) {
        setup.wire().send(new SessionFailed(setup.id(), cause, reason));
        return failLocally(setup.wire().self(), cause, reason, counters);
    }

    /**
     * Fails the session without notifying the peer, which is unreachable or does not have the session.
     *
     * @param origin the end that has detected the cause
     */
    private Behavior<Command> failLocally(NodeId origin, FailureCause cause, String reason, SessionCounters counters) {
        reachFailureProbe();
        var atFault = switch (cause) {
            case CONNECTION, STALLED, CORRUPT_TRANSFER, NOT_A_REPLICA ->
                List.of(setup.peer(), setup.wire().self());
            default -> List.of(origin);
        };
        return end(counters.toFailedResult(setup.peer(), cause, reason, atFault));
    }

    private void reachFailureProbe() {
        Probe.SESSION_FAILED_PREPARING.reachIf(
                state != SessionStep.Type.STREAMING && state != SessionStep.Type.WAIT_COMPLETE);
        Probe.SESSION_FAILED_STREAMING.reachIf(state == SessionStep.Type.STREAMING);
        Probe.SESSION_FAILED_COMPLETING.reachIf(state == SessionStep.Type.WAIT_COMPLETE);
    }

    /** Fails the session because the peer requested or sent ranges that this node does not own. */
    Behavior<Command> rejectUnowned(String subject, List<KeyspaceRanges> unowned, SessionCounters counters) {
        var reason = setup.wire().self() + " received " + subject + " from " + setup.peer()
                + " for ranges outside its owned ranges: " + unowned;
        return fail(FailureCause.NOT_A_REPLICA, reason, counters);
    }

    private Behavior<Command> end(SessionResult result) {
        var id = setup.id();
        report(result.completed() ? SessionStep.Type.COMPLETE : SessionStep.Type.FAILED, result.failure());
        content.close();
        setup.store().tell(new StreamStore.ReleaseAll(selectionId));
        setup.store().tell(new StreamStore.Abort(id.plan(), setup.peer(), id.index(), result.completed()));
        setup.owner().tell(new Ended(id, result));
        return terminated();
    }

    /** The final state, complete or failed. Ignores late messages until the owner stops the actor. */
    private static Behavior<Command> terminated() {
        return Behaviors.receive(Command.class)
                .onAnyMessage(late -> Behaviors.same())
                .build();
    }

    /**
     * Reports that the handshake is complete, with the file and byte totals of both directions. Also records the file
     * totals, against which {@link #complete} checks the counters.
     */
    void recordAndReportPrepared(List<StreamableFile> files, List<Summary> incoming) {
        filesToSend = files.stream().mapToInt(StreamableFile::components).sum();
        filesToReceive = incoming.stream().mapToInt(Summary::files).sum();
        publish(new Prepared(
                setup.id().plan(),
                setup.peer(),
                filesToSend,
                files.stream().mapToLong(StreamableFile::bytes).sum(),
                filesToReceive,
                incoming.stream().mapToLong(Summary::bytes).sum()));
    }

    void reportSending(TableId table, String sstable, long bytes, long total) {
        reportProgress(Direction.SENT, table, "/" + sstable, bytes, total);
    }

    void reportReceiving(TableId table, int sequence, long bytes, long total) {
        reportProgress(Direction.RECEIVED, table, "-" + sequence, bytes, total);
    }

    private void reportProgress(Direction direction, TableId table, String fileSuffix, long bytes, long total) {
        recordProgress();
        var name = table.keyspace() + "/" + table.table() + fileSuffix;
        publish(new Progress(setup.id().plan(), setup.peer(), direction, name, bytes, total));
    }

    private void publish(RangeStreamer.Event event) {
        setup.owner().tell(new EventOccurred(setup.id(), event));
    }
}

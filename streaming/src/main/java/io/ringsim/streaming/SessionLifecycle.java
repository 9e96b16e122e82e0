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
    private final String selection;
    private SessionStep.Type state = SessionStep.Type.INITIALIZED;
    private int filesToSend;
    private int filesToReceive;
    private boolean hasPeerCompleted;

    /**
     * Creates the lifecycle of a new session.
     *
     * @param transfers the transfers to report as done when the session completes
     * @param selection the id under which the store holds references to the outgoing SSTables
     */
    SessionLifecycle(Setup setup, List<Transfer> transfers, SessionContent content, String selection) {
        this.setup = setup;
        this.transfers = transfers;
        this.content = content;
        this.selection = selection;
        this.timeouts = new SessionTimeouts(setup.clock(), setup.settings());
    }

    /** Reports that the session is in the given state, unless it was in that state before. */
    void enter(SessionStep.Type next) {
        if (next != state) {
            state = next;
            report(next, "");
        }
    }

    /** Reports a step by a direct call, because a message to an actor would change the order of a simulation. */
    void report(SessionStep.Type type, String text) {
        setup.steps().accept(new SessionStep(setup.id(), setup.wire().self(), setup.peer(), type, text));
    }

    /** Adds the handlers that apply in every state. */
    BehaviorBuilder<Command> withCommonHandlers(BehaviorBuilder<Command> builder, SessionCounters tally) {
        return builder.onMessage(KeepAlive.class, fromPeer(keepAlive -> Behaviors.same()))
                .onMessageEquals(Tick.INSTANCE, () -> onTick(tally))
                .onMessage(
                        SessionFailed.class,
                        peer -> failed(peer.cause(), setup.peer() + " reported: " + peer.reason(), tally, false))
                .onMessage(
                        ConnectionLost.class,
                        lost -> failed("connection with " + setup.peer() + " lost: " + lost.reason(), tally, false))
                .onMessage(ContentFailed.class, content -> failed(content.cause(), content.reason(), tally, true))
                .onMessage(ProtocolViolated.class, peer -> failed(setup.peer() + " " + peer.description(), tally, true))
                .onMessage(
                        Cancel.class,
                        cancel -> failed(FailureCause.CANCELLED, "cancelled: " + cancel.reason(), tally, true))
                .onSignal(PostStop.class, stop -> failed(setup.wire().self() + " is shutting down", tally, true));
    }

    /** Starts a state in which the peer does not know the session yet. */
    BehaviorBuilder<Command> unconnected() {
        return withoutPeer(Behaviors.receive(Command.class), "selecting files", SessionCounters.ZERO);
    }

    /**
     * Adds the common handlers for an end that only commits its files, and whose peer may already have completed.
     * SessionFailed is ignored, because it may be the reply to a keep-alive that crossed the peer's last message.
     */
    BehaviorBuilder<Command> committing(BehaviorBuilder<Command> builder, SessionCounters tally) {
        return withoutPeer(builder.onMessage(SessionFailed.class, late -> Behaviors.same()), "committing files", tally);
    }

    /** No keep-alives are sent, because the peer would reject them, and the socket timeout does not apply. */
    private BehaviorBuilder<Command> withoutPeer(
            BehaviorBuilder<Command> builder, String activity, SessionCounters tally) {
        var ticking = builder.onMessageEquals(Tick.INSTANCE, () -> {
            var stalled = timeouts.stallReason();
            return stalled.isEmpty() ? Behaviors.same() : failed(activity + ": " + stalled, tally, false);
        });
        return withCommonHandlers(ticking, tally);
    }

    /** Starts a state of the handshake, in which nothing has been transferred yet. */
    BehaviorBuilder<Command> negotiating() {
        return withCommonHandlers(Behaviors.receive(Command.class), SessionCounters.ZERO);
    }

    private Behavior<Command> onTick(SessionCounters tally) {
        if (content.awaitsPermit()) {
            timeouts.recordWaitForPermit();
        }
        var timedOut = timeouts.timeoutReason(content.usesDataChannel());
        if (!timedOut.isEmpty()) {
            Probe.SESSION_TIMED_OUT.reach();
            return failed(setup.peer() + ": " + timedOut, tally, true);
        }
        setup.wire().send(new KeepAlive(setup.id()));
        return Behaviors.same();
    }

    /**
     * Handles a message that is invalid in the current state. A peer's message is a protocol violation and fails the
     * session. A local message is merely stale and is ignored.
     */
    Behavior<Command> unexpected(Command message, String activity, SessionCounters tally) {
        return message instanceof StreamMessage peerMessage
                ? failed(
                        setup.peer() + " violated the stream protocol: " + peerMessage.kind() + " while " + activity,
                        tally,
                        true)
                : Behaviors.same();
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

    Behavior<Command> completed(SessionCounters tally) {
        boolean isDone = tally.filesSent() == filesToSend && tally.filesReceived() >= filesToReceive;
        if (!Assertion.SESSION_AWAITS_ALL_FILES.check(isDone, "a session with %s ends at %s", setup.peer(), tally)) {
            return failed("internal error: not all files were transferred", tally, true);
        }
        boolean isInitiator = setup.id().initiator().equals(setup.wire().self());
        boolean isConfirmed = hasPeerCompleted
                || filesToSend == 0
                || !setup.settings().protocol().awaitsComplete(isInitiator);
        if (!Assertion.SENDER_AWAITS_COMPLETE.check(isConfirmed, "%s has not completed", setup.peer())) {
            return failed("internal error: the peer has not completed", tally, true);
        }
        return ended(tally.completed(setup.peer(), transfers));
    }

    private Behavior<Command> failed(String reason, SessionCounters tally, boolean tellPeer) {
        return failed(FailureCause.OTHER, reason, tally, tellPeer);
    }

    Behavior<Command> failed(FailureCause cause, String reason, SessionCounters tally, boolean tellPeer) {
        Probe.SESSION_FAILED_PREPARING.reachIf(
                state != SessionStep.Type.STREAMING && state != SessionStep.Type.WAIT_COMPLETE);
        Probe.SESSION_FAILED_STREAMING.reachIf(state == SessionStep.Type.STREAMING);
        Probe.SESSION_FAILED_COMPLETING.reachIf(state == SessionStep.Type.WAIT_COMPLETE);
        if (tellPeer) {
            setup.wire().send(new SessionFailed(setup.id(), cause, reason));
        }
        return ended(tally.failed(setup.peer(), cause, reason));
    }

    /** Fails the session because the peer requested or sent ranges that this node does not own. */
    Behavior<Command> rejectUnowned(String subject, List<KeyspaceRanges> unowned, SessionCounters tally) {
        var reason = setup.wire().self() + " received " + subject + " from " + setup.peer()
                + " for ranges outside its owned ranges: " + unowned;
        return failed(FailureCause.NOT_A_REPLICA, reason, tally, true);
    }

    private Behavior<Command> ended(SessionResult result) {
        var id = setup.id();
        report(result.completed() ? SessionStep.Type.COMPLETE : SessionStep.Type.FAILED, result.failure());
        content.close();
        setup.store().tell(new StreamStore.ReleaseAll(selection));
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

    /** Reports that the handshake is complete, with the file and byte totals of both directions. */
    void prepared(List<StreamableFile> files, List<Summary> incoming) {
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

    void sending(TableId table, String sstable, long bytes, long total) {
        progress(Direction.SENT, table, "/" + sstable, bytes, total);
    }

    void receiving(TableId table, int sequence, long bytes, long total) {
        progress(Direction.RECEIVED, table, "-" + sequence, bytes, total);
    }

    private void progress(Direction direction, TableId table, String file, long bytes, long total) {
        recordProgress();
        var name = table.keyspace() + "/" + table.table() + file;
        publish(new Progress(setup.id().plan(), setup.peer(), direction, name, bytes, total));
    }

    private void publish(RangeStreamer.Event event) {
        setup.owner().tell(new EventOccurred(setup.id(), event));
    }
}

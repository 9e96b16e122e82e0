package io.ringsim.history;

import io.ringsim.history.RunEvent.SessionEnded.State;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/**
 * Translates the events of nodes into {@link RunEvent}s, for simulated runs and for hosts. A translated event names the
 * node that published it, and an operation has its nodetool name.
 *
 * <p>Both ends of a stream session publish its events as {@link Node.Streamed}. The initiator publishes them a second
 * time, with the request that it streams for.
 */
public final class NodeEventTranslator {
    /** The ID in an event whose operation is unknown. The IDs of operations start at 1. */
    static final int NO_OPERATION_ID = 0;

    private NodeEventTranslator() {}

    /** Translates an event, unless it is the initiator's second copy of a stream event or has no counterpart. */
    public static Optional<RunEvent> translate(Duration at, Node.Event event) {
        return streamedRequestOf(event).isPresent()
                ? Optional.empty()
                : translate(at, event, request -> NO_OPERATION_ID);
    }

    /**
     * Translates an event, unless it has no counterpart.
     *
     * @param operationIds returns the ID of the operation that streams for a request
     */
    static Optional<RunEvent> translate(Duration at, Node.Event event, ToIntFunction<Request> operationIds) {
        if (event instanceof Node.ModeChanged changed) {
            return Optional.of(new RunEvent.StateChanged(at, changed.node(), changed.mode()));
        }
        if (event instanceof Node.Diverged) {
            return Optional.empty(); // The node publishes its change to DRAINED next, which is translated instead.
        }
        if (event instanceof Node.Streamed streamed) {
            return translateStreamEvent(
                    at, streamed.node(), /* operation= */ "", () -> NO_OPERATION_ID, streamed.event());
        }
        if (event instanceof Node.StreamedForPeer peerStream) {
            var request = peerStream.request();
            return translateStreamEvent(
                    at,
                    peerStream.node(),
                    request.nodetoolName(),
                    () -> operationIds.applyAsInt(request),
                    peerStream.event());
        }
        return translateProgress(at, (Node.OperationProgressed) event, operationIds);
    }

    private static Optional<RunEvent> translateProgress(
            Duration at, Node.OperationProgressed progress, ToIntFunction<Request> operationIds) {
        if (progress.event() instanceof Operation.Step step) {
            return Optional.of(new RunEvent.StepReached(at, progress.node(), progress.operation(), step.text()));
        }
        if (progress.event() instanceof Operation.Ended ended) {
            var outcome = ended.outcome();
            return Optional.of(new RunEvent.OperationEnded(
                    at,
                    progress.node(),
                    progress.operation(),
                    Expectation.Outcome.of(outcome),
                    outcome.reason(),
                    NO_OPERATION_ID));
        }
        if (progress.event() instanceof Operation.Streaming streaming) {
            IntSupplier operationId = () -> operationIds.applyAsInt(progress.request());
            return translateStreamEvent(at, progress.node(), progress.operation(), operationId, streaming.event());
        }
        return Optional.empty();
    }

    /** Returns the request, if the event is the initiator's second copy of a stream event. */
    static Optional<Request> streamedRequestOf(Node.Event event) {
        if (event instanceof Node.OperationProgressed progress && progress.event() instanceof Operation.Streaming) {
            return Optional.of(progress.request());
        }
        return event instanceof Node.StreamedForPeer peerStream ? Optional.of(peerStream.request()) : Optional.empty();
    }

    private static Optional<RunEvent> translateStreamEvent(
            Duration at, NodeId node, String operation, IntSupplier operationId, RangeStreamer.Event event) {
        if (event instanceof RangeStreamer.Progress progress) {
            var file = progress.file();
            var direction = progress.direction();
            return Optional.of(new RunEvent.FileProgressed(
                    at,
                    node,
                    event.plan(),
                    progress.peer(),
                    direction,
                    file.name(direction),
                    file.position(),
                    file.bytes()));
        }
        if (event instanceof RangeStreamer.Prepared prepared) {
            var session = prepared.session();
            return Optional.of(new RunEvent.SessionPrepared(
                    at,
                    node,
                    operation,
                    event.plan(),
                    prepared.peer(),
                    session.sent().totalFiles(),
                    session.sent().totalBytes(),
                    session.received().totalFiles(),
                    session.received().totalBytes(),
                    operationId.getAsInt(),
                    session.id().attempt(),
                    session.reusedBytes()));
        }
        return event instanceof RangeStreamer.SessionEnded ended
                ? Optional.of(endOf(at, ended.session(), operation, operationId.getAsInt()))
                : Optional.empty();
    }

    /** Returns the last event of a session, whose record is still open if the run ends first. */
    static RunEvent.SessionEnded endOf(Duration at, SessionRecord session, String operation, int operationId) {
        return new RunEvent.SessionEnded(
                at,
                session.id().node(),
                operation,
                session.id().plan(),
                session.id().peer(),
                session.hasEnded() ? State.valueOf(session.state().name()) : State.STREAMING,
                session.failure().map(SessionRecord.Failure::reason).orElse(""),
                session.sent().durableFiles(),
                session.sent().bytes(),
                session.received().durableFiles(),
                session.received().bytes(),
                session.retries(),
                /* curve= */ List.of(),
                operationId,
                session.id().attempt(),
                session.reusedFiles(),
                session.reusedBytes());
    }

    /** Returns the record that a stream event carries. */
    static Optional<SessionRecord> sessionOf(Node.Event event) {
        RangeStreamer.Event stream = null;
        if (event instanceof Node.Streamed streamed) {
            stream = streamed.event();
        } else if (event instanceof Node.StreamedForPeer peerStream) {
            stream = peerStream.event();
        } else if (event instanceof Node.OperationProgressed progress
                && progress.event() instanceof Operation.Streaming streaming) {
            stream = streaming.event();
        }
        return stream instanceof RangeStreamer.SessionEvent ofSession
                ? Optional.of(ofSession.session())
                : Optional.empty();
    }
}

package io.ringsim.run;

import io.ringsim.check.availability.RingHealth;
import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory.Period;
import io.ringsim.history.FaultSearch;
import io.ringsim.history.StreamHistory;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.process.RunningNode;
import io.ringsim.process.StreamLedger.End;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.SessionRecord;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.FailedOperation.InjectedStep;
import io.ringsim.verdict.FailedOperation.Origin;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a failed or hanging operation. A node knows only what it has observed, such as a timeout. The simulation also
 * knows the step that has caused it, and the record at the other end of a session.
 */
record FailureOrigins(RunParts parts) {
    private static final int NAMED_SESSIONS_MAX = 3;
    private static final String NO_FAULT = "no fault explains it, so RingSim or a plug-in has a bug";

    /** The text of an {@link Origin}, and the fault that it names. */
    private record Explanation(String text, Optional<Period> fault) {
        Origin toOrigin() {
            return new Origin(
                    text,
                    fault.map(period ->
                            new InjectedStep(period.kind(), period.startedAt(), period.step(), period.isEndless())));
        }
    }

    /** Returns the origin of an operation's failure, or empty if the node's observation says it all. */
    Optional<Origin> ofFailure(TrackedOperation operation) {
        return explanationOf(operation).map(Explanation::toOrigin);
    }

    private Optional<Explanation> explanationOf(TrackedOperation operation) {
        return operation
                .outcome()
                .flatMap(FailedOperation::failureOf)
                .flatMap(failure -> decisiveEnd(operation)
                        .filter(any -> !operation.wasInterrupted())
                        .flatMap(end -> ofSession(end, failure))
                        .or(() -> ofOperation(operation, failure)));
    }

    /**
     * Returns why an operation has ended. The node's reason is preceded by the origin if a fault on a chosen message has
     * caused the failure, because no node knows that message.
     */
    String explain(TrackedOperation operation, String reason) {
        if (parts.log.faults().all().stream().noneMatch(Period::concernsMessage)) {
            return reason;
        }
        return explanationOf(operation)
                .filter(explanation -> explanation.fault().stream().anyMatch(Period::concernsMessage))
                .map(explanation -> explanation.text() + ". " + reason)
                .orElse(reason);
    }

    /**
     * Returns the first failed session of the plan that was opened last, because the operation has continued after earlier
     * plans. Omits the sessions that were cancelled, as they are when another session of their plan fails.
     */
    private Optional<End> decisiveEnd(TrackedOperation operation) {
        var ends = SessionRecord.withoutReplaced(operation.progress().sessions()).stream()
                .flatMap(session -> parts.ring.streams().end(session.id()).stream())
                .toList();
        var lastPlans = new HashMap<NodeId, String>();
        ends.forEach(
                end -> lastPlans.put(end.record().id().node(), end.record().id().plan()));
        return ends.stream()
                .filter(end -> lastPlans.containsValue(end.record().id().plan()))
                .filter(end ->
                        end.record().failure().stream().anyMatch(failure -> failure.cause() != FailureCause.CANCELLED))
                .min(Comparator.comparing(end -> end.endedAt().orElseGet(parts.ring::now)));
    }

    private Optional<Explanation> ofOperation(TrackedOperation operation, Failure failure) {
        var atFault = operation.wasInterrupted() ? List.<NodeId>of() : failure.nodes();
        var nodes = Stream.concat(atFault.stream(), Stream.of(operation.node()))
                .filter(node -> !operation.deadNode().equals(Optional.of(node)) || operation.wasInterrupted())
                .toList();
        var search = new FaultSearch(
                failure.cause(),
                operation.wasInterrupted() && !failure.nodes().isEmpty() ? failure.nodes() : nodes,
                parts.ring.nodes().stream().map(RunningNode::id).toList(),
                operation
                        .startedAt()
                        .minus(RingHealth.detectionTime(parts.scenario().model())),
                operation.endedAt().orElseGet(parts.ring::now),
                Optional.empty());
        return search.findIn(parts.log.faults()).map(fault -> {
            boolean isObvious = fault.impact() == Impact.STOPPED
                    && failure.cause() == Cause.NODE_DOWN
                    && FailedOperation.keyspaceWithoutSource(failure).isEmpty();
            return blame(search, fault, isObvious ? "" : FailedOperation.describe(failure));
        });
    }

    private Optional<Explanation> ofSession(End end, Failure failure) {
        var id = end.record().id();
        var facts = parts.streams.failureOf(id, end.openedAt(), end.endedAt().orElseGet(parts.ring::now));
        var byPolicy = policyFailureOf(id).or(() -> policyFailureOf(id.ofPeer()));
        if (byPolicy.isPresent() && failure.cause() != Cause.CORRUPT_TRANSFER) {
            return Optional.of(new Explanation(byPolicy.get(), Optional.empty()));
        }
        var observation =
                byPolicy.or(() -> observationOf(end.record())).orElseGet(() -> FailedOperation.describe(failure));
        if (!parts.streamChecks().explains(facts)) {
            var evidence = parts.streamChecks().describeExcessRejections(facts).orElse(observation);
            return Optional.of(new Explanation(NO_FAULT + ": " + evidence, Optional.empty()));
        }
        var from = facts.lostConnection()
                .map(StreamHistory.LostConnection::lastWorkedAt)
                .filter(at -> at.compareTo(facts.openedAt()) < 0)
                .orElse(facts.openedAt());
        var search = searchOf(failure.cause(), id, from, facts.failedAt());
        return search.findIn(parts.log.faults()).map(fault -> blame(search, fault, observation + successorsNote(id)));
    }

    /** Returns how long successors were tried, or an empty string unless the last of them has failed to reach its peer. */
    private String successorsNote(SessionRecord.Id id) {
        var successors = Stream.iterate(id.attempt() + 1, attempt -> attempt + 1)
                .map(attempt -> parts.ring.streams().end(id.withAttempt(attempt)))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .toList();
        if (successors.isEmpty()
                || successors.getLast().record().failure().stream()
                        .noneMatch(failure -> failure.cause() == FailureCause.CONNECTION)) {
            return "";
        }
        var until = successors.getLast().endedAt().orElseGet(parts.ring::now);
        var timeout = parts.scenario().model().streaming().resumeTimeout();
        return "; " + Amounts.count(successors.size(), "successor") + " tried to resume the stream until "
                + Amounts.timestamp(until) + " (stream_resume_timeout is " + Amounts.duration(timeout) + ")";
    }

    private Optional<String> policyFailureOf(SessionRecord.Id id) {
        return parts.ring
                .streams()
                .end(id)
                .flatMap(End::policyFailure)
                .map(failure -> "on " + id.node() + ", " + failure.reason());
    }

    private static FaultSearch searchOf(Cause cause, SessionRecord.Id id, Duration from, Duration until) {
        var ends = List.of(id.node(), id.peer());
        return new FaultSearch(cause, ends, ends, from, until, Optional.of(id.plan()));
    }

    private static Explanation blame(FaultSearch search, Period fault, String observation) {
        return new Explanation(
                search.describe(fault) + (observation.isEmpty() ? "" : "; " + observation), Optional.of(fault));
    }

    /** Returns what an end of a failed session has seen, or empty if the cause and its nodes say that. */
    private Optional<String> observationOf(SessionRecord session) {
        var cause = session.failure().orElseThrow().cause();
        var observer = mostInformativeEnd(session);
        var node = observer.id().node();
        if (cause == FailureCause.CORRUPT_TRANSFER) {
            return observer.received().files().stream()
                    .filter(file -> file.outcome() == SessionRecord.Outcome.CORRUPT)
                    .findFirst()
                    .map(file -> node + " found " + file + " corrupt, and had no retry left");
        }
        return Optional.of(node
                        + (observer.hasEnded() ? " failed while it waited for " : " still waited for ")
                        + observer.waitsFor()
                        + peerNote(observer))
                .filter(any -> cause == FailureCause.CONNECTION
                        || cause == FailureCause.STALLED
                        || cause == FailureCause.SHUTDOWN);
    }

    /** Returns the end that still lacks files, if its process lives, because it knows which file is missing. */
    private SessionRecord mostInformativeEnd(SessionRecord session) {
        return peerOf(session)
                .filter(peer -> peer.received().durableFiles() < peer.received().totalFiles())
                .filter(peer -> peer.failure().stream().noneMatch(failure -> failure.cause() == FailureCause.SHUTDOWN))
                .orElse(session);
    }

    private Optional<SessionRecord> peerOf(SessionRecord session) {
        return parts.ring.streams().end(session.id().ofPeer()).map(End::record);
    }

    private String peerNote(SessionRecord session) {
        return peerOf(session)
                .filter(peer -> peer.state() == SessionRecord.State.COMPLETE)
                .map(peer -> ", although " + peer.id().node() + " had ended the session")
                .orElse("");
    }

    /** Returns what a hanging operation waits for: its open sessions, or else its step. */
    String describeHang(TrackedOperation operation) {
        var plans = operation.progress().sessions().stream()
                .map(session -> session.id().plan())
                .toList();
        var open = parts.ring.streams().openEnds().stream()
                .filter(end ->
                        end.record().id().initiator().equals(end.record().id().node()))
                .filter(end -> plans.contains(end.record().id().plan())
                        || end.record().id().node().equals(operation.node()))
                .toList();
        if (open.isEmpty()) {
            var step = operation.describeStep();
            var stalled = new Failure(Cause.STALLED, List.of(), step);
            return ofOperation(operation, stalled).map(Explanation::text).orElse(step);
        }
        var search =
                searchOf(Cause.STALLED, open.get(0).record().id(), open.get(0).openedAt(), parts.ring.now());
        var cause = search.findIn(parts.log.faults()).map(search::describe).orElse(NO_FAULT);
        int omitted = open.size() - NAMED_SESSIONS_MAX;
        return cause + "; "
                + open.stream()
                        .limit(NAMED_SESSIONS_MAX)
                        .map(this::describeOpen)
                        .collect(Collectors.joining("; "))
                + (omitted > 0 ? "; and " + Amounts.count(omitted, "more session") : "");
    }

    private String describeOpen(End end) {
        var session = end.record();
        var observer = mostInformativeEnd(session);
        var timeout = end.nextTimeout()
                .map(next -> ", and would time out at "
                        + Amounts.timestamp(parts.ring.now().plus(next.remaining())))
                .orElse("");
        return "the session of " + session.id().node() + " with " + session.id().peer() + " is " + session.state()
                + " at "
                + Amounts.bytes(session.progressBytes()) + " of " + Amounts.bytes(session.totalBytes()) + timeout + ": "
                + observer.id().node() + " waits for " + observer.waitsFor() + peerNote(observer);
    }
}

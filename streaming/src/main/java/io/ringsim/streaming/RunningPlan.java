package io.ringsim.streaming;

import io.ringsim.data.Amounts;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A stream plan of this node, until each of its sessions has completed or has failed for good. Not thread-safe. */
final class RunningPlan {
    /** One session of the plan, with its successors. */
    final class Part {
        final StreamPlan.Session transfers;
        private Succession succession = Succession.NONE;
        private boolean isWaiting;

        private Part(StreamPlan.Session transfers) {
            this.transfers = transfers;
        }

        RangeStreamer.Stream stream() {
            return stream;
        }

        Succession succession() {
            return succession;
        }

        /** Ends the backoff. Returns false if the part has been given up meanwhile. */
        boolean tryResume() {
            boolean wasWaiting = isWaiting;
            isWaiting = false;
            return wasWaiting;
        }

        /** Records the end of the part's session. Returns the wait before its successor, or empty if it gets none. */
        Optional<Duration> onEnded(SessionEnded ended, Duration now) {
            if (!Succession.isBreak(ended.session())) {
                var cause = ended.result().cause();
                // A successor that its peer refuses leaves the operation where the break has left it.
                results.add(cause == FailureCause.NOT_A_REPLICA ? breakOr(ended) : ended);
                return Optional.empty();
            }
            succession = succession.after(ended, now);
            var backoff = succession.backoff(now, resumeTimeout).filter(_ -> mayReplace);
            isWaiting = backoff.isPresent();
            if (!isWaiting) {
                results.add(mayReplace ? expiredBreak() : breakOr(ended));
            }
            return backoff;
        }

        /** Returns the break that has outlasted the time for successors. Its reason counts them, if there were any. */
        private SessionEnded expiredBreak() {
            var outage = succession.outage().orElseThrow();
            var broken = outage.cause();
            if (outage.laterFailures() == 0) {
                return broken;
            }
            var first = broken.session().failure().orElseThrow();
            var reason = first.reason() + ", and " + Amounts.count(outage.laterFailures(), "successor")
                    + " got no further within stream_resume_timeout (" + Amounts.duration(resumeTimeout) + ")";
            var failure = new SessionRecord.Failure(first.cause(), reason, first.atFault());
            return new SessionEnded(withFailure(broken.session(), failure), broken.transfers());
        }

        private SessionEnded breakOr(SessionEnded ended) {
            return succession.outage().map(Succession.Outage::cause).orElse(ended);
        }
    }

    private final RangeStreamer.Stream stream;
    private final Duration resumeTimeout;
    private final List<Part> parts;
    private final List<SessionEnded> results = new ArrayList<>();
    private boolean mayReplace;

    RunningPlan(RangeStreamer.Stream stream, StreamPlan plan, StreamingSettings settings) {
        this.stream = stream;
        this.resumeTimeout = settings.resumeTimeout();
        this.parts = plan.sessions().stream().map(Part::new).toList();
        this.mayReplace = settings.resumesStreams() && stream.ringVersion().isPresent();
    }

    RangeStreamer.Stream stream() {
        return stream;
    }

    List<Part> parts() {
        return parts;
    }

    /** Replaces no more sessions if the plan was made for an older ring, in which its sources were replicas. */
    void onRingVersion(int version) {
        if (mayReplace && version > stream.ringVersion().orElseThrow()) {
            Probe.SESSION_NOT_REPLACED_ON_NEW_RING.reachIf(parts.stream().anyMatch(part -> part.isWaiting));
            giveUp(UnaryOperator.identity());
        }
    }

    /** Replaces no more sessions, and ends the parts that wait for a successor as cancelled. */
    void onCancelled(NodeId self, String reason) {
        var failure = new SessionRecord.Failure(FailureCause.CANCELLED, "cancelled: " + reason, List.of(self));
        giveUp(broken -> new SessionEnded(withFailure(broken.session(), failure), broken.transfers()));
    }

    private static SessionRecord withFailure(SessionRecord session, SessionRecord.Failure failure) {
        return new SessionRecord(
                session.id(),
                session.state(),
                session.isSelectingFiles(),
                session.sent(),
                session.received(),
                Optional.of(failure),
                session.keepsFiles());
    }

    private void giveUp(UnaryOperator<SessionEnded> resultOfBreak) {
        mayReplace = false;
        for (var part : parts) {
            if (part.tryResume()) {
                results.add(resultOfBreak.apply(
                        part.succession.outage().orElseThrow().cause()));
            }
        }
    }

    /** Returns the plan's last event, or empty if a part has no result yet. */
    Optional<RangeStreamer.Finished> finished() {
        if (results.size() < parts.size()) {
            return Optional.empty();
        }
        return Optional.of(new RangeStreamer.Finished(
                stream.plan(),
                results.stream().map(SessionEnded::result).toList(),
                results.stream().flatMap(ended -> ended.missing().stream()).toList()));
    }
}

package io.ringsim.scenario;

import io.ringsim.ring.NodeId;
import io.ringsim.setup.Shortcut;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An assertion about a run, from the {@code expect:} list of a scenario. Each implementation is a record that
 * evaluates the assertion and declares its keys; {@link io.ringsim.check.expectation.Expectations} lists them.
 */
public interface Expectation {

    /** Evaluates the expectation against the run so far. */
    Finding evaluate(Observations run);

    /**
     * Returns the time at which this expectation needs the nodes' ring views compared, in addition to the end of the
     * run.
     */
    default Optional<Duration> comparesViewsAt() {
        return Optional.empty();
    }

    /** Returns the time by which this expectation requires the ring to settle; empty while a fault or step is ahead. */
    default Optional<Duration> settlesBy(Observations run) {
        return Optional.empty();
    }

    /**
     * Returns whether this expectation expects the given outcome of an operation. An operation that does not complete
     * fails the run unless its outcome is expected.
     */
    default boolean expectsOutcome(String operation, NodeId node, Outcome outcome) {
        return false;
    }

    /** Returns whether {@link #expectsOutcome} covers an operation whose steps have the given names. */
    default boolean coversStep(List<String> names) {
        return true;
    }

    /** Returns the types of the {@link Observations#sentMessages} that the run must record. */
    default List<String> messageTypes() {
        return List.of();
    }

    /** Returns whether the run must not use a shortcut, because that would hide what this expectation observes. */
    default boolean rulesOut(Shortcut shortcut) {
        return false;
    }

    /** Returns whether the {@code within:} deadline has passed, so that this expectation can no longer be met. */
    default boolean isOverdue(Observations run) {
        return false;
    }

    /** Returns whether the run is allowed to violate the named invariant. */
    default boolean allowsViolationOf(String invariant) {
        return false;
    }

    /** Returns whether the run is allowed to lose acknowledged writes. */
    default boolean allowsLostWrites() {
        return false;
    }

    /** Returns whether the run is allowed to lose the writes and copies whose loss a rule explains. */
    default boolean allowsDocumentedLoss() {
        return allowsLostWrites();
    }

    /** Returns whether this expectation is a bound on a metric. */
    default boolean isMetricBound() {
        return false;
    }

    /** Returns why the run cannot decide this expectation, whatever {@link #evaluate} finds; empty if it can. */
    default Optional<String> uncheckedReason(Observations run) {
        return Optional.empty();
    }

    /** Returns whether this expectation cannot be judged from a sample of the requests. */
    default boolean needsEveryRequest() {
        return false;
    }

    /** Returns the longest time between two samples of the gauges with which this expectation can be judged. */
    default Optional<Duration> resolution() {
        return Optional.empty();
    }

    /** Returns the parts of its scenario that this expectation relies on. Shrinking keeps them if it has failed. */
    default Premise premise() {
        return Premise.TIMELINE;
    }

    /**
     * The parts of a scenario that an expectation relies on, from the fewest to the most. If shrinking removed such a
     * part, the expectation could fail even on a correct ring.
     */
    enum Premise {
        /** None: a correct ring also meets the expectation with fewer nodes, steps and data. */
        NONE,
        /** The ring, its data and the operations, as for an upper bound on a time or size. */
        RING,
        /** Also the faults and clients, as for an expected failure or a lower bound. */
        TIMELINE
    }

    /**
     * The result of evaluating an expectation at some point of a run.
     *
     * @param name a description of the expectation
     * @param isOpen whether later events can still change the result
     * @param decided the virtual time at which the result was reached, if known
     * @param evidence the violation that the detail names first, if any
     * @param missed the threshold of a client metric that is not met, if any
     * @param claim the node and what is expected of it, if several nodes can meet the same expectation
     */
    record Finding(
            String name,
            boolean holds,
            boolean isOpen,
            String detail,
            Optional<Duration> decided,
            Optional<Violation> evidence,
            Optional<MissedThreshold> missed,
            Optional<NodeClaim> claim) {
        public Finding(String name, boolean holds, boolean isOpen, String detail) {
            this(name, holds, isOpen, detail, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        /** Returns whether the expectation is not met, and later events cannot change that. */
        public boolean hasFailed() {
            return !holds && !isOpen;
        }

        /** Returns a copy with the time at which the result was reached. */
        public Finding withDecisionTime(Optional<Duration> time) {
            return new Finding(name, holds, isOpen, detail, time, evidence, missed, claim);
        }

        /** Returns a copy with the violation that the detail names first. */
        public Finding withEvidence(Optional<Violation> violation) {
            return new Finding(name, holds, isOpen, detail, decided, violation, missed, claim);
        }

        /** Returns a copy with the node and what is expected of it. */
        public Finding withClaim(NodeClaim newClaim) {
            return new Finding(name, holds, isOpen, detail, decided, evidence, missed, Optional.of(newClaim));
        }
    }

    /**
     * An expectation about one node.
     *
     * @param text the expectation without the node's name: {@code is NORMAL within 9h}
     */
    record NodeClaim(NodeId node, String text) {}

    /**
     * A threshold that a client metric does not meet.
     *
     * @param metric the name of the metric: {@code clients.p99}
     */
    record MissedThreshold(String metric) {}

    /** The outcome of an operation. */
    enum Outcome {
        COMPLETED,
        /** The topology change took effect, but some replica lacks data that it now owns. */
        INCOMPLETE,
        FAILED,
        REFUSED,
        /** The operation was still running when the run ended. A scenario that expects this outcome expects the operation to hang. */
        UNFINISHED;

        /** Returns the name used in scenario files and reports. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Outcome of(io.ringsim.operation.Operation.Outcome outcome) {
            if (outcome instanceof io.ringsim.operation.Operation.Completed completed) {
                return completed.missing().isEmpty() ? COMPLETED : INCOMPLETE;
            }
            return outcome instanceof io.ringsim.operation.Operation.Failed ? FAILED : REFUSED;
        }
    }
}

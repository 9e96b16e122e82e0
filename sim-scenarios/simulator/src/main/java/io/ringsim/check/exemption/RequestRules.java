package io.ringsim.check.exemption;

import io.ringsim.check.exemption.Assessment.Standing;
import java.time.Duration;
import java.util.Optional;

/**
 * The rules under which a client request may fail although its coordinator and enough replicas were healthy. Each
 * method implements the {@link Rule} of the same name, and returns empty if that rule does not apply.
 *
 * <p>The evidence text of a rule names no nodes, because reports group failures by that text. The description of each
 * failed request names its replicas instead.
 */
public final class RequestRules {
    /** How long after the response to a schema change other requests may fail, while the change reaches all nodes. */
    public static final Duration SCHEMA_SPREADING = Duration.ofSeconds(5);

    private RequestRules() {}

    /**
     * A coordinator sends nothing to a replica that it has marked down. Gossip may mark a reachable node down when
     * heartbeats are lost on other links, and any failure detector may on a network that is lossy throughout.
     */
    public static Optional<Exemption> falseConviction(Assessment replicas) {
        return Rule.FALSE_CONVICTION.when(
                replicas.hasTooFewHealthy() && !replicas.hasTooFewWithConvicted(),
                "a fault on other links made the coordinator mark a healthy replica down");
    }

    /**
     * Excuses a request whose coordinator may have waited for a faulty replica that its failure detector had not yet
     * marked down. This explains only a timeout, unless the request was forwarded to the faulty replica.
     *
     * @param mayHaveWaited whether the request timed out, or was passed to a replica that leads it
     */
    public static Optional<Exemption> undetectedFault(Assessment replicas, boolean mayHaveWaited) {
        return Rule.UNDETECTED_FAULT.when(
                mayHaveWaited
                        && !replicas.isRequired()
                        && replicas.nodes(Standing.OVERLOADED).isEmpty(),
                "the coordinator may have waited for a replica that was faulty but not marked down");
    }

    /**
     * Excuses a timeout that slow hardware explains. The scenario sets the speed of the hardware, so a request can time
     * out without any fault.
     *
     * @param measured the replicas of a request that timed out, of which the slow ones count as overloaded
     */
    public static Optional<Exemption> overload(Assessment measured, boolean isCoordinatorSlow) {
        return Rule.OVERLOAD.when(
                !measured.isRequired() || isCoordinatorSlow,
                "modelled overload: a CPU, disk or link was too slow for the timeout");
    }

    /** Paxos rounds for one partition preempt each other until one of them times out. [StorageProxy#cas] */
    public static Optional<Exemption> paxosContention(boolean hasTimedOut, boolean isContended) {
        return Rule.PAXOS_CONTENTION.when(
                hasTimedOut && isContended, "Paxos contention: another request competed for the partition");
    }

    /**
     * A request can reach a replica that is ahead of its coordinator or behind it, and schema changes compete for the
     * next entry of the metadata log.
     *
     * @param changeSent the start of a change of the request's table, or of any table if the request is a schema change
     */
    public static Optional<Exemption> concurrentSchemaChange(
            Duration sent, Duration ended, Duration changeSent, Duration changeEnded) {
        return Rule.CONCURRENT_SCHEMA_CHANGE.when(
                changeSent.compareTo(ended) <= 0
                        && changeEnded.plus(SCHEMA_SPREADING).compareTo(sent) >= 0,
                "a schema change was in progress");
    }

    /**
     * Excuses a failed final read. All faults have ended by then, but a node that has stopped permanently may have left
     * a key without a quorum. The report still lists such a key, because its data was not checked.
     *
     * @param shortage what the last read of the key lacked; empty if its coordinator and enough replicas were healthy
     */
    public static Optional<Exemption> unreadableKey(Optional<String> shortage) {
        return shortage.map(Rule.UNREADABLE_KEY::because);
    }
}

package io.ringsim.operation.step;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Improvement;
import io.ringsim.spi.Handoff;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The step of a decommission that waits until the node's hints and batchlog entries are on other nodes, as Cassandra's
 * {@code StorageService#unbootstrap} waits for its batchlog replay and for {@code streamHints}.
 *
 * @param isMember whether the node still serves requests, so that the step ignores the hints and entries that arrive later
 * @param sessions the stream sessions, for the outcome of a failure
 */
public record HandoffStep(
        OperationContext operation,
        Steps steps,
        boolean isMember,
        List<RangeStreamer.SessionResult> sessions,
        Steps.Next next) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The time without progress after which the step fails. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Cassandra tries to transfer hints twice, 10 s apart ({@code HintsDispatchExecutor.TransferHintsTask}). */
    private static final Duration CASSANDRA_TIMEOUT = Duration.ofSeconds(15);

    /** A placeholder for the remaining work until the first reply. It is so large that any reply counts as progress. */
    private static final Handoff.Remaining NO_REPLY_YET = new Handoff.Remaining(Integer.MAX_VALUE, 0, 0);

    public Behavior<Command> begin(RingKnowledge knowledge) {
        return poll(knowledge, NO_REPLY_YET, Duration.ZERO);
    }

    /**
     * Asks the node's coordinator for the work that it has not handed over yet.
     *
     * @param atLastProgress the work that remained when the amount last decreased
     * @param stalledFor the time since the amount last decreased
     */
    private Behavior<Command> poll(RingKnowledge knowledge, Handoff.Remaining atLastProgress, Duration stalledFor) {
        var replyTo = steps.context().messageAdapter(Handoff.Remaining.class, Operation.HandoffReplied::new);
        boolean ignoresNew = isMember && !atLastProgress.equals(NO_REPLY_YET);
        operation.actors().coordinator().tell(new Handoff(ignoresNew, replyTo));
        return steps.awaitReply(
                Operation.HandoffReplied.class,
                knowledge,
                (later, reply) -> onReply(later, atLastProgress, reply.remaining(), stalledFor));
    }

    private Behavior<Command> onReply(
            RingKnowledge knowledge,
            Handoff.Remaining atLastProgress,
            Handoff.Remaining remaining,
            Duration stalledFor) {
        if (remaining.total() == 0) {
            return next.apply(knowledge);
        }
        if (atLastProgress.equals(NO_REPLY_YET)) {
            steps.report("Waiting for other nodes to take over " + remaining);
        }
        boolean hasProgressed =
                remaining.batches() < atLastProgress.batches() || remaining.total() < atLastProgress.total();
        var waited = hasProgressed ? Duration.ZERO : stalledFor.plus(POLL_INTERVAL);
        boolean usesLongTimeout =
                operation.settings().rules().has(Improvement.AWAITS_LAST_HINTS) || remaining.batches() > 0;
        if (waited.compareTo(usesLongTimeout ? TIMEOUT : CASSANDRA_TIMEOUT) < 0) {
            return steps.sleep(
                    POLL_INTERVAL, knowledge, later -> poll(later, hasProgressed ? remaining : atLastProgress, waited));
        }
        return fail(knowledge, remaining, waited);
    }

    private Behavior<Command> fail(RingKnowledge knowledge, Handoff.Remaining remaining, Duration waited) {
        var remedy = isMember
                ? "The node stays LEAVING; check its peers and its connections, and decommission it again"
                : "The node has left the ring, and keeps trying; stop it only when it has no pending hints, or run repair";
        var reason = "for " + Amounts.duration(waited) + ", no node has taken over the writes that " + operation.node()
                + " keeps for others (" + remaining + "). " + remedy;
        var nodes = new ArrayList<>(knowledge.view().ring().nodes());
        nodes.removeIf(knowledge.alive(operation.node()));
        var cause = nodes.isEmpty() ? Operation.Cause.OTHER : Operation.Cause.NODE_DOWN;
        nodes.add(operation.node());
        return steps.end(new Operation.Failed(new Operation.Failure(cause, nodes, reason), sessions));
    }
}

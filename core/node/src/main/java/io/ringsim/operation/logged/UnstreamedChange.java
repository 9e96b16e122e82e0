package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.logged.ChangeProposer.Edit;
import io.ringsim.operation.logged.ChangeProposer.Proposal;
import io.ringsim.operation.logged.LoggedChange.Round;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.Refusal;
import java.util.List;

/**
 * A {@link LoggedChange} that streams nothing: a join without a bootstrap, or an assassination. Its barrier still keeps the
 * former replicas from serving reads that miss later writes.
 */
record UnstreamedChange(LoggedChange change, OperationContext operation, Steps steps, Request request) {
    /**
     * Makes the node a member without streaming.
     *
     * @param joining the node's state during the change
     * @param member its state afterwards
     */
    Behavior<Command> join(RingKnowledge knowledge, Endpoint joining, Endpoint member, Next revalidate, Next next) {
        Edit join = (entry, self) -> entry.with(entry.topology()
                        .withArrival(new NodePlacement(member, self.incarnation(), /* isSwitching= */ false)))
                .withCandidate(self, List.of());
        return run(knowledge, joining, join, revalidate, next);
    }

    Behavior<Command> remove(RingKnowledge knowledge, Next revalidate, Next next) {
        Edit remove = (entry, self) -> entry.withDeparture(request.node(), Departure.Reason.REMOVED);
        return run(
                knowledge,
                change.removing(knowledge, knowledge.view().generation(request.node())),
                remove,
                revalidate,
                next);
    }

    /** Takes a single entry if the change displaces no replica, and otherwise the three entries of every change. */
    private Behavior<Command> run(RingKnowledge knowledge, Endpoint pending, Edit atOnce, Next revalidate, Next next) {
        var barrier = change.planner().barrier(knowledge.view().ring(), knowledge);
        Edit edit = (entry, self) -> barrier.groups().isEmpty() ? atOnce.apply(entry, self) : entry;
        Next start = later -> {
            if (later.topologyEpoch() != knowledge.topologyEpoch()) {
                return revalidate.apply(later);
            }
            if (request instanceof Join) {
                steps.persistJoining(pending.tokens());
            }
            return change.isStarted(later)
                    ? switching(later, next)
                    : change.preparing(later, pending, revalidate, started -> switching(started, next));
        };
        Next fence = later -> steps.await(
                latest -> findDown(barrier, latest).isEmpty(),
                LoggedChange.MARK_UP_TIMEOUT,
                later,
                start,
                latest -> steps.refuse(refusalFor(findDown(barrier, latest))));
        return change.proposer()
                .propose(
                        new Proposal(
                                ChangeProposer.ifUnchanged(knowledge, edit),
                                change::isInEffect,
                                next,
                                fence,
                                request instanceof Join),
                        knowledge);
    }

    private List<NodeId> findDown(ProgressBarrier barrier, RingKnowledge knowledge) {
        var alive = knowledge.alive(operation.node());
        return barrier.waitingFor(alive, alive).stream()
                .filter(down -> !down.equals(request.node()))
                .toList();
    }

    private Refusal refusalFor(List<NodeId> down) {
        var remedy = request instanceof Join ? "remove them" : "force the removal of " + request.node();
        var reason = down + " are down. If they are only cut off, they would serve stale rows after the change."
                + " Start them, or " + remedy;
        return new Refusal(Refusal.Kind.NODE_DOWN, reason, down);
    }

    private Behavior<Command> switching(RingKnowledge knowledge, Next next) {
        if (change.isStarted(knowledge)) {
            return change.switching(knowledge, new Round(knowledge, later -> switching(later, next), next));
        }
        return change.isInEffect(knowledge) ? next.apply(knowledge) : change.failAsAborted(knowledge);
    }
}

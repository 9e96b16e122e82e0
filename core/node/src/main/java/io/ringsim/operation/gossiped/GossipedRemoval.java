package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.topology.RemovalProgress;
import io.ringsim.operation.topology.RemoveNodeSteps;

/** Gossip's part of a removal. As in Cassandra, the announcements are all there is, and missing data does not fail it. */
record GossipedRemoval(RemoveNodeSteps removal) implements RemoveNodeSteps.Protocol {
    @Override
    public Behavior<Command> start(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return removal.ifStillDead(knowledge, generation, verified -> removal.advertise(verified, restoring));
    }

    @Override
    public Behavior<Command> onRingChanged(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return removal.awaitingConfirmations(knowledge, generation, restoring);
    }

    @Override
    public Behavior<Command> finish(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return removal.announceRemoved(knowledge, generation, restoring);
    }

    @Override
    public Behavior<Command> force(RingKnowledge knowledge, int generation, RemovalProgress restoring) {
        return removal.announceRemoved(knowledge, generation, restoring);
    }
}

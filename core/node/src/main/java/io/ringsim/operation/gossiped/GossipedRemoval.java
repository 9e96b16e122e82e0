package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.topology.RemovalProgress;
import io.ringsim.operation.topology.RemoveNodeSteps;

/**
 * The steps of a removal that are specific to gossip. As in Cassandra, the removal consists only of the announcements of REMOVING
 * and REMOVED, and completes even if data is missing.
 */
record GossipedRemoval(RemoveNodeSteps removal) implements RemoveNodeSteps.Protocol {
    @Override
    public Behavior<Command> start(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return removal.ifStillDead(knowledge, generation, verified -> removal.advertise(verified, progress));
    }

    @Override
    public Behavior<Command> onRingChanged(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return removal.awaitingConfirmations(knowledge, generation, progress);
    }

    @Override
    public Behavior<Command> finish(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return removal.announceRemoved(knowledge, generation, progress);
    }

    @Override
    public Behavior<Command> force(RingKnowledge knowledge, int generation, RemovalProgress progress) {
        return removal.announceRemoved(knowledge, generation, progress);
    }
}

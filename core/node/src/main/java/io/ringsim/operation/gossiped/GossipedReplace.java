package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.ReplaceSteps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.RingHandover;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rest of Cassandra's {@code StorageService.joinTokenRing} for a node replacement, after the {@link ReplaceSteps}.
 * <ol>
 *   <li>Announce the replacement and sleep for the ring delay.
 *   <li>Stream each range from the closest live replica, or from several (see {@link RingHandover}).
 *   <li>Announce NORMAL, upon which all nodes forget the dead node.
 * </ol>
 *
 * <p>A replacement with a different name announces BOOT_REPLACE, so that it receives the writes for the dead node's
 * ranges while it streams. One with the same name hibernates: it counts as down and receives no writes until it finishes,
 * so hints or repair must deliver those writes.
 *
 * <p>If a stream session fails, the node stays JOINING. Another replace then streams only the missing ranges, if
 * the {@link OperationSettings} allow that.
 */
record GossipedReplace(GossipedOperations gossip, OperationContext operation, Steps steps, ReplaceSteps replace) {
    /** Starts at the first step, or at the streaming step if the node is already JOINING. */
    Behavior<Command> begin(RingKnowledge knowledge) {
        if (operation.isJoining()) {
            return gossip.resumeJoin(() -> resume(knowledge));
        }
        if (operation.settings().unsafeReplace()) {
            return steps.discoverRing(
                    knowledge,
                    found -> replace.isSameName() ? takeOver(found) : steps.awaitRing(found, this::takeOver));
        }
        return replace.verify(knowledge, replace.isSameName() ? this::sleepBeforeStreaming : this::announce);
    }

    /**
     * Announces NORMAL with the dead node's tokens ({@code StorageService#prepareForReplacement} on a node that does
     * not bootstrap). As in Cassandra, nothing checks that the node is dead.
     */
    private Behavior<Command> takeOver(RingKnowledge knowledge) {
        var dead = replace.deadNode();
        var ring = knowledge.view().ring();
        if (!ring.isMember(dead)) {
            return steps.refuse(Operation.Cause.NOT_A_MEMBER, dead + " is not a member of the ring");
        }
        var missing = knowledge.keyspaces().stream()
                .map(keyspace -> new MissingData(
                        operation.node(),
                        keyspace.name(),
                        keyspace.replication().rangesOf(ring, dead),
                        "allow_unsafe_replace skips streaming"))
                .filter(data -> !data.ranges().isEmpty())
                .toList();
        return steps.completeJoin(
                replace.tokens(knowledge), new Operation.Completed(List.of(), missing), replace.doneMessage());
    }

    private Behavior<Command> resume(RingKnowledge knowledge) {
        var dead = replace.deadNode();
        boolean isSameReplacement = replace.isSameName()
                ? knowledge.view().ring().isMember(dead)
                : dead.equals(knowledge.view().replacing().get(operation.node()));
        return isSameReplacement
                ? stream(knowledge)
                : steps.refuseAsInvalid(operation.node() + " is already joining, but not as a replacement for " + dead);
    }

    private Behavior<Command> sleepBeforeStreaming(RingKnowledge knowledge) {
        var delay = operation.settings().ringDelay();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " before streaming");
        return steps.sleep(delay, knowledge, later -> {
            steps.report(ReplaceSteps.replacingMessage(replace.tokens(later)));
            return stream(later);
        });
    }

    private Behavior<Command> announce(RingKnowledge knowledge) {
        return replace.takeTokens(knowledge, tokens -> {
            operation.actors().membership().tell(Announce.replacing(replace.deadNode(), tokens));
            return gossip.awaitPendingRanges(knowledge, this::stream);
        });
    }

    private Behavior<Command> stream(RingKnowledge knowledge) {
        return steps.awaitSchema(knowledge, this::fetch);
    }

    private Behavior<Command> fetch(RingKnowledge knowledge) {
        var dead = replace.deadNode();
        Predicate<NodeId> alive = peer -> knowledge.up().contains(peer);
        var plan = replace.movement(knowledge, /* strict= */ false, alive);
        if (operation.settings().quorumSources() && plan instanceof RangeMovement) {
            var ring = knowledge.view().ring();
            var after = replace.request().ringAfter(ring);
            plan = new RingHandover(ring, after, knowledge.keyspaces(), Optional.of(dead), alive)
                    .planOf(operation.node());
        }
        return gossip.fetch(
                replace.request(),
                knowledge,
                plan,
                replace.tokens(knowledge),
                "replace " + dead,
                replace.doneMessage());
    }
}

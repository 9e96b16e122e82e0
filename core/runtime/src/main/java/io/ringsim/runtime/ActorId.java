package io.ringsim.runtime;

import akka.actor.ActorRefWithCell;
import akka.actor.Cell;

/**
 * The identity by which the scheduler knows an actor: its parent, and its position among that parent's children in the
 * order of creation. Unlike a name, it does not depend on a counter that outlives the run.
 */
final class ActorId {
    /**
     * The number of an actor's first children that each have their own {@link #role}. All later children share one role,
     * because they are probably the workers of a pool, or handle one request each.
     */
    private static final int DISTINCT_ROLES = 8;

    final long hash;

    /** A hash that is equal for actors that probably do the same work, also in different actor systems. */
    final long role;

    private long childCount;

    ActorId(long hash, long role) {
        this.hash = hash;
        this.role = role;
    }

    /**
     * Returns the ID of an actor. The first call assigns it: a {@link VirtualDispatcher} makes that call when it creates
     * the actor's mailbox. An actor on another dispatcher gets an ID only when it becomes a parent.
     */
    static ActorId of(Cell actor) {
        if (actor instanceof VirtualActorCell virtualCell) {
            if (virtualCell.id == null) {
                virtualCell.id = createId(actor);
            }
            return virtualCell.id;
        }
        return scheduler(actor).world().stateOf(actor, () -> createId(actor));
    }

    private static ActorId createId(Cell actor) {
        var parent = actor.parent() instanceof ActorRefWithCell local ? of(local.underlying()) : scheduler(actor).root;
        long number = ++parent.childCount;
        return new ActorId(
                Randomness.mix(31 * parent.hash + number),
                Randomness.mix(31 * parent.role + Math.min(number, DISTINCT_ROLES + 1)));
    }

    private static VirtualScheduler scheduler(Cell actor) {
        return (VirtualScheduler) actor.system().scheduler();
    }
}

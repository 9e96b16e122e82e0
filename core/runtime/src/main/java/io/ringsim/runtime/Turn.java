package io.ringsim.runtime;

import akka.actor.ActorCell;
import akka.dispatch.Envelope;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A unit of work that the event loop schedules: an actor processing one message, or a task. */
@API(status = API.Status.INTERNAL)
public interface Turn {
    /** The {@link #actorId} of a task. */
    long NO_ACTOR = 0;

    /** Does the work. Called by the event loop. */
    void execute();

    /** Returns the process that the work belongs to, or null if there is none. */
    default @Nullable VirtualProcess process() {
        return null;
    }

    /** Returns the hash of the {@link ActorId}, or {@link #NO_ACTOR} for a task. */
    default long actorId() {
        return NO_ACTOR;
    }

    /** Returns the actor, or null for a task. */
    default @Nullable ActorCell cell() {
        return null;
    }

    /** Returns the message at the head of the actor's mailbox, or null if there is none or the mailbox hides it. */
    default @Nullable Envelope nextMessage() {
        return null;
    }

    /** Returns the turn that this turn continues after a blocking call, or else this turn. */
    default Turn origin() {
        return this;
    }

    /** Returns whether the work belongs to one of Akka's internal actors. */
    default boolean isAkkaInternal() {
        return false;
    }

    /**
     * Returns whether the work may block indefinitely without being an error, as a task that takes from a queue does.
     */
    default boolean mayWaitForever() {
        return false;
    }

    /** Returns a description of the actor or task for error messages. */
    default String subject() {
        return "a task";
    }
}

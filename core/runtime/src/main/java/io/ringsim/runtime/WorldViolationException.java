package io.ringsim.runtime;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when code breaks the determinism of a simulation, so that the run cannot be reproduced from its seed. Examples
 * are a message from an external thread, an actor that blocks forever, and running the simulation from the wrong
 * thread. The cause, if present, has the stack trace of the offending call.
 */
public final class WorldViolationException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Identifies the mistake if the stack trace does not, as with a race that either access may reveal. */
    @Nullable
    String kind;

    /** Whether the violation is a wait that can never end, which a timeout elsewhere may have caused. */
    boolean isDeadlock;

    WorldViolationException(String message) {
        super(message);
    }

    WorldViolationException(String message, @Nullable Throwable callSite) {
        super(message, callSite);
    }

    static WorldViolationException deadlock(String operation) {
        var violation = new WorldViolationException(operation
                + " would block forever: nothing in the simulation can complete it" + Simulation.missingAgentHint());
        violation.isDeadlock = true;
        return violation;
    }
}

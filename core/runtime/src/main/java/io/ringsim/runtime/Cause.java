package io.ringsim.runtime;

/**
 * The origin of running code, which its messages, tasks and timers inherit.
 *
 * @param party the owner of the code
 * @param isTimer whether the code is a one-shot timer, or a task that follows from one
 * @param handlesTimer whether the code is an actor's turn that {@linkplain DelayedTurns#followsTimer follows such a
 *     timer}, or a task that follows from that turn
 */
record Cause(Party party, boolean isTimer, boolean handlesTimer) {
    /** Returns the cause of code that does not follow from a timer. */
    static Cause of(Party party) {
        return new Cause(party, /* isTimer= */ false, /* handlesTimer= */ false);
    }
}

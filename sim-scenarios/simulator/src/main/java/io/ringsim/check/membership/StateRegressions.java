package io.ringsim.check.membership;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Status;
import java.util.Optional;

/** The order in which one process may learn the states of a node. */
final class StateRegressions {
    private StateRegressions() {}

    /**
     * Returns how the next state goes backwards from the last one, if it does.
     *
     * @param wasEvicted whether the node was evicted after the last state, so that only a newer state may bring it back
     */
    static Optional<String> findRegression(Endpoint last, Endpoint next, boolean wasEvicted) {
        if (last.isNewerThan(next)) {
            return Optional.of("the state is older");
        }
        if (!next.isNewerThan(last)) {
            if (wasEvicted) {
                return Optional.of("the node had been evicted in that state");
            }
            return next.status() == last.status()
                    ? Optional.empty()
                    : Optional.of("the status changed without a new version");
        }
        boolean needsRestart = !isRemembered(last) && !mayFollow(last.status(), next.status());
        boolean hasRestarted = next.generation() != last.generation();
        return needsRestart && !hasRestarted ? Optional.of("that takes a restart") : Optional.empty();
    }

    /**
     * A member that a restarted peer only remembers is reported as SHUTDOWN at version 0. The member never announced
     * that state, so any state that it did announce may follow.
     */
    private static boolean isRemembered(Endpoint state) {
        return state.status() == Status.SHUTDOWN && state.version() == 0;
    }

    /** Returns whether a status may follow another within a generation. A node can abort a departure or a move. */
    private static boolean mayFollow(Status last, Status next) {
        return switch (last) {
            case BOOT, BOOT_REPLACE, HIBERNATE -> true;
            case NORMAL, MOVING, LEAVING -> !next.isBootstrapping() && next != Status.HIBERNATE;
            case SHUTDOWN, LEFT -> next == last || next.isRemoval();
            case REMOVING -> next.isRemoval();
            case REMOVED -> next == last;
        };
    }
}

package io.ringsim.scenario;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.node.Mode;
import io.ringsim.ring.Status;
import java.util.Arrays;

/** The state of a node in the ring, as nodetool names it. */
public enum NodeState {
    JOINING(Mode.JOINING),
    NORMAL(Mode.NORMAL),
    LEAVING(Mode.LEAVING),
    LEFT(Mode.DECOMMISSIONED),
    MOVING(Mode.MOVING);

    private final Mode mode;

    NodeState(Mode mode) {
        this.mode = mode;
    }

    /** Returns the operation mode that a node in this state reports for itself. */
    public Mode mode() {
        return mode;
    }

    /** Returns whether the given gossip status corresponds to this state. */
    public boolean matches(Status status) {
        return switch (status) {
            case BOOT, BOOT_REPLACE -> this == JOINING;
            case NORMAL, SHUTDOWN, HIBERNATE -> this == NORMAL;
            case MOVING -> this == MOVING;
            case LEAVING, REMOVING -> this == LEAVING;
            case LEFT, REMOVED -> this == LEFT;
        };
    }

    /** Parses a state name from a scenario file. */
    public static NodeState read(String word) {
        var words = Arrays.stream(values()).map(NodeState::name).toList();
        return Suggestion.findSameWord(word, words)
                .map(NodeState::valueOf)
                .orElseThrow(() -> new MalformedTextException(
                        "'" + word + "' is not a node state", Suggestion.remedy(word, words)));
    }
}

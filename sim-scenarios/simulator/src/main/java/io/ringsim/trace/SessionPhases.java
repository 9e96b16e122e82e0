package io.ringsim.trace;

import io.ringsim.ring.NodeId;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.StreamMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Assigns the rows of one stream session to its four phases. The two nodes pass through the phases at different
 * times, so a message belongs to the current phase of its sender. Steps and messages advance that phase, so they must be
 * assigned in the order of the run. Not thread-safe.
 */
final class SessionPhases {
    enum Phase {
        INITIALIZATION("1. Connection initialization"),
        PREPARATION("2. Preparation"),
        STREAMING("3. Streaming"),
        COMPLETION("4. Completion");

        final String title;

        Phase(String title) {
            this.title = title;
        }
    }

    private final Map<NodeId, Phase> phasesByNode = new HashMap<>();

    /** Moves the step's node to the phase that the step begins, if any, and returns the node's phase. */
    Phase assignStep(SessionStep step) {
        var phase = switch (step.type()) {
            case INITIALIZED -> Phase.INITIALIZATION;
            case PREPARING -> Phase.PREPARATION;
            case STREAMING -> Phase.STREAMING;
            case WAIT_COMPLETE, COMPLETE, FAILED -> Phase.COMPLETION;
            case FILE_CORRUPT, TRANSFER_TASK_COMPLETE, RECEIVE_TASK_COMPLETE -> phaseOf(step.node());
        };
        phasesByNode.put(step.node(), phase);
        return phase;
    }

    /** Returns the sender's phase, after moving the sender to the last phase if the message ends the session. */
    Phase assignMessage(NodeId sender, StreamMessage message) {
        if (message instanceof StreamMessage.Complete || message instanceof StreamMessage.SessionFailed) {
            phasesByNode.put(sender, Phase.COMPLETION);
        }
        return phaseOf(sender);
    }

    private Phase phaseOf(NodeId node) {
        return phasesByNode.getOrDefault(node, Phase.INITIALIZATION);
    }
}

package io.ringsim.trace;

import io.ringsim.ring.NodeId;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.StreamMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Assigns the rows of one stream session to its four phases. The ends pass through the phases at different times, so a
 * message belongs to the phase of its sender's state. Not thread-safe.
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

    /** Returns the phase of a step. Call this and {@link #ofMessage} in the order of the run. */
    Phase ofStep(SessionStep step) {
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

    Phase ofMessage(NodeId sender, StreamMessage message) {
        if (message instanceof StreamMessage.Complete || message instanceof StreamMessage.SessionFailed) {
            phasesByNode.put(sender, Phase.COMPLETION);
        }
        return phaseOf(sender);
    }

    private Phase phaseOf(NodeId node) {
        return phasesByNode.getOrDefault(node, Phase.INITIALIZATION);
    }
}

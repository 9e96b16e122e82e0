package io.ringsim.trace;

import io.ringsim.ring.NodeId;
import io.ringsim.streaming.SessionStep;
import java.time.Duration;
import java.util.Optional;

/** A row of a trace: a message, or a step at one end of a stream session. */
public sealed interface TraceRow permits TracedMessage, TraceRow.Step {
    /** Returns the phase of the stream session; empty unless a session is traced. */
    Optional<String> phase();

    /** A state change or task result that a stream session has reported. */
    record Step(Duration at, NodeId node, SessionStep.Type step, String text, Optional<String> phase)
            implements TraceRow {}
}

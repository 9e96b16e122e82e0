package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;

/** A warning for the operator about a range movement. {@code toString} returns the text for the node's log. */
public sealed interface MovementWarning {
    /** A node that must receive ranges is down. */
    record DownReceiver(NodeId node, int ranges) implements MovementWarning {
        /** Returns the text without its consequence, which depends on whether the ranges hold data. */
        public String problem() {
            return node + " is down but must receive " + ranges + (ranges == 1 ? " range" : " ranges");
        }

        @Override
        public String toString() {
            return problem() + ": streaming to it will fail, and so will the operation";
        }
    }

    /** A warning that is only printed. */
    record Other(String text) implements MovementWarning {
        @Override
        public String toString() {
            return text;
        }
    }
}

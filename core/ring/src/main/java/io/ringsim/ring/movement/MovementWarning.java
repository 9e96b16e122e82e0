package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;

/** A warning for the operator about a range movement. {@code toString} returns the text for the node's log. */
public sealed interface MovementWarning {
    /** A node that must receive ranges is down. */
    record DownReceiver(NodeId node, int ranges) implements MovementWarning {
        private static final String CONSEQUENCE = "streaming to it will fail if they hold data";

        /** Returns the text of any warning as it applies to a change that leaves its transfers to a repair. */
        public static String forRepair(String warning) {
            return warning.replace(CONSEQUENCE, "the repair afterwards will fail while it is down");
        }

        @Override
        public String toString() {
            return node + " is down but must receive " + ranges + (ranges == 1 ? " range" : " ranges") + ": "
                    + CONSEQUENCE + ". Start, replace or remove " + node + " first";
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

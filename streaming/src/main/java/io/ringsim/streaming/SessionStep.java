package io.ringsim.streaming;

import io.ringsim.ring.NodeId;

/**
 * A state change or another local event at one end of a stream session. Immutable.
 *
 * @param node the end at which the step occurred
 * @param text the details; may be empty
 */
public record SessionStep(SessionId session, NodeId node, NodeId peer, Type type, String text) {
    /** The states of Cassandra's {@code StreamSession.State}, followed by the events that leave the state unchanged. */
    public enum Type {
        INITIALIZED,
        PREPARING,
        STREAMING,
        WAIT_COMPLETE,
        COMPLETE,
        FAILED,
        /** A received file failed its checksum. */
        FILE_CORRUPT,
        /** The peer has acknowledged all files of a table. */
        TRANSFER_TASK_COMPLETE,
        /** All received files of a table have become visible. */
        RECEIVE_TASK_COMPLETE;

        /** Returns whether the step is a state change. */
        public boolean isState() {
            return compareTo(FAILED) <= 0;
        }
    }
}

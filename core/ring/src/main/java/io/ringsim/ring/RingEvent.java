package io.ringsim.ring;

/**
 * A change of a ring's members or of their availability, as one host sees it. Immutable.
 *
 * <p>A subscriber first receives the current state: for each member a {@link NodeJoined}, followed by a {@link NodeUp}
 * or a {@link NodeDown}.
 */
public sealed interface RingEvent {
    /** {@return the node that the event is about} */
    NodeId node();

    /** A node has become a member of the ring, and owns its tokens. */
    record NodeJoined(NodeId node) implements RingEvent {}

    /** A node has left the ring or was removed from it, and owns no tokens any more. */
    record NodeLeft(NodeId node) implements RingEvent {}

    /** A member is running and reachable. */
    record NodeUp(NodeId node) implements RingEvent {}

    /** A member has stopped or is unreachable. It keeps its tokens. */
    record NodeDown(NodeId node) implements RingEvent {}
}

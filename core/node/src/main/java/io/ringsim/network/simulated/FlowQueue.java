package io.ringsim.network.simulated;

import org.jspecify.annotations.Nullable;

/**
 * The messages of one flow that are queued at one network interface, and the flow's position in the interface's
 * {@link FairQueue}.
 */
final class FlowQueue {
    private @Nullable Packet head;
    private @Nullable Packet tail;

    /** A blocked flow keeps its messages but is not scheduled. */
    boolean isBlocked;

    /** The virtual start time of the first queued message. */
    long start;

    /** The virtual finish time of the first queued message. */
    long headFinish;

    /** The virtual finish time of the last message served. */
    long finish;

    /** The insertion order, which breaks ties between equal virtual times. */
    long order;

    /** The index in the heap, or -1 if the flow is not scheduled. */
    int position = -1;

    boolean isEmpty() {
        return head == null;
    }

    void add(Packet packet) {
        if (tail == null) {
            head = packet;
        } else {
            tail.next = packet;
        }
        tail = packet;
    }

    long headBytes() {
        return head == null ? 0 : head.bytes;
    }

    @Nullable
    Packet poll() {
        var first = head;
        if (first != null) {
            head = first.next;
            first.next = null;
            if (head == null) {
                tail = null;
            }
        }
        return first;
    }

    boolean isBefore(FlowQueue other) {
        if (start != other.start) {
            return start < other.start;
        }
        return headFinish != other.headFinish ? headFinish < other.headFinish : order < other.order;
    }
}

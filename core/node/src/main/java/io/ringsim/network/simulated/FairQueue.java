package io.ringsim.network.simulated;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the messages of a network interface by start-time fair queueing, one whole message at a time.
 *
 * <p>Virtual time advances by the bytes that each busy flow has been served. An idle flow starts at the virtual time of
 * the message in service, so its first message waits only for that message. Busy flows receive equal shares of bytes.
 */
final class FairQueue {
    private static final int INITIAL_CAPACITY = 8;

    /** A binary min-heap of the flows that can be served. Each flow stores its index, so that it can be removed quickly. */
    private FlowQueue[] heap = new FlowQueue[INITIAL_CAPACITY];

    private int size;
    private long virtualTime;
    private long latestFinish;
    private long nextOrder;

    boolean isEmpty() {
        return size == 0;
    }

    void add(FlowQueue flow, Packet packet) {
        flow.add(packet);
        scheduleIfReady(flow);
    }

    /** Removes and returns the next message, or null if the queue is empty. */
    @Nullable
    Packet poll() {
        if (size == 0) {
            return null;
        }
        var flow = heap[0];
        var packet = flow.poll();
        virtualTime = flow.start;
        flow.finish = flow.headFinish;
        latestFinish = Math.max(latestFinish, flow.finish);
        if (flow.isEmpty()) {
            remove(flow);
        } else {
            assignVirtualTimes(flow);
            siftDown(flow, 0);
        }
        return packet;
    }

    /** Ends a busy period, so that all flows start the next period on equal terms. */
    void endBusyPeriod() {
        virtualTime = latestFinish;
    }

    /** Accounts for a message that bypassed the queue because the interface was idle. */
    void recordBypass(FlowQueue flow, long bytes) {
        endBusyPeriod();
        flow.finish = virtualTime + bytes;
        latestFinish = flow.finish;
    }

    void block(FlowQueue flow) {
        flow.isBlocked = true;
        remove(flow);
    }

    void unblock(FlowQueue flow) {
        flow.isBlocked = false;
        scheduleIfReady(flow);
    }

    /** Discards the flow's queued messages and returns their number. */
    int clear(FlowQueue flow) {
        int dropped = 0;
        while (flow.poll() != null) {
            dropped++;
        }
        remove(flow);
        flow.isBlocked = false;
        return dropped;
    }

    private void scheduleIfReady(FlowQueue flow) {
        boolean isReady = !flow.isBlocked && !flow.isEmpty();
        if (isReady && flow.position < 0) {
            flow.finish = Math.max(flow.finish, virtualTime);
            assignVirtualTimes(flow);
            if (size == heap.length) {
                heap = Arrays.copyOf(heap, size * 2);
            }
            siftUp(flow, size++);
        }
    }

    private void assignVirtualTimes(FlowQueue flow) {
        flow.start = flow.finish;
        flow.headFinish = flow.start + flow.headBytes();
        flow.order = nextOrder++;
    }

    private void remove(FlowQueue flow) {
        int hole = flow.position;
        if (hole < 0) {
            return;
        }
        flow.position = -1;
        size--;
        var last = heap[size];
        if (last != flow) {
            siftUp(last, hole);
            siftDown(last, last.position);
        }
    }

    private void siftUp(FlowQueue flow, int from) {
        int i = from;
        while (i > 0 && flow.isBefore(heap[(i - 1) / 2])) {
            place(heap[(i - 1) / 2], i);
            i = (i - 1) / 2;
        }
        place(flow, i);
    }

    private void siftDown(FlowQueue flow, int from) {
        int i = from;
        for (int child = 2 * i + 1; child < size; child = 2 * i + 1) {
            if (child + 1 < size && heap[child + 1].isBefore(heap[child])) {
                child++;
            }
            if (!heap[child].isBefore(flow)) {
                break;
            }
            place(heap[child], i);
            i = child;
        }
        place(flow, i);
    }

    private void place(FlowQueue flow, int index) {
        heap[index] = flow;
        flow.position = index;
    }
}

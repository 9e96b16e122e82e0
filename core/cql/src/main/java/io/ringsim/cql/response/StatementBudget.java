package io.ringsim.cql.response;

import io.ringsim.network.MemoryBudget;
import java.util.Comparator;

/**
 * The estimated heap that one statement uses. Code whose output can be much larger than its input charges the budget
 * before it allocates. Each charge also checks the deadline of the request; a loop that charges nothing calls
 * {@link #checkDeadline}. The steps of a statement run one at a time, so only {@link #close} is thread-safe.
 */
public final class StatementBudget {
    /** The estimated heap of a value, in addition to its bytes. */
    public static final int VALUE_BYTES = 64;

    /** The limit does not depend on the heap, so that all nodes accept the same statements. */
    private static final long MAX_BYTES = 64 << 20;

    /**
     * The number of bytes that a statement reserves from the node's budget beyond its current usage. A statement starts
     * with this amount without reserving it, so small statements touch no shared state.
     */
    private static final int RESERVATION_BYTES = 8 << 10;

    private final MemoryBudget nodeBudget;
    private final long limitBytes;
    private final Runnable deadlineCheck;
    private long usedBytes;
    private long reservedBytes = RESERVATION_BYTES;
    private boolean isClosed;

    /** Creates a budget that counts toward no node's limit, has no deadline, and need not be closed. */
    public StatementBudget() {
        this(new MemoryBudget(Long.MAX_VALUE), () -> {});
    }

    /**
     * Creates a budget whose peak also counts toward the budget of all statements of a node, until it is closed.
     *
     * @param deadlineCheck throws a {@link CqlError} if the request must stop
     */
    public StatementBudget(MemoryBudget nodeBudget, Runnable deadlineCheck) {
        this(nodeBudget, MAX_BYTES, deadlineCheck);
    }

    private StatementBudget(MemoryBudget nodeBudget, long limitBytes, Runnable deadlineCheck) {
        this.deadlineCheck = deadlineCheck;
        this.nodeBudget = nodeBudget;
        this.limitBytes = limitBytes;
    }

    /** Returns a budget without a limit, for tools that serve no clients. */
    public static StatementBudget unlimited() {
        return new StatementBudget(new MemoryBudget(Long.MAX_VALUE), Long.MAX_VALUE, () -> {});
    }

    /**
     * Counts bytes of heap.
     *
     * @param purpose names the allocation in the error message
     * @throws CqlError INVALID if the statement exceeds its limit, or OVERLOADED if the node has reached its own
     */
    public void charge(long bytes, String purpose) {
        checkDeadline();
        usedBytes += bytes;
        if (usedBytes > limitBytes) {
            throw limitExceededError(purpose);
        } else if (usedBytes > reservedBytes) {
            reserve();
        }
    }

    /** Throws a {@link CqlError} if the request has timed out, or its client has disconnected. */
    public void checkDeadline() {
        deadlineCheck.run();
    }

    /** Returns a comparator that checks the deadline first. A comparison can take as long as its larger value needs. */
    public <T> Comparator<T> checking(Comparator<T> order) {
        return (left, right) -> {
            checkDeadline();
            return order.compare(left, right);
        };
    }

    /** Rejects a number of values that no budget could hold, before a decoder creates them. */
    public static void checkValueCount(long count) {
        if (count > MAX_BYTES / VALUE_BYTES) {
            throw limitExceededError("the " + count + " elements of a value");
        }
    }

    /** Estimates the number of values in CQL or JSON text, without parsing it. */
    public static long valueCount(String text) {
        return text.chars().filter(character -> ",([{".indexOf(character) >= 0).count();
    }

    private static CqlError limitExceededError(String purpose) {
        return CqlError.invalid("The statement exceeds its memory budget of " + (MAX_BYTES >> 20) + " MiB with "
                + purpose + "; split the statement, or use fewer or smaller values");
    }

    private synchronized void reserve() {
        if (isClosed) {
            return;
        } else if (nodeBudget.isFull()) {
            throw CqlError.overloaded("Server is in overloaded state. Running statements use too much memory");
        }
        nodeBudget.add(usedBytes + RESERVATION_BYTES - reservedBytes);
        reservedBytes = usedBytes + RESERVATION_BYTES;
    }

    /** Returns the bytes that are charged, for a later {@link #resetTo}. */
    public long usedBytes() {
        return usedBytes;
    }

    /**
     * Cancels all charges that were made since {@link #usedBytes} returned {@code mark}. Call this when the objects that
     * were charged for are no longer referenced.
     */
    public void resetTo(long mark) {
        usedBytes = mark;
    }

    /** Returns the reservation to the node. Call this once, when the statement has ended. */
    public synchronized void close() {
        isClosed = true;
        if (reservedBytes > RESERVATION_BYTES) {
            nodeBudget.release(reservedBytes - RESERVATION_BYTES);
        }
    }
}

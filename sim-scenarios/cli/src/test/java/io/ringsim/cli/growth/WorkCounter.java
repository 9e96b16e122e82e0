package io.ringsim.cli.growth;

/**
 * The counters that {@link CountingAgent} makes the code call. An instance is one thread's stack of RingSim methods.
 * The JDK's classes call this class, so it is on the boot class path, and must not use {@code java.util}.
 */
public final class WorkCounter {
    /** The work of each method, by its ID. ID 0 is for libraries that no RingSim method has called. */
    private static final long[] WORK = new long[1 << 17];

    private static final ThreadLocal<WorkCounter> COUNTERS = ThreadLocal.withInitial(WorkCounter::new);

    /** Saves most lookups of the thread-local variable. */
    private static WorkCounter lastUsed = COUNTERS.get();

    private final Thread thread = Thread.currentThread();
    private final int[] stack = new int[1 << 14];
    private int depth;

    private WorkCounter() {}

    private static WorkCounter current() {
        var counter = lastUsed;
        if (counter.thread != Thread.currentThread()) {
            counter = COUNTERS.get();
            lastUsed = counter;
        }
        return counter;
    }

    /** Returns the work of a method, and resets it. */
    public static long take(int method) {
        long work = WORK[method];
        WORK[method] = 0;
        return work;
    }

    public static void enter(int method) {
        var counter = current();
        counter.stack[++counter.depth] = method;
        WORK[method]++;
    }

    /** Pops the method, and the methods above it, which an exception has ended. */
    public static void leave(int method) {
        var counter = current();
        while (counter.stack[counter.depth] != method) {
            counter.depth--;
        }
        counter.depth--;
    }

    /** Adds work to the innermost RingSim method. */
    public static void add(int work) {
        var counter = current();
        WORK[counter.stack[counter.depth]] += work;
    }
}

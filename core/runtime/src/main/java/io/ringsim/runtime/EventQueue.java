package io.ringsim.runtime;

import akka.actor.Cancellable;
import akka.actor.SchedulerException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;

/**
 * The queue of future events, ordered by virtual time and then by the order of scheduling. All timers and network
 * deliveries of a simulation share one queue, so they are totally ordered. Not thread-safe.
 *
 * <p>The queue is a 4-ary heap. The sort keys are stored in one array, separate from the events, because cache misses
 * cost more than comparisons beyond a few thousand events. Cancelled events stay in the heap until they are due or make
 * up more than half of it.
 */
@API(status = API.Status.INTERNAL)
public final class EventQueue {
    private static final int ARITY = 4;
    private static final int MIN_CAPACITY = 64;

    /** The interval of an event that runs once. */
    static final long ONE_SHOT = 0;

    private final VirtualClock clock;
    /** The time of event i is at index 2 * i, and its sequence number at 2 * i + 1. */
    private long[] keys = new long[2 * MIN_CAPACITY];

    private @Nullable Event[] events = new Event[MIN_CAPACITY];
    private int size;
    private int cancelledCount; // the cancelled events that are still in the heap
    private int backgroundCount; // the number of pending background events
    private @Nullable VirtualProcess currentOwner;
    private @Nullable Cause cause;
    private long sequence;

    /**
     * Creates an empty queue.
     *
     * @param clock the clock that the queue advances when it runs an event
     */
    public EventQueue(VirtualClock clock) {
        this.clock = clock;
    }

    /**
     * Schedules a task to run once.
     *
     * @param delayNanos the delay in nanoseconds of virtual time; zero or a negative value means the current instant
     * @return the event, which can be cancelled
     */
    public Event schedule(long delayNanos, Runnable task) {
        return schedule(delayNanos, ONE_SHOT, task, /* executor= */ null, /* owner= */ null, /* isBackground= */ false);
    }

    /**
     * Schedules a task to run periodically until it is cancelled.
     *
     * @param delayNanos the delay before the first run, in nanoseconds of virtual time
     * @param intervalNanos the time between runs, in nanoseconds
     * @return the event, which can be cancelled
     * @throws IllegalArgumentException if the interval is not positive
     */
    public Event scheduleEvery(long delayNanos, long intervalNanos, Runnable task) {
        return schedule(
                delayNanos,
                checkInterval(intervalNanos),
                task,
                /* executor= */ null,
                /* owner= */ null,
                /* isBackground= */ false);
    }

    /** Schedules a one-shot task that is deferred while its process is paused, and cancelled if the process dies. */
    Event scheduleFor(VirtualProcess owner, long delayNanos, Runnable task) {
        return schedule(delayNanos, ONE_SHOT, task, /* executor= */ null, owner, /* isBackground= */ false);
    }

    /** Schedules a one-shot task that does not count for {@link #hasWork}. */
    Event scheduleInBackground(long delayNanos, Runnable task) {
        return schedule(delayNanos, ONE_SHOT, task, /* executor= */ null, /* owner= */ null, /* isBackground= */ true);
    }

    /** Combines {@link #scheduleFor} and {@link #scheduleInBackground}. */
    Event scheduleInBackgroundFor(VirtualProcess owner, long delayNanos, Runnable task) {
        return schedule(delayNanos, ONE_SHOT, task, /* executor= */ null, owner, /* isBackground= */ true);
    }

    /** Returns the interval after checking that it is positive. */
    static long checkInterval(long nanos) {
        if (nanos <= 0) {
            throw new IllegalArgumentException(
                    "the interval must be positive: " + DurationText.of(Duration.ofNanos(nanos)));
        }
        return nanos;
    }

    /**
     * Schedules a task that is passed to {@code executor} when it is due, and is cancelled with all other events of
     * {@code owner}. A background event does not count for {@link #hasWork}.
     */
    Event schedule(
            long delayNanos,
            long intervalNanos,
            Runnable task,
            @Nullable ExecutionContext executor,
            @Nullable VirtualProcess owner,
            boolean isBackground) {
        var event = new Event(this, task, intervalNanos, executor, owner, isBackground);
        backgroundCount += isBackground ? 1 : 0;
        if (size == events.length) {
            grow();
        }
        siftUp(event, timeAfter(delayNanos), sequence++, size++);
        return event;
    }

    /**
     * Advances the clock to the earliest event and runs it.
     *
     * @return false if the queue is empty
     */
    public boolean runNext() {
        var event = first();
        if (event == null) {
            return false;
        }
        clock.advanceTo(keys[0]);
        if (event.interval == ONE_SHOT) {
            event.end();
            removeFirst();
        } else {
            siftDown(event, timeAfter(event.interval), sequence++, 0);
        }
        currentOwner = event.owner;
        event.fire();
        return true;
    }

    /** Returns the process that owns the most recently run event, or null if it has no owner. */
    @Nullable
    VirtualProcess currentOwner() {
        return currentOwner;
    }

    /** Returns whether an event that was scheduled before {@code mark} is due now. */
    boolean isDue(long mark) {
        return first() != null && keys[0] <= clock.nanos() && keys[1] < mark;
    }

    /** Returns a mark that separates the events scheduled so far from those scheduled later. */
    long mark() {
        return sequence;
    }

    /**
     * {@return the virtual time of the earliest event in nanoseconds, or {@link Long#MAX_VALUE} if the queue is empty}
     */
    public long nextTime() {
        return first() == null ? Long.MAX_VALUE : keys[0];
    }

    /** {@return the number of pending events} */
    public int size() {
        return size - cancelledCount;
    }

    /** Returns whether any event other than a background event is pending. */
    boolean hasWork() {
        return size() > backgroundCount;
    }

    /** Cancels all events of a process, and passes each cancelled task to the callback. */
    void cancelAllOf(VirtualProcess owner, Consumer<Runnable> onCancelled) {
        for (int i = 0; i < size; i++) {
            var event = Objects.requireNonNull(events[i]);
            if (event.pending && event.owner == owner) {
                event.end();
                cancelledCount++;
                onCancelled.accept(event.task);
            }
        }
        purgeCancelled();
    }

    /** Sets the cause of the running code, which new events inherit. Only runs with delays have causes. */
    void setCause(Cause runningCause) {
        cause = runningCause;
    }

    Cause cause() {
        return Objects.requireNonNull(cause);
    }

    /** Moves the earliest event behind all events that are due by the given time. */
    void postponeFirst(long time) {
        siftDown(Objects.requireNonNull(first()), time, sequence++, 0);
    }

    /** Returns the time of the last event up to the limit, or the current time if there is none. */
    long lastEventTimeUpTo(long limit) {
        return lastEventTimeUpTo(limit, 0);
    }

    /** Searches the subtree of the heap at the index. A subtree whose root is past the limit has no earlier event. */
    private long lastEventTimeUpTo(long limit, int index) {
        if (index >= size || keys[2 * index] > limit) {
            return clock.nanos();
        }
        long last = Objects.requireNonNull(events[index]).pending ? keys[2 * index] : 0;
        for (int child = ARITY * index + 1; child <= ARITY * (index + 1); child++) {
            last = Math.max(last, lastEventTimeUpTo(limit, child));
        }
        return last;
    }

    /** Returns the time of the earliest timeout, or {@link Long#MAX_VALUE}. Takes linear time. */
    long nextTimeout() {
        return pendingTimes(Event::isTimeout).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the time of the last event up to the limit that is not periodic, or 0. Takes linear time. */
    long lastOneShotTimeUpTo(long limit) {
        return pendingTimes(event -> event.interval == ONE_SHOT)
                .filter(time -> time <= limit)
                .max()
                .orElse(0);
    }

    private LongStream pendingTimes(Predicate<Event> filter) {
        var selected = filter.and(Event::isPending);
        return IntStream.range(0, size)
                .filter(i -> selected.test(Objects.requireNonNull(events[i])))
                .mapToLong(i -> keys[2 * i]);
    }

    /** Returns the earliest pending event, or null. Discards cancelled events until that event is the heap's root. */
    @Nullable
    Event first() {
        while (size > 0) {
            var event = Objects.requireNonNull(events[0]);
            if (event.pending) {
                return event;
            }
            cancelledCount--;
            removeFirst();
        }
        return null;
    }

    private void onEventCancelled() {
        cancelledCount++;
        if (cancelledCount > MIN_CAPACITY && cancelledCount > size / 2) {
            purgeCancelled();
        }
    }

    /** Removes cancelled events and rebuilds the heap. */
    private void purgeCancelled() {
        int retained = 0;
        for (int i = 0; i < size; i++) {
            var event = Objects.requireNonNull(events[i]);
            if (event.pending) {
                put(event, keys[2 * i], keys[2 * i + 1], retained++);
            }
        }
        Arrays.fill(events, retained, size, null);
        size = retained;
        cancelledCount = 0;
        for (int i = (size - 2) / ARITY; i >= 0 && size > 1; i--) {
            siftDown(Objects.requireNonNull(events[i]), keys[2 * i], keys[2 * i + 1], i);
        }
    }

    private void grow() {
        events = Arrays.copyOf(events, 2 * size);
        keys = Arrays.copyOf(keys, 4 * size);
    }

    /** Returns the time after a delay, saturating at {@link Long#MAX_VALUE}. */
    private long timeAfter(long delayNanos) {
        long time = clock.nanos() + Math.max(0, delayNanos);
        return time < 0 ? Long.MAX_VALUE : time;
    }

    private void removeFirst() {
        int last = --size;
        var moved = Objects.requireNonNull(events[last]);
        events[last] = null;
        if (last > 0) {
            siftDown(moved, keys[2 * last], keys[2 * last + 1], 0);
        }
    }

    private void siftUp(Event event, long time, long order, int start) {
        int hole = start;
        while (hole > 0) {
            int parent = (hole - 1) / ARITY;
            if (!isBefore(time, order, parent)) {
                break;
            }
            move(parent, hole);
            hole = parent;
        }
        put(event, time, order, hole);
    }

    private void siftDown(Event event, long time, long order, int start) {
        int hole = start;
        for (int child = ARITY * hole + 1; child < size; child = ARITY * hole + 1) {
            int earliest = child;
            int end = Math.min(child + ARITY, size);
            for (int other = child + 1; other < end; other++) {
                if (isBefore(keys[2 * other], keys[2 * other + 1], earliest)) {
                    earliest = other;
                }
            }
            if (isBefore(time, order, earliest)) {
                break;
            }
            move(earliest, hole);
            hole = earliest;
        }
        put(event, time, order, hole);
    }

    private boolean isBefore(long time, long order, int other) {
        long otherTime = keys[2 * other];
        return time != otherTime ? time < otherTime : order < keys[2 * other + 1];
    }

    private void move(int from, int to) {
        put(Objects.requireNonNull(events[from]), keys[2 * from], keys[2 * from + 1], to);
    }

    private void put(Event event, long time, long order, int index) {
        events[index] = event;
        keys[2 * index] = time;
        keys[2 * index + 1] = order;
    }

    /** A scheduled task that runs once or periodically. Not thread-safe. */
    public static final class Event implements Cancellable {
        private final EventQueue queue;
        private final Runnable task;
        private final @Nullable ExecutionContext executor;
        private final @Nullable VirtualProcess owner;
        private final long interval;
        private final boolean isBackground;
        private boolean pending = true;
        private boolean wasCancelled;
        private boolean isTimeout;

        /** The origin of the event. Null in a run without delays. */
        @Nullable
        Cause cause;

        /** Set if the event is a timer that {@link DelayedTurns} tracks. */
        PendingTimers.@Nullable Timer timer;

        private Event(
                EventQueue queue,
                Runnable task,
                long interval,
                @Nullable ExecutionContext executor,
                @Nullable VirtualProcess owner,
                boolean isBackground) {
            this.queue = queue;
            this.task = task;
            this.interval = interval;
            this.executor = executor;
            this.owner = owner;
            this.isBackground = isBackground;
            this.cause = queue.cause;
        }

        /** Returns the period in nanoseconds, or {@link EventQueue#ONE_SHOT}. */
        long interval() {
            return interval;
        }

        /** Returns whether this event fails an operation that has not completed by then. */
        boolean isTimeout() {
            return isTimeout;
        }

        void setTimeout(boolean isTimeout) {
            this.isTimeout = isTimeout;
        }

        private void end() {
            pending = false;
            queue.backgroundCount -= isBackground ? 1 : 0;
        }

        /**
         * Runs the task. Tasks for a virtual dispatcher run inline, because Akka's timers only send a message and need
         * no separate turn.
         */
        private void fire() {
            if (owner != null && !owner.isRunning()) {
                owner.defer(this, this::fire);
            } else if (executor == null) {
                run();
            } else if (executor instanceof VirtualDispatcher dispatcher) {
                try {
                    run();
                } catch (Exception failure) {
                    dispatcher.reportFailure(failure);
                }
            } else {
                executor.execute(interval == ONE_SHOT ? task : this::run);
            }
        }

        private void run() {
            try {
                task.run();
            } catch (SchedulerException targetIsGone) {
                cancel();
            }
        }

        /**
         * Cancels the event.
         *
         * @return false if the event has already run or was already cancelled
         */
        @Override
        public boolean cancel() {
            if (!pending) {
                return false;
            }
            end();
            wasCancelled = true;
            queue.onEventCancelled();
            return true;
        }

        @Override
        public boolean isCancelled() {
            return wasCancelled;
        }

        /** {@return whether the event is still scheduled to run} */
        public boolean isPending() {
            return pending;
        }
    }
}

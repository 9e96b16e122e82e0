package io.ringsim.gossip.simulated;

import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * Runs a periodic task for many members, each at its own offset within the interval. The interval is divided into
 * slots, and each slot needs only one event however many members it has. A slot whose members are all steady is
 * suspended, and needs no events until {@link #resume}.
 */
final class StaggeredTimer<T> {
    private static final int SLOTS = 20;

    private final VirtualClock clock;
    private final EventQueue events;
    private final long intervalNanos;
    private final Predicate<T> tick;
    private final ObjLongConsumer<T> applySkippedTicks;
    private final List<Slot> slots = new ArrayList<>();

    /**
     * Creates a timer without members.
     *
     * @param tick runs the task for a member, and returns whether the member is steady, which means that all later ticks
     *     would have the same effect as this one
     * @param applySkippedTicks applies the effect of a number of ticks that were skipped for a steady member
     */
    StaggeredTimer(
            VirtualClock clock,
            EventQueue events,
            Duration interval,
            Predicate<T> tick,
            ObjLongConsumer<T> applySkippedTicks) {
        this.clock = clock;
        this.events = events;
        this.intervalNanos = interval.toNanos();
        this.tick = tick;
        this.applySkippedTicks = applySkippedTicks;
        for (int i = 0; i < SLOTS; i++) {
            slots.add(new Slot(i * (intervalNanos / SLOTS)));
        }
    }

    /** Adds a member. {@code phase} is its offset within the interval, at least 0 and less than 1. */
    void add(T member, double phase) {
        var slot = slots.get((int) (phase * SLOTS));
        slot.resume();
        slot.members.add(member);
    }

    void remove(T member) {
        resume();
        slots.forEach(slot -> slot.members.remove(member));
    }

    /** Applies the ticks that were skipped so far. The suspended slots stay suspended. */
    void catchUp() {
        slots.forEach(Slot::catchUp);
    }

    /** Applies the skipped ticks, and runs the next ones. Must be called whenever a member may no longer be steady. */
    void resume() {
        for (var slot : slots) {
            if (!slot.members.isEmpty()) {
                slot.resume();
            }
        }
    }

    private final class Slot {
        private final Set<T> members = new LinkedHashSet<>();
        private long nextTickNanos;
        private boolean isSuspended = true;

        Slot(long firstTickNanos) {
            nextTickNanos = firstTickNanos;
        }

        void catchUp() {
            if (isSuspended && nextTickNanos <= clock.nanos()) {
                long ticks = (clock.nanos() - nextTickNanos) / intervalNanos + 1;
                nextTickNanos += ticks * intervalNanos;
                members.forEach(member -> applySkippedTicks.accept(member, ticks));
            }
        }

        void resume() {
            if (isSuspended) {
                catchUp();
                isSuspended = false;
                events.schedule(nextTickNanos - clock.nanos(), this::run);
            }
        }

        private void run() {
            boolean isSteady = true;
            for (var member : members) {
                isSteady &= tick.test(member);
            }
            nextTickNanos += intervalNanos;
            isSuspended = isSteady;
            if (!isSteady) {
                events.schedule(nextTickNanos - clock.nanos(), this::run);
            }
        }
    }
}

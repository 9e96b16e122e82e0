package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A place where two simulated threads meet and swap items. Waiting threads are matched in FIFO order. */
final class Rendezvous<T> {
    private final World world;
    private final boolean isOneWay;
    private final ArrayDeque<Party<T>> waiting = new ArrayDeque<>();

    /** One thread's side of a meeting. */
    static final class Party<T> {
        private final @Nullable T item;
        private @Nullable Party<T> partner;

        private Party(@Nullable T item) {
            this.item = item;
        }

        boolean hasMet() {
            return partner != null;
        }

        @Nullable
        T received() {
            return partner == null ? null : partner.item;
        }
    }

    /** Creates a rendezvous. If it is one-way, a thread with an item meets only a thread without one. */
    Rendezvous(World world, boolean isOneWay) {
        this.world = world;
        this.isOneWay = isOneWay;
    }

    /** Meets a thread that is already waiting, if there is one. */
    Party<T> tryMeet(@Nullable T item) {
        var party = new Party<T>(item);
        var first = waiting.peek();
        if (first != null && (!isOneWay || (first.item == null) != (item == null))) {
            party.partner = waiting.remove();
            first.partner = party;
        }
        return party;
    }

    /** Blocks until another thread arrives or the timeout elapses. */
    Party<T> meet(@Nullable T item, long nanos, String operation) throws InterruptedException {
        var party = tryMeet(item);
        if (party.hasMet()) {
            return party;
        }
        waiting.add(party);
        try {
            WaitHooks.await(world, party::hasMet, nanos, operation);
        } catch (InterruptedException interrupted) {
            if (!party.hasMet()) {
                throw interrupted;
            }
            Thread.currentThread().interrupt(); // the partner's item must not be lost
        } finally {
            waiting.remove(party);
        }
        return party;
    }
}

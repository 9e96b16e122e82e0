package io.ringsim.runtime.hooks;

import io.ringsim.runtime.World;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A place where two simulated threads meet and swap items. Waiting threads are matched in FIFO order. */
final class Rendezvous<T> {
    private final World world;
    private final boolean isOneWay;
    private final ArrayDeque<Party<T>> waitingParties = new ArrayDeque<>();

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
        T receivedItem() {
            return partner == null ? null : partner.item;
        }
    }

    /** Creates a rendezvous. If it is one-way, a thread with an item meets only a thread without one. */
    Rendezvous(World world, boolean isOneWay) {
        this.world = world;
        this.isOneWay = isOneWay;
    }

    /**
     * Meets the thread that has waited longest, if there is a suitable one. Never blocks. Returns the caller's side of
     * the meeting, whose {@link Party#hasMet} tells whether the attempt succeeded.
     */
    Party<T> tryMeet(@Nullable T item) {
        var party = new Party<T>(item);
        var firstWaiter = waitingParties.peek();
        if (firstWaiter != null && canMeet(firstWaiter, party)) {
            party.partner = waitingParties.remove();
            firstWaiter.partner = party;
        }
        return party;
    }

    private boolean canMeet(Party<T> waiter, Party<T> newcomer) {
        boolean exactlyOneHasItem = (waiter.item == null) != (newcomer.item == null);
        return !isOneWay || exactlyOneHasItem;
    }

    /** Blocks until another thread arrives or the timeout elapses. */
    Party<T> meet(@Nullable T item, long nanos, String operation) throws InterruptedException {
        var party = tryMeet(item);
        if (party.hasMet()) {
            return party;
        }
        waitingParties.add(party);
        try {
            WaitHooks.await(world, party::hasMet, nanos, operation);
        } catch (InterruptedException interrupted) {
            if (!party.hasMet()) {
                throw interrupted;
            }
            Thread.currentThread().interrupt(); // the partner's item must not be lost
        } finally {
            waitingParties.remove(party);
        }
        return party;
    }
}

package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code CyclicBarrier}, also as the superclass of
 * application subclasses. In a simulation, a waiting thread yields to the event loop.
 */
@RealWorld("behaves like CyclicBarrier outside a simulation")
@API(status = API.Status.INTERNAL)
public class WorldBarrier extends CyclicBarrier {
    private static final int TIMED_OUT = -1;

    private final @Nullable Runnable action;

    /** One use of the barrier. */
    private static final class Round {
        private int arrivals;
        private boolean isTripped;
        private boolean isBroken;
    }

    /** The barrier's state in one simulation. */
    private static final class State {
        private Round round = new Round();
    }

    public WorldBarrier(int parties) {
        this(parties, null);
    }

    public WorldBarrier(int parties, @Nullable Runnable action) {
        super(parties, action);
        this.action = action;
    }

    private State stateIn(World world) {
        return world.stateOf(this, State::new);
    }

    @Override
    public int await() throws InterruptedException, BrokenBarrierException {
        var world = World.current();
        return world == null ? super.await() : arrive(world, NO_TIMEOUT);
    }

    @Override
    public int await(long timeout, TimeUnit unit)
            throws InterruptedException, BrokenBarrierException, TimeoutException {
        var world = World.current();
        if (world == null) {
            return super.await(timeout, unit);
        }
        int index = arrive(world, unit.toNanos(timeout));
        if (index == TIMED_OUT) {
            throw new TimeoutException();
        }
        return index;
    }

    /** Waits in virtual time for the other parties. Returns the caller's arrival index, or {@link #TIMED_OUT}. */
    private int arrive(World world, long nanos) throws InterruptedException, BrokenBarrierException {
        var state = stateIn(world);
        // A full round stays current while its barrier action runs, and the action may block. A thread that arrives in
        // the meantime must wait for the next round.
        world.await(() -> state.round.isBroken || state.round.arrivals < getParties(), "CyclicBarrier.await");
        var round = state.round;
        if (round.isBroken) {
            throw new BrokenBarrierException();
        }
        // As in CyclicBarrier, the last party gets the index 0.
        round.arrivals++;
        int index = getParties() - round.arrivals;
        try {
            if (index == 0) {
                if (action != null) {
                    action.run();
                }
                round.isTripped = true;
                state.round = new Round();
            } else if (!WaitHooks.await(world, () -> round.isTripped || round.isBroken, nanos, "CyclicBarrier.await")) {
                return TIMED_OUT;
            }
        } finally {
            // A timeout, an interrupt or a failed action breaks the barrier for all parties.
            round.isBroken = !round.isTripped;
        }
        if (round.isBroken) {
            throw new BrokenBarrierException();
        }
        return index;
    }

    @Override
    public boolean isBroken() {
        var world = World.current();
        return world == null ? super.isBroken() : stateIn(world).round.isBroken;
    }

    @Override
    public int getNumberWaiting() {
        var world = World.current();
        if (world == null) {
            return super.getNumberWaiting();
        }
        return isBroken() ? 0 : stateIn(world).round.arrivals;
    }

    @Override
    public void reset() {
        var world = World.current();
        if (world == null) {
            super.reset();
        } else {
            stateIn(world).round.isBroken = true;
            stateIn(world).round = new Round();
        }
    }
}

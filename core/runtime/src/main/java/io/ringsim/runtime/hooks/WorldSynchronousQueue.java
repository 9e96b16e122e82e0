package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.Objects;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code SynchronousQueue}, also as the superclass of
 * application subclasses. In a simulation, a waiting thread yields to the event loop.
 */
@RealWorld("behaves like SynchronousQueue outside a simulation")
@API(status = API.Status.INTERNAL)
public class WorldSynchronousQueue<E> extends SynchronousQueue<E> {
    private static final long serialVersionUID = 1L;

    public WorldSynchronousQueue() {
        super();
    }

    public WorldSynchronousQueue(boolean isFair) {
        super(isFair);
    }

    private Rendezvous<E> rendezvousIn(World world) {
        return world.stateOf(this, () -> new Rendezvous<E>(world, /* isOneWay= */ true));
    }

    @Override
    public boolean offer(E item) {
        var world = World.current();
        if (world == null) {
            return super.offer(item);
        }
        var party = rendezvousIn(world).tryMeet(Objects.requireNonNull(item));
        return party.hasMet() || super.offer(item); // a real thread may be waiting too
    }

    @Override
    public boolean offer(E item, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? super.offer(item, timeout, unit)
                : rendezvousIn(world)
                        .meet(Objects.requireNonNull(item), unit.toNanos(timeout), "SynchronousQueue.offer")
                        .hasMet();
    }

    @Override
    public void put(E item) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            super.put(item);
        } else {
            rendezvousIn(world).meet(Objects.requireNonNull(item), NO_TIMEOUT, "SynchronousQueue.put");
        }
    }

    @Override
    public @Nullable E poll() {
        var world = World.current();
        return world == null
                ? super.poll()
                : rendezvousIn(world).tryMeet(/* item= */ null).receivedItem();
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? super.poll(timeout, unit)
                : rendezvousIn(world)
                        .meet(/* item= */ null, unit.toNanos(timeout), "SynchronousQueue.poll")
                        .receivedItem();
    }

    @Override
    public E take() throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return super.take();
        }
        var party = rendezvousIn(world).meet(/* item= */ null, NO_TIMEOUT, "SynchronousQueue.take");
        return Objects.requireNonNull(party.receivedItem());
    }
}

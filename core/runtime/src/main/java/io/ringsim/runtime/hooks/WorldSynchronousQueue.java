package io.ringsim.runtime.hooks;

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

    private Rendezvous<E> in(World world) {
        return world.stateOf(this, () -> new Rendezvous<E>(world, true));
    }

    @Override
    public boolean offer(E item) {
        var world = World.current();
        return world == null
                ? super.offer(item)
                : in(world).tryMeet(Objects.requireNonNull(item)).hasMet() || super.offer(item);
    }

    @Override
    public boolean offer(E item, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? super.offer(item, timeout, unit)
                : in(world)
                        .meet(Objects.requireNonNull(item), unit.toNanos(timeout), "SynchronousQueue.offer")
                        .hasMet();
    }

    @Override
    public void put(E item) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            super.put(item);
        } else {
            in(world).meet(Objects.requireNonNull(item), Long.MAX_VALUE, "SynchronousQueue.put");
        }
    }

    @Override
    public @Nullable E poll() {
        var world = World.current();
        return world == null ? super.poll() : in(world).tryMeet(null).received();
    }

    @Override
    public @Nullable E poll(long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? super.poll(timeout, unit)
                : in(world)
                        .meet(null, unit.toNanos(timeout), "SynchronousQueue.poll")
                        .received();
    }

    @Override
    public E take() throws InterruptedException {
        var world = World.current();
        return world == null
                ? super.take()
                : Objects.requireNonNull(in(world)
                        .meet(null, Long.MAX_VALUE, "SynchronousQueue.take")
                        .received());
    }
}

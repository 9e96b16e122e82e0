package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.apiguardian.api.API;

/**
 * The class that the Java agent uses in place of {@code SubmissionPublisher}, also as the superclass of
 * application subclasses. In a simulation, a thread that waits for buffer space yields to the event loop.
 */
@RealWorld("behaves like SubmissionPublisher outside a simulation")
@API(status = API.Status.INTERNAL)
public class WorldPublisher<T> extends SubmissionPublisher<T> {
    public WorldPublisher() {
        super(ForkJoinHooks.commonPool(), Flow.defaultBufferSize());
    }

    public WorldPublisher(Executor executor, int capacity) {
        super(executor, capacity);
    }

    public WorldPublisher(
            Executor executor,
            int capacity,
            BiConsumer<? super Flow.Subscriber<? super T>, ? super Throwable> handler) {
        super(executor, capacity, handler);
    }

    @Override
    public int submit(T item) {
        var world = World.current();
        if (world != null) {
            world.await(this::hasSpace, "SubmissionPublisher.submit");
        }
        return super.submit(item);
    }

    @Override
    public int offer(T item, long timeout, TimeUnit unit, BiPredicate<Flow.Subscriber<? super T>, ? super T> onDrop) {
        var world = World.current();
        if (world == null) {
            return super.offer(item, timeout, unit, onDrop);
        }
        world.await(this::hasSpace, unit.toNanos(timeout), "SubmissionPublisher.offer");
        return super.offer(item, onDrop);
    }

    private boolean hasSpace() {
        return estimateMaximumLag() < getMaxBufferCapacity();
    }
}

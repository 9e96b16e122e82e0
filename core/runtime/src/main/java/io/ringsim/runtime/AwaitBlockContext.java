package io.ringsim.runtime;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.concurrent.BlockContext;
import scala.concurrent.CanAwait;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;
import scala.util.Failure;

/**
 * A {@code BlockContext} that runs the simulation while Scala's {@code Await} blocks, because no other thread could
 * complete the awaited future. The simulation runs only until the future completes. Akka itself awaits on the driver
 * thread when a system starts. Without the Java agent, any other blocking call in an actor is rejected, because it
 * would never return.
 */
@API(status = API.Status.INTERNAL)
public final class AwaitBlockContext implements BlockContext {
    private final World world;

    AwaitBlockContext(World world) {
        this.world = world;
    }

    @Override
    public <T> T blockOn(Function0<T> awaiting, CanAwait permission) {
        var awaited = findCaptured(awaiting, Future.class);
        if (awaited != null) {
            var limit = findCaptured(awaiting, Duration.class);
            if (!await(world, awaited, limit == null ? Duration.Inf() : limit)) {
                return new Failure<T>(new TimeoutException("Future timed out after [" + limit + "]")).get();
            }
        } else if (world.loop.isInTurn() && !Simulation.hasAgent()) {
            // With the agent, the blocking call itself is simulated.
            throw world.pendingErrors.recordViolation(
                    "an actor made a blocking call, which would deadlock the single-threaded simulation"
                            + Simulation.missingAgentHint());
        }
        return awaiting.apply();
    }

    /** Runs the simulation until the future completes. Returns false on timeout. */
    public static boolean await(World world, Future<?> future, Duration timeout) {
        if (timeout.isFinite()) {
            return world.await(future::isCompleted, timeout.toNanos(), "Await");
        }
        world.await(future::isCompleted, "Await");
        return true;
    }

    /**
     * Extracts a captured variable from the closure that {@code Await} passes in. This is the only way to get at the
     * future and the timeout.
     */
    private static <T> @Nullable T findCaptured(Function0<?> awaiting, Class<T> type) {
        return Arrays.stream(awaiting.getClass().getDeclaredFields())
                .map(field -> readField(field, awaiting))
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    private static @Nullable Object readField(Field field, Object holder) {
        try {
            return field.trySetAccessible() ? field.get(holder) : null;
        } catch (IllegalAccessException inaccessible) {
            return null;
        }
    }
}

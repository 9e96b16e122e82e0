package io.ringsim.runtime.hooks;

import io.ringsim.runtime.DurationText;
import io.ringsim.runtime.World;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.opentest4j.AssertionFailedError;

/**
 * Hooks that the Java agent calls in place of JUnit's preemptive timeouts, which would move the test to a thread outside
 * the simulation. In a simulation, the code stays on its thread and the timeout is in virtual time. Only instrumented
 * code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class JunitHooks {
    private JunitHooks() {}

    public static void assertTimeoutPreemptively(Duration timeout, Executable body) throws Throwable {
        assertTimeoutPreemptively(timeout, body, "");
    }

    public static void assertTimeoutPreemptively(Duration timeout, Executable body, String message) throws Throwable {
        assertTimeoutPreemptively(timeout, body, () -> Objects.requireNonNullElse(message, ""));
    }

    public static void assertTimeoutPreemptively(Duration timeout, Executable body, Supplier<String> message)
            throws Throwable {
        ThrowingSupplier<Boolean> withResult = () -> {
            body.execute();
            return true;
        };
        assertTimeoutPreemptively(timeout, withResult, message);
    }

    public static <T> T assertTimeoutPreemptively(Duration timeout, ThrowingSupplier<T> body) throws Throwable {
        return assertTimeoutPreemptively(timeout, body, "");
    }

    public static <T> T assertTimeoutPreemptively(Duration timeout, ThrowingSupplier<T> body, String message)
            throws Throwable {
        return assertTimeoutPreemptively(timeout, body, () -> Objects.requireNonNullElse(message, ""));
    }

    public static <T> T assertTimeoutPreemptively(Duration timeout, ThrowingSupplier<T> body, Supplier<String> message)
            throws Throwable {
        var world = World.current();
        if (world == null) {
            return Assertions.assertTimeoutPreemptively(timeout, body, message);
        }
        long nanos = timeout.toNanos() + 1; // the body may use all of its time
        Runnable abort = () -> world.throwLater(timeoutError(timeout, message));
        var timer = world.scheduleBackgroundTimeout(nanos, abort);
        try {
            T result = body.get();
            if (!timer.isPending()) { // the body has caught the error, as awaitAssert does
                throw timeoutError(timeout, message);
            }
            return result;
        } finally {
            timer.cancel();
        }
    }

    private static AssertionError timeoutError(Duration timeout, @Nullable Supplier<String> message) {
        var text = message == null ? null : message.get();
        var prefix = text == null || text.isBlank() ? "" : text + " ==> ";
        return new AssertionFailedError(
                prefix + "execution timed out after " + DurationText.of(timeout) + " of virtual time");
    }
}

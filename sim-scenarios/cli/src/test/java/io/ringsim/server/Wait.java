package io.ringsim.server;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits in real time for a condition. A wait fails at once if a host or a process of the current test has died. */
public final class Wait {
    /** The limit of a wait or a request. It only ends a test that has failed, so it suits an overloaded machine. */
    public static final Duration LIMIT = Duration.ofMinutes(4);

    private static final long PAUSE_NANOS_MIN = 5_000_000;
    private static final long PAUSE_NANOS_MAX = 250_000_000;

    /** Per thread, because tests run concurrently. */
    private static final ThreadLocal<List<Supplier<Optional<String>>>> WATCHED =
            ThreadLocal.withInitial(ArrayList::new);

    private Wait() {}

    /** Makes the waits of the current test fail as soon as the supplier reports a death. */
    static void watch(Supplier<Optional<String>> death) {
        WATCHED.get().add(death);
    }

    static void unwatchAll() {
        WATCHED.remove();
    }

    /** Polls a condition until it is true. An I/O error, a failed assertion and a timed-out ask count as false. */
    public static void until(String what, Callable<Boolean> condition) {
        until(what, LIMIT, condition);
    }

    static void until(String what, Duration limit, Callable<Boolean> condition) {
        long began = System.nanoTime();
        while (true) {
            // Read first, because a process may fulfil the condition and then exit.
            var death =
                    WATCHED.get().stream().flatMap(each -> each.get().stream()).findFirst();
            Throwable last = null;
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception | AssertionError failed) {
                if (!isTransient(failed)) {
                    throw new AssertionError(failed + " while waiting until " + what, failed);
                }
                last = failed;
            }
            long waited = System.nanoTime() - began;
            if (death.isPresent() || waited > limit.toNanos()) {
                var reason = death.orElse("timed out after " + limit.toSeconds() + " s");
                throw new AssertionError(
                        reason + " while waiting until " + what + (last == null ? "" : ": " + last), last);
            }
            LockSupport.parkNanos(Math.min(PAUSE_NANOS_MIN + waited / 20, PAUSE_NANOS_MAX));
        }
    }

    /** Repeats assertions until they pass. */
    public static void untilAsserted(String what, Assertions assertions) {
        until(what, () -> {
            assertions.run();
            return true;
        });
    }

    /** Assertions about a state that is only eventually reached. */
    public interface Assertions {
        void run() throws Exception;
    }

    private static boolean isTransient(Throwable failure) {
        return failure instanceof IOException
                || failure instanceof AssertionError
                || (failure instanceof CompletionException && failure.getCause() instanceof TimeoutException);
    }
}

package io.ringsim.plugin;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Detects a call of a plug-in that does not return. It watches the thread that has started it, and the threads that this
 * thread starts later. Java cannot stop a thread, so the handler must give up the thread. The
 * watchdog counts polls rather than elapsed time, so that a suspended machine is not mistaken for a hang.
 */
@API(status = API.Status.INTERNAL)
public final class PluginWatchdog implements AutoCloseable {
    /** The system property with which tests shorten the timeout, in seconds. */
    public static final String TIMEOUT_PROPERTY = "ringsim.plugin-timeout-seconds";

    /** Less than the timeout of a simulation's turn, whose failure would not name the plug-in. */
    private static final int TIMEOUT_SECONDS = 25;

    private static final int POLLS_PER_SECOND = 4;

    /** The real time between two calls of {@link #poll}. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(1).dividedBy(POLLS_PER_SECOND);

    private static final InheritableThreadLocal<@Nullable PluginWatchdog> CURRENT = new InheritableThreadLocal<>();

    /** A call in progress. */
    private static final class Call {
        private final Object plugin;
        private final Class<?> type;
        private int polls;

        Call(Object plugin, Class<?> type) {
            this.plugin = plugin;
            this.type = type;
        }
    }

    private final Consumer<PluginException> onHang;
    private final @Nullable PluginWatchdog outer = CURRENT.get();
    private final int timeoutSeconds = Integer.getInteger(TIMEOUT_PROPERTY, TIMEOUT_SECONDS);

    /** The innermost call of each thread. */
    private final Map<Thread, Call> calls = new ConcurrentHashMap<>();

    private volatile boolean isClosed;

    private PluginWatchdog(Consumer<PluginException> onHang) {
        this.onHang = onHang;
    }

    /**
     * Watches the calling thread until {@link #close}, instead of the watchdog that it had before. Another thread must
     * {@link #poll} the result.
     *
     * @param onHang receives the hang, on any thread
     */
    public static PluginWatchdog start(Consumer<PluginException> onHang) {
        var watchdog = new PluginWatchdog(onHang);
        CURRENT.set(watchdog);
        return watchdog;
    }

    /** Reports a call that has lasted too long. Returns false after that, or if the watchdog is closed. */
    public boolean poll() {
        for (var entry : calls.entrySet()) {
            if (!isClosed && ++entry.getValue().polls > timeoutSeconds * POLLS_PER_SECOND) {
                report(entry, timeoutSeconds + "s of real time");
                return false;
            }
        }
        return !isClosed;
    }

    /**
     * Reports a call that is still open when a run has ended. A simulation with the Java agent continues while a thread
     * blocks, and may end before the timeout.
     */
    public void reportOpenCall() {
        calls.entrySet().stream().findFirst().ifPresent(entry -> report(entry, "the end of the run"));
    }

    private void report(Map.Entry<Thread, Call> entry, String time) {
        var call = entry.getValue();
        onHang.accept(PluginException.hangOf(call.plugin.toString(), call.type, entry.getKey(), time));
    }

    /**
     * Runs code of a plug-in under the thread's watchdog, if it has one.
     *
     * @param plugin names the plug-in by its {@code toString}
     * @param type the class of the plug-in, or {@link Plugin} if it is unknown
     */
    public static <T> T call(Object plugin, Class<?> type, Supplier<T> code) {
        var watchdog = CURRENT.get();
        return watchdog == null ? code.get() : watchdog.run(new Call(plugin, type), code);
    }

    /** Runs a wait of a plug-in for the simulation, whose time does not count against the plug-in. */
    public static <T> T excuse(Supplier<T> wait) {
        var watchdog = CURRENT.get();
        return watchdog == null ? wait.get() : watchdog.run(/* call= */ null, wait);
    }

    private <T> T run(@Nullable Call call, Supplier<T> code) {
        var outerCall = replace(call);
        try {
            return code.get();
        } finally {
            replace(outerCall);
        }
    }

    private @Nullable Call replace(@Nullable Call call) {
        return call == null ? calls.remove(Thread.currentThread()) : calls.put(Thread.currentThread(), call);
    }

    /** Stops watching. Must be called by the thread that has started the watchdog. */
    @Override
    public void close() {
        isClosed = true;
        CURRENT.set(outer);
    }
}

package io.ringsim.run;

import io.ringsim.plugin.PluginException;
import io.ringsim.plugin.PluginWatchdog;
import io.ringsim.runtime.RealWorld;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/** The daemon thread that polls a {@link PluginWatchdog}. */
@RealWorld("a plug-in takes no virtual time, so only the real clock can detect that it hangs")
@API(status = API.Status.INTERNAL)
public final class WatchdogThread {
    private WatchdogThread() {}

    /** {@linkplain PluginWatchdog#start Starts} a watchdog for the calling thread, and polls it until it is closed. */
    public static PluginWatchdog watch(Consumer<PluginException> onHang) {
        var watchdog = PluginWatchdog.start(onHang);
        Thread.ofPlatform().name("ringsim-plugin-watchdog").daemon().start(() -> {
            do {
                LockSupport.parkNanos(PluginWatchdog.POLL_INTERVAL.toNanos());
            } while (watchdog.poll());
        });
        return watchdog;
    }
}

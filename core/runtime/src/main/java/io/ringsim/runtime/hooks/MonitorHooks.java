package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;

/**
 * Hooks that the Java agent calls for {@code synchronized}, {@code wait} and {@code notify}. In a simulation, a thread
 * that would block on a monitor yields to the event loop. Only instrumented code may call these methods.
 */
@RealWorld("uses the JVM's monitors outside a simulation")
@SuppressWarnings("WaitNotInLoop") // the calling application code has the loop
@API(status = API.Status.INTERNAL)
public final class MonitorHooks {
    private MonitorHooks() {}

    /** Called before a monitor is entered. */
    public static void enter(Object monitor) {
        var world = World.current();
        if (world == null || monitor == null) { // for a null monitor, the JVM throws when it enters
            return;
        }
        if (world.isRunningThread()) {
            world.monitors().enter(monitor);
        }
    }

    public static void wait(Object monitor) throws InterruptedException {
        wait(monitor, /* millis= */ 0);
    }

    public static void wait(Object monitor, long millis) throws InterruptedException {
        var world = World.current();
        if (world == null || millis < 0) {
            monitor.wait(millis); // rejects an invalid timeout
        } else {
            world.monitors().await(monitor, WaitHooks.timeoutNanos(millis));
        }
    }

    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        var world = World.current();
        if (world == null || TimeHooks.isRejectedByJdk(millis, nanos)) {
            monitor.wait(millis, nanos); // rejects an invalid timeout
        } else {
            wait(monitor, WaitHooks.roundUpToMillis(millis, nanos));
        }
    }

    public static void timedWait(TimeUnit unit, Object monitor, long timeout) throws InterruptedException {
        if (World.current() == null) {
            unit.timedWait(monitor, timeout);
        } else if (timeout > 0) {
            wait(monitor, unit.toMillis(timeout), (int) (unit.toNanos(timeout) % TimeHooks.NANOS_PER_MILLI));
        }
    }

    public static void notify(Object monitor) {
        var world = World.current();
        if (world == null) {
            monitor.notify();
        } else {
            world.monitors().waitSet(monitor).signalOne();
        }
    }

    public static void notifyAll(Object monitor) {
        var world = World.current();
        if (world == null) {
            monitor.notifyAll();
        } else {
            world.monitors().waitSet(monitor).signalAll();
        }
    }
}

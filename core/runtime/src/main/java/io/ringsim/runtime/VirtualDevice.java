package io.ringsim.runtime;

import akka.actor.ClassicActorSystemProvider;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** A part of a simulated host, such as a disk, that outlives the actor systems that use it. */
@API(status = API.Status.INTERNAL)
public interface VirtualDevice {
    /**
     * Called when the process that opened the device has crashed or was killed.
     *
     * @param isPowerLoss whether the whole host lost power
     */
    void onProcessDied(boolean isPowerLoss);

    /**
     * Returns the named device of the host on which an actor system runs, or empty if the system is not simulated.
     *
     * @param factory creates the device when the host first uses it
     */
    static <D extends VirtualDevice> Optional<D> open(
            ClassicActorSystemProvider system, Class<D> type, String name, Supplier<D> factory) {
        return Optional.ofNullable(VirtualScheduler.of(system))
                .map(scheduler -> type.cast(scheduler.world().processes.open(scheduler.process(), name, factory)));
    }
}

package io.ringsim.network.guard;

import akka.actor.typed.ActorSystem;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.ringsim.network.MemoryBudget;
import io.ringsim.runtime.RealWorld;
import java.lang.management.ManagementFactory;

/**
 * The resource limits of a process. The connection limits are derived from them, so that clients cannot use up the file
 * descriptors and memory that storage and internode traffic need.
 *
 * @param fileDescriptors the limit on open files and sockets
 * @param memoryBytes the smaller of the maximum heap and the maximum direct memory
 */
@RealWorld("reads the limits of the operating system and the JVM")
public record ProcessLimits(long fileDescriptors, long memoryBytes) {
    /** The limits of this JVM. */
    public static final ProcessLimits CURRENT = read();

    /** Twice the direct buffer that Akka's TCP holds for a client that does not read. */
    private static final int CONNECTION_BYTES = 256 << 10;

    /** Returns the limits of this JVM, or fixed ones in a simulation, which must not depend on the machine. */
    public static ProcessLimits of(ActorSystem<?> system) {
        var config = system.settings().config();
        return config.hasPath(MemoryBudget.ASSUMED_HEAP)
                ? new ProcessLimits(Long.MAX_VALUE, config.getBytes(MemoryBudget.ASSUMED_HEAP))
                : CURRENT;
    }

    private static ProcessLimits read() {
        long descriptors = Long.MAX_VALUE;
        long heap = Runtime.getRuntime().maxMemory();
        try {
            if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    && unix.getMaxFileDescriptorCount() > 0) {
                descriptors = unix.getMaxFileDescriptorCount();
            }
            var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            long directMemory =
                    Long.parseLong(options.getVMOption("MaxDirectMemorySize").getValue());
            return new ProcessLimits(descriptors, directMemory == 0 ? heap : Math.min(heap, directMemory));
        } catch (LinkageError | RuntimeException unsupported) { // not HotSpot, or without the module jdk.management
            return new ProcessLimits(descriptors, heap);
        }
    }

    /** Returns the maximum number of CQL connections of all nodes in the process. They get at most half of the descriptors. */
    public long clientConnections() {
        return Math.min(fileDescriptors / 2, memoryBytes / CONNECTION_BYTES);
    }

    /**
     * Returns the maximum size of each {@link ConnectionSlots}: a sixteenth of the descriptors, and at most half of the
     * {@link #clientConnections}.
     */
    public long pendingConnections() {
        return Math.max(1, Math.min(fileDescriptors / 16, clientConnections() / 2));
    }
}

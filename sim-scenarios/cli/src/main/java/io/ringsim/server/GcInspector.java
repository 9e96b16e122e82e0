package io.ringsim.server;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.ringsim.data.Amounts;
import io.ringsim.runtime.RealWorld;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.NotificationListener;
import javax.management.openmbean.CompositeData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs long garbage collection pauses of this JVM, like Cassandra's {@code GCInspector}. Peers may mark a node down
 * during such a pause. Thread-safe.
 */
@RealWorld("receives the JVM's notifications")
final class GcInspector implements AutoCloseable {
    private final Duration logThreshold;
    private final Duration warnThreshold;
    private final BiConsumer<Level, String> log;
    private final NotificationListener listener = (notification, handback) -> onNotification(notification);
    private final List<NotificationEmitter> collectors = new ArrayList<>();
    private boolean isClosed;

    GcInspector(Duration logThreshold, Duration warnThreshold, BiConsumer<Level, String> log) {
        this.logThreshold = logThreshold;
        this.warnThreshold = warnThreshold;
        this.log = log;
    }

    /** Returns an inspector that logs at INFO from {@code logThreshold}, and at WARN from {@code warnThreshold}. */
    static GcInspector create(Duration logThreshold, Duration warnThreshold) {
        var logger = LoggerFactory.getLogger(GcInspector.class);
        return new GcInspector(logThreshold, warnThreshold, (level, text) -> logPause(logger, level, text));
    }

    private static void logPause(Logger logger, Level level, String text) {
        if (level == Level.WARN) {
            logger.warn(text);
        } else {
            logger.info(text);
        }
    }

    /**
     * Subscribes to the JVM's collectors, and returns a description for the start-up log. Each node of the host calls
     * this method, and only the first call subscribes.
     */
    synchronized String start() {
        if (collectors.isEmpty() && !isClosed) {
            for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
                if (collector instanceof NotificationEmitter emitter) {
                    emitter.addNotificationListener(listener, null, null);
                    collectors.add(emitter);
                }
            }
        }
        return collectors.isEmpty()
                ? "not started: no garbage collector sends notifications"
                : "logs pauses from " + Amounts.duration(logThreshold) + ", warns from "
                        + Amounts.duration(warnThreshold);
    }

    private void onNotification(Notification notification) {
        if (!notification.getType().equals(GarbageCollectionNotificationInfo.GARBAGE_COLLECTION_NOTIFICATION)) {
            return;
        }
        var collection = GarbageCollectionNotificationInfo.from((CompositeData) notification.getUserData());
        var pause = Duration.ofMillis(collection.getGcInfo().getDuration());
        levelOf(collection.getGcName(), pause).ifPresent(level -> log.accept(level, describe(collection, pause)));
    }

    private static String describe(GarbageCollectionNotificationInfo collection, Duration pause) {
        var info = collection.getGcInfo();
        return collection.getGcName() + " paused the process for " + Amounts.duration(pause) + " ("
                + collection.getGcCause() + "); heap " + formatUsedHeap(info.getMemoryUsageBeforeGc()) + " -> "
                + formatUsedHeap(info.getMemoryUsageAfterGc());
    }

    /** Returns the level at which a collection is logged, or empty if it was short or did not pause the application. */
    Optional<Level> levelOf(String collector, Duration duration) {
        if (isConcurrent(collector)) {
            return Optional.empty();
        } else if (duration.compareTo(warnThreshold) >= 0) {
            return Optional.of(Level.WARN);
        }
        return duration.compareTo(logThreshold) >= 0 ? Optional.of(Level.INFO) : Optional.empty();
    }

    /**
     * Returns whether a collector bean reports work that does not pause the application. ZGC and Shenandoah have such a
     * bean for whole cycles, and a separate bean for pauses. Despite its name, {@code G1 Concurrent GC} reports pauses:
     * Remark and Cleanup.
     */
    private static boolean isConcurrent(String collector) {
        return collector.endsWith(" Cycles");
    }

    private static String formatUsedHeap(Map<String, MemoryUsage> pools) {
        long usedBytes = 0;
        for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
            var usage = pools.get(pool.getName());
            if (pool.getType() == MemoryType.HEAP && usage != null) {
                usedBytes += usage.getUsed();
            }
        }
        return Amounts.bytes(usedBytes);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        for (var collector : collectors) {
            try {
                collector.removeNotificationListener(listener);
            } catch (ListenerNotFoundException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        collectors.clear();
    }
}

package io.ringsim.runtime.provider;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.MessageDispatcher;
import akka.dispatch.MessageDispatcherConfigurator;
import com.typesafe.config.Config;
import io.ringsim.runtime.VirtualDispatcher;
import io.ringsim.runtime.VirtualScheduler;
import io.ringsim.runtime.WorldConfig;

/**
 * Provides a dispatcher of a simulated system. Akka instantiates this class for the {@code type} of each dispatcher.
 */
final class VirtualDispatcherConfigurator extends MessageDispatcherConfigurator {
    private final VirtualDispatcher dispatcher;

    VirtualDispatcherConfigurator(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.dispatcher = new VirtualDispatcher(
                this,
                (VirtualScheduler) prerequisites.scheduler(),
                config.getString("id"),
                mayBlock(config),
                hasOneThread(config));
    }

    /**
     * Returns whether the executor is configured by class name, which is taken as a sign that the actors block. Akka's
     * built-in executors have plain names.
     */
    private static boolean mayBlock(Config config) {
        return config.hasPath("executor") && config.getString("executor").contains(".");
    }

    private static boolean hasOneThread(Config config) {
        var executor = stringOrEmpty(config, "executor");
        if (executor.equals("default-executor")) {
            executor = stringOrEmpty(config, "default-executor.fallback");
        }
        var size = switch (executor) {
            case "fork-join-executor", "affinity-pool-executor" -> stringOrEmpty(config, executor + ".parallelism-max");
            case "thread-pool-executor" -> threadPoolSize(config.getConfig(executor));
            default -> "";
        };
        return size.equals("1") || config.hasPath(WorldConfig.PINNED);
    }

    /**
     * Returns the configured limit on the threads of a thread pool executor, as text. Unless the size is fixed, the
     * limit depends on the queue: a pool grows beyond its core size only if its queue is bounded.
     */
    private static String threadPoolSize(Config pool) {
        var fixedSize = stringOrEmpty(pool, "fixed-pool-size");
        if (!fixedSize.equals("off")) {
            return fixedSize;
        }
        return stringOrEmpty(pool, pool.getInt("task-queue-size") > 0 ? "max-pool-size-max" : "core-pool-size-max");
    }

    private static String stringOrEmpty(Config config, String path) {
        return config.hasPath(path) ? config.getString(path) : "";
    }

    @Override
    public MessageDispatcher dispatcher() {
        return dispatcher;
    }
}

package com.example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;

/** Tests a blocking cache loader. The agent does not instrument the maps in RingSim's own packages. */
@Tag("agent")
class CacheLoaderTest {
    @SimulationTest(seeds = 3, failOnFindings = true)
    void aLoaderMayBlockWhileAnotherThreadAsksForItsKey(Simulation simulation) throws Exception {
        var cache = new ConcurrentHashMap<String, Object>();
        Callable<Object> load = () -> cache.computeIfAbsent("tea", key -> {
            LockSupport.parkNanos(SECONDS.toNanos(1));
            return new Object();
        });
        var loaded = Executors.newCachedThreadPool().invokeAll(List.of(load, load));
        assertThat(loaded.get(0).get()).isSameAs(loaded.get(1).get());
    }
}

package com.example;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.plugin.PluginOptions;
import java.time.Duration;

/** Marks a peer down after a fixed time without a heartbeat. */
public final class FixedTimeoutDetector implements FailureDetector {
    private Duration timeout = Duration.ofSeconds(10);
    private long lastHeartbeat;

    @Override
    public String name() {
        return "fixed-timeout";
    }

    @Override
    public void configure(PluginOptions options) {
        timeout = options.duration("timeout", timeout);
        if (timeout.toSeconds() < 2) {
            options.reject("timeout", "must be at least 2s");
        }
    }

    @Override
    public void heartbeat(long nowNanos) {
        lastHeartbeat = nowNanos;
    }

    @Override
    public boolean isAvailable(long nowNanos) {
        return nowNanos - lastHeartbeat <= timeout.toNanos();
    }

    @Override
    public Duration maxSilence() {
        return timeout;
    }
}

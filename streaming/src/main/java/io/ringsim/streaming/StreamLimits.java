package io.ringsim.streaming;

import io.ringsim.runtime.Clock;

/** The settings, clock and throttles that all sessions of a node share. */
record StreamLimits(StreamingSettings settings, Clock clock, Throttles throttles) {
    static StreamLimits of(StreamingSettings settings, Clock clock) {
        return new StreamLimits(settings, clock, new Throttles(settings, clock));
    }
}

package io.ringsim.setup;

import java.util.Locale;

/** A way in which a simulation saves events with little effect on its results. Each is a key of {@code model.shortcuts}. */
public enum Shortcut {
    /** Streams and cleanups of size-only tables move many chunks at a time. */
    LARGE_STEPS,

    /** Streams of size-only tables send many small files as one. */
    BUNDLE_FILES,

    /** Gossip rounds and load broadcasts are skipped while nothing changes. */
    SKIP_QUIET_GOSSIP,

    /** Background traffic is updated, and idle storage engines are checked, less often than every second while nothing changes. */
    SKIP_STEADY_UPDATES,

    /** A workload that only measures sends a sample of its requests while nothing changes. */
    SAMPLE_REQUESTS;

    /** Returns the key in scenario files. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }
}

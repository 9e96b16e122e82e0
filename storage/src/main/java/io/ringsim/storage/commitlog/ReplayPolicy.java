package io.ringsim.storage.commitlog;

/**
 * How commit log replay handles corrupt entries that had been fsynced. A torn write at the end of the log is not
 * corruption.
 */
public enum ReplayPolicy {
    /** Fails the replay with an error, so that no data is lost silently. */
    STOP,
    /** Skips to the next readable entry and reports the skipped bytes. Corresponds to the policy {@code ignore}. */
    SKIP
}

package io.ringsim.sim;

import java.time.Duration;
import java.util.Optional;

/** The progress of an operation's stream sessions. It is updated as the simulation runs. Not thread-safe. */
public interface StreamProgress {
    /** {@return the virtual time of the first stream event, or empty if streaming has not started} */
    Optional<Duration> began();

    /** {@return the bytes transferred so far} */
    long bytes();

    /** {@return the total bytes of all prepared sessions} The value grows as more sessions are prepared. */
    long total();
}

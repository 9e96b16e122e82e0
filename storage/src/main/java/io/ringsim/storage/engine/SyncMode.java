package io.ringsim.storage.engine;

import io.ringsim.data.Amounts;
import java.time.Duration;

/**
 * The policy for when the commit log is fsynced and when a write is acknowledged. Corresponds to Cassandra's
 * {@code commitlog_sync}. All modes are immutable.
 */
public sealed interface SyncMode {
    /**
     * The mode that fsyncs the commit log periodically. A write is acknowledged once it is written to the operating
     * system, so it survives a process crash. A power loss can lose the writes acknowledged since the last fsync. If an
     * fsync is overdue by half a period, new writes wait for it.
     *
     * @param period the delay between the end of one fsync and the start of the next; positive
     */
    record Periodic(Duration period) implements SyncMode {
        /**
         * Validates the period.
         *
         * @throws IllegalArgumentException if the period is zero or negative
         */
        public Periodic {
            requirePositive(period);
        }
    }

    /**
     * The mode that acknowledges a write only after an fsync. An fsync starts as soon as a write is waiting and the
     * previous fsync has finished, and covers all waiting writes.
     */
    record Batch() implements SyncMode {}

    /**
     * The mode that acknowledges a write only after an fsync, and delays each fsync so that more writes share it.
     *
     * @param window the delay before each fsync; positive
     */
    record Group(Duration window) implements SyncMode {
        /**
         * Validates the window.
         *
         * @throws IllegalArgumentException if the window is zero or negative
         */
        public Group {
            requirePositive(window);
        }
    }

    /** {@return the periodic mode with a period of 10 seconds, which is Cassandra's default} */
    static SyncMode periodic() {
        return new Periodic(Duration.ofSeconds(10));
    }

    /** {@return the batch mode, which acknowledges a write only after an fsync} */
    static SyncMode batch() {
        return new Batch();
    }

    private static void requirePositive(Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(
                    "the commit log sync period or window must be positive, but is " + Amounts.duration(duration));
        }
    }
}

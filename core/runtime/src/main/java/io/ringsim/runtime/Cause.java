package io.ringsim.runtime;

/**
 * The origin of running code, which its messages, tasks and timers inherit.
 *
 * @param party the owner of the code
 * @param lag the nanoseconds by which injected delays have made the code late. A time minus its lag is the
 *     <em>nominal</em> time, at which the code would have run without delays.
 */
record Cause(Party party, long lag) {
    Cause delayedBy(long nanos) {
        return new Cause(party, lag + nanos);
    }

    Cause withLagOfAtLeast(long nanos) {
        return lag < nanos ? new Cause(party, nanos) : this;
    }
}

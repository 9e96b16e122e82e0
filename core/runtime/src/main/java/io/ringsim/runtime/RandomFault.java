package io.ringsim.runtime;

/** A kind of fault that a simulation injects at times generated from its seed. See {@link RandomFaults}. */
public enum RandomFault {
    /** A power loss or a killed process. The system restarts within 30 seconds, or after its cluster has removed it. */
    CRASH,

    /** A network partition, sometimes in one direction only, that heals after at most a minute. */
    PARTITION,

    /** A pause of a whole process for at most a minute, as in a long garbage collection. */
    PAUSE,

    /** A failed read or write of the simulated journal or snapshot store. A failed write may still be stored. */
    JOURNAL_FAILURE,

    /** A write that the simulated journal rejects, and does not store. */
    JOURNAL_REJECTION
}

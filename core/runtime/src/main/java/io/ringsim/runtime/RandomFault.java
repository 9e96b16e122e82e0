package io.ringsim.runtime;

/** A kind of fault that a simulation injects at times generated from its seed. See {@link RandomFaults}. */
public enum RandomFault {
    /**
     * A power loss or a killed process. The system restarts within 30 seconds, or after its cluster has removed it.
     * Sometimes all systems that use a {@linkplain Simulation#directory simulated directory} lose power together. See
     * {@link RandomFaults} for the brief crashes during calls.
     */
    CRASH,

    /** A network partition, sometimes in one direction only, that heals after at most a minute. */
    PARTITION,

    /** A pause of a whole process for at most a minute, as in a long garbage collection. */
    PAUSE,

    /** A failed read or write of the simulated journal or snapshot store. A failed write may still be stored. */
    JOURNAL_FAILURE,

    /** A write that the simulated journal rejects, and does not store. */
    JOURNAL_REJECTION,

    /**
     * A full {@linkplain Simulation#directory disk}, for at most a minute. Creating or extending a file throws an
     * {@code IOException}. The first such write may store only some of its bytes, and return their number.
     */
    DISK_FULL,

    /** A slow disk, for at most a minute. Each read, write and fsync blocks its caller for 10 ms to 5 s. */
    DISK_SLOW,

    /**
     * A failing disk, for at most a minute. Every fsync throws an {@code IOException}. In half of these faults, so do
     * a quarter of the reads, writes, creations, renames and deletions. As on Linux, a later fsync that succeeds does not
     * make the data of a failed one durable, unless its page of 4 KiB was written again.
     */
    DISK_FAILURE
}

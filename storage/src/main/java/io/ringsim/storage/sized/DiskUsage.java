package io.ringsim.storage.sized;

/**
 * The space in use on a disk at one time, in bytes. Immutable.
 *
 * @param data live SSTables, incoming files, hints and snapshots
 * @param cleanup the copies of a cleanup
 * @param compaction the copies of compactions. This space is optional: without it, a compaction takes fewer files, or waits.
 * @param incoming the part of the data that is incoming files
 * @param hints the part of the data that is hints
 * @param snapshots the part of the data that only snapshots keep on the disk
 */
public record DiskUsage(long data, long cleanup, long compaction, long incoming, long hints, long snapshots) {
    public static final DiskUsage NONE = new DiskUsage(0, 0, 0);

    /** Creates a usage whose data is all live SSTables. */
    public DiskUsage(long data, long cleanup, long compaction) {
        this(data, cleanup, compaction, 0, 0, 0);
    }

    /** Returns a copy whose compaction space is reduced, down to 0, until the total is at most {@code space} bytes. */
    public DiskUsage limitCompactionTo(long space) {
        return new DiskUsage(
                data, cleanup, Math.min(compaction, Math.max(0, space - data - cleanup)), incoming, hints, snapshots);
    }

    public long bytes() {
        return data + cleanup + compaction;
    }

    /** Returns this usage without the optional space for compactions. */
    public DiskUsage required() {
        return limitCompactionTo(0);
    }

    public DiskUsage plus(DiskUsage other) {
        return new DiskUsage(
                data + other.data,
                cleanup + other.cleanup,
                compaction + other.compaction,
                incoming + other.incoming,
                hints + other.hints,
                snapshots + other.snapshots);
    }

    DiskUsage minusCopiesOf(DiskUsage part) {
        return plus(new DiskUsage(/* data= */ 0, -part.cleanup, -part.compaction));
    }

    public DiskUsage max(DiskUsage other) {
        return other.bytes() > bytes() ? other : this;
    }
}

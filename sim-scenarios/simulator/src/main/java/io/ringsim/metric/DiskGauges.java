package io.ringsim.metric;

import java.util.List;

/** The space in use on one node's disk, or on the fullest disk of a ring. Not thread-safe. */
public final class DiskGauges {
    public final Gauge bytes = Gauge.ofLevel();
    public final Gauge percent = Gauge.ofLevel("no disk has a capacity; set model.disk.capacity");

    /** Like {@link #bytes}, but with the peaks that the worst SSTable sizes would cause. */
    public final Gauge worstBytes = Gauge.ofLevel();

    /** Like {@link #percent}, but with the peaks that the worst SSTable sizes would cause. */
    public final Gauge worstPercent = Gauge.ofLevel(percent.emptyReason);

    /** The measurements of all disks of a run. */
    public interface Source {
        /** Returns the names of the nodes that have had a disk. */
        List<String> nodes();

        /** Returns the gauges of the fullest disk of the ring. They are valid until the run continues. */
        DiskGauges ofRing();

        /** Returns the gauges of the named node. They are valid until the run continues. */
        DiskGauges ofNode(String name);

        /** Makes the gauges cover all possible SSTable sizes, where they would otherwise cover a sample. */
        void replayAllVariants();

        /** Returns the use of all disks over time, for a chart. */
        List<DiskRow> rows();
    }
}

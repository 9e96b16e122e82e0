package io.ringsim.nodetool;

/**
 * The size and the free space of a node's data disk, in bytes. An output that could be of {@code df -h} or of {@code df
 * -H} is read as that of {@code df -h}.
 *
 * @param lowestCapacity the size if such an output is of {@code df -H}; for any other output, the same as {@code capacity}
 * @param lowestFree the free space under the same condition
 */
public record DiskSpace(long capacity, long free, long lowestCapacity, long lowestFree) {
    /** Returns the smaller reading of an ambiguous output, and an equal disk for any other. */
    public DiskSpace lowest() {
        return new DiskSpace(lowestCapacity, lowestFree, lowestCapacity, lowestFree);
    }

    public boolean isAmbiguous() {
        return !equals(lowest());
    }

    DiskSpace plus(DiskSpace other) {
        return new DiskSpace(
                capacity + other.capacity,
                free + other.free,
                lowestCapacity + other.lowestCapacity,
                lowestFree + other.lowestFree);
    }
}

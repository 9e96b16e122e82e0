package io.ringsim.workload;

/**
 * The version of a key that a write or deletion creates. Readers see the greatest version: the later timestamp wins,
 * and at equal timestamps a deletion wins, then the greater value. Immutable.
 *
 * @param timestamp the write timestamp, in microseconds since the epoch
 * @param number the write's number, unique within a workload; the written value starts with it
 */
public record Version(long timestamp, boolean isDeletion, long number) implements Comparable<Version> {
    @Override
    public int compareTo(Version other) {
        int byTime = Long.compare(timestamp, other.timestamp);
        int byKind = byTime != 0 ? byTime : Boolean.compare(isDeletion, other.isDeletion);
        return byKind != 0 ? byKind : Long.compare(number, other.number);
    }

    @Override
    public String toString() {
        return isDeletion ? "deletion " + number : "value " + number;
    }
}

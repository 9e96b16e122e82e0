package io.ringsim.coordinator;

/**
 * The settings of background read repair, which also compares the replicas that a read did not contact. Contacted
 * replicas are always repaired, regardless of these settings. Immutable.
 *
 * @param probability the probability that a read triggers a background read repair, from 0 to 1
 * @param isLocal whether only replicas in the coordinator's datacenter are compared
 */
public record ReadRepair(double probability, boolean isLocal) {
    /** No background read repair, as in Cassandra 4.0 and later. */
    public static final ReadRepair NONE = new ReadRepair(0, true);

    /** Repairs the local datacenter after 10% of reads, like {@code dclocal_read_repair_chance} in Cassandra 2.1. */
    public static final ReadRepair SOME = new ReadRepair(0.1, true);

    /** Repairs all replicas after every read, like {@code DoConsistencyChecksBoolean} in Cassandra 0.6. */
    public static final ReadRepair ALWAYS = new ReadRepair(1, false);

    /**
     * Validates the probability.
     *
     * @throws IllegalArgumentException if {@code probability} is not between 0 and 1
     */
    public ReadRepair {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("the read repair chance must be between 0 and 1, but is " + probability);
        }
    }

    /**
     * Returns a copy with the given read repair chance.
     *
     * @param newProbability the new probability, from 0 to 1
     * @throws IllegalArgumentException if the probability is out of range
     */
    public ReadRepair withProbability(double newProbability) {
        return new ReadRepair(newProbability, isLocal);
    }
}

package io.ringsim.sim;

import org.apiguardian.api.API;

/**
 * A builder for a simple {@link SimulatedRing}: nodes n1, n2, ... in rack r1 of datacenter dc1, and one
 * keyspace {@code ks} with one table {@code t}. Obtain it from {@link SimulatedRing#ofNodes}. The defaults and the validation
 * are those of a scenario file. Each setter changes and returns this builder. Not thread-safe.
 *
 * <pre>{@code
 * RingBuilder builder = SimulatedRing.ofNodes(6).racks(3).profile("4.1").rows(2_000).seed(7);
 * try (var ring = builder.start()) {
 *     ring.node("n1").decommission().await();
 * }
 * }</pre>
 */
public interface RingBuilder {
    /**
     * Sets the number of initial members.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    @API(status = API.Status.INTERNAL)
    RingBuilder nodes(int count);

    /**
     * Adds a datacenter, whose node names continue the numbering.
     *
     * @param nodes the number of its initial members
     * @throws IllegalArgumentException if the datacenter already exists
     */
    RingBuilder datacenter(String name, int nodes);

    /**
     * Spreads the nodes of each datacenter over the racks r1, r2, ... The default is one rack.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    RingBuilder racks(int count);

    /**
     * Sets the replication factor in each datacenter. The keyspace uses NetworkTopologyStrategy if the ring has several racks
     * or datacenters, and otherwise SimpleStrategy.
     *
     * @param factor the default is 3, or the number of initial members if it is smaller. A factor above that number
     *     logs a warning
     */
    RingBuilder replicationFactor(int factor);

    /** Sets the number of tokens per node ({@code num_tokens}). The default is the profile's: 16 in {@code ringsim}. */
    RingBuilder numTokens(int perNode);

    /**
     * Sets the amount of size-only data on each node. The default is 1 GiB in 8 SSTables. Replaces
     * earlier {@link #rows}.
     *
     * @param size the size with a unit, such as {@code 20GiB}; {@link #start} validates it
     */
    RingBuilder dataPerNode(String size);

    /**
     * Makes the table store real rows of 100 bytes instead of only sizes. Workloads need real rows.
     *
     * @param count the number of rows in the whole table
     */
    default RingBuilder rows(int count) {
        return rows(count, 100);
    }

    /**
     * Makes the table store real rows instead of only sizes. Workloads need real rows.
     *
     * @param count the number of rows in the whole table
     * @param bytesEach the size of each row's value, in bytes
     */
    RingBuilder rows(int count, int bytesEach);

    /**
     * Sets the random seed, which determines the whole run. The default is the seed of the running
     * {@code @SimulationTest}, or else 42.
     */
    RingBuilder seed(long other);

    /**
     * Sets the profile.
     *
     * @param name the name in scenario files, such as {@code 4.1}; the default is {@code ringsim}
     * @throws IllegalArgumentException if the profile is unknown
     */
    RingBuilder profile(String name);

    /**
     * Sets any key of a scenario file, as in {@code set("model.ring_delay", "10s")}. A later value replaces an earlier
     * one. {@link #start} validates the key and the value.
     *
     * @param value the value in YAML flow style, with its unit
     * @throws IllegalArgumentException if the key is {@code seed}, {@code seeds}, {@code vary} or {@code variants}
     */
    RingBuilder set(String key, String value);

    /**
     * Starts the ring. Blocks while it runs the simulation until all members are NORMAL.
     *
     * @return the running ring, which the caller must {@linkplain SimulatedRing#close close}
     * @throws IllegalArgumentException if a setting is unknown or invalid, or has no effect with the profile
     * @throws IllegalStateException if the members do not come up
     */
    SimulatedRing start();
}

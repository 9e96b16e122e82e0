package io.ringsim.scenario;

/**
 * The keys of {@code ring:} that apply only if the run simulates whole hosts, as it does with Akka Cluster membership.
 *
 * @param nodesPerHost the number of nodes that one process runs; see {@link Processes}
 * @param isFounding whether the initial hosts start during the run, as seeds, and found the ring. Otherwise they have
 *     founded it before time zero
 * @param changesAddresses whether a member of the ring may restart at another IP address
 * @param config HOCON for all hosts; may be empty
 */
public record Hosting(int nodesPerHost, boolean isFounding, boolean changesAddresses, String config) {
    /** The values of a ring that has none of these keys, which suit every membership. */
    public static final Hosting DEFAULTS = new Hosting(
            /* nodesPerHost= */ 1, /* isFounding= */ false, /* changesAddresses= */ false, /* config= */ "");
}

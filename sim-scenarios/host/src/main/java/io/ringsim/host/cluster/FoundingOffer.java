package io.ringsim.host.cluster;

import io.ringsim.host.cluster.FoundingProposal.FoundingHost;
import java.util.Optional;

/**
 * The part of a {@link HostGreeting} by which a host without a ring offers to found one.
 *
 * @param isSeed whether the host's own settings make it a seed
 * @param schema a digest of the host's configured keyspaces and tables
 * @param attempt the number of proposals that the host has withdrawn; never decreases for one directory
 * @param accepted the only proposal to which the host has agreed, which may be its own
 */
record FoundingOffer(
        FoundingHost host, boolean isSeed, String schema, int attempt, Optional<FoundingProposal> accepted) {}

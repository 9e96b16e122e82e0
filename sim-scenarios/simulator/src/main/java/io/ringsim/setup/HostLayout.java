package io.ringsim.setup;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The hosts of a ring that has yet to be founded. All of them exist from the start, stopped and with empty disks.
 *
 * @param hosts the hosts; the nodes of the first {@code seeds} are the members of the ring's design
 * @param seeds the number of seed hosts, which found the ring
 * @param config HOCON for all hosts, which takes precedence over the recommended Akka settings
 */
@API(status = API.Status.INTERNAL)
public record HostLayout(List<Host> hosts, int seeds, String config) {
    /**
     * A host whose nodes have {@code numTokens} tokens each.
     *
     * @param allocateFor the replication factor for which they allocate tokens; 0 for random tokens
     */
    public record Host(List<NodeId> nodes, Location location, int numTokens, int allocateFor) {}
}

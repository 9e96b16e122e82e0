package io.ringsim.scenario;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The {@code hosts:} section of a scenario: whole hosts that start with empty data directories, and found their ring.
 * Hosts are numbered from 1, and each is a rack.
 *
 * @param seeds how many hosts, from the first, are seeds
 * @param nodes the number of nodes on each host
 * @param config HOCON for all hosts; may be empty
 */
public record HostsSpec(int count, int seeds, int nodes, int numTokens, String config) {
    public static final String DATACENTER = "dc1";

    static String name(int host) {
        return "host" + host;
    }

    static Location location(int host) {
        return new Location(DATACENTER, "r" + host);
    }

    /** Returns the nodes of each host, in the order of the hosts. */
    public List<List<NodeId>> processes() {
        return IntStream.rangeClosed(1, count)
                .mapToObj(host -> IntStream.rangeClosed(1, nodes)
                        .mapToObj(number -> new NodeId(name(host) + "-" + number))
                        .toList())
                .toList();
    }

    /** Returns the ring that consists of the nodes of these hosts. */
    public RingSpec ring() {
        var all = new ArrayList<RingSpec.Node>();
        var racks = new ArrayList<String>();
        for (var process : processes()) {
            var location = location(racks.size() + 1);
            racks.add(location.rack());
            process.forEach(node -> all.add(new RingSpec.Node(node, location, numTokens, List.of())));
        }
        return new RingSpec(
                Partitioner.MURMUR3,
                List.of(new RingSpec.Datacenter(DATACENTER, racks, numTokens, all)),
                Optional.of(this));
    }
}

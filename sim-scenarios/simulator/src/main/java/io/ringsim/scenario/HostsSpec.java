package io.ringsim.scenario;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The {@code hosts:} section of a scenario: a ring of complete hosts, as {@code ringsim node} runs them. Hosts are
 * numbered from 1, each is its own rack, and all start with empty disks when the timeline says so.
 *
 * @param seeds how many hosts, from the first, are seeds
 * @param nodes the number of nodes on each host
 * @param streamThroughput the streaming throttle of each node, in bytes per second
 * @param random the settings for generating the starts, faults, operations and schema changes from the seed
 */
public record HostsSpec(
        int count,
        int seeds,
        int nodes,
        int numTokens,
        boolean hasRandomTokens,
        Duration ringDelay,
        long streamThroughput,
        Optional<Clients> clients,
        Optional<RandomSteps> random) {
    /** The keyspace of all tables. */
    public static final String KEYSPACE = "shop";

    public static final int REPLICATION_FACTOR = 3;
    public static final String DATACENTER = "dc1";

    /**
     * Clients that write, delete and read random rows of the timeline's tables, through random nodes.
     *
     * @param every the interval between two requests
     * @param keys the number of keys in each table
     * @param duration the time of the last request
     */
    public record Clients(Duration every, int keys, Duration duration) {}

    public static String name(int host) {
        return "host" + host;
    }

    public static NodeId node(int host, int number) {
        return new NodeId(name(host) + "-" + number);
    }

    /** Returns the number of the host of a node that {@link #node} named. */
    public static int hostOf(NodeId node) {
        return Integer.parseInt(
                node.value().substring("host".length(), node.value().indexOf('-')));
    }

    public static Location location(int host) {
        return new Location(DATACENTER, "r" + host);
    }

    /** Returns the numbers of all hosts, in ascending order. */
    public List<Integer> numbers() {
        return IntStream.rangeClosed(1, count).boxed().toList();
    }

    public List<NodeId> nodesOf(int host) {
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(number -> node(host, number))
                .toList();
    }

    public HostsSpec withoutRandomSteps() {
        return new HostsSpec(
                count,
                seeds,
                nodes,
                numTokens,
                hasRandomTokens,
                ringDelay,
                streamThroughput,
                clients,
                Optional.empty());
    }

    /** Returns the ring that consists of the nodes of these hosts. */
    public RingSpec ring() {
        var all = numbers().stream()
                .flatMap(host -> nodesOf(host).stream()
                        .map(node -> new RingSpec.Node(node, location(host), numTokens, List.of())))
                .toList();
        var racks = numbers().stream().map(host -> location(host).rack()).toList();
        return new RingSpec(
                Partitioner.MURMUR3,
                List.of(new RingSpec.Datacenter(DATACENTER, racks, numTokens, all)),
                Optional.of(this));
    }
}

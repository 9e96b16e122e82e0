package io.ringsim.scenario;

import io.ringsim.input.Suggestion;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.yaml.YamlText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The initial ring of a scenario. Its nodes start as running members, unless {@link Hosting#isFounding} is set. */
public record RingSpec(Partitioner partitioner, List<Datacenter> datacenters, Hosting hosting) {
    public RingSpec(Partitioner partitioner, List<Datacenter> datacenters) {
        this(partitioner, datacenters, Hosting.DEFAULTS);
    }

    public RingSpec {
        datacenters = List.copyOf(datacenters);
    }

    /**
     * A datacenter of the initial ring.
     *
     * @param racks all racks, including those without a node
     * @param numTokens the default number of tokens per node
     */
    public record Datacenter(String name, List<String> racks, int numTokens, List<Node> nodes) {
        public Datacenter {
            racks = List.copyOf(racks);
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * A node of the initial ring.
     *
     * @param tokens the node's tokens; if empty, {@code numTokens} tokens come from the token allocator
     */
    public record Node(NodeId node, Location location, int numTokens, List<Token> tokens) {
        public Node {
            tokens = List.copyOf(tokens);
        }
    }

    /** Returns the rack of the node at an index of its datacenter: the hosts are assigned to the racks in turn. */
    public static String defaultRack(List<String> racks, int index, int nodesPerHost) {
        return racks.get(index / nodesPerHost % racks.size());
    }

    /** Returns the datacenter's default number of tokens per node, or 0 if the datacenter does not exist. */
    public int numTokensIn(String datacenter) {
        return datacenters.stream()
                .filter(candidate -> candidate.name().equals(datacenter))
                .mapToInt(Datacenter::numTokens)
                .findFirst()
                .orElse(0);
    }

    /** Returns the number of initial nodes in each datacenter. */
    public Map<String, Integer> nodeCounts() {
        var counts = new LinkedHashMap<String, Integer>();
        datacenters.forEach(
                datacenter -> counts.put(datacenter.name(), datacenter.nodes().size()));
        return counts;
    }

    /** Returns the remedy for a datacenter that is not declared. */
    public String remedyForDatacenter(String name) {
        var names = datacenters.stream().map(Datacenter::name).toList();
        return Suggestion.remedy(name, names) + " (if it is new, add " + name + ": { nodes: 0 } to datacenters)";
    }

    public RingSpec withDatacenters(List<Datacenter> newDatacenters) {
        return new RingSpec(partitioner, newDatacenters, hosting);
    }

    /** Returns a ring that has the same datacenters, in which each node is replaced. */
    public RingSpec mapNodes(Partitioner newPartitioner, UnaryOperator<Node> change) {
        var newDatacenters = datacenters.stream()
                .map(dc -> new Datacenter(
                        dc.name,
                        dc.racks,
                        dc.numTokens,
                        dc.nodes.stream().map(change).toList()));
        return new RingSpec(newPartitioner, newDatacenters.toList(), hosting);
    }

    /** Formats tokens as a YAML list at the given nesting depth. */
    public static String formatTokens(int depth, List<Token> tokens) {
        return YamlText.list(depth, tokens.stream().map(RingSpec::formatToken).toList());
    }

    private static String formatToken(Token token) {
        boolean isNumber = token instanceof Token.LongToken || token instanceof Token.BigIntegerToken;
        return isNumber ? token.toString() : YamlText.quoteIfNeeded(token.toString());
    }

    /** Returns all nodes, grouped by datacenter. */
    public List<Node> nodes() {
        return datacenters.stream()
                .flatMap(datacenter -> datacenter.nodes().stream())
                .toList();
    }
}

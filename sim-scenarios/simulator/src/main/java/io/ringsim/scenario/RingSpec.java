package io.ringsim.scenario;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.yaml.YamlText;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The initial ring of a scenario. Without hosts, all its nodes start as running members that already hold their data.
 *
 * @param hosts the whole hosts that run the nodes, if the scenario has {@code hosts:} instead of {@code ring:}
 */
public record RingSpec(Partitioner partitioner, List<Datacenter> datacenters, Optional<HostsSpec> hosts) {
    public RingSpec(Partitioner partitioner, List<Datacenter> datacenters) {
        this(partitioner, datacenters, Optional.empty());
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

    /** Returns the datacenter's default number of tokens per node, or 0 if the datacenter does not exist. */
    int numTokensIn(String datacenter) {
        return datacenters.stream()
                .filter(known -> known.name().equals(datacenter))
                .mapToInt(Datacenter::numTokens)
                .findFirst()
                .orElse(0);
    }

    /** Returns a ring without hosts that has the same datacenters, in which each node is replaced. */
    public RingSpec mapNodes(Partitioner other, UnaryOperator<Node> change) {
        var changed = datacenters.stream()
                .map(dc -> new Datacenter(
                        dc.name,
                        dc.racks,
                        dc.numTokens,
                        dc.nodes.stream().map(change).toList()));
        return new RingSpec(other, changed.toList());
    }

    /** Formats tokens as a YAML list at the given nesting depth. */
    public static String write(int depth, List<Token> tokens) {
        return YamlText.list(
                depth,
                tokens.stream()
                        .map(token -> token instanceof Token.LongToken || token instanceof Token.BigIntegerToken
                                ? token.toString()
                                : YamlText.quoted(token.toString()))
                        .toList());
    }

    /** Returns all nodes, grouped by datacenter. */
    public List<Node> nodes() {
        return datacenters.stream()
                .flatMap(datacenter -> datacenter.nodes().stream())
                .toList();
    }

    /** Returns the nodes that are members from the start, or that found the ring. */
    public List<Node> members() {
        return hosts.map(spec -> nodes().subList(0, spec.seeds() * spec.nodes()))
                .orElseGet(this::nodes);
    }

    /** Returns the nodes that start, pause and stop together with the given one, including that node. */
    public List<NodeId> sharingProcess(NodeId node) {
        return hosts.stream()
                .flatMap(spec -> spec.processes().stream())
                .filter(process -> process.contains(node))
                .findFirst()
                .orElse(List.of(node));
    }

    /** Returns the given nodes, and those that share a process with them. */
    public List<NodeId> sharingProcess(List<NodeId> some) {
        return some.stream()
                .flatMap(node -> sharingProcess(node).stream())
                .distinct()
                .toList();
    }

    /** Returns the first node of each process that runs one of the given nodes. */
    public List<NodeId> onePerProcess(List<NodeId> some) {
        return some.stream().map(node -> sharingProcess(node).get(0)).distinct().toList();
    }
}

package io.ringsim.scenario;

import io.ringsim.check.Check;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The symbol table of the scenario parser: the nodes, tokens and keyspaces declared so far. Later references are
 * validated against it.
 */
public final class ScenarioSymbols {
    private record Owner(NodeId node, SourceSpan place) {}

    private final Problems problems;
    private final Map<NodeId, SourceSpan> nodes = new LinkedHashMap<>();
    private final Map<Token, Owner> tokens = new HashMap<>();
    private final List<String> checks = new ArrayList<>(Check.titles());
    private RingSpec ring = new RingSpec(Partitioner.MURMUR3, List.of());
    private List<String> keyspaces = List.of();
    private boolean hasClients;
    private List<Workload> workloads = List.of();

    public ScenarioSymbols(Problems problems) {
        this.problems = problems;
    }

    public Problems problems() {
        return problems;
    }

    public RingSpec ring() {
        return ring;
    }

    public void ring(RingSpec newRing) {
        ring = newRing;
    }

    public void keyspaces(List<KeyspaceSpec> specs) {
        keyspaces = specs.stream().map(KeyspaceSpec::name).toList();
    }

    /** Records that the scenario has clients. The list is empty with hosts, or if the workloads are invalid. */
    public void clients(List<Workload> valid) {
        hasClients = true;
        workloads = List.copyOf(valid);
    }

    public List<Workload> workloads() {
        return workloads;
    }

    public boolean hasClients() {
        return hasClients;
    }

    void addCheck(String name) {
        checks.add(name);
    }

    /** Returns the names of the built-in checks and the custom invariants. */
    public List<String> checks() {
        return List.copyOf(checks);
    }

    public List<String> datacenters() {
        return ring.datacenters().stream().map(RingSpec.Datacenter::name).toList();
    }

    public boolean isKeyspace(String name) {
        return keyspaces.contains(name);
    }

    public List<String> keyspaceNames() {
        return keyspaces;
    }

    public boolean isMember(NodeId node) {
        return ring.nodes().stream().anyMatch(member -> member.node().equals(node));
    }

    /** Declares a node. Reports an error and returns false if the name is already in use. */
    public boolean addNode(NodeId node, SourceSpan place) {
        SourceSpan before = nodes.putIfAbsent(node, place);
        if (before != null) {
            Keys.error(
                    problems,
                    place,
                    node + " is already defined in line " + before.line(),
                    "give each node a unique name");
        }
        return before == null;
    }

    /** Resolves a YAML value to a declared node, or reports an error and returns empty. */
    public Optional<NodeId> node(Yaml value, String key) {
        return Keys.text(value, key, problems).flatMap(name -> {
            Optional<NodeId> node = nodes.keySet().stream()
                    .filter(known -> known.value().equals(name))
                    .findFirst();
            if (node.isEmpty()) {
                Keys.error(problems, value.place(), "unknown node " + name, nodeRemedy(name));
            }
            return node;
        });
    }

    String nodeRemedy(String name) {
        var names = new ArrayList<String>();
        nodes.keySet().forEach(node -> names.add(node.value()));
        return names.size() <= 12 || Suggestion.closest(name, names).isPresent()
                ? Suggestion.remedy(name, names)
                : "the scenario has " + names.size() + " nodes, " + names.get(0) + " to " + names.get(names.size() - 1);
    }

    /**
     * Parses a token and assigns it to the node. Reports an error and returns empty if the token is invalid or already
     * assigned.
     */
    public Optional<Token> token(Yaml value, NodeId node, Partitioner partitioner) {
        return Keys.read(value, "token", partitioner::parse, problems).flatMap(token -> {
            Owner before = tokens.putIfAbsent(token, new Owner(node, value.place()));
            if (before == null) {
                return Optional.of(token);
            }
            Keys.error(
                    problems,
                    value.place(),
                    "token " + token + " is already assigned to "
                            + (before.node().equals(node)
                                    ? "this node"
                                    : before.node().value()) + ", in line "
                            + before.place().line(),
                    "each token belongs to one node");
            return Optional.empty();
        });
    }
}

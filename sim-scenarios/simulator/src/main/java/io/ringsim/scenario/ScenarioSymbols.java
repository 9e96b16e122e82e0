package io.ringsim.scenario;

import io.ringsim.data.TableId;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.metric.MetricTable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.TableTraffic;
import io.ringsim.verdict.Check;
import io.ringsim.workload.Workload;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The symbol table of the scenario parser: the nodes, tokens and keyspaces declared so far. Later references are
 * validated against it.
 */
public final class ScenarioSymbols {
    private record Owner(NodeId node, SourceSpan place) {}

    private final Problems problems;
    private Map<TableId, TableTraffic> traffic = Collections.emptyMap();
    private final Map<NodeId, SourceSpan> nodes = new LinkedHashMap<>();
    private final Map<Token, Owner> tokens = new HashMap<>();
    private final List<String> checks = new ArrayList<>(Check.titles());
    private RingSpec ring = new RingSpec(Partitioner.MURMUR3, List.of());
    private List<TableId> rowTables = List.of();
    private List<TableId> sizedTables = List.of();
    private MembershipKind membership = MembershipKind.CLUSTER;
    private List<String> keyspaces = List.of();
    private List<String> systemKeyspaces = List.of();
    private final Map<NodeId, Location> joiners = new LinkedHashMap<>();
    private final Set<String> inInvalidSteps = new HashSet<>();
    private MetricTable metrics = MetricTable.BUILT_IN;
    private boolean hasClients;
    private Optional<Model> disks = Optional.empty();
    private List<Workload> workloads = List.of();
    private List<String> drawn = List.of();
    private @Nullable Model model;
    private List<Step> timeline = List.of();
    private final List<Runnable> laterChecks = new ArrayList<>();

    public ScenarioSymbols(Problems problems) {
        this.problems = problems;
    }

    public Problems problems() {
        return problems;
    }

    public void drawn(List<String> keys) {
        drawn = List.copyOf(keys);
    }

    /** Returns whether the seed chooses the value of a key, so that a placeholder will do. */
    public boolean isDrawn(String key) {
        return drawn.contains(key);
    }

    public RingSpec ring() {
        return ring;
    }

    public void ring(RingSpec newRing) {
        ring = newRing;
    }

    /** Returns the model, which is read before the timeline. */
    public Model model() {
        return Objects.requireNonNull(model);
    }

    public void model(Model read) {
        model = read;
    }

    /** Returns the steps, which are read before the expectations. */
    public List<Step> timeline() {
        return timeline;
    }

    public void timeline(List<Step> steps) {
        timeline = List.copyOf(steps);
    }

    /** Defers a check of a reference to a node, because a later step may declare that node. */
    public void checkLater(Runnable check) {
        laterChecks.add(check);
    }

    /** Runs the deferred checks, once all nodes are declared. */
    public void finish() {
        laterChecks.forEach(Runnable::run);
    }

    public void keyspaces(List<KeyspaceSpec> specs, Profile profile) {
        traffic = KeyspaceSpec.trafficOf(specs);
        systemKeyspaces = profile.operations().rules().systemKeyspaces().stream()
                .map(Keyspace::name)
                .toList();
        keyspaces = specs.stream().map(KeyspaceSpec::name).toList();
        sizedTables = specs.stream()
                .flatMap(spec -> spec.tables().stream().map(table -> new TableId(spec.name(), table.name())))
                .toList();
        rowTables = specs.stream()
                .flatMap(spec -> spec.rowTables().stream().map(table -> new TableId(spec.name(), table.name())))
                .toList();
    }

    public void membership(MembershipKind read) {
        membership = read;
    }

    public MembershipKind membership() {
        return membership;
    }

    /** Returns whether the nodes have a storage engine. A whole host has one even if no table has rows. */
    public boolean storesRows() {
        return !rowTables.isEmpty() || membership == MembershipKind.AKKA_CLUSTER;
    }

    /**
     * Reports a key that the scenario can use only on whole hosts, unless it has them.
     *
     * @param alternative the remedy that keeps the membership
     */
    public void requireWholeHosts(Keys keys, String key, String problem, String alternative) {
        if (membership != MembershipKind.AKKA_CLUSTER) {
            keys.error(key, problem, "use membership: akka-cluster, or " + alternative);
        }
    }

    /** Returns the processes of the nodes that are declared so far. */
    public Processes processes() {
        return new Processes(ring.hosting().nodesPerHost(), this::locations);
    }

    /** Returns whether {@code keyspaces:} declares the table. */
    public boolean isTable(TableId table) {
        return rowTables.contains(table) || sizedTables.contains(table);
    }

    public List<TableId> rowTables() {
        return rowTables;
    }

    /** Records that the scenario has clients. The list is empty if the workloads are invalid. */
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

    /** Returns the built-in metrics and those of the scenario's plug-ins, which are read before the timeline. */
    public MetricTable metrics() {
        return metrics;
    }

    void metrics(MetricTable table) {
        metrics = table;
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

    /**
     * Returns the name of a declared datacenter.
     *
     * @throws MalformedTextException if no datacenter has that name
     */
    public String datacenter(String name) {
        if (!datacenters().contains(name)) {
            throw new MalformedTextException("unknown datacenter " + name, ring.remedyForDatacenter(name));
        }
        return name;
    }

    public boolean isKeyspace(String name) {
        return keyspaces.contains(name);
    }

    public List<String> keyspaceNames() {
        return keyspaces;
    }

    /** Returns the declared keyspaces, followed by the profile's other system keyspaces. */
    public List<String> alterableKeyspaces() {
        return Stream.concat(keyspaces.stream(), systemKeyspaces.stream())
                .distinct()
                .toList();
    }

    public boolean isMember(NodeId node) {
        return ring.nodes().stream().anyMatch(member -> member.node().equals(node));
    }

    /** Declares a node. Reports an error and returns false if the name is already in use. */
    public boolean addNode(NodeId node, SourceSpan place) {
        SourceSpan before = nodes.putIfAbsent(node, place);
        if (before != null) {
            problems.error(place, node + " is already defined in " + before.describe(), "give each node a unique name");
        }
        return before == null;
    }

    /** Returns the position at which each node is declared. */
    public Map<NodeId, SourceSpan> declarations() {
        return Collections.unmodifiableMap(nodes);
    }

    /** Records the names in a step that has an error, so that references to them cause no further errors. */
    public void invalidStep(Keys step) {
        Stream.of("name", "node", "do", "fault")
                .forEach(key -> step.peekText(key).ifPresent(inInvalidSteps::add));
    }

    /** Returns whether a node, or the name or label of a step, may refer to a step that has an error. */
    public boolean isInInvalidStep(String name) {
        return inInvalidSteps.contains(name) || inInvalidSteps.contains(name.substring(name.lastIndexOf(' ') + 1));
    }

    /** Resolves a YAML value to a declared node, or reports an error and returns empty. */
    public Optional<NodeId> node(Yaml value, String key) {
        return Keys.text(value, key, problems).flatMap(name -> {
            Optional<NodeId> node = nodes.keySet().stream()
                    .filter(declared -> declared.value().equals(name))
                    .findFirst();
            if (node.isEmpty() && isGroup(name)) {
                problems.error(
                        value.place(),
                        key + " takes one node, but " + name + " is a group of nodes",
                        "use the name of a node");
            } else if (node.isEmpty() && !isInInvalidStep(name)) {
                problems.error(value.place(), "unknown node " + name, nodeRemedy(name));
            }
            return node;
        });
    }

    /** Records the location of a node that is not an initial member. */
    public void locate(NodeId node, Location location) {
        joiners.put(node, location);
    }

    /** Returns the location of every node, in order of declaration. */
    public Map<NodeId, Location> locations() {
        var locations = new LinkedHashMap<NodeId, Location>();
        ring.nodes().forEach(node -> locations.put(node.node(), node.location()));
        locations.putAll(joiners);
        return locations;
    }

    /** Returns the racks that each group name stands for. A datacenter hides a rack of the same name. */
    private Map<String, List<Location>> groups() {
        var racks = Stream.concat(
                        ring.datacenters().stream()
                                .flatMap(dc -> dc.racks().stream().map(rack -> new Location(dc.name(), rack))),
                        joiners.values().stream())
                .distinct()
                .toList();
        var groups = new TreeMap<>(racks.stream().collect(Collectors.groupingBy(Location::rack)));
        racks.forEach(rack -> groups.put(qualified(rack), List.of(rack)));
        groups.putAll(racks.stream().collect(Collectors.groupingBy(Location::datacenter)));
        groups.put("all", racks);
        return groups;
    }

    static String qualified(Location rack) {
        return rack.datacenter() + "/" + rack.rack();
    }

    /** Returns whether the name is {@code all}, a datacenter or a rack, and not also the name of a node. */
    public boolean isGroup(String name) {
        return groups().containsKey(name)
                && nodes.keySet().stream().noneMatch(node -> node.value().equals(name));
    }

    /**
     * Resolves nodes, datacenters, racks and {@code all} to their nodes, including those that join later. Reports an error
     * and returns empty if a target matches no node, or if two targets overlap.
     */
    public Optional<List<NodeId>> targets(Yaml value, String key) {
        if (value instanceof Yaml.Sequence list && list.items().isEmpty()) {
            problems.error(value.place(), "the node list is empty", "use " + key + ": n3, or " + key + ": [n3, n4]");
        }
        var selected = new ArrayList<NodeId>();
        boolean isValid = true;
        for (var item : Keys.items(value, key, problems)) {
            var matched = target(item, key);
            var twice = matched.stream().filter(selected::contains).findFirst();
            twice.ifPresent(node -> problems.error(item.place(), node + " is listed twice", "list each node once"));
            isValid &= !matched.isEmpty() && twice.isEmpty();
            selected.addAll(matched);
        }
        return isValid && !selected.isEmpty() ? Optional.of(List.copyOf(selected)) : Optional.empty();
    }

    /** Resolves a single target. Reports an error if the result is empty. */
    public List<NodeId> target(Yaml value, String key) {
        if (!(value instanceof Yaml.Scalar name) || !isGroup(name.text())) {
            return node(value, key).stream().toList();
        }
        var racks = groups().getOrDefault(name.text(), List.of());
        if (!name.text().equals("all")
                && racks.stream().map(Location::datacenter).distinct().count() > 1) {
            problems.error(
                    value.place(),
                    "several datacenters have a rack " + name.text(),
                    racks.stream().map(ScenarioSymbols::qualified).collect(Collectors.joining(" or ", "use ", "")));
            return List.of();
        }
        var matched = locations().entrySet().stream()
                .filter(node -> racks.contains(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (matched.isEmpty()) {
            problems.error(value.place(), name.text() + " has no nodes", "add nodes to it, or choose another target");
        }
        return matched;
    }

    String nodeRemedy(String name) {
        var groups = groups().keySet();
        var stem = name.replaceAll("[0-9]", "");
        if (name.contains("/")
                || groups.stream()
                        .anyMatch(group -> group.replaceAll("[0-9]", "").equalsIgnoreCase(stem))) {
            return "use a node, or one of " + String.join(", ", groups);
        }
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
            problems.error(
                    value.place(),
                    "token " + token + " is already assigned to "
                            + (before.node().equals(node)
                                    ? "this node"
                                    : before.node().value()) + ", in "
                            + before.place().describe(),
                    "each token belongs to one node");
            return Optional.empty();
        });
    }

    public boolean hasBackgroundTraffic() {
        return !traffic.isEmpty();
    }

    /** Returns the traffic of each table that declares any. */
    public Map<TableId, TableTraffic> traffic() {
        return traffic;
    }

    /** Records a model that has only the disk capacities that the scenario gives. */
    public void setDisks(Model model) {
        disks = Optional.of(model);
    }

    public boolean hasDiskCapacity(NodeId node, Location location) {
        return disks.isPresent() && disks.get().of(node, location).disk().capacityOf(node) != Model.Disk.UNKNOWN;
    }
}

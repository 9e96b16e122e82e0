package io.ringsim.scenario;

import io.ringsim.data.TableId;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The symbol table of the scenario parser: the nodes, tokens and keyspaces declared so far. Later references are
 * validated against it.
 *
 * <p>The reader of each section of a file records its result here, for the readers of the later sections. Until then, a
 * section has its default value. Not thread-safe.
 */
public final class ScenarioSymbols {
    private record TokenOwner(NodeId node, SourceSpan place) {}

    private final Problems problems;
    private final List<Runnable> deferredChecks = new ArrayList<>();

    /** The names that occur in steps with errors. */
    private final Set<String> namesInInvalidSteps = new HashSet<>();

    // The ring and its nodes.
    private RingSpec ring = new RingSpec(Partitioner.MURMUR3, List.of());
    private MembershipKind membership = MembershipKind.CLUSTER;
    private final Map<NodeId, SourceSpan> nodes = new LinkedHashMap<>();
    private final Map<NodeId, Location> joiners = new LinkedHashMap<>();
    private final Map<Token, TokenOwner> tokenOwners = new HashMap<>();

    // The schema.
    private List<String> keyspaceNames = List.of();
    private List<String> systemKeyspaces = List.of();
    private List<TableId> rowTables = List.of();
    private List<TableId> sizedTables = List.of();
    private Map<TableId, TableTraffic> traffic = Collections.emptyMap();

    // The other sections.
    private List<String> drawnKeys = List.of();
    private @Nullable Model model;
    private @Nullable Model diskModel;
    private boolean hasClients;
    private List<Workload> workloads = List.of();
    private MetricTable metrics = MetricTable.BUILT_IN;
    private final List<String> checks = new ArrayList<>(Check.titles());
    private List<Step> timeline = List.of();

    public ScenarioSymbols(Problems problems) {
        this.problems = problems;
    }

    public Problems problems() {
        return problems;
    }

    public void drawn(List<String> keys) {
        drawnKeys = List.copyOf(keys);
    }

    /** Returns whether the seed chooses the value of a key, so that a placeholder will do. */
    public boolean isDrawn(String key) {
        return drawnKeys.contains(key);
    }

    public RingSpec ring() {
        return ring;
    }

    public void setRing(RingSpec ring) {
        this.ring = ring;
    }

    /** Returns the model, which is read before the timeline. */
    public Model model() {
        return Objects.requireNonNull(model);
    }

    public void setModel(Model model) {
        this.model = model;
    }

    /** Returns the steps, which are read before the expectations. */
    public List<Step> timeline() {
        return timeline;
    }

    public void setTimeline(List<Step> steps) {
        timeline = List.copyOf(steps);
    }

    /** Defers a check of a reference to a node, because a later step may declare that node. */
    public void checkLater(Runnable check) {
        deferredChecks.add(check);
    }

    /** Runs the deferred checks, once all nodes are declared. */
    public void finish() {
        deferredChecks.forEach(Runnable::run);
    }

    public void keyspaces(List<KeyspaceSpec> specs, Profile profile) {
        traffic = KeyspaceSpec.trafficOf(specs);
        systemKeyspaces = profile.operations().rules().systemKeyspaces().stream()
                .map(Keyspace::name)
                .toList();
        keyspaceNames = specs.stream().map(KeyspaceSpec::name).toList();
        sizedTables = specs.stream()
                .flatMap(spec -> spec.tables().stream().map(table -> new TableId(spec.name(), table.name())))
                .toList();
        rowTables = specs.stream()
                .flatMap(spec -> spec.rowTables().stream().map(table -> new TableId(spec.name(), table.name())))
                .toList();
    }

    public void setMembership(MembershipKind membership) {
        this.membership = membership;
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
    public void clients(List<Workload> validWorkloads) {
        hasClients = true;
        workloads = List.copyOf(validWorkloads);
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

    void setMetrics(MetricTable table) {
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
        return keyspaceNames.contains(name);
    }

    public List<String> keyspaceNames() {
        return keyspaceNames;
    }

    /** Returns the declared keyspaces, followed by the profile's other system keyspaces. */
    public List<String> alterableKeyspaces() {
        return Stream.concat(keyspaceNames.stream(), systemKeyspaces.stream())
                .distinct()
                .toList();
    }

    public boolean isMember(NodeId node) {
        return ring.nodes().stream().anyMatch(member -> member.node().equals(node));
    }

    /** Declares a node. Reports an error and returns false if the name is already in use. */
    public boolean addNode(NodeId node, SourceSpan place) {
        SourceSpan firstPlace = nodes.putIfAbsent(node, place);
        if (firstPlace != null) {
            problems.error(
                    place, node + " is already defined in " + firstPlace.describe(), "give each node a unique name");
        }
        return firstPlace == null;
    }

    /** Returns the position at which each node is declared. */
    public Map<NodeId, SourceSpan> declarations() {
        return Collections.unmodifiableMap(nodes);
    }

    /** Records the names in a step that has an error, so that references to them cause no further errors. */
    public void invalidStep(Keys step) {
        Stream.of("name", "node", "do", "fault")
                .forEach(key -> step.peekText(key).ifPresent(namesInInvalidSteps::add));
    }

    /** Returns whether a node, or the name or label of a step, may refer to a step that has an error. */
    public boolean isInInvalidStep(String name) {
        return namesInInvalidSteps.contains(name)
                || namesInInvalidSteps.contains(name.substring(name.lastIndexOf(' ') + 1));
    }

    /** Resolves a YAML value to a declared node, or reports an error and returns empty. */
    public Optional<NodeId> node(Yaml value, String key) {
        return new TargetResolver(this).resolveNode(value, key);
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

    /** Returns the racks of the initial ring, followed by those that joining nodes add. */
    List<Location> racks() {
        var racks = new LinkedHashSet<Location>();
        for (var datacenter : ring.datacenters()) {
            datacenter.racks().forEach(rack -> racks.add(new Location(datacenter.name(), rack)));
        }
        racks.addAll(joiners.values());
        return List.copyOf(racks);
    }

    /** Returns whether the name is {@code all}, a datacenter or a rack, and not also the name of a node. */
    public boolean isGroup(String name) {
        return new TargetResolver(this).isGroup(name);
    }

    /**
     * Resolves nodes, datacenters, racks and {@code all} to their nodes, including those that join later. Reports an error
     * and returns empty if a target matches no node, or if two targets overlap.
     */
    public Optional<List<NodeId>> targets(Yaml value, String key) {
        return new TargetResolver(this).resolveAll(value, key);
    }

    /** Resolves a single target. Reports an error if the result is empty. */
    public List<NodeId> target(Yaml value, String key) {
        return new TargetResolver(this).resolve(value, key);
    }

    /**
     * Parses a token and assigns it to the node. Reports an error and returns empty if the token is invalid or already
     * assigned.
     */
    public Optional<Token> token(Yaml value, NodeId node, Partitioner partitioner) {
        Optional<Token> token = Keys.read(value, "token", partitioner::parse, problems);
        if (token.isEmpty()) {
            return token;
        }
        TokenOwner owner = tokenOwners.putIfAbsent(token.get(), new TokenOwner(node, value.place()));
        if (owner == null) {
            return token;
        }

        var ownerName = owner.node().equals(node) ? "this node" : owner.node().value();
        problems.error(
                value.place(),
                "token " + token.get() + " is already assigned to " + ownerName + ", in "
                        + owner.place().describe(),
                "each token belongs to one node");
        return Optional.empty();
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
        diskModel = model;
    }

    public boolean hasDiskCapacity(NodeId node, Location location) {
        return diskModel != null && diskModel.of(node, location).disk().capacityOf(node) != Model.Disk.UNKNOWN;
    }
}

package io.ringsim.plan;

import io.ringsim.host.setting.Profile;
import io.ringsim.input.Problem;
import io.ringsim.nodetool.ClusterFiles;
import io.ringsim.nodetool.ClusterTable;
import io.ringsim.nodetool.DescribedReplicas;
import io.ringsim.nodetool.DiskSpace;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.nodetool.ImportedNode;
import io.ringsim.nodetool.ImportedRing;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.nodetool.UpOrDown;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A ring loaded from the {@code --ring} file, in any supported format.
 *
 * @param file the name of the file
 * @param imported present if the file is nodetool output
 * @param cluster the facts from all imported files; present if {@code imported} is
 * @param version a phrase that says how the profile was detected, or empty if it was given
 * @param scenario present, together with {@code scenarioRing}, if the file is a scenario
 * @param readerWarnings the warnings about the files and options, which were printed when those were read
 */
public record LoadedRing(
        String file,
        RingView view,
        List<Keyspace> keyspaces,
        Optional<ImportedRing> imported,
        Optional<ImportedCluster> cluster,
        Profile profile,
        Optional<String> version,
        Optional<Scenario> scenario,
        Optional<ScenarioRing> scenarioRing,
        List<Problem> readerWarnings) {
    public LoadedRing {
        keyspaces = List.copyOf(keyspaces);
        readerWarnings = List.copyOf(readerWarnings);
    }

    /** Returns this ring, followed by other rings that fit the input equally well if its tokens are uncertain. */
    public List<LoadedRing> samples() {
        var alternatives = ofCluster(ImportedCluster::alternatives).stream().map(this::withImportedRing);
        return Stream.concat(Stream.of(this), alternatives).toList();
    }

    private LoadedRing withImportedRing(ImportedRing ring) {
        return new LoadedRing(
                file,
                ring.view(),
                keyspaces,
                Optional.of(ring),
                cluster,
                profile,
                version,
                scenario,
                scenarioRing,
                readerWarnings);
    }

    /** Returns the file's scenario, or a scenario that reproduces the imported cluster. */
    public Scenario toScenario(String name) {
        return scenario.map(fileScenario -> fileScenario.withName(name)).orElseGet(() -> Imports.scenario(name, this));
    }

    /**
     * Returns a variation of the file's scenario in which the members, and the nodes that are already joining, keep
     * their tokens. A scenario allocates the tokens that it does not list, so another allocator would replace them.
     */
    public Scenario withPresentTokens(Scenario changed) {
        var plugins = changed.model().plugins();
        // The allocator of a keyspace also depends on its replication, which an option can change.
        boolean hasSameAllocator = plugins.allocateForKeyspace().isEmpty()
                && scenario.map(file -> file.model().plugins()).orElse(plugins).equals(plugins);
        return scenarioRing.isEmpty() || hasSameAllocator
                ? changed
                : Change.withPresentTokens(
                        changed, view.ring(), scenarioRing.get().joiners());
    }

    /** Returns the scenario's model, or the profile's defaults with cassandra.yaml and df applied. */
    Model model() {
        return scenario.map(Scenario::model).orElseGet(() -> Imports.model(this));
    }

    public List<String> assumptions() {
        var assumptions = new ArrayList<>(version.stream().toList());
        assumptions.addAll(ofCluster(ImportedCluster::assumptions));
        assumptions.addAll(new ImportedTables(tables()).assumptions());
        return assumptions;
    }

    /** Returns a line for each additional file of the import, with the facts that were read from it. */
    public List<String> fileSummaries() {
        return ofCluster(importedCluster -> importedCluster.files().summaries());
    }

    public List<String> warnings() {
        return Stream.concat(ofCluster(ImportedCluster::warnings).stream(), Imports.unmodelledWarnings(this).stream())
                .toList();
    }

    public List<ImportedCluster.Unknown> unknowns() {
        return ofCluster(ImportedCluster::unknowns);
    }

    List<ClusterFiles.Contradiction> contradictions() {
        return ofCluster(importedCluster -> importedCluster.files().contradictions());
    }

    public List<ClusterTable> tables() {
        return ofCluster(ImportedCluster::tables);
    }

    public List<Keyspace> systemKeyspaces() {
        return ofCluster(importedCluster -> importedCluster.files().systemKeyspaces());
    }

    public SortedMap<NodeId, DiskSpace> disks() {
        return cluster.map(importedCluster -> importedCluster.files().disks()).orElseGet(TreeMap::new);
    }

    public Optional<NodeConfig> config() {
        return cluster.flatMap(importedCluster -> importedCluster.files().config());
    }

    public boolean hasRealTokens() {
        return cluster.map(ImportedCluster::hasRealTokens).orElse(true);
    }

    /**
     * Returns whether the tokens were fitted to the reported ownership, because the input does not list them. {@link
     * #samples} then has further rings, which this method does not compute.
     */
    public boolean hasFittedTokens() {
        return cluster.map(ImportedCluster::hasAlternatives).orElse(false);
    }

    public boolean knowsOwnership(Keyspace keyspace) {
        return cluster.map(importedCluster -> importedCluster.knowsOwnership(keyspace))
                .orElse(true);
    }

    private <T> List<T> ofCluster(Function<ImportedCluster, List<T>> part) {
        return cluster.map(part).orElse(List.of());
    }

    /** Returns the node as nodetool reported it, or empty if nodetool did not report it. */
    public Optional<ImportedNode> reportedNode(NodeId node) {
        return imported.flatMap(ring -> ring.node(node));
    }

    public Optional<DescribedReplicas> describedReplicas() {
        return imported.flatMap(ImportedRing::described);
    }

    /** Returns the nodes that are joining today. A scenario bootstraps them at its beginning. */
    List<NodeId> joiningNodes() {
        return scenario.map(file -> Change.presentStateOf(file).bootstraps().stream()
                        .map(OperatorAction.Bootstrap::node)
                        .toList())
                .orElseGet(() -> List.copyOf(view.joining().keySet()));
    }

    public boolean isDown(NodeId node) {
        return reportedNode(node).map(ImportedNode::liveness).equals(Optional.of(UpOrDown.DOWN));
    }

    public boolean isUp(NodeId node) {
        return reportedNode(node).map(ImportedNode::liveness).equals(Optional.of(UpOrDown.UP));
    }

    /** Returns the reported load of each member, in bytes. */
    public SortedMap<NodeId, Long> loads() {
        return imported.map(ImportedRing::loads).orElseGet(TreeMap::new);
    }

    /** Returns the datacenter and rack of each member and joining node. */
    public SortedMap<NodeId, Location> locations() {
        var locations = new TreeMap<NodeId, Location>();
        view.ring().nodes().forEach(node -> locations.put(node, view.location(node)));
        view.joining().keySet().forEach(node -> locations.put(node, view.location(node)));
        return locations;
    }

    public List<String> datacenters() {
        var names = new TreeSet<String>();
        locations().values().forEach(location -> names.add(location.datacenter()));
        return List.copyOf(names);
    }
}

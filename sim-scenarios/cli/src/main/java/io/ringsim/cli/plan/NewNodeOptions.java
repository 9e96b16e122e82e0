package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.nodetool.NodeConfig;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options that place new nodes and choose their tokens. */
final class NewNodeOptions {
    private static final int MAX_TOKENS = 4_096;

    @Option(
            names = "--rack",
            split = ",",
            paramLabel = "NAME",
            description =
                    "The racks for new nodes. Each node goes to the one with the fewest nodes (default: the existing racks).")
    private List<String> racks = new ArrayList<>();

    @Option(
            names = "--num-tokens",
            paramLabel = "K",
            description =
                    "The number of tokens per new node (default: that of cassandra.yaml, or the most common number in the datacenter).")
    private Optional<Integer> numTokens = Optional.empty();

    @Option(
            names = "--allocation",
            paramLabel = "HOW",
            description =
                    "The token allocation: random, or even for Cassandra's allocator (default: even since 4.0, otherwise random).")
    private String allocation = "";

    boolean choosesTokens() {
        return numTokens.isPresent() || !allocation.isEmpty();
    }

    boolean choosesRack() {
        return !racks.isEmpty();
    }

    /** Rejects a likely typo that would create a rack, because rack names are case-sensitive. */
    static void checkRackCase(String name, Collection<String> existingNames) {
        var similar = existingNames.stream().filter(name::equalsIgnoreCase).findFirst();
        if (similar.isPresent() && !existingNames.contains(name)) {
            throw BadInputException.in(
                    "--rack",
                    "'" + name + "' differs from " + similar.get() + " only in case",
                    "use " + similar.get() + ", or a distinct name");
        }
    }

    /** Returns the bootstraps of nodes that join an existing datacenter and stream their ranges. */
    List<OperatorAction.Bootstrap> place(LoadedRing ring, List<NodeId> nodes, String datacenter) {
        return createBootstraps(ring, nodes, datacenter, datacenter, /* streams= */ true);
    }

    /**
     * Returns the bootstraps of nodes that form a new datacenter. They stream nothing until they are rebuilt.
     *
     * @param templateDatacenter the datacenter whose racks and number of tokens are the defaults
     */
    List<OperatorAction.Bootstrap> placeInNewDatacenter(
            LoadedRing ring, List<NodeId> nodes, String datacenter, String templateDatacenter) {
        return createBootstraps(ring, nodes, datacenter, templateDatacenter, /* streams= */ false);
    }

    private List<OperatorAction.Bootstrap> createBootstraps(
            LoadedRing ring, List<NodeId> nodes, String datacenter, String templateDatacenter, boolean streams) {
        int tokenCount = numTokens.orElseGet(() -> ring.config()
                .map(NodeConfig::numTokens)
                .orElse(OptionalInt.empty())
                .orElse(mostCommonTokenCount(ring, templateDatacenter)));
        PlanCommand.requireRange("--num-tokens", tokenCount, MAX_TOKENS);

        Map<String, Integer> rackSizes = candidateRackSizes(ring, datacenter, templateDatacenter);
        var joins = new ArrayList<OperatorAction.Bootstrap>();
        for (NodeId node : nodes) {
            String rack = Collections.min(rackSizes.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            rackSizes.merge(rack, 1, Integer::sum);
            joins.add(
                    new OperatorAction.Bootstrap(node, new Location(datacenter, rack), tokenCount, List.of(), streams));
        }
        return joins;
    }

    /** Returns the current number of nodes in each rack that can take new nodes, as a mutable map in order of preference. */
    private Map<String, Integer> candidateRackSizes(LoadedRing ring, String datacenter, String templateDatacenter) {
        Collection<Location> locations = ring.locations().values();
        List<String> existingRacks = racksIn(locations, datacenter);
        racks.forEach(rack -> checkRackCase(rack, existingRacks));

        Collection<String> candidates = racks.isEmpty() ? new TreeSet<>(racksIn(locations, templateDatacenter)) : racks;
        var sizes = new LinkedHashMap<String, Integer>();
        for (String rack : candidates) {
            Location location = Arguments.read("--rack", rack, name -> new Location(datacenter, name));
            sizes.put(rack, Collections.frequency(locations, location));
        }
        return sizes;
    }

    private static List<String> racksIn(Collection<Location> locations, String datacenter) {
        return locations.stream()
                .filter(location -> location.datacenter().equals(datacenter))
                .map(Location::rack)
                .toList();
    }

    /**
     * Returns the number of tokens that most members of the datacenter have, and the larger number in a tie. Returns
     * the default of the profile if the datacenter has no members.
     */
    private static int mostCommonTokenCount(LoadedRing ring, String datacenter) {
        var nodesByTokenCount = new TreeMap<Integer, Integer>(Comparator.reverseOrder());
        for (var member : ring.view().ring().members()) {
            if (member.location().datacenter().equals(datacenter)) {
                nodesByTokenCount.merge(member.tokens().size(), 1, Integer::sum);
            }
        }
        return nodesByTokenCount.isEmpty()
                ? ring.profile().numTokens()
                : Collections.max(nodesByTokenCount.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
    }

    /**
     * Returns the scenario with the token allocation that {@code --allocation} selects, or unchanged if the option is
     * absent. An even allocation balances the ring for the replication factor that the first keyspace has in the
     * datacenter.
     *
     * @throws BadInputException if the allocation is unknown, or is not possible for this ring
     */
    Scenario withAllocator(Scenario base, LoadedRing ring, String datacenter) {
        if (allocation.isEmpty()) {
            return base;
        }
        if (!allocation.equals("random") && !allocation.equals("even")) {
            throw BadInputException.in("--allocation", "'" + allocation + "' is not known", "use random or even");
        }
        boolean isEven = allocation.equals("even");
        if (isEven) {
            checkEvenAllocation(base, ring);
        }
        int factor = Math.max(1, ring.keyspaces().get(0).replication().replicationFactor(datacenter));
        OptionalInt allocationFactor = isEven ? OptionalInt.of(factor) : OptionalInt.empty();
        var plugins = base.model().plugins().withAllocationFor(allocationFactor, Optional.empty());
        return ring.withPresentTokens(base.withModel(base.model().withPlugins(plugins)));
    }

    /** Rejects {@code --allocation even} if balanced tokens cannot be computed for the ring. */
    private static void checkEvenAllocation(Scenario base, LoadedRing ring) {
        if (base.ring().partitioner().preservesOrder()) {
            throw BadInputException.in(
                    "--allocation",
                    base.ring().partitioner().name() + " cannot be balanced without knowing the data",
                    "use plan bootstrap --tokens");
        }
        // Before Cassandra had an allocator, the operator computed initial_token from the tokens of the other nodes.
        if (!ring.hasRealTokens() && !base.profile().isAtLeast(Profile.V3_11)) {
            throw BadInputException.in(
                    "--allocation",
                    "Cassandra " + base.profile() + " has no allocator, and initial_token needs the real tokens",
                    "pass the output of nodetool ring");
        }
    }
}

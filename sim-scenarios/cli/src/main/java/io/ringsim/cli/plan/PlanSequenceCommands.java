package io.ringsim.cli.plan;

import io.ringsim.balance.Topology;
import io.ringsim.cli.terminal.Arguments;
import io.ringsim.data.Amounts;
import io.ringsim.file.Replications;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Units;
import io.ringsim.plan.Change;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.Sequences;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code plan} subcommands for changes of several steps. */
final class PlanSequenceCommands {
    private static final String ONLY_DATACENTER = "The datacenter (default: the ring's only datacenter).";

    private static final int MAX_NEW_NODES = 1_000;

    private PlanSequenceCommands() {}

    /** The options that count or name new nodes. */
    static final class NewNodeNames {
        @Option(names = "--count", paramLabel = "N", description = "The number of new nodes.")
        private Optional<Integer> count = Optional.empty();

        @Option(
                names = "--node",
                split = ",",
                paramLabel = "NODE",
                description = "The new nodes' addresses (default: new1, new2 and so on).")
        private List<String> names = new ArrayList<>();

        /** Returns the new nodes: those of {@code --node}, or else generated names that the ring does not use. */
        List<NodeId> nodes(LoadedRing ring, int defaultCount) {
            var usedNames = new TreeSet<>(ring.locations().keySet());
            if (names.isEmpty()) {
                return IntStream.iterate(1, i -> i + 1)
                        .mapToObj(i -> new NodeId("new" + i))
                        .filter(node -> !usedNames.contains(node))
                        .limit(PlanCommand.requireRange("--count", count.orElse(defaultCount), MAX_NEW_NODES))
                        .toList();
            }
            if (count.orElse(names.size()) != names.size()) {
                throw BadInputException.in(
                        "--count", "--node names " + Amounts.count(names.size(), "node"), "omit --count");
            }
            var nodes = names.stream()
                    .map(name -> Arguments.read("--node", name, NodeId::new))
                    .toList();
            for (NodeId node : nodes) {
                if (!usedNames.add(node)) {
                    throw BadInputException.in("--node", node + " is already in use", "give each new node a new name");
                }
            }
            return nodes;
        }
    }

    @Command(
            name = "add",
            description = "Plans the bootstrap of several nodes, one after another, and the final cleanup.",
            footer = {
                "",
                "Example:",
                "  ringsim plan add --ring examples/cluster/status.txt --with examples/cluster/df.txt --count 3"
            })
    static final class Add implements PlanOptions.ChangeFactory {

        @Mixin
        private NewNodeNames names = new NewNodeNames();

        @Mixin
        private NewNodeOptions placement = new NewNodeOptions();

        @Option(names = "--dc", paramLabel = "NAME", description = ONLY_DATACENTER)
        private String dc = "";

        @Override
        public Change of(LoadedRing ring, Scenario base) {
            String datacenter = PlanCommand.datacenter(ring, "--dc", dc);
            return Change.sequence(
                    "add",
                    placement.withAllocator(base, ring, datacenter),
                    placement.place(ring, names.nodes(ring, /* defaultCount= */ 1), datacenter));
        }
    }

    @Command(
            name = Sequences.SHRINK,
            description = "Chooses the nodes to take out of a datacenter, and plans their departure.",
            footer = {
                "",
                "Dead nodes are removed first. Each further node is taken from the largest rack, so that the largest ownership stays smallest.",
                "",
                "Example:",
                "  ringsim plan shrink --ring examples/cluster/status.txt --free 2TiB --count 2"
            })
    static final class Shrink implements PlanOptions.ChangeFactory {

        @Option(
                names = "--count",
                paramLabel = "N",
                description =
                        "The number of nodes to take out (default: 1), or max to try each number and plan the largest that certainly works.")
        private String count = "1";

        @Option(names = "--dc", paramLabel = "NAME", description = ONLY_DATACENTER)
        private String dc = "";

        @Option(
                names = "--force",
                description = "Decommissions even if fewer nodes than the replication factor would remain.")
        private boolean force;

        @Override
        public Change of(LoadedRing ring, Scenario base) {
            // With "max", this method is called only if there are no candidates. shrinkBy then reports that the
            // datacenter is too small.
            int leavingCount = count.equals("max")
                    ? 1
                    : Arguments.read("--count", count, text -> Units.count(text, 0, Integer.MAX_VALUE));
            return shrinkBy(ring, base, leavingCount);
        }

        @Override
        public List<Change> candidates(LoadedRing ring, Scenario base) {
            if (!count.equals("max")) {
                return List.of();
            }
            int nodeCount = Change.settledTopology(base)
                    .nodesIn(PlanCommand.datacenter(ring, "--dc", dc))
                    .size();
            return IntStream.range(1, nodeCount)
                    .mapToObj(leavingCount -> shrinkBy(ring, base, leavingCount))
                    .toList();
        }

        private Change shrinkBy(LoadedRing ring, Scenario base, int leavingCount) {
            String datacenter = PlanCommand.datacenter(ring, "--dc", dc);
            Topology topology = Change.settledTopology(base);
            int nodeCount = topology.nodesIn(datacenter).size();
            if (leavingCount >= nodeCount) {
                throw BadInputException.in(
                        "--count",
                        datacenter + " has only " + Amounts.count(nodeCount, "node"),
                        "use a smaller count, or plan remove-datacenter");
            }
            return Change.sequence(
                    Sequences.SHRINK,
                    base,
                    Sequences.shrink(
                            topology,
                            datacenter,
                            PlanCommand.requireRange("--count", leavingCount, nodeCount - 1),
                            force));
        }
    }

    @Command(
            name = "add-datacenter",
            description = "Plans a new datacenter: its nodes, the replication changes and the rebuilds.",
            footer = {
                "",
                "By default, the new datacenter has the nodes, racks and replication factors of the source.",
                "",
                "Example:",
                "  ringsim plan add-datacenter --ring examples/cluster/status.txt --free new=3TiB --dc dc2 --count 3"
            })
    static final class AddDatacenter implements PlanOptions.ChangeFactory {

        @Mixin
        private NewNodeNames names = new NewNodeNames();

        @Mixin
        private NewNodeOptions placement = new NewNodeOptions();

        @Option(names = "--dc", required = true, paramLabel = "NAME", description = "The new datacenter.")
        private String dc = "";

        @Option(
                names = "--from",
                paramLabel = "NAME",
                description = "The datacenter to stream from (default: the ring's only datacenter).")
        private String from = "";

        @Option(
                names = "--replication-factor",
                paramLabel = "N",
                description = "The replication factor in the new datacenter.")
        private Optional<Integer> factor = Optional.empty();

        @Override
        public Change of(LoadedRing ring, Scenario base) {
            // A name that differs only in case is most likely a typo.
            var existing =
                    ring.datacenters().stream().filter(dc::equalsIgnoreCase).findFirst();
            if (existing.isPresent()) {
                throw BadInputException.in(
                        "--dc",
                        existing.get() + " already has nodes",
                        "name a new datacenter, or use plan add or plan rebuild");
            }
            String source = PlanCommand.datacenter(ring, "--from", from);
            Topology topology = Change.settledTopology(base);
            checkReplication(ring, topology, source);

            var joins = placement.placeInNewDatacenter(
                    ring, names.nodes(ring, topology.nodesIn(source).size()), dc, source);
            factor.ifPresent(replicas -> PlanCommand.requireRange("--replication-factor", replicas, joins.size()));
            return Change.sequence(
                    "add-datacenter",
                    placement.withAllocator(base, ring, source),
                    Sequences.addDatacenter(topology, base.profile(), joins, source, factor));
        }

        /** Checks that every keyspace replicates per datacenter, and that the source has replicas to stream. */
        private static void checkReplication(LoadedRing ring, Topology topology, String source) {
            for (var keyspace : topology.userKeyspaces()) {
                if (!Replications.isPerDatacenter(keyspace.replication())) {
                    throw BadInputException.in(
                            ring.file(),
                            keyspace.name() + " uses " + keyspace.replication().name()
                                    + ", which would place its replicas on the new, empty nodes",
                            "alter it to NetworkTopologyStrategy and repair it first, then pass the new --replication");
                }
            }
            if (topology.userKeyspaces().stream()
                    .allMatch(keyspace -> keyspace.replication().replicationFactor(source) == 0)) {
                throw BadInputException.in(
                        "--from", source + " has no replicas", "name a datacenter that holds the data");
            }
        }
    }

    @Command(
            name = RemoveDatacenter.NAME,
            description =
                    "Plans the removal of a datacenter: moving its clients, the replication changes and the decommissions.",
            footer = {
                "",
                "Example:",
                "  ringsim plan remove-datacenter --ring examples/rings/two-datacenters.txt --dc dc2"
            })
    static final class RemoveDatacenter implements PlanOptions.ChangeFactory {
        static final String NAME = "remove-datacenter";

        @Option(names = "--dc", required = true, paramLabel = "NAME", description = "The datacenter to remove.")
        private String dc = "";

        @Override
        public Change of(LoadedRing ring, Scenario base) {
            String datacenter = PlanCommand.datacenter(ring, "--dc", dc);
            Topology topology = Change.settledTopology(base);
            if (topology.ring().datacenters().size() < 2) {
                throw BadInputException.in(
                        "--dc",
                        datacenter + " is the only datacenter",
                        "add another one first, with plan add-datacenter");
            }
            var steps = new ArrayList<Step.Action>(Sequences.removeDatacenter(topology, datacenter));
            Change.moveOfClients(base, datacenter).ifPresent(move -> steps.add(0, move));
            return Change.sequence(NAME, base, steps);
        }
    }
}

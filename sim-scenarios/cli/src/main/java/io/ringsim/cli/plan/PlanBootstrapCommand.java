package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInput;
import io.ringsim.input.MalformedText;
import io.ringsim.operation.Bootstrap;
import io.ringsim.plan.BalancingTokenAllocator;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.sim.TokenAllocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code plan bootstrap} command. */
@Command(
        name = "bootstrap",
        description = "Plans the bootstrap of a new node.",
        footer = {
            "",
            "The node's tokens come from --tokens, or from the ring file if it shows the node as joining. Otherwise --num-tokens tokens are generated"
                    + " randomly from --seed, or allocated to balance ownership (--allocation even).",
            "",
            "Examples:",
            "  ringsim plan bootstrap --ring ring.txt --status status.txt --keyspace shop"
                    + " --replication NetworkTopologyStrategy:dc1=3 --node 10.0.0.7 --rack r1 --num-tokens 16",
            "  ringsim plan bootstrap --ring ring.txt --replication SimpleStrategy:2 --node 10.0.0.7 --tokens -42,1042"
        })
final class PlanBootstrapCommand implements Callable<Integer> {
    private final Shell shell;

    @Mixin
    private PlanOptions options = new PlanOptions();

    @Option(names = "--tokens", paramLabel = "T,T...", description = "The node's tokens.")
    private String tokens = "";

    @Option(
            names = "--num-tokens",
            paramLabel = "K",
            description = "The number of tokens (default: the most common number in the datacenter).")
    private int numTokens;

    @Option(
            names = "--allocation",
            paramLabel = "HOW",
            description = "The token allocation: random or even (default: random).")
    private String allocation = "";

    @Option(
            names = "--dc",
            paramLabel = "NAME",
            description = "The node's datacenter (default: the ring's only datacenter).")
    private String dc = "";

    @Option(
            names = "--rack",
            paramLabel = "NAME",
            description = "The node's rack (default: the rack with the fewest nodes).")
    private String rack = "";

    PlanBootstrapCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (numTokens < 0 || numTokens > 4_096) {
            throw BadInput.in("--num-tokens", "'" + numTokens + "' is out of range", "use a number from 1 to 4096");
        }
        if (!allocation.isEmpty() && !allocation.equals("random") && !allocation.equals("even")) {
            throw BadInput.in("--allocation", "'" + allocation + "' is not known", "use random or even");
        }
        if (!tokens.isEmpty() && (numTokens > 0 || !allocation.isEmpty())) {
            throw BadInput.in(
                    "--tokens",
                    "explicit tokens cannot be combined with token allocation",
                    "omit --num-tokens and --allocation");
        }
        return options.run(shell, this::operation);
    }

    private Bootstrap operation(LoadedRing ring, NodeId node) {
        if (ring.view().ring().isMember(node)) {
            throw BadInput.in("--node", node + " is already a member", "give the joining node a new name");
        }
        Optional<List<Token>> known = knownTokens(ring, node);
        if (known.isPresent() && (numTokens > 0 || !allocation.isEmpty())) {
            throw BadInput.in(
                    "--num-tokens",
                    ring.file() + " already has the tokens of " + node,
                    "omit the option, or use --tokens");
        }
        Location location = location(ring, node);
        List<Token> own = tokens.isEmpty()
                ? known.orElseGet(() -> allocateTokens(ring, node, location))
                : parseTokens(ring.view().ring().partitioner());
        return new Bootstrap(node, location, own);
    }

    /** Returns the tokens that the ring file or the scenario defines for the joining node, if any. */
    private static Optional<List<Token>> knownTokens(LoadedRing ring, NodeId node) {
        return Optional.ofNullable(ring.view().joining().get(node))
                .or(() -> ring.scenarioRing()
                        .flatMap(scenario ->
                                Optional.ofNullable(scenario.joiners().get(node))))
                .filter(list -> !list.isEmpty());
    }

    private List<Token> parseTokens(Partitioner partitioner) {
        var result = new TreeSet<Token>();
        for (String text : tokens.split(",", -1)) {
            Token token = Arguments.read("--tokens", text.strip(), given -> {
                if (given.isEmpty()) {
                    throw new MalformedText(
                            "'" + tokens + "' is not a list of tokens",
                            "separate tokens with commas, for example --tokens 1,2,3");
                }
                return partitioner.parse(given);
            });
            if (!result.add(token)) {
                throw BadInput.in("--tokens", "token " + token + " is given twice", "remove the duplicate");
            }
        }
        return List.copyOf(result);
    }

    private List<Token> allocateTokens(LoadedRing ring, NodeId node, Location location) {
        int count = numTokens > 0 ? numTokens : mostCommonTokenCount(ring, location);
        if (allocation.equals("even")) {
            return BalancingTokenAllocator.allocate(
                            ring.view().ring(), ring.keyspaces().get(0), node, location, count)
                    .orElseThrow(() -> BadInput.in(
                            "--allocation",
                            ring.view().ring().partitioner().name() + " cannot be balanced without knowing the data",
                            "use --tokens"));
        }
        var members = ring.view().ring();
        var tokens = new TokenAllocation(
                options.tokenAllocator(ring), members.partitioner(), ring.keyspaces(), options.seed());
        members.members().forEach(member -> tokens.add(member.node(), member.location(), member.tokens()));
        ring.view().joining().values().forEach(tokens::reserve);
        shell.printErr("Note: " + count + " tokens of " + node + " were generated from seed " + options.seed()
                + "; use --tokens to specify the real tokens.");
        return tokens.allocate(node, location, count);
    }

    /** Returns the most common number of tokens per node in the datacenter. */
    private static int mostCommonTokenCount(LoadedRing ring, Location location) {
        var counts = new TreeMap<Integer, Integer>();
        ring.view().ring().members().forEach(member -> {
            if (member.location().datacenter().equals(location.datacenter())) {
                counts.merge(member.tokens().size(), 1, Integer::sum);
            }
        });
        int usual = 1;
        int most = 0;
        for (var count : counts.entrySet()) {
            if (count.getValue() >= most) {
                most = count.getValue();
                usual = count.getKey();
            }
        }
        return usual;
    }

    private Location location(LoadedRing ring, NodeId node) {
        Optional<Location> known = ring.view().joining().containsKey(node)
                ? Optional.of(ring.view().location(node))
                : ring.scenario()
                        .flatMap(scenario -> scenario.bootstraps().stream()
                                .filter(joining -> joining.node().equals(node))
                                .map(OperatorAction.Bootstrap::location)
                                .findFirst());
        if (dc.isEmpty() && rack.isEmpty() && known.isPresent()) {
            return known.get();
        }
        List<String> datacenters = ring.datacenters();
        if (dc.isEmpty() && datacenters.size() > 1) {
            throw BadInput.in(
                    "--dc",
                    ring.file() + " has several datacenters",
                    "use --dc NAME: " + String.join(" or ", ring.datacenters()));
        }
        String datacenter = dc.isEmpty() ? datacenters.get(0) : dc;
        return new Location(datacenter, rack.isEmpty() ? emptiestRack(ring, datacenter) : rack);
    }

    private static String emptiestRack(LoadedRing ring, String datacenter) {
        SortedMap<String, Integer> racks = new TreeMap<>();
        ring.locations().values().stream()
                .filter(location -> location.datacenter().equals(datacenter))
                .forEach(location -> racks.merge(location.rack(), 1, Integer::sum));
        var names = new ArrayList<>(racks.keySet());
        names.sort(java.util.Comparator.comparing(name -> racks.getOrDefault(name, 0)));
        return names.isEmpty() ? "rack1" : names.get(0);
    }
}

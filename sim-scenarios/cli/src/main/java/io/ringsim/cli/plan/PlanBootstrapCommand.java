package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.input.BadInputException;
import io.ringsim.input.MalformedTextException;
import io.ringsim.plan.Change;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code plan bootstrap} command. */
@Command(
        name = "bootstrap",
        description = "Plans the bootstrap of a new node.",
        footer = {
            "",
            "The node's tokens come from --tokens, or from the ring file if it shows the node as joining. Otherwise they are allocated as the Cassandra version does it.",
            "",
            "Examples:",
            "  ringsim plan bootstrap --ring examples/cluster/status.txt --with examples/cluster/df.txt --node 10.0.1.13 --rack rack1 --num-tokens 16",
            "  ringsim plan bootstrap --ring examples/rings/two-datacenters.txt --free 1TiB --node 10.0.1.15 --dc dc1 --tokens -42,1042"
        })
final class PlanBootstrapCommand implements PlanOptions.ChangeFactory {

    @Option(names = "--node", required = true, paramLabel = "NODE", description = "The new node.")
    private String nodeName = "";

    @Option(names = "--tokens", paramLabel = "T,T...", description = "The node's tokens.")
    private String tokensText = "";

    @Mixin
    private NewNodeOptions placement = new NewNodeOptions();

    @Option(
            names = "--dc",
            paramLabel = "NAME",
            description = "The node's datacenter (default: the ring's only datacenter).")
    private String dc = "";

    @Override
    public Change of(LoadedRing ring, Scenario base) {
        if (!tokensText.isEmpty() && placement.choosesTokens()) {
            throw BadInputException.in(
                    "--tokens",
                    "explicit tokens cannot be combined with token allocation",
                    "omit --num-tokens and --allocation");
        }
        NodeId node = Arguments.read("--node", nodeName, NodeId::new);
        if (ring.view().ring().isMember(node)) {
            throw BadInputException.in("--node", node + " is already a member", "give the joining node a new name");
        }
        var existingBootstrap = base.bootstraps().stream()
                .filter(joining -> joining.node().equals(node))
                .findFirst();
        checkTokenOptions(ring, node, existingBootstrap);

        String datacenter = existingBootstrap.isPresent() && dc.isEmpty()
                ? existingBootstrap.get().location().datacenter()
                : PlanCommand.datacenter(ring, "--dc", dc);
        // A node that is already joining keeps its tokens and, unless the options move it, its location.
        var placedBootstrap = existingBootstrap
                .filter(joining -> joining.location().datacenter().equals(datacenter) && !placement.choosesRack())
                .orElseGet(
                        () -> placement.place(ring, List.of(node), datacenter).get(0));
        var tokenSource = existingBootstrap.orElse(placedBootstrap);
        List<Token> nodeTokens = tokensText.isEmpty()
                ? tokenSource.tokens()
                : parseTokens(base.ring().partitioner());
        return Change.operation(
                placement.withAllocator(base, ring, datacenter),
                new OperatorAction.Bootstrap(
                        node,
                        placedBootstrap.location(),
                        nodeTokens.isEmpty() ? tokenSource.numTokens() : nodeTokens.size(),
                        nodeTokens,
                        tokenSource.streams()));
    }

    private void checkTokenOptions(LoadedRing ring, NodeId node, Optional<OperatorAction.Bootstrap> existingBootstrap) {
        if (existingBootstrap.isPresent() && placement.choosesTokens()) {
            throw BadInputException.in(
                    "--num-tokens",
                    ring.file() + " already has the tokens of " + node,
                    "omit the option, or use --tokens");
        }
        if (!tokensText.isEmpty() && !ring.hasRealTokens()) {
            throw BadInputException.in(
                    "--tokens",
                    ring.file() + " does not list the other nodes' tokens",
                    "pass the output of nodetool ring");
        }
    }

    private Token parseToken(Partitioner partitioner, String text) {
        if (text.isEmpty()) {
            throw new MalformedTextException(
                    "'" + tokensText + "' is not a list of tokens",
                    "separate tokens with commas, for example --tokens 1,2,3");
        }
        return partitioner.parse(text);
    }

    private List<Token> parseTokens(Partitioner partitioner) {
        var parsedTokens = new TreeSet<Token>();
        for (String text : tokensText.split(",", -1)) {
            Token token = Arguments.read("--tokens", text.strip(), input -> parseToken(partitioner, input));
            if (!parsedTokens.add(token)) {
                throw BadInputException.in("--tokens", "token " + token + " is given twice", "remove the duplicate");
            }
        }
        return List.copyOf(parsedTokens);
    }
}

package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.plan.LoadedRing;
import io.ringsim.report.DataTable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.LegacyReplicaOrder;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code replicas} command. */
@Command(
        name = "replicas",
        description = "Shows the natural and pending replicas of partition keys.",
        footer = {
            "",
            "The output of describering includes"
                    + " the replicas of its keyspace; the output of nodetool ring needs --replication unless Owns shows it.",
            "",
            "Examples:",
            "  ringsim replicas --ring examples/rings/two-datacenters.txt --replication NetworkTopologyStrategy:dc1=3,dc2=3 alice bob",
            "  ringsim replicas --ring examples/internals/join.yaml --format csv alice"
        })
public final class ReplicasCommand implements Callable<Integer> {
    private final Shell shell;

    @Option(
            names = "--ring",
            required = true,
            paramLabel = "FILE",
            description =
                    "Output of nodetool ring, describering or status, or a scenario file; - reads standard input.")
    private String file = "";

    @Mixin
    private RingOptions ring = new RingOptions();

    @Mixin
    private KeyOptions keys = new KeyOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    ReplicasCommand(Shell shell) {
        this.shell = shell;
    }

    private record Row(String key, Token token, List<NodeId> natural, List<NodeId> pending) {}

    @Override
    public Integer call() {
        LoadedRing loaded = ring.read(file, shell);
        boolean usesDescribedReplicas =
                loaded.keyspaces().isEmpty() && loaded.describedReplicas().isPresent();
        if (!usesDescribedReplicas) {
            RingOptions.requireKeyspaces(loaded);
        }
        if (loaded.keyspaces().size() > 1) {
            throw BadInputException.in(
                    "--keyspace",
                    "there are several keyspaces",
                    "select one of "
                            + loaded.keyspaces().stream().map(Keyspace::name).collect(Collectors.joining(", ")));
        }
        var rows = new ArrayList<Row>();
        for (KeyOptions.Key key : keys.read(shell)) {
            rows.add(findReplicas(loaded, key));
        }
        RingOptions.printNotes(loaded, shell);
        // If every node is a replica, the result does not depend on the positions of the tokens.
        boolean dependsOnTokens = rows.stream()
                .anyMatch(row -> row.natural.size() < loaded.locations().size());
        if (dependsOnTokens && !loaded.hasRealTokens()) {
            shell.printErr(
                    "Warning: nodetool status does not show where the tokens lie, so the real cluster has other replicas for these keys. Provide the output of nodetool ring.");
        }
        var table = DataTable.of(rows)
                .text("Key", Row::key)
                .csv("key")
                .number("Token", Row::token)
                .csv("token")
                .text("Replicas", row -> joinNames(row.natural, " "))
                .csv("natural", row -> joinNames(row.natural, ";"))
                .text("Pending", row -> joinNames(row.pending, " "))
                .csv("pending", row -> joinNames(row.pending, ";"));
        Printout.of(table).print(shell, output.format());
        return ExitCode.OK;
    }

    private static Row findReplicas(LoadedRing loaded, KeyOptions.Key key) {
        Token token = key.token(loaded.view().ring().partitioner());
        if (loaded.keyspaces().isEmpty()) {
            return new Row(
                    key.text(), token, loaded.describedReplicas().orElseThrow().replicas(token), List.of());
        }
        var strategy = loaded.keyspaces().get(0).replication();
        boolean usesLegacyOrder = loaded.profile() == Profile.V2_1 || loaded.profile() == Profile.V3_11;
        List<NodeId> natural = usesLegacyOrder && strategy instanceof NetworkTopologyStrategy topology
                ? LegacyReplicaOrder.of(topology, loaded.view().ring(), token)
                : strategy.replicas(loaded.view().ring(), token);
        return new Row(
                key.text(),
                token,
                natural,
                loaded.view().pendingRanges(strategy).pendingReplicas(token));
    }

    private static String joinNames(List<NodeId> nodes, String separator) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(separator));
    }
}

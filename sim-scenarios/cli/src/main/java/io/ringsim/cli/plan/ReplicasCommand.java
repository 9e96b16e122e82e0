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
            "FILE is the output of nodetool ring or nodetool describering, or a scenario. The output of describering includes"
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
        boolean fromTable = loaded.keyspaces().isEmpty() && loaded.described().isPresent();
        if (!fromTable) {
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
            rows.add(row(loaded, key, loaded.profile()));
        }
        RingOptions.printNotes(loaded, shell);
        if (!loaded.hasRealTokens()
                && rows.stream()
                        .anyMatch(row -> row.natural.size() < loaded.locations().size())) {
            shell.printErr(
                    "Warning: nodetool status does not show where the tokens lie, so the real cluster has other replicas for these keys. Provide the output of nodetool ring.");
        }
        var table = DataTable.of(rows)
                .text("Key", Row::key)
                .csv("key")
                .number("Token", Row::token)
                .csv("token")
                .text("Replicas", row -> joined(row.natural, " "))
                .csv("natural", row -> joined(row.natural, ";"))
                .text("Pending", row -> joined(row.pending, " "))
                .csv("pending", row -> joined(row.pending, ";"));
        Printout.of(table).print(shell, output.format());
        return ExitCode.OK;
    }

    private static Row row(LoadedRing loaded, KeyOptions.Key key, Profile version) {
        Token token = key.token(loaded.view().ring().partitioner());
        if (loaded.keyspaces().isEmpty()) {
            return new Row(key.text(), token, loaded.described().orElseThrow().replicas(token), List.of());
        }
        var strategy = loaded.keyspaces().get(0).replication();
        return new Row(
                key.text(),
                token,
                (version == Profile.V2_1 || version == Profile.V3_11)
                                && strategy instanceof NetworkTopologyStrategy topology
                        ? LegacyReplicaOrder.of(topology, loaded.view().ring(), token)
                        : strategy.replicas(loaded.view().ring(), token),
                loaded.view().pendingRanges(strategy).pending(token));
    }

    private static String joined(List<NodeId> nodes, String separator) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(separator));
    }
}

package io.ringsim.cli.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.ringsim.balance.Balance;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.cli.terminal.TrustOption;
import io.ringsim.data.Amounts;
import io.ringsim.input.BadInputException;
import io.ringsim.nodetool.ImportedNode;
import io.ringsim.nodetool.NodetoolState;
import io.ringsim.nodetool.UpOrDown;
import io.ringsim.plan.LoadedRing;
import io.ringsim.report.DataTable;
import io.ringsim.report.NaturalOrder;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ring} command. */
@Command(
        name = "ring",
        description = "Shows the availability, ownership and balance of a ring.",
        footer = {
            "",
            "FILE is the output of nodetool status, ring or describering, or a scenario. With --keyspace and"
                    + " --replication, the command shows effective ownership: each node's share of that keyspace's data.",
            "",
            "Examples:",
            "  ringsim ring examples/cluster/status.txt --with examples/cluster/schema.cql",
            "  ringsim ring examples/rings/two-datacenters.txt --keyspace shop --replication NetworkTopologyStrategy:dc1=3,dc2=3",
            "  ringsim ring - --format json < examples/rings/node-down.txt",
            "  ringsim ring --live 127.0.0.1:7180"
        })
public final class RingCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The ring file; - reads standard input.")
    private String file = "";

    @Option(
            names = "--live",
            paramLabel = "HOST:PORT",
            description = "Queries the running host at this admin address instead of reading a file.")
    private String hostAddress = "";

    @Mixin
    private RingOptions ring = new RingOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TrustOption trust = new TrustOption();

    RingCommand(Shell shell) {
        this.shell = shell;
    }

    /** The output row of one node. An unknown load or ownership is null in JSON. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record Row(
            NodeId node,
            @JsonUnwrapped Location location,

            @JsonProperty("status") @JsonSerialize(using = ToStringSerializer.class)
            UpOrDown liveness,

            @JsonSerialize(using = ToStringSerializer.class) NodetoolState state,
            OptionalLong load,
            int tokens,
            OptionalDouble owns,
            OptionalDouble primary,
            String hostId) {
        String code() {
            return "" + liveness.letter() + state.letter();
        }
    }

    private record Document(
            String schema,
            String partitioner,
            String keyspace,
            RingSummary summary,
            List<Row> nodes,
            List<Balance> balance) {}

    @Override
    public Integer call() {
        if (!hostAddress.isEmpty()) {
            ring.requireNoSupplements("the option supplements a file, not --live");
            return trust.client(hostAddress).show("ring", output.format(), shell);
        }
        trust.checkAbsent();
        if (file.isEmpty()) {
            throw BadInputException.in(
                    "FILE", "no file was given", "specify a file, - for standard input, or --live HOST:PORT");
        }
        LoadedRing loaded = ring.read(file, shell);
        List<Row> rows = rows(loaded);
        List<Balance> balances = balances(loaded);
        if (output.format().hasOnlyRows()) {
            RingOptions.printNotes(loaded, shell);
        }
        Supplier<RingSummary> summary = () -> RingSummary.of(loaded, ring.arguments(file), shell);
        String partitioner = loaded.view().ring().partitioner().name();
        Printout.of(table(loaded, rows))
                .withText(() -> summary.get().text() + text(loaded, rows, balances))
                .withDocument(() ->
                        new Document("ringsim/ring/1", partitioner, keyspace(loaded), summary.get(), rows, balances))
                .print(shell, output.format());
        if (output.format() == Format.TEXT && loaded.keyspaces().isEmpty()) {
            shell.printErr("Note: Owns counts primary ranges only; use --replication to show effective ownership.");
        }
        return ExitCode.OK;
    }

    private static String keyspace(LoadedRing loaded) {
        return loaded.keyspaces().isEmpty() ? "" : loaded.keyspaces().get(0).name();
    }

    private static List<Balance> balances(LoadedRing loaded) {
        RingView view = loaded.view();
        var balances = new ArrayList<Balance>();
        for (Keyspace keyspace : loaded.keyspaces()) {
            if (loaded.knowsOwnership(keyspace)) {
                balances.addAll(Balance.of(keyspace, view.ring()));
            }
        }
        return loaded.keyspaces().isEmpty() ? Balance.primary(view.ring()) : balances;
    }

    private static List<Row> rows(LoadedRing loaded) {
        RingView view = loaded.view();
        SortedMap<NodeId, Double> primary = view.ring().ownership();
        SortedMap<NodeId, Double> owns = loaded.keyspaces().isEmpty()
                ? primary
                : view.ring().ownership(loaded.keyspaces().get(0).replication());
        SortedMap<NodeId, Integer> tokenCounts = tokenCounts(view);
        // The rows show the ownership of the first keyspace, or the primary ownership if there is no keyspace.
        boolean knowsOwnership = loaded.keyspaces().stream().limit(1).allMatch(loaded::knowsOwnership);
        var rows = new ArrayList<Row>();
        for (var entry : loaded.locations().entrySet()) {
            NodeId node = entry.getKey();
            Optional<ImportedNode> reported = loaded.reportedNode(node);
            rows.add(new Row(
                    node,
                    entry.getValue(),
                    reported.map(ImportedNode::liveness).orElse(UpOrDown.UNKNOWN),
                    stateOf(loaded, node),
                    reported.map(ImportedNode::load).orElse(OptionalLong.empty()),
                    tokenCounts.getOrDefault(node, 0),
                    knowsOwnership ? shareOf(node, owns) : OptionalDouble.empty(),
                    loaded.hasRealTokens() ? shareOf(node, primary) : OptionalDouble.empty(),
                    reported.map(ImportedNode::hostId).orElse("")));
        }
        rows.sort(Comparator.comparing((Row row) -> row.location().datacenter())
                .thenComparing(row -> row.location().rack())
                .thenComparing(row -> row.node().value(), NaturalOrder.INSTANCE));
        return rows;
    }

    private static SortedMap<NodeId, Integer> tokenCounts(RingView view) {
        var counts = new TreeMap<NodeId, Integer>();
        view.joining().forEach((node, tokens) -> counts.put(node, tokens.size()));
        view.ring()
                .members()
                .forEach(member -> counts.put(member.node(), member.tokens().size()));
        return counts;
    }

    private static OptionalDouble shareOf(NodeId node, SortedMap<NodeId, Double> ownership) {
        Double share = ownership.get(node);
        return share == null ? OptionalDouble.empty() : OptionalDouble.of(share);
    }

    private static NodetoolState stateOf(LoadedRing loaded, NodeId node) {
        if (loaded.view().joining().containsKey(node)) {
            return NodetoolState.JOINING;
        }
        if (loaded.view().leaving().contains(node)) {
            return NodetoolState.LEAVING;
        }
        return loaded.reportedNode(node).map(ImportedNode::state).orElse(NodetoolState.NORMAL);
    }

    private static String percentage(OptionalDouble share) {
        return share.isPresent() ? Amounts.percentage(share.getAsDouble()) : "?";
    }

    private static DataTable<Row> table(LoadedRing loaded, List<Row> rows) {
        boolean isEffective = !loaded.keyspaces().isEmpty();
        var table = DataTable.of(rows)
                .text("--", Row::code)
                .text("Address", Row::node)
                .csv("node")
                .csv("datacenter", row -> row.location().datacenter())
                .csv("rack", row -> row.location().rack())
                .csv("status", Row::liveness)
                .csv("state", Row::state)
                .text(
                        "Load",
                        row -> row.load().isPresent() ? Amounts.bytes(row.load().getAsLong()) : "?")
                .csv("load", row -> row.load().isPresent() ? row.load().getAsLong() : "")
                .text("Tokens", Row::tokens)
                .csv("tokens")
                .text(isEffective ? "Owns (effective)" : "Owns", row -> percentage(row.owns()))
                .csv("owns", row -> row.owns().isPresent() ? row.owns().getAsDouble() : "")
                .text("Host ID", Row::hostId)
                .csv("host_id")
                .text("Rack", row -> row.location().rack());
        return isEffective && loaded.hasRealTokens() ? table.text("Primary", row -> percentage(row.primary())) : table;
    }

    private static String text(LoadedRing loaded, List<Row> rows, List<Balance> balances) {
        var text = new StringBuilder();
        for (String datacenter : loaded.datacenters()) {
            String title = "Datacenter: " + datacenter;
            var datacenterRows =
                    rows.stream().filter(row -> row.location().datacenter().equals(datacenter));
            text.append(title + "\n" + "=".repeat(title.length()) + "\n")
                    .append("Status=Up/Down\n|/ State=Normal/Leaving/Joining/Moving\n")
                    .append(TextTable.of(table(loaded, datacenterRows.toList())) + "\n");
        }
        var table = DataTable.of(balances)
                .text("Datacenter", Balance::datacenter)
                .text("Keyspace", balance -> balance.keyspace().isEmpty() ? "(primary)" : balance.keyspace())
                .number("Nodes", Balance::nodes)
                .percentage("Min", Balance::min)
                .percentage("Mean", Balance::mean)
                .percentage("Max", Balance::max)
                .number("Max/Mean", Balance::skew, PlanPrinter::formatRatio);
        return text + (balances.isEmpty() ? "" : "Balance\n" + TextTable.of(table));
    }
}

package io.ringsim.cli.plan;

import io.ringsim.balance.Availability;
import io.ringsim.balance.Balance;
import io.ringsim.cli.run.PlanRunner;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.host.setting.Profile;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.nodetool.ReportedOwnership;
import io.ringsim.operation.Decommission;
import io.ringsim.plan.Change;
import io.ringsim.plan.Forecast;
import io.ringsim.plan.LoadedRing;
import io.ringsim.plan.Plan;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The summary that {@code ring} prints above the node table.
 *
 * @param taken what was read from each {@code --with} file
 * @param operations the joins and decommissions in progress
 * @param next a command to run next, or an empty string
 */
record RingSummary(
        String headline,
        String profile,
        List<String> assumptions,
        List<String> taken,
        List<Availability> availability,
        List<Operation> operations,
        List<String> warnings,
        List<String> unknowns,
        String next) {
    private static final int LABEL_WIDTH = 14;
    private static final int WIDTH = 110;

    /** An operation in progress, as planned from its start. */
    record Operation(String state, NodeId node, long totalBytes, List<String> description) {}

    /**
     * Summarizes a ring.
     *
     * @param arguments the arguments that make another command load the same ring
     */
    static RingSummary of(LoadedRing loaded, String arguments, Shell shell) {
        TokenRing ring = loaded.view().ring();
        var assumptions = new ArrayList<>(loaded.assumptions());
        var byReplication = new LinkedHashMap<ReplicationStrategy, Keyspace>();
        loaded.keyspaces().forEach(keyspace -> byReplication.putIfAbsent(keyspace.replication(), keyspace));
        List<Keyspace> keyspaces = List.copyOf(byReplication.values());
        List<Keyspace> analysed = keyspaces;
        if (keyspaces.isEmpty() && loaded.imported().isPresent()) {
            var usual = ReportedOwnership.usual(loaded.imported().get());
            assumptions.add(ReportedOwnership.describe(usual) + " (a guess, used only for availability)");
            analysed = List.of(new Keyspace(ImportedCluster.DEFAULT_KEYSPACE, usual));
        }
        List<Keyspace> owned = keyspaces.stream()
                .filter(keyspace ->
                        keyspace.replication().replicationFactor(ring) > 0 && loaded.knowsOwnership(keyspace))
                .toList();
        List<String> imbalances = owned.stream()
                .flatMap(keyspace -> Balance.imbalances(keyspace, ring).stream())
                .toList();
        var warnings = new ArrayList<>(loaded.warnings());
        warnings.addAll(imbalances);
        var facts = new ArrayList<String>();
        if (!loaded.loads().isEmpty()) {
            facts.add((loaded.loads().size() < ring.nodes().size() ? "At least " : "")
                    + Amounts.bytes(loaded.loads().values().stream()
                            .mapToLong(load -> load)
                            .sum()));
        }
        if (!keyspaces.isEmpty()) {
            facts.add(
                    keyspaces.size() == 1
                            ? ReportedOwnership.describe(keyspaces.get(0).replication())
                            : Amounts.count(loaded.keyspaces().size(), "keyspace"));
        }
        if (!owned.isEmpty()) {
            facts.add(describeBalance(owned, ring, imbalances));
        }
        return new RingSummary(
                nodes(loaded)
                        + (facts.isEmpty() ? "" : " " + String.join(", ", facts) + ".")
                        + (warnings.isEmpty() ? "" : " " + Amounts.count(warnings.size(), "warning") + "."),
                loaded.profile().toString(),
                assumptions,
                loaded.taken(),
                analysed.stream()
                        .map(keyspace -> Availability.of(keyspace, ring, loaded::isDown))
                        .toList(),
                operations(loaded, shell),
                warnings,
                loaded.unknowns().stream().map(Object::toString).toList(),
                next(loaded, arguments));
    }

    private static String describeBalance(List<Keyspace> keyspaces, TokenRing ring, List<String> imbalances) {
        boolean racksDiffer = keyspaces.stream()
                .flatMap(keyspace -> Balance.of(keyspace, ring).stream())
                .anyMatch(balance -> balance.skew() > Balance.MAX_SKEW);
        if (!imbalances.isEmpty()) {
            return "unbalanced";
        }
        return racksDiffer ? "balanced only within each rack" : "balanced";
    }

    private static String nodes(LoadedRing loaded) {
        RingView view = loaded.view();
        List<NodeId> members = view.ring().nodes();
        long down = members.stream().filter(loaded::isDown).count();
        long up = members.stream().filter(loaded::isUp).count();
        return (up + down == members.size() ? Amounts.count(up, "node") + " up" : Amounts.count(members.size(), "node"))
                + (down == 0 ? "" : ", " + down + " down")
                + (view.joining().isEmpty() ? "" : ", " + view.joining().size() + " joining")
                + (view.leaving().isEmpty() ? "" : ", " + view.leaving().size() + " leaving") + ".";
    }

    private static String next(LoadedRing loaded, String arguments) {
        TokenRing ring = loaded.view().ring();
        Optional<String> replicated = loaded.keyspaces().stream()
                .flatMap(keyspace -> Balance.of(keyspace, ring).stream())
                .map(Balance::datacenter)
                .findFirst();
        if (replicated.isEmpty()) {
            return "";
        }
        return ring.nodes().stream()
                .filter(loaded::isDown)
                .findFirst()
                .map(dead -> "ringsim plan replace " + arguments + " --node new-node --dead "
                        + ShellWord.quoted(dead.value()))
                .orElse("ringsim plan add " + arguments + " --count 3"
                        + (ring.datacenters().size() > 1 ? " --dc " + ShellWord.quoted(replicated.get()) : ""));
    }

    private static List<Operation> operations(LoadedRing loaded, Shell shell) {
        RingView view = loaded.view();
        if (loaded.keyspaces().isEmpty()
                || loaded.loads().isEmpty()
                || (view.joining().isEmpty() && view.leaving().isEmpty())) {
            return List.of();
        }
        try (var runner = new PlanRunner(shell, ProgressStyle.auto(shell.terminal()), Optional.empty())) {
            return Stream.concat(view.joining().keySet().stream(), view.leaving().stream())
                    .map(node -> operation(loaded, node, runner))
                    .toList();
        }
    }

    private static Operation operation(LoadedRing loaded, NodeId node, PlanRunner runner) {
        boolean joins = loaded.view().joining().containsKey(node);
        String state = joins ? "Joining" : "Leaving";
        if (loaded.isDown(node)) {
            return new Operation(state, node, 0, List.of(node + " is down. " + remedyForDownNode(loaded, joins)));
        }
        Scenario base = loaded.toScenario("plan");
        var action = joins
                ? (OperatorAction) base.step("bootstrap", node).orElseThrow().action()
                : OperatorAction.Requested.of(new Decommission(node, true));
        var forecast = Forecast.of(Change.operation(base, action), loaded, Forecast.Scope.CHANGE, runner);
        Plan plan = forecast.plans().get(0);
        if (!plan.verdict().works()) {
            return new Operation(
                    state,
                    node,
                    plan.totalBytes(),
                    List.of("If it started now, this operation of " + node + " would not complete: " + plan.reason()));
        }
        boolean isSample = loaded.hasFittedTokens() || forecast.change().hasRandomTokens();
        var estimate = forecast.duration();
        Optional<String> raise = PlanPrinter.raise(plan, loaded.profile());
        var lines = new ArrayList<String>();
        lines.add(node + (joins ? " receives " : " sends ") + Amounts.bytes(plan.totalBytes())
                + (isSample ? " (with estimated tokens)" : "")
                + (joins ? " from " : " to ") + Amounts.count(plan.peers().size(), "peer") + " in about "
                + Amounts.estimate(estimate.likely())
                + " (" + Amounts.estimate(estimate.low()) + " to " + Amounts.estimate(estimate.high()) + ").");
        String throttledNodes = joins ? "each peer" : "that node";
        lines.add("Bottleneck: " + plan.limitedBy() + "."
                + (raise.isEmpty() ? "" : " To raise it, on " + throttledNodes + ":"));
        raise.ifPresent(command -> lines.add("  " + command));
        return new Operation(state, node, plan.totalBytes(), lines);
    }

    private static String remedyForDownNode(LoadedRing loaded, boolean isJoining) {
        if (!isJoining) {
            return "Check nodetool removenode status.";
        }
        return loaded.profile() == Profile.V5_0
                ? "Restart it with an empty data directory, or with -Dcassandra.reset_bootstrap_progress=true."
                : "Restart it to continue.";
    }

    String text() {
        var text = new StringBuilder(headline).append("\n\n");
        section(text, "Assumed", List.of(String.join("; ", assumptions)));
        section(text, "Read", taken);
        section(
                text,
                "Availability",
                availability.stream()
                        .flatMap(ofKeyspace -> ofKeyspace.describe().stream()
                                .map(line -> availability.size() > 1 ? ofKeyspace.keyspace() + ": " + line : line))
                        .toList());
        operations.forEach(operation -> section(text, operation.state, operation.description));
        warnings.forEach(warning -> section(text, "Warning", List.of(warning)));
        section(text, "Unknown", unknowns);
        if (!next.isEmpty()) {
            text.append(padded("Next")).append(next).append('\n');
        }
        return text.append('\n').toString();
    }

    /** Appends paragraphs beside a label, wrapped at spaces. An indented paragraph is a command, which is not wrapped. */
    private static void section(StringBuilder text, String label, List<String> paragraphs) {
        String margin = padded(label);
        for (String paragraph : paragraphs) {
            String rest = paragraph;
            while (!rest.isEmpty()) {
                int space = rest.lastIndexOf(' ', WIDTH - LABEL_WIDTH);
                int end = rest.length() <= WIDTH - LABEL_WIDTH || space < 0 || rest.startsWith(" ")
                        ? rest.length()
                        : space;
                text.append(margin).append(rest, 0, end).append('\n');
                rest = rest.substring(end).strip();
                margin = padded("");
            }
        }
    }

    private static String padded(String label) {
        return label + " ".repeat(LABEL_WIDTH - label.length());
    }
}

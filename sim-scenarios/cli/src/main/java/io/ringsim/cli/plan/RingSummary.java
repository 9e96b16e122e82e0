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
        List<Keyspace> keyspaces = onePerReplication(loaded.keyspaces());
        List<Keyspace> availabilityKeyspaces = keyspaces;
        if (keyspaces.isEmpty() && loaded.imported().isPresent()) {
            var guessedReplication =
                    ReportedOwnership.defaultReplication(loaded.imported().get());
            assumptions.add(ReportedOwnership.describe(guessedReplication) + " (a guess, used only for availability)");
            availabilityKeyspaces = List.of(new Keyspace(ImportedCluster.DEFAULT_KEYSPACE, guessedReplication));
        }
        List<Keyspace> keyspacesWithOwnership = keyspaces.stream()
                .filter(keyspace ->
                        keyspace.replication().replicationFactor(ring) > 0 && loaded.knowsOwnership(keyspace))
                .toList();
        List<String> imbalances = keyspacesWithOwnership.stream()
                .flatMap(keyspace -> Balance.imbalances(keyspace, ring).stream())
                .toList();
        var warnings = new ArrayList<>(loaded.warnings());
        warnings.addAll(imbalances);
        List<String> facts = describeData(loaded, keyspaces);
        if (!keyspacesWithOwnership.isEmpty()) {
            facts.add(describeBalance(keyspacesWithOwnership, ring, imbalances));
        }
        String headline = describeNodes(loaded)
                + (facts.isEmpty() ? "" : " " + String.join(", ", facts) + ".")
                + (warnings.isEmpty() ? "" : " " + Amounts.count(warnings.size(), "warning") + ".");

        return new RingSummary(
                headline,
                loaded.profile().toString(),
                assumptions,
                loaded.fileSummaries(),
                availabilityKeyspaces.stream()
                        .map(keyspace -> Availability.of(keyspace, ring, loaded::isDown))
                        .toList(),
                planOperations(loaded, shell),
                warnings,
                loaded.unknowns().stream().map(Object::toString).toList(),
                suggestCommand(loaded, arguments));
    }

    /**
     * Returns one keyspace for each distinct replication strategy. Keyspaces with equal strategies have the same
     * ownership and availability.
     */
    private static List<Keyspace> onePerReplication(List<Keyspace> keyspaces) {
        var byReplication = new LinkedHashMap<ReplicationStrategy, Keyspace>();
        keyspaces.forEach(keyspace -> byReplication.putIfAbsent(keyspace.replication(), keyspace));
        return List.copyOf(byReplication.values());
    }

    /** Returns the total load and the replication, as far as they are known, in a mutable list. */
    private static List<String> describeData(LoadedRing loaded, List<Keyspace> keyspaces) {
        var facts = new ArrayList<String>();
        if (!loaded.loads().isEmpty()) {
            boolean lacksLoads =
                    loaded.loads().size() < loaded.view().ring().nodes().size();
            long totalLoad =
                    loaded.loads().values().stream().mapToLong(Long::longValue).sum();
            facts.add((lacksLoads ? "At least " : "") + Amounts.bytes(totalLoad));
        }
        if (keyspaces.size() == 1) {
            facts.add(ReportedOwnership.describe(keyspaces.get(0).replication()));
        } else if (!keyspaces.isEmpty()) {
            facts.add(Amounts.count(loaded.keyspaces().size(), "keyspace"));
        }
        return facts;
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

    private static String describeNodes(LoadedRing loaded) {
        RingView view = loaded.view();
        List<NodeId> members = view.ring().nodes();
        long downCount = members.stream().filter(loaded::isDown).count();
        long upCount = members.stream().filter(loaded::isUp).count();
        return (upCount + downCount == members.size()
                        ? Amounts.count(upCount, "node") + " up"
                        : Amounts.count(members.size(), "node"))
                + (downCount == 0 ? "" : ", " + downCount + " down")
                + (view.joining().isEmpty() ? "" : ", " + view.joining().size() + " joining")
                + (view.leaving().isEmpty() ? "" : ", " + view.leaving().size() + " leaving") + ".";
    }

    /**
     * Returns a {@code plan} command to try next: the replacement of a node that is down, or else the addition of
     * nodes. Returns an empty string if no datacenter has replicas.
     */
    private static String suggestCommand(LoadedRing loaded, String arguments) {
        TokenRing ring = loaded.view().ring();
        Optional<String> replicatedDatacenter = loaded.keyspaces().stream()
                .flatMap(keyspace -> Balance.of(keyspace, ring).stream())
                .map(Balance::datacenter)
                .findFirst();
        if (replicatedDatacenter.isEmpty()) {
            return "";
        }
        return ring.nodes().stream()
                .filter(loaded::isDown)
                .findFirst()
                .map(dead -> "ringsim plan replace " + arguments + " --node new-node --dead "
                        + ShellWord.quote(dead.value()))
                .orElse("ringsim plan add " + arguments + " --count 3"
                        + (ring.datacenters().size() > 1
                                ? " --dc " + ShellWord.quote(replicatedDatacenter.get())
                                : ""));
    }

    /** Simulates each join and decommission in progress. Without keyspaces and loads there is nothing to estimate. */
    private static List<Operation> planOperations(LoadedRing loaded, Shell shell) {
        RingView view = loaded.view();
        boolean lacksData = loaded.keyspaces().isEmpty() || loaded.loads().isEmpty();
        boolean isSettled = view.joining().isEmpty() && view.leaving().isEmpty();
        if (lacksData || isSettled) {
            return List.of();
        }
        try (var runner = new PlanRunner(shell, ProgressStyle.auto(shell.terminal()), Optional.empty())) {
            return Stream.concat(view.joining().keySet().stream(), view.leaving().stream())
                    .map(node -> planOperation(loaded, node, runner))
                    .toList();
        }
    }

    private static Operation planOperation(LoadedRing loaded, NodeId node, PlanRunner runner) {
        boolean isJoining = loaded.view().joining().containsKey(node);
        String state = isJoining ? "Joining" : "Leaving";
        if (loaded.isDown(node)) {
            return new Operation(state, node, 0, List.of(node + " is down. " + remedyForDownNode(loaded, isJoining)));
        }
        Scenario base = loaded.toScenario("plan");
        var action = isJoining
                ? (OperatorAction)
                        base.findStep("bootstrap", node).orElseThrow().action()
                : new OperatorAction.Requested(new Decommission(node, /* force= */ true));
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
        Optional<String> raiseCommands = PlanPrinter.raiseCommands(plan, loaded.profile());
        var lines = new ArrayList<String>();
        lines.add(node + (isJoining ? " receives " : " sends ") + Amounts.bytes(plan.totalBytes())
                + (isSample ? " (with estimated tokens)" : "")
                + (isJoining ? " from " : " to ") + Amounts.count(plan.peers().size(), "peer") + " in about "
                + Amounts.estimate(estimate.likely())
                + " (" + Amounts.estimate(estimate.low()) + " to " + Amounts.estimate(estimate.high()) + ").");
        String throttledNodes = isJoining ? "each peer" : "that node";
        lines.add("Bottleneck: " + plan.describeLimits() + "."
                + (raiseCommands.isEmpty() ? "" : " To raise it, on " + throttledNodes + ":"));
        raiseCommands.ifPresent(command -> lines.add("  " + command));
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
        appendSection(text, "Assumed", List.of(String.join("; ", assumptions)));
        appendSection(text, "Read", taken);
        var availabilityLines = new ArrayList<String>();
        for (Availability ofKeyspace : availability) {
            String prefix = availability.size() > 1 ? ofKeyspace.keyspace() + ": " : "";
            ofKeyspace.describe().forEach(line -> availabilityLines.add(prefix + line));
        }
        appendSection(text, "Availability", availabilityLines);
        operations.forEach(operation -> appendSection(text, operation.state, operation.description));
        warnings.forEach(warning -> appendSection(text, "Warning", List.of(warning)));
        appendSection(text, "Unknown", unknowns);
        if (!next.isEmpty()) {
            text.append(padLabel("Next")).append(next).append('\n');
        }
        return text.append('\n').toString();
    }

    /** Appends paragraphs beside a label, wrapped at spaces. An indented paragraph is a command, which is not wrapped. */
    private static void appendSection(StringBuilder text, String label, List<String> paragraphs) {
        String margin = padLabel(label);
        for (String paragraph : paragraphs) {
            String rest = paragraph;
            while (!rest.isEmpty()) {
                int space = rest.lastIndexOf(' ', WIDTH - LABEL_WIDTH);
                boolean canWrap = space >= 0 && !rest.startsWith(" ");
                int end = canWrap && rest.length() > WIDTH - LABEL_WIDTH ? space : rest.length();
                text.append(margin).append(rest, 0, end).append('\n');
                rest = rest.substring(end).strip();
                margin = padLabel("");
            }
        }
    }

    private static String padLabel(String label) {
        return label + " ".repeat(LABEL_WIDTH - label.length());
    }
}

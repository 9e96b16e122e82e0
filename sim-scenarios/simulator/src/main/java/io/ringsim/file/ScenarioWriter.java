package io.ringsim.file;

import io.ringsim.check.expectation.Expectations;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a scenario as YAML that {@link ScenarioReader} parses to the same scenario. */
public final class ScenarioWriter {
    private final YamlText yaml = new YamlText();
    private final Scenario scenario;

    private ScenarioWriter(Scenario scenario) {
        this.scenario = scenario;
    }

    public static String write(Scenario scenario) {
        return scenario.alternatives().isEmpty() ? new ScenarioWriter(scenario).write() : writeProfiles(scenario);
    }

    /**
     * Writes a scenario with several profiles. A setting that differs between them was not in the file, so it is omitted
     * again.
     */
    private static String writeProfiles(Scenario scenario) {
        var versions = IntStream.range(0, scenario.profiles().size())
                .mapToObj(index -> write(scenario.withProfileFor(index)).lines().toList())
                .toList();
        var text = new StringBuilder();
        for (int i = 0; i < versions.get(0).size(); i++) {
            int number = i;
            String line = versions.get(0).get(number);
            if (line.startsWith("profile:")) {
                text.append(scenario.profiles().stream()
                        .map(profile -> "\"" + profile + "\"")
                        .collect(Collectors.joining(", ", "profile: [", "]\n")));
            } else if (versions.stream().allMatch(lines -> lines.get(number).equals(line))) {
                text.append(line).append('\n');
            }
        }
        return text.toString();
    }

    private String write() {
        yaml.line(0, "ringsim", "1");
        yaml.line(0, "name", YamlText.quoted(scenario.name()));
        if (!scenario.description().isEmpty()) {
            yaml.line(0, "description", YamlText.quoted(scenario.description()));
        }
        if (!scenario.tags().isEmpty()) {
            yaml.line(
                    0,
                    "tags",
                    YamlText.list(
                            0, scenario.tags().stream().map(YamlText::quoted).toList()));
        }
        setup();
        yaml.line(0, "timeline", scenario.timeline().isEmpty() ? "[]" : "");
        scenario.timeline().forEach(step -> yaml.item(1, new StepText(scenario.ring()).of(step)));
        yaml.line(0, "expect", scenario.expect().isEmpty() ? "[]" : "");
        scenario.expect().forEach(expectation -> yaml.item(1, Expectations.text(expectation)));
        yaml.line(0, "limits", ScenarioReader.LIMITS.type().format(scenario.limits()));
        return DrawnReader.withoutPlaceholders(yaml.toString(), scenario.drawn());
    }

    private void setup() {
        yaml.line(0, "profile", "\"" + scenario.profile() + "\"");
        yaml.line(0, "membership", scenario.membership().toString());
        yaml.line(0, "seed", Long.toString(scenario.seed()));
        if (!scenario.drawn().isEmpty()) {
            yaml.line(0, "drawn", scenario.drawn().toString());
        }
        if (scenario.dense() > 0) {
            yaml.line(0, "dense", Units.formatFraction(scenario.dense()));
        }
        ring();
        keyspaces();
        ModelReader.write(scenario.model(), yaml);
        WorkloadReader.write(scenario.workloads(), yaml);
        if (!scenario.metrics().isEmpty()) {
            yaml.line(0, "metrics", "");
            scenario.metrics().forEach(metric -> yaml.item(1, metric.text()));
        }
        if (!scenario.invariants().isEmpty()) {
            yaml.line(0, "invariants", "");
            scenario.invariants().forEach(invariant -> yaml.item(1, invariant.text()));
        }
        scenario.operations()
                .map(RandomStepsReader.OPERATIONS::write)
                .ifPresent(keys -> yaml.line(0, "operations", keys.toString()));
        scenario.faults()
                .map(RandomStepsReader.FAULTS::write)
                .ifPresent(keys -> yaml.line(0, "faults", keys.toString()));
    }

    private void ring() {
        yaml.line(0, "ring", "");
        yaml.line(1, "partitioner", scenario.ring().partitioner().name());
        HostingReader.changedKeys(scenario.ring().hosting()).forEach((key, value) -> yaml.line(1, key, value));
        yaml.line(1, "datacenters", "");
        int named = 0;
        for (RingSpec.Datacenter datacenter : scenario.ring().datacenters()) {
            yaml.line(2, YamlText.quoted(datacenter.name()), "");
            yaml.line(
                    3,
                    "racks",
                    YamlText.list(
                            3, datacenter.racks().stream().map(YamlText::quoted).toList()));
            yaml.line(3, "num_tokens", Integer.toString(datacenter.numTokens()));
            if (isPlain(datacenter, named)) {
                yaml.line(3, "nodes", Integer.toString(datacenter.nodes().size()));
                named += datacenter.nodes().size();
            } else {
                yaml.line(3, "nodes", datacenter.nodes().isEmpty() ? "{}" : "");
                datacenter.nodes().forEach(node -> node(node, datacenter));
            }
        }
    }

    /**
     * Returns whether all nodes of the datacenter have default names, racks and tokens, so that a node count describes
     * them fully.
     */
    private boolean isPlain(RingSpec.Datacenter datacenter, int named) {
        List<RingSpec.Node> nodes = datacenter.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            RingSpec.Node node = nodes.get(i);
            String rack = RingSpec.defaultRack(
                    datacenter.racks(), i, scenario.ring().hosting().nodesPerHost());
            if (!node.node().value().equals("n" + (named + i + 1))
                    || !node.location().rack().equals(rack)
                    || node.numTokens() != datacenter.numTokens()
                    || !node.tokens().isEmpty()) {
                return false;
            }
        }
        return !nodes.isEmpty();
    }

    private void node(RingSpec.Node node, RingSpec.Datacenter datacenter) {
        var parts = new ArrayList<String>();
        parts.add("rack: " + YamlText.quoted(node.location().rack()));
        if (!node.tokens().isEmpty()) {
            parts.add("tokens: " + RingSpec.write(5, node.tokens()));
        } else if (node.numTokens() != datacenter.numTokens()) {
            parts.add("num_tokens: " + node.numTokens());
        }
        yaml.line(4, YamlText.quoted(node.node().value()), "{ " + String.join(", ", parts) + " }");
    }

    private void keyspaces() {
        yaml.line(0, "keyspaces", scenario.keyspaces().isEmpty() ? "{}" : "");
        for (KeyspaceSpec keyspace : scenario.keyspaces()) {
            yaml.line(1, YamlText.quoted(keyspace.name()), "");
            var options = new StringBuilder("{ class: " + keyspace.replication().className());
            keyspace.replication()
                    .options()
                    .forEach((option, value) -> options.append(", ")
                            .append(YamlText.quoted(option))
                            .append(": ")
                            .append(PluginSyntax.value(value)));
            yaml.line(2, "replication", options.append(" }").toString());
            yaml.line(
                    2,
                    "tables",
                    keyspace.tables().isEmpty() && keyspace.rowTables().isEmpty() ? "{}" : "");
            keyspace.tables().forEach(this::table);
            keyspace.rowTables().forEach(this::table);
        }
    }

    private void table(KeyspaceSpec.RowTable table) {
        yaml.line(
                3,
                YamlText.quoted(table.name()),
                "{ rows: " + table.rows() + ", row: " + Units.formatSize(table.rowBytes()) + " }");
    }

    private void table(KeyspaceSpec.Table table) {
        String name = YamlText.quoted(table.name());
        var traffic = table.traffic();
        if (table.compaction() == Compaction.SIZE_TIERED
                && table.exceptions().isEmpty()
                && !table.needsCleanup()
                && traffic.equals(TableTraffic.NONE)) {
            yaml.line(
                    3,
                    name,
                    "{ data_per_node: " + Units.formatSize(table.dataPerNode()) + ", sstables: " + table.sstables()
                            + " }");
            return;
        }
        yaml.line(3, name, "");
        if (table.compaction() != Compaction.SIZE_TIERED) {
            yaml.line(4, "compaction", table.compaction().toString());
        }
        if (!table.compaction().isSharded()) {
            yaml.line(4, "sstables", Integer.toString(table.sstables()));
        }
        if (table.needsCleanup()) {
            yaml.line(4, "needs_cleanup", "true");
        }
        if (!traffic.equals(TableTraffic.NONE)) {
            yaml.line(4, "reads", RequestRates.write(traffic.reads()));
            yaml.line(4, "writes", RequestRates.write(traffic.writes()));
            yaml.line(4, "row", Units.formatSize(traffic.rowBytes()));
            yaml.line(4, "consistency", traffic.level().name());
        }
        if (table.exceptions().isEmpty()) {
            yaml.line(4, "data_per_node", Units.formatSize(table.dataPerNode()));
            return;
        }
        yaml.line(4, "data_per_node", "");
        yaml.line(5, "others", Units.formatSize(table.dataPerNode()));
        for (Map.Entry<NodeId, Long> exception : table.exceptions().entrySet()) {
            yaml.line(5, YamlText.quoted(exception.getKey().value()), Units.formatSize(exception.getValue()));
        }
    }
}

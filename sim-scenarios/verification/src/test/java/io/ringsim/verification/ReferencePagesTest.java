package io.ringsim.verification;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import io.ringsim.hardware.NodeResource;
import io.ringsim.host.HostKeys;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Improvement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the references of the commands and of the host configuration. */
class ReferencePagesTest {
    /** The metrics that begin a table of the page. */
    private static final List<String> FIRST_METRICS = List.of(
            "operations.duration", "streamed", "disk_used.peak", "under_replicated", "clients.requests", "cpu.peak");

    @Test
    void theCommandReferenceHasTheHelpOfEveryCommand() throws IOException {
        Repository.assertGenerated("docs/reference/commands.md", new CommandReference().page());
    }

    @Test
    void theProbeReferenceListsEveryProbe() throws IOException {
        var page = new StringBuilder("""
            # Probes

            <!-- Generated from Probe by ReferencePagesTest. -->

            A probe marks a rare situation or a short window in a node. Use one to [inject a fault at that moment](../guides/find-a-bug.md#inject-a-fault-at-a-probe), which random timing would rarely hit. A sweep with `--verbose` lists the probes that no seed reached, and so the code that it has not tested.
            """);
        var source = Repository.read("core/node/src/main/java/io/ringsim/probe/Probe.java");
        for (var probe : Probe.values()) {
            var group = Pattern.compile("// (.+)\\s+" + probe.name() + "\\(").matcher(source);
            if (group.find()) {
                page.append("\n## " + group.group(1) + "\n\n");
            }
            page.append("- `" + probe + "`: " + probe.description() + "\n");
        }

        Repository.assertGenerated("docs/reference/probes.md", page);
    }

    @Test
    void theAssertionReferenceListsEveryAssertion() throws IOException {
        var page = new StringBuilder("""
            # Assertions

            <!-- Generated from Assertion by ReferencePagesTest. -->

            An assertion is a rule of a protocol, which is evaluated at the event where it could break. Its sentence is quoted from the linked design page, which gives the reason.
            A failure is a bug in RingSim. It ends a simulated run, and [`explain`](../guides/find-a-bug.md#explain-a-failed-data-check) shows the events before it. A host fails the request or operation, logs the failure and [counts it](metrics.md).
            """);
        var pages =
                Stream.of(Assertion.values()).map(Assertion::page).distinct().toList();
        for (var design : pages) {
            page.append("\n## Rules of [" + design + "](../design/" + design + ".md)\n\n");
            for (var rule : Assertion.values()) {
                if (rule.page().equals(design)) {
                    page.append("- `" + rule + "`: " + rule.sentence() + "\n");
                }
            }
        }

        Repository.assertGenerated("docs/reference/assertions.md", page);
    }

    @Test
    void theFidelityPageListsEveryImprovement() throws IOException {
        var source = Repository.read("core/ring/src/main/java/io/ringsim/ring/Improvement.java");
        var constants = Pattern.compile(" {4}/\\*\\*(.*?)<p>(.*?)\\*/\\s+([A-Z_]+)", Pattern.DOTALL)
                .matcher(source);
        var table =
                new StringBuilder("| improvement | profile `ringsim` | Cassandra and its profiles |\n|---|---|---|\n");
        var names = new ArrayList<Improvement>();
        while (constants.find()) {
            names.add(Improvement.valueOf(constants.group(3)));
            table.append("| `" + constants.group(3) + "` | " + markdown(constants.group(1)) + " | "
                    + markdown(constants.group(2)) + " |\n");
        }

        assertThat(names).containsExactly(Improvement.values());
        var path = "docs/reference/fidelity.md";
        var page = Repository.read(path);
        int start = page.indexOf("| improvement |");
        Repository.assertGenerated(
                path, page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 1));
    }

    private static String markdown(String javadoc) {
        return javadoc.replaceAll("(\\s+\\*)+\\s", " ")
                .replaceAll("\\{@code (.*?)}", "`$1`")
                .strip();
    }

    @Test
    void theReferenceOfRunMetricsListsTheTable() throws IOException {
        var path = "docs/reference/run-metrics.md";
        var header = "| metric | suffix | value |\n|---|---|---|\n";
        var tables = new ArrayList<Set<String>>();
        var firstMetrics = new ArrayList<>(FIRST_METRICS);
        var metricsByName = MetricTable.BUILT_IN.rows().stream()
                .map(MetricTable.Row::metric)
                .collect(groupingBy(Metric::name, LinkedHashMap::new, toList()));
        metricsByName.forEach((name, inEachUnit) -> {
            if (firstMetrics.remove(name)) {
                tables.add(new LinkedHashSet<>());
            }
            tables.getLast().add(row(inEachUnit));
        });
        var texts = Repository.read(path).split(Pattern.quote(header) + "(\\|.*\n)*", -1);
        assertThat(texts).as("the texts around the tables").hasSize(tables.size() + 1);

        var page = new StringBuilder(texts[0]);
        for (int i = 0; i < tables.size(); i++) {
            page.append(header).append(String.join("", tables.get(i))).append(texts[i + 1]);
        }
        Repository.assertGenerated(path, page);
    }

    /** Returns the row of a metric. The same metric of each resource has the same row. */
    private static String row(List<Metric> inEachUnit) {
        var metric = inEachUnit.getFirst();
        var name = metric.name();
        var suffixes = inEachUnit.stream()
                .filter(each -> !each.column().equals(each.name()))
                .map(each -> "`" + each.column().substring(each.name().length()) + "`")
                .collect(joining(", "));
        var description = metric.description();
        for (var resource : NodeResource.values()) {
            if (name.startsWith(resource.metricPrefix() + ".")) {
                name = name.replace(resource.metricPrefix(), "RESOURCE");
                description = description.replace(resource.label(), "RESOURCE");
            }
        }
        return "| `" + name + "` | " + suffixes + " | " + description
                + (metric.direction() == Metric.Direction.LOWER_IS_BETTER ? "" : "; higher is better") + ". |\n";
    }

    @Test
    void theConfigurationReferenceDescribesEveryKey() throws IOException {
        var page = new StringBuilder("""
            # Host configuration

            <!-- Generated from the host's reference.conf and SettingTable by ReferencePagesTest. -->

            A host reads these keys from `ringsim.host` in a HOCON file: `ringsim node --config host.conf`. It needs at least `name`, `seeds` and `keyspaces`.
            The same file can contain any Akka settings, except a downing provider. `--check` prints the effective values. [Deploy a ring](../guides/deploy.md) has a complete example.
            """);
        var defaults =
                ConfigFactory.parseString(Repository.read("sim-scenarios/host/src/main/resources/reference.conf"));
        var tls = defaults.getObject("ringsim.host.cql-tls");
        addKeys("", defaults.getObject("ringsim.host"), tls.keySet(), page);
        page.append("""

            ## TLS keys

            `cql-tls`, `admin.tls` and `internode-tls` each have these keys, as in `cql-tls.key-store`. The files are reloaded when they change. A key or key store [must not be world-readable](../guides/secure.md#protect-the-secret-files). Clients need a certificate only if you configure trusted certificates.

            | key | default | description |
            |---|---|---|
            """);
        addKeys("", tls, Set.of(), page);
        page.append("""

            ## Settings shared with scenarios

            These keys tune streaming, requests and compaction. They are described under a scenario's [`model`](scenario.md#model), with `_` for `-`, where you can also try a value first.
            A rate can also be a HOCON size, such as `24MiB`, and 0 means unlimited. A host has these defaults:

            ```hocon
            """);
        for (var setting : SettingTable.ofRealNodes()) {
            page.append(setting.hostKey() + " = " + HostKeys.DEFAULTS.getString(setting.hostKey()) + "\n");
        }
        page.append("```\n");

        Repository.assertGenerated("docs/reference/host-configuration.md", page);
    }

    /** Adds a row for each key, except for the shared keys of a section that has all of them. */
    private static void addKeys(String prefix, ConfigObject section, Set<String> shared, StringBuilder page) {
        boolean hasShared = section.keySet().containsAll(shared);
        var keys = section.entrySet().stream()
                .filter(key -> !(hasShared && shared.contains(key.getKey())))
                .sorted(Comparator.comparingInt(key -> key.getValue().origin().lineNumber()));
        keys.forEach(key -> {
            var name = prefix + key.getKey();
            var description = new StringBuilder();
            for (var comment : key.getValue().origin().comments()) {
                if (comment.startsWith("#")) {
                    page.append("\n#" + comment + "\n\n| key | default | description |\n|---|---|---|\n");
                } else {
                    description.append(comment);
                }
            }
            assertThat(description).as("the comment on " + name).isNotBlank();
            if (key.getValue() instanceof ConfigObject nested && !nested.isEmpty()) {
                page.append("| `" + name + "` | |" + description + " |\n");
                addKeys(name + ".", nested, shared, page);
            } else {
                var value = key.getValue().render(ConfigRenderOptions.concise());
                page.append("| `" + name + "` | `" + value + "` |" + description + " |\n");
            }
        });
    }
}

package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.report.DataTable;
import io.ringsim.report.StoredRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.trace.StorageTrace;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** The view {@code trace --storage}, which replays a run and prints the events of its storage engines. */
record StorageTraceView(Shell shell, Format format, String run) {

    /**
     * Replays the run and prints the last events up to a virtual time. Returns the exit code.
     *
     * @param names the nodes to show; empty for all nodes
     */
    int show(List<String> names, Duration until, int maxEvents) {
        var stored = Replays.read(run);
        var scenario = ScenarioFiles.read(stored);
        var trace = new StorageTrace(
                names.stream().map(name -> requireNode(name, scenario, stored)).toList(), until, maxEvents);
        int exitCode = Replays.observeUntil(shell, stored, scenario, trace, trace::isComplete);
        if (exitCode != ExitCode.OK) {
            return exitCode;
        }
        var entries = trace.entries();
        record Document(String schema, List<StorageTrace.Entry> events) {}
        var table = DataTable.of(entries)
                .timestamp("Time", StorageTrace.Entry::at)
                .csv("at")
                .text("Node", StorageTrace.Entry::node)
                .csv("node")
                .text("Component", StorageTrace.Entry::component)
                .csv("component")
                .text("Event", StorageTrace.Entry::event)
                .csv("event")
                .text("Detail", StorageTrace.Entry::detail)
                .csv("detail");
        Printout.of(table)
                .withDocument(() -> new Document("ringsim/storage-trace/1", entries))
                .print(shell, format);
        if (trace.matchCount() > entries.size()) {
            shell.printErr("Showing the last " + entries.size() + " of " + trace.matchCount()
                    + " events; use --last to show more.");
        }
        shell.printErr("Not shown: the initial rows, size-only tables, and the commit log replay before each open.");
        return ExitCode.OK;
    }

    private static NodeId requireNode(String name, Scenario scenario, StoredRun stored) {
        var nodeNames = new TreeSet<String>();
        scenario.nodes().forEach(node -> nodeNames.add(node.value()));
        stored.result()
                .operations()
                .forEach(operation -> nodeNames.add(operation.node().value()));
        if (!nodeNames.contains(name)) {
            throw BadInputException.in(
                    "SUBJECT",
                    "--storage selects nodes, and the run has no node " + name,
                    Suggestion.remedy(name, List.copyOf(nodeNames)));
        }
        return new NodeId(name);
    }
}

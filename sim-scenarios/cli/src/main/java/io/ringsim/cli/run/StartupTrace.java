package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunListener;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.node.Node;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.report.Checkpoints;
import io.ringsim.report.DataTable;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.StartupLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The view {@code trace --startup}: the start-up steps of the nodes of a stored run. */
final class StartupTrace implements RunListener, RingObserver {

    /**
     * One step of the output.
     *
     * @param start counts the starts of the node, from 1
     * @param ended negative if the initial members had to form a cluster before the timeline began
     */
    record Row(NodeId node, int start, String step, Duration ended, Duration duration, String detail) {}

    /** The steps of one start of a node. The list grows during the replay. */
    private record Start(NodeId node, int number, List<StartupLog.Entry> steps) {}

    private final List<Start> starts = new ArrayList<>();
    private final SortedMap<NodeId, Start> latestStarts = new TreeMap<>();
    /** The reading of the simulated clock at time 0 of the scenario's timeline. */
    private Duration timelineStart = Duration.ZERO;

    private long stepCount;

    private StartupTrace() {}

    /** Replays the run, prints the steps of the given nodes or else of all, and returns the exit code. */
    static int show(Shell shell, String runFolder, List<String> nodes, Duration until, Format format) {
        var stored = Replays.read(runFolder);
        var scenario = ScenarioFiles.read(stored);

        var trace = new StartupTrace();
        // The output counts the later steps, and names the starts that never finish.
        long allSteps = Checkpoints.of(stored).map(Checkpoints::startupSteps).orElse(Long.MAX_VALUE);
        int exitCode = Replays.observeUntil(
                shell, stored, scenario, trace, now -> now.compareTo(until) > 0 && trace.stepCount == allSteps);
        if (exitCode != ExitCode.OK) {
            return exitCode;
        }
        var nodeNames = new TreeSet<String>();
        trace.latestStarts.keySet().forEach(node -> nodeNames.add(node.value()));
        for (var node : nodes) {
            if (!nodeNames.contains(node)) {
                throw BadInputException.in(
                        "SUBJECT", "no node " + node + " starts in this run", Suggestion.remedy(node, nodeNames));
            }
        }
        var selected = trace.starts.stream()
                .filter(start -> nodes.isEmpty() || nodes.contains(start.node().value()))
                .toList();
        trace.print(shell, selected, until, format);
        return ExitCode.OK;
    }

    @Override
    public void beforeStart(RingInspector ring) {
        ring.listen(this);
    }

    @Override
    public void onRing(RingInspector ring) {
        timelineStart = Duration.ofNanos(ring.clock().nanos()).minus(ring.now());
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onStartupStep(StartupLog.Entry entry) {
        Start start = latestStarts.get(entry.node());
        // Every start begins with the configuration step.
        if (start == null || entry.step() == StartupLog.Step.CONFIGURATION) {
            start = new Start(entry.node(), start == null ? 1 : start.number() + 1, new ArrayList<>());
            starts.add(start);
            latestStarts.put(entry.node(), start);
        }
        start.steps().add(entry);
        stepCount++;
    }

    private void print(Shell shell, List<Start> selected, Duration until, Format format) {
        var sortedRows = selected.stream()
                .sorted(Comparator.comparing(
                                (Start start) -> start.steps().get(0).ended())
                        .thenComparing(Start::node))
                .flatMap(start -> start.steps().stream().map(entry -> toRow(start, entry)))
                .toList();
        var rows = sortedRows.stream()
                .filter(row -> row.ended().compareTo(until) <= 0)
                .toList();
        record Document(String schema, List<Row> steps) {}
        Printout.of(table(rows))
                .withDocument(() -> new Document("ringsim/trace-startup/1", rows))
                .print(shell, format);
        if (rows.size() < sortedRows.size()) {
            shell.printErr("Omitted " + Amounts.count(sortedRows.size() - rows.size(), "step") + " after --until.");
        }
        for (var start : selected) {
            var lastStep = start.steps().get(start.steps().size() - 1).step();
            if (lastStep != StartupLog.Step.CLIENT_SERVER) {
                shell.printErr("Start " + start.number() + " of " + start.node() + " did not get past the step '"
                        + lastStep.title() + "' before the node stopped or the run ended.");
            }
        }
    }

    private Row toRow(Start start, StartupLog.Entry entry) {
        return new Row(
                entry.node(),
                start.number(),
                entry.step().title(),
                entry.ended().minus(timelineStart),
                entry.duration(),
                entry.detail());
    }

    private static DataTable<Row> table(List<Row> rows) {
        return DataTable.of(rows)
                .number("Ended", Row::ended, time -> (time.isNegative() ? "-" : "") + Amounts.timestamp(time.abs()))
                .text("Node", Row::node)
                .csv("node")
                .csv("start", Row::start)
                .text("Step", Row::step)
                .csv("step")
                .csv("ended", Row::ended)
                .duration("Duration", Row::duration)
                .csv("duration")
                .text("Detail", Row::detail)
                .csv("detail");
    }
}

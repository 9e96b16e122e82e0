package io.ringsim.report;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problem;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The verdict of a plan, with its reasons, assumptions and runbook. The terminal, the exit code and all files of the
 * plan's run folder derive from this record. The verdict can differ from the outcome of the simulation, because it also
 * depends on the measured utilization and on the bounds of unknown inputs.
 *
 * @param verdict the verdict as the terminal prints it, such as {@code will fail}
 * @param reasons the failures, or else the doubts; empty if the change works
 * @param toDecide the missing inputs that would resolve the doubts
 * @param duration the low, likely and high duration, and the share of entire SSTables; empty if the change fails
 * @param table the steps of a sequence, or the streams of a single operation, with their total; may be empty
 * @param effects the limiting setting, the cleanup, the ownership, the disk space, the availability and the files read
 * @param replacesUtilization whether the simulated utilization is misleading, so that reports must omit it
 * @param runbook the instructions for the change or, if that fails, for its remedy; may be empty
 */
public record PlanSummary(
        String verdict,
        RunResult.Verdict outcome,
        String change,
        List<String> reasons,
        List<String> toDecide,
        List<String> risks,
        List<String> utilization,
        boolean replacesUtilization,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Column> table,
        List<String> duration,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Section> effects,
        List<String> inputWarnings,
        List<String> assumptions,
        List<String> unknowns,
        List<String> notes,
        List<Instruction> runbook) {
    /** An indented command, or an input and then the command that prints it. */
    private static final Pattern TRAILING_COMMAND =
            Pattern.compile("(?: +|.*\\): )((?:nodetool|cqlsh|df|ls|sstablemetadata)\\b.*)");

    /** Some lines under a title. */
    public record Section(String title, List<String> lines) {}

    /** A column of formatted values. All columns of a table have the same number of cells. */
    public record Column(String heading, boolean isNumber, List<String> cells) {}

    /** The commands to run on some nodes, one node at a time, and the sign that they have finished. */
    public record Instruction(List<NodeId> nodes, List<String> commands, String waitFor) {
        /** Keeps each text on one line. A line break in a node's name would otherwise end a shell comment. */
        public Instruction {
            commands = commands.stream().map(Problem::clean).toList();
            waitFor = Problem.clean(waitFor);
        }

        public String heading() {
            return "On " + nodes.stream().map(NodeId::value).collect(Collectors.joining(", "))
                    + (nodes.size() > 1 ? ", one at a time:" : ":");
        }

        String ending() {
            return "Wait until " + waitFor + ".";
        }
    }

    /** Returns the index of the shell command with which the line of a section ends, or -1 if it has none. */
    public static int startOfCommand(String line) {
        var matcher = TRAILING_COMMAND.matcher(line);
        return matcher.matches() ? matcher.start(1) : -1;
    }

    /** Returns the result of the simulation with the plan's verdict in place of its own. */
    RunResult applyTo(RunResult simulated) {
        return simulated
                .withOutcome(outcome)
                .withReason(headline())
                .withResources(replacesUtilization ? List.of() : simulated.resources());
    }

    /** Returns the verdict with its first reason. */
    String headline() {
        return reasons.isEmpty() ? verdict : verdict + ": " + reasons.get(0);
    }

    public String runbookTitle() {
        boolean isOfRemedy = outcome == RunResult.Verdict.FAILED && !runbook.isEmpty();
        return isOfRemedy ? "Runbook, with the correction that avoids the failure" : "Runbook";
    }

    /** Returns the instructions as text. {@code wrap} breaks a line, and starts the further lines with an indent. */
    public String runbookText(BinaryOperator<String> wrap) {
        var lines = new StringJoiner("\n", "", "\n");
        int number = 0;
        for (var instruction : runbook) {
            number++;
            lines.add(wrap.apply(number + ". " + instruction.heading(), "   "));
            for (String command : instruction.commands()) { // only comments are wrapped, so that commands can be copied
                lines.add(command.startsWith("#") ? wrap.apply("     " + command, "     # ") : "     " + command);
            }
            lines.add(wrap.apply("   " + instruction.ending(), "   "));
        }
        return lines.toString();
    }

    /** Returns the sections between the reasons and the table. A section may have no lines. */
    List<Section> alerts() {
        return List.of(
                new Section("To decide", toDecide),
                new Section("Risk", risks),
                new Section("Utilization", utilization));
    }

    /** Returns the sections that follow the table, in the terminal and on the page. A section may have no lines. */
    public List<Section> details(RunResult simulated) {
        var sections = new ArrayList<Section>();
        sections.add(new Section("Duration", duration));
        sections.addAll(effects);
        sections.add(new Section("Check", inputWarnings));
        sections.add(new Section("Assumed", assumptions));
        sections.add(new Section("Unknown", unknowns));
        sections.add(new Section("Notes", notes));
        var caveat = CalibrationCaveat.of(simulated.profile().stream().toList(), /* hasLatencies= */ false);
        sections.add(new Section("Model", caveat.stream().toList()));
        return sections;
    }

    Section reasonSection() {
        return new Section("Reason", reasons);
    }

    /** Returns the {@link #table}, whose rows are the indexes of its cells. */
    DataTable<Integer> toDataTable() {
        int rowCount = table.isEmpty() ? 0 : table.get(0).cells().size();
        var result = DataTable.of(IntStream.range(0, rowCount).boxed().toList());
        for (var column : table) {
            result = column.isNumber()
                    ? result.number(column.heading(), column.cells()::get)
                    : result.text(column.heading(), column.cells()::get);
        }
        return result;
    }

    /** Returns the verdict and its sections as plain text, without the table and the runbook. */
    public String toText(RunResult simulated) {
        var text = new StringBuilder("Verdict: " + verdict + "\n" + change + "\n");
        Stream.of(List.of(reasonSection()), alerts(), details(simulated))
                .flatMap(List::stream)
                .forEach(section -> section.lines().forEach(line -> text.append(section.title() + ": " + line + "\n")));
        return text.toString();
    }
}

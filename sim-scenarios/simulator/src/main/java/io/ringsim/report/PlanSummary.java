package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.input.Problem;
import io.ringsim.ring.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The verdict of a plan, with its reasons, assumptions and runbook. The terminal, the exit code and all files of the
 * plan's run folder derive from this record. The verdict can differ from the outcome of the simulation, because it also
 * depends on the measured utilization and on the bounds of unknown inputs.
 *
 * @param verdict the verdict as the terminal prints it, such as {@code will fail}
 * @param reasons the failures, or else the doubts; empty if the change works
 * @param toDecide the missing inputs that would resolve the doubts
 * @param duration the low, likely and high duration, as one line; empty if the change fails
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
        List<String> duration,
        List<String> inputWarnings,
        List<String> assumptions,
        List<String> unknowns,
        List<String> notes,
        List<Instruction> runbook) {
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
        return isOfRemedy ? "Runbook, with the source datacenter that avoids the failure" : "Runbook";
    }

    /** Returns the lines that follow the verdict, by their title. */
    Map<String, List<String>> sections() {
        var sections = new LinkedHashMap<String, List<String>>();
        sections.put("Reason", reasons);
        sections.put("To decide", toDecide);
        sections.put("Risk", risks);
        sections.put("Utilization", utilization);
        sections.put("Duration", duration);
        sections.put("Check", inputWarnings);
        sections.put("Assumed", assumptions);
        sections.put("Unknown", unknowns);
        sections.put("Notes", notes);
        sections.values().removeIf(List::isEmpty);
        return sections;
    }

    /** Returns the verdict and its sections as plain text, without the runbook. */
    public String toText() {
        var text = new StringBuilder("Verdict: " + verdict + "\n" + change + "\n");
        sections().forEach((title, lines) -> lines.forEach(line -> text.append(title + ": " + line + "\n")));
        return text.toString();
    }
}

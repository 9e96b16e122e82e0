package io.ringsim.report;

import static io.ringsim.report.Markup.element;

import io.ringsim.report.Markup.Element;
import io.ringsim.report.PlanSummary.Instruction;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The runbook in the report of a plan. Each command, and the lines for each file, have a box of their own. */
final class RunbookSection {
    /** A line of a properties, YAML, shell or XML file. The comment before the first such line names the file. */
    private static final Pattern SETTING = Pattern.compile("(\\w+[=:]|<).*");

    private RunbookSection() {}

    /** Returns the content of the section: the instructions, or the reason why there are none. */
    static List<Element> of(PlanSummary plan) {
        if (plan.runbook().isEmpty()) {
            return List.of(HtmlParts.paragraph("This plan has no runbook, because the change does not work. "
                    + Prose.sentence(Prose.capitalize(plan.headline())) + " Remove that cause, and plan again."));
        }
        var steps = plan.runbook().stream().map(RunbookSection::step).toList();
        return List.of(element("ol")
                .with("data-copy", plan.runbookText((line, indent) -> line))
                .add(steps));
    }

    private static Element step(Instruction instruction) {
        var parts = new ArrayList<String>();
        boolean followsSetting = false;
        for (String line : instruction.commands()) {
            boolean isSetting = SETTING.matcher(line).matches();
            parts.add(isSetting && followsSetting ? parts.removeLast() + "\n" + line : line);
            followsSetting = isSetting;
        }
        return element("li")
                .text(instruction.heading())
                .add(parts.stream().map(RunbookSection::part).toList())
                .text(instruction.ending());
    }

    private static Element part(String text) {
        return text.startsWith("#")
                ? element("p", "soft").text(text)
                : element("pre").add(HtmlParts.command(text));
    }
}

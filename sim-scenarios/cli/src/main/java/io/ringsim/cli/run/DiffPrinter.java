package io.ringsim.cli.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.util.RawValue;
import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.report.DataTable;
import io.ringsim.report.Divergence;
import io.ringsim.report.RunDiff;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the differences between two runs. */
final class DiffPrinter {
    private static final int MAX_VALUE_LENGTH = 80;

    private final Shell shell;
    private final Format format;
    private final String firstLabel;
    private final String secondLabel;

    /**
     * Creates a printer.
     *
     * @param firstLabel the label of the first run in text output, such as {@code stored}
     * @param secondLabel the label of the second run
     */
    DiffPrinter(Shell shell, Format format, String firstLabel, String secondLabel) {
        this.shell = shell;
        this.format = format;
        this.firstLabel = firstLabel;
        this.secondLabel = secondLabel;
    }

    void print(RunDiff diff) {
        var table = DataTable.of(diff.first().map(Divergence::fields).orElse(List.of()))
                .csv("field", Divergence.Field::name)
                .csv("first", Divergence.Field::first)
                .csv("second", Divergence.Field::second);
        new Printout(table, () -> text(diff), () -> json(diff), () -> List.of(json(diff))).print(shell, format);
    }

    private String text(RunDiff diff) {
        if (diff.first().isEmpty()) {
            return shell.terminal().paint(Color.GREEN, "Equal") + ": " + Amounts.count(diff.events(), "logged event")
                    + ".\n";
        }
        var text = new StringBuilder(text(diff.first().get()));
        if (diff.firstIgnoringAmounts().isEmpty()) {
            text.append("\nThe remaining events differ only in timings and sizes.\n");
        } else if (!diff.firstIgnoringAmounts().equals(diff.first())) {
            text.append("\nUp to the following event, the runs differ only in timings and sizes:\n")
                    .append(text(diff.firstIgnoringAmounts().get()));
        }
        return text.toString();
    }

    private String text(Divergence divergence) {
        int width = Math.max(firstLabel.length(), secondLabel.length()) + 2;
        var text = new StringBuilder();
        text.append(
                divergence.identicalEvents() == 0
                        ? "The first event " + shell.terminal().paint(Color.RED, "differs") + ":\n"
                        : Amounts.count(divergence.identicalEvents(), "event") + " in common, then the runs "
                                + shell.terminal().paint(Color.RED, "diverge") + ":\n");
        divergence.before().forEach(line -> appendLine(text, "", width, line.words()));
        appendLine(
                text,
                firstLabel,
                width,
                divergence.first().map(Divergence.Line::words).orElse("(end of run)"));
        appendLine(
                text,
                secondLabel,
                width,
                divergence.second().map(Divergence.Line::words).orElse("(end of run)"));
        if (!divergence.fields().isEmpty()) {
            text.append("The events differ in ")
                    .append(divergence.fields().stream()
                            .map(DiffPrinter::formatField)
                            .collect(Collectors.joining("; ")))
                    .append(".\n");
        }
        return text.toString();
    }

    private static void appendLine(StringBuilder text, String name, int width, String words) {
        text.append(name)
                .append(" ".repeat(width - name.length()))
                .append(words)
                .append('\n');
    }

    private static String formatField(Divergence.Field field) {
        return field.name() + ": " + formatValue(field.first()) + " and " + formatValue(field.second());
    }

    private static String formatValue(String value) {
        if (value.isEmpty()) {
            return "none";
        }
        return value.length() <= MAX_VALUE_LENGTH ? value : value.substring(0, MAX_VALUE_LENGTH) + "...";
    }

    /** The JSON document. {@code story} is the first divergence in anything but timings and sizes. */
    record DiffJson(
            String schema, boolean equal, @JsonUnwrapped DivergenceJson exact, DivergenceJson story) {}

    /** The JSON form of a divergence. Events are copied from {@code events.ndjson}; a missing event is null. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record DivergenceJson(long events, Optional<RawValue> first, Optional<RawValue> second, List<RawValue> before) {}

    private static DiffJson json(RunDiff diff) {
        long similarEventCount =
                diff.firstIgnoringAmounts().map(Divergence::identicalEvents).orElse(diff.events());
        return new DiffJson(
                "ringsim/diff/1",
                diff.first().isEmpty(),
                json(diff.events(), diff.first()),
                json(similarEventCount, diff.firstIgnoringAmounts()));
    }

    private static DivergenceJson json(long events, Optional<Divergence> divergence) {
        Function<Divergence.Line, RawValue> toRawJson = line -> new RawValue(line.json());
        return new DivergenceJson(
                events,
                divergence.flatMap(Divergence::first).map(toRawJson),
                divergence.flatMap(Divergence::second).map(toRawJson),
                divergence.map(Divergence::before).orElse(List.of()).stream()
                        .map(toRawJson)
                        .toList());
    }
}

package io.ringsim.cli.terminal;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;

/**
 * Wraps a command's help to the terminal width. Lines break only between words and continue with a hanging indent.
 * Examples are wrapped with a backslash, so they can still be pasted into a shell.
 */
public final class HelpText {
    /** A width larger than any help line, which disables picocli's own wrapping. */
    private static final int UNLIMITED_WIDTH = 10_000;

    private static final Pattern SYNOPSIS = Pattern.compile("Usage: (?:[a-z]+ )+");

    /** The first column of a table. Only one space follows an option that fills its column. */
    private static final Pattern TABLE_ROW = Pattern.compile(" +\\S+(?: \\S+)* {2,}|(?: {2}-\\w, | {6})--\\S+ ");

    private static final Pattern EXAMPLE = Pattern.compile("  \\w.*");

    private static final int INDENT = 2;
    private static final int EXAMPLE_INDENT = 6;
    private static final String LINE_CONTINUATION = " \\";

    private HelpText() {}

    /** Makes a command and its subcommands wrap their help at the given width. Each keeps its own sections. */
    public static void wrapAt(int width, CommandLine line) {
        var usage = line.getCommandSpec().usageMessage();
        var sections = usage.sectionKeys();
        var renderers = usage.sectionMap();
        IHelpSectionRenderer wrappingRenderer = help -> sections.stream()
                .map(section -> renderers.getOrDefault(section, any -> "").render(help))
                .collect(Collectors.joining())
                .lines()
                .map(text -> wrapLine(text, width) + System.lineSeparator())
                .collect(Collectors.joining());
        // Replace picocli's sections with a single section that renders all of them and wraps the result.
        usage.width(UNLIMITED_WIDTH)
                .sectionKeys(List.of("whole"))
                .sectionMap(Collections.singletonMap("whole", wrappingRenderer));
        line.getSubcommands().values().stream().distinct().forEach(subcommand -> wrapAt(width, subcommand));
    }

    private static String wrapLine(String line, int width) {
        var plain = Color.strip(line);
        if (plain.length() <= width) {
            return line;
        }
        boolean isExample =
                !TABLE_ROW.matcher(plain).lookingAt() && EXAMPLE.matcher(plain).matches();
        var lineEnd = isExample ? LINE_CONTINUATION : "";
        // Only single spaces separate words, so that the gap between the columns of a table row is preserved.
        var words = line.strip().split("(?<=\\S) (?=\\S)", -1);
        // On a narrow terminal, the indents shrink so that the longest word still fits.
        int longestWord =
                Stream.of(plain.split(" +")).mapToInt(String::length).max().orElse(0);
        int maxIndent = Math.max(0, width - longestWord);
        var continuationIndent =
                " ".repeat(Math.min(maxIndent, isExample ? EXAMPLE_INDENT : continuationColumn(plain)));
        var wrapped = new StringBuilder(" ".repeat(Math.min(maxIndent, leadingSpaces(plain))));
        int column = wrapped.length();
        for (int i = 0; i < words.length; i++) {
            int length = Color.strip(words[i]).length();
            if (i > 0 && column + 1 + length + lineEnd.length() <= width) {
                wrapped.append(' ');
                column++;
            } else if (i > 0) {
                wrapped.append(lineEnd).append(System.lineSeparator()).append(continuationIndent);
                column = continuationIndent.length();
            }
            wrapped.append(words[i]);
            column += length;
        }
        return wrapped.toString();
    }

    private static int leadingSpaces(String line) {
        return line.length() - line.stripLeading().length();
    }

    /** Returns the column at which the continuation of a wrapped line starts. */
    private static int continuationColumn(String line) {
        var synopsis = SYNOPSIS.matcher(line);
        if (synopsis.lookingAt()) {
            return synopsis.end();
        }
        var row = TABLE_ROW.matcher(line);
        if (row.lookingAt()) {
            return row.end() + INDENT;
        }
        return leadingSpaces(line) > 0 ? leadingSpaces(line) + INDENT : 0;
    }
}

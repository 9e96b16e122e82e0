package io.ringsim.nodetool;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Reads a line of nodetool output word by word. A parse error is stored rather than reported immediately, because the
 * line may turn out not to be a table row.
 */
final class LineCursor {
    private final Source source;
    private final int lineNumber;
    /** The text being read: one line, or two joined lines if a terminal wrapped the row. */
    private final String line;

    private final int firstLineLength;
    private int position;
    private int failedColumn = 1;
    private String failedWord = "";
    private String failureMessage = "";
    private String remedy = "";

    LineCursor(Source source, int lineNumber) {
        this(source, lineNumber, source.line(lineNumber));
    }

    private LineCursor(Source source, int lineNumber, String line) {
        this.source = source;
        this.lineNumber = lineNumber;
        this.line = line;
        firstLineLength = source.line(lineNumber).length();
    }

    /** Returns a cursor over the given line joined with the next line. */
    static LineCursor overTwoLines(Source source, int lineNumber) {
        return new LineCursor(source, lineNumber, source.line(lineNumber) + " " + source.line(lineNumber + 1));
    }

    String line() {
        return line;
    }

    /** Returns the source location of text that starts at the given column. */
    SourceSpan place(int column, String text) {
        int length = Math.max(1, text.length());
        return column <= firstLineLength + 1
                ? new SourceSpan(source, lineNumber, column, length)
                : new SourceSpan(source, lineNumber + 1, column - firstLineLength - 1, length);
    }

    /** Returns the 1-based column at which the next word starts. */
    int column() {
        skipBlanks();
        return position + 1;
    }

    boolean isAtEnd() {
        skipBlanks();
        return position == line.length();
    }

    /** Consumes and returns the next word, or returns an empty string at the end of the line. */
    String readWord() {
        skipBlanks();
        int start = position;
        while (position < line.length() && line.charAt(position) != ' ') {
            position++;
        }
        return line.substring(start, position);
    }

    /** Returns the next word without consuming it. */
    String peek() {
        skipBlanks();
        int saved = position;
        String next = readWord();
        position = saved;
        return next;
    }

    /** Consumes the rest of the line and returns it without surrounding spaces. */
    String readRest() {
        skipBlanks();
        String rest = line.substring(position).stripTrailing();
        position = line.length();
        return rest;
    }

    void moveTo(int column) {
        position = column - 1;
    }

    /**
     * Parses the Load column, which has one or two words: {@code 223.29 MiB} or {@code ?}. Some Cassandra versions
     * print negative loads. Such a load is treated as unknown, and the problem is stored for {@link #reportAsWarning}.
     *
     * @return empty on a parse error; otherwise the load in bytes, which is itself empty if the load is unknown
     */
    Optional<OptionalLong> readLoad() {
        int start = column();
        String word = readWord();
        if (word.equals("?")) {
            return Optional.of(OptionalLong.empty());
        }
        String unsigned = word.startsWith("-") ? word.substring(1) : word;
        int digits = 0;
        while (digits < unsigned.length() && "0123456789.,".indexOf(unsigned.charAt(digits)) >= 0) {
            digits++;
        }
        boolean hasAttachedUnit = digits < unsigned.length();
        String unit = hasAttachedUnit ? unsigned.substring(digits) : readWord();
        OptionalLong bytes = LoadSize.bytes(unsigned.substring(0, digits), unit);
        String loadText = (word + (hasAttachedUnit ? "" : " " + unit)).strip();
        if (bytes.isPresent() && word.equals(unsigned)) {
            return Optional.of(bytes);
        }
        if (bytes.isPresent()) {
            fail(start, loadText, "negative load " + loadText, "the load is treated as unknown");
            return Optional.of(OptionalLong.empty());
        }
        return fail(
                start,
                loadText,
                loadText.isEmpty() ? "the line ends before the load" : "'" + loadText + "' is not a valid load",
                "a load is a number with its unit (512 bytes, 30.9 KiB, 1.2 TB), or ?");
    }

    /**
     * Parses the Owns column: {@code 72.78%} or {@code ?}.
     *
     * @return empty on a parse error; otherwise the fraction, which is itself empty if the ownership is unknown
     */
    Optional<OptionalDouble> readOwns() {
        int start = column();
        String word = readWord();
        String percent = word.endsWith("%") ? word.substring(0, word.length() - 1) : "";
        if (LoadSize.isDecimal(percent)) {
            return Optional.of(OptionalDouble.of(Double.parseDouble(percent.replace(',', '.')) / 100));
        }
        if (word.equals("NaN%") || word.equals("?") || word.equals("\uFFFD%")) {
            return Optional.of(OptionalDouble.empty());
        }
        return fail(
                start,
                word,
                word.isEmpty() ? "the line ends before the ownership" : "'" + word + "' is not a valid ownership",
                "Owns is a percentage (72.78%), or ?");
    }

    /** Stores the reason why the line is not a valid row, and returns empty. */
    <T> Optional<T> fail(int column, String word, String problem, String suggestion) {
        failedColumn = column;
        failedWord = word;
        failureMessage = problem;
        remedy = suggestion;
        return Optional.empty();
    }

    /** Reports the problem that {@link #fail} has stored as an error. */
    void reportAsError(Problems problems) {
        problems.error(place(failedColumn, failedWord), failureMessage, remedy);
    }

    /** Reports the stored problem, if any, as a warning. */
    void reportAsWarning(Problems problems) {
        if (!failureMessage.isEmpty()) {
            problems.warning(place(failedColumn, failedWord), failureMessage, remedy);
        }
    }

    private void skipBlanks() {
        while (position < line.length() && line.charAt(position) == ' ') {
            position++;
        }
    }
}

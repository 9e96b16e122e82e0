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
    private final int number;
    /** The text being read: one line, or two joined lines if a terminal wrapped the row. */
    private final String line;

    private final int lengthOfFirst;
    private int at;
    private int failedAt = 1;
    private String failedWord = "";
    private String failureMessage = "";
    private String remedy = "";

    LineCursor(Source source, int number) {
        this(source, number, source.line(number));
    }

    private LineCursor(Source source, int number, String line) {
        this.source = source;
        this.number = number;
        this.line = line;
        lengthOfFirst = source.line(number).length();
    }

    /** Returns a cursor over the given line joined with the next line. */
    static LineCursor overTwoLines(Source source, int number) {
        return new LineCursor(source, number, source.line(number) + " " + source.line(number + 1));
    }

    String line() {
        return line;
    }

    /** Returns the source location of text that starts at the given column. */
    SourceSpan place(int column, String text) {
        int length = Math.max(1, text.length());
        return column <= lengthOfFirst + 1
                ? new SourceSpan(source, number, column, length)
                : new SourceSpan(source, number + 1, column - lengthOfFirst - 1, length);
    }

    /** Returns the 1-based column at which the next word starts. */
    int column() {
        skipBlanks();
        return at + 1;
    }

    boolean isAtEnd() {
        skipBlanks();
        return at == line.length();
    }

    /** Consumes and returns the next word, or returns an empty string at the end of the line. */
    String word() {
        skipBlanks();
        int start = at;
        while (at < line.length() && line.charAt(at) != ' ') {
            at++;
        }
        return line.substring(start, at);
    }

    /** Returns the next word without consuming it. */
    String peek() {
        skipBlanks();
        int saved = at;
        String next = word();
        at = saved;
        return next;
    }

    /** Consumes the rest of the line and returns it without surrounding spaces. */
    String rest() {
        skipBlanks();
        String rest = line.substring(at).stripTrailing();
        at = line.length();
        return rest;
    }

    void moveTo(int column) {
        at = column - 1;
    }

    /**
     * Parses the Load column, which has one or two words: {@code 223.29 MiB} or {@code ?}. Returns empty on a parse
     * error. Some Cassandra versions print negative loads, which are treated as unknown.
     */
    Optional<OptionalLong> load() {
        int start = column();
        String word = word();
        if (word.equals("?")) {
            return Optional.of(OptionalLong.empty());
        }
        String number = word.startsWith("-") ? word.substring(1) : word;
        int digits = 0;
        while (digits < number.length() && "0123456789.,".indexOf(number.charAt(digits)) >= 0) {
            digits++;
        }
        boolean hasAttachedUnit = digits < number.length();
        String unit = hasAttachedUnit ? number.substring(digits) : word();
        OptionalLong bytes = LoadSize.bytes(number.substring(0, digits), unit);
        String seen = (word + (hasAttachedUnit ? "" : " " + unit)).strip();
        if (bytes.isPresent() && word.equals(number)) {
            return Optional.of(bytes);
        }
        if (bytes.isPresent()) {
            fail(start, seen, "negative load " + seen, "the load is treated as unknown");
            return Optional.of(OptionalLong.empty());
        }
        return fail(
                start,
                seen,
                seen.isEmpty() ? "the line ends before the load" : "'" + seen + "' is not a valid load",
                "a load is a number with its unit (512 bytes, 30.9 KiB, 1.2 TB), or ?");
    }

    /** Parses the Owns column, {@code 72.78%} or {@code ?}, as a fraction. Returns empty on a parse error. */
    Optional<OptionalDouble> owns() {
        int start = column();
        String word = word();
        String number = word.endsWith("%") ? word.substring(0, word.length() - 1) : "";
        if (LoadSize.isDecimal(number)) {
            return Optional.of(OptionalDouble.of(Double.parseDouble(number.replace(',', '.')) / 100));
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
        failedAt = column;
        failedWord = word;
        failureMessage = problem;
        remedy = suggestion;
        return Optional.empty();
    }

    void report(Problems problems) {
        problems.error(place(failedAt, failedWord), failureMessage, remedy);
    }

    /** Reports the stored problem, if any, as a warning. */
    void warn(Problems problems) {
        if (!failureMessage.isEmpty()) {
            problems.warning(place(failedAt, failedWord), failureMessage, remedy);
        }
    }

    private void skipBlanks() {
        while (at < line.length() && line.charAt(at) == ' ') {
            at++;
        }
    }
}

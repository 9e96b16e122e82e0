package io.ringsim.cql.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * A script split into statements at its semicolons. Semicolons inside quotes, comments and batches do not end a
 * statement.
 *
 * @param statements the terminated statements, without their semicolons and trailing comments
 * @param rest the text after the last terminated statement; empty if that text is only white space and comments
 */
public record CqlScript(List<String> statements, String rest) {
    /**
     * Matches a comment, a quoted text, the start of a comment or quote that is never closed, a semicolon, or any other
     * character.
     */
    private static final Pattern PIECE = Pattern.compile(
            "(?<comment>--[^\\n]*+|//[^\\n]*+|/\\*.*?\\*/)|(?<quoted>'[^']*+'|\"[^\"]*+\"|\\$\\$.*?\\$\\$)"
                    + "|(?<open>'|\"|\\$\\$|/\\*)|(?<end>;)|.",
            Pattern.DOTALL);

    /** Matches a batch that does not yet end in APPLY BATCH. */
    private static final Pattern OPEN_BATCH = Pattern.compile(
            "\\s*BEGIN\\s+(?:(?:UNLOGGED|COUNTER)\\s+)?BATCH\\b(?!.*\\bAPPLY\\s+BATCH\\s*$).*",
            Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    public CqlScript {
        statements = List.copyOf(statements);
    }

    /**
     * The scan of one statement.
     *
     * @param text the statement; empty if it has only white space and comments
     * @param nextStart the index after its semicolon; empty if it is not terminated
     */
    private record Scan(String text, OptionalInt nextStart) {}

    public static CqlScript of(String text) {
        var statements = new ArrayList<String>();
        var scan = scan(text, /* begin= */ 0);
        while (scan.nextStart().isPresent()) {
            if (!scan.text().isEmpty()) {
                statements.add(scan.text());
            }
            scan = scan(text, scan.nextStart().getAsInt());
        }
        return new CqlScript(statements, scan.text());
    }

    /**
     * Returns the index after the semicolon that ends the statement starting at {@code begin}, or the length of the text
     * if the statement is not terminated.
     */
    public static int endOfStatement(String text, int begin) {
        return scan(text, begin).nextStart().orElse(text.length());
    }

    private static Scan scan(String text, int begin) {
        // The statement without comments and with empty quotes, so that keywords inside them cannot end a batch.
        var skeleton = new StringBuilder();
        var nextStart = OptionalInt.empty();
        int end = begin;
        var pieces = PIECE.matcher(text).region(begin, text.length());
        while (nextStart.isEmpty() && pieces.find()) {
            if (pieces.group("open") != null) {
                return new Scan(text.substring(begin).strip(), nextStart);
            } else if (pieces.group("end") != null
                    && !OPEN_BATCH.matcher(skeleton).matches()) {
                nextStart = OptionalInt.of(pieces.end());
            } else if (pieces.group("comment") == null) {
                skeleton.append(pieces.group("quoted") == null ? pieces.group() : "''");
                end = pieces.end();
            }
        }
        return new Scan(
                skeleton.toString().isBlank() ? "" : text.substring(begin, end).strip(), nextStart);
    }
}

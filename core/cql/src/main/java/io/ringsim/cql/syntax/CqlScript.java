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
    private static final Pattern PIECE = Pattern.compile(
            "(?<comment>--[^\\n]*+|//[^\\n]*+|/\\*.*?\\*/)|(?<quoted>'[^']*+'|\"[^\"]*+\"|\\$\\$.*?\\$\\$)"
                    + "|(?<open>'|\"|\\$\\$|/\\*)|(?<end>;)|.",
            Pattern.DOTALL);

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
     * @param next the index after its semicolon; empty if it is not terminated
     */
    private record Scan(String text, OptionalInt next) {}

    public static CqlScript of(String text) {
        var statements = new ArrayList<String>();
        var scan = scan(text, 0);
        for (; scan.next().isPresent(); scan = scan(text, scan.next().getAsInt())) {
            if (!scan.text().isEmpty()) {
                statements.add(scan.text());
            }
        }
        return new CqlScript(statements, scan.text());
    }

    /** Returns the index after the semicolon of the statement that starts at an index, or the length of the text if it has none. */
    public static int endOfStatement(String text, int begin) {
        return scan(text, begin).next().orElse(text.length());
    }

    private static Scan scan(String text, int begin) {
        var plain = new StringBuilder();
        var next = OptionalInt.empty();
        int end = begin;
        var pieces = PIECE.matcher(text).region(begin, text.length());
        while (next.isEmpty() && pieces.find()) {
            if (pieces.group("open") != null) {
                return new Scan(text.substring(begin).strip(), next);
            } else if (pieces.group("end") != null && !OPEN_BATCH.matcher(plain).matches()) {
                next = OptionalInt.of(pieces.end());
            } else if (pieces.group("comment") == null) {
                plain.append(pieces.group("quoted") == null ? pieces.group() : "''");
                end = pieces.end();
            }
        }
        return new Scan(
                plain.toString().isBlank() ? "" : text.substring(begin, end).strip(), next);
    }
}

package io.ringsim.nodetool;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.SourceSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The parsed rows of {@code nodetool ring} or {@code nodetool status}, for all datacenters.
 *
 * @param isRing true for {@code nodetool ring}, false for {@code nodetool status}
 */
record NodetoolListing(Source source, boolean isRing, List<NodeLine> rows) {
    /** The end of a command that has at most flags after its name. */
    private static final Pattern WITHOUT_KEYSPACE = Pattern.compile(" (status|ring)( +-[\\w-]+)*[ '\"]*$");

    private static final String DATACENTER = "Datacenter:";
    /** Cassandra's default datacenter name. */
    private static final String DEFAULT_DATACENTER = "datacenter1";

    NodetoolListing {
        rows = List.copyOf(rows);
    }

    /**
     * Parses the nodetool output in the source, ignoring the text around it.
     *
     * @param source a source that has been cleaned with {@link PastedOutput#plain}
     */
    static NodetoolListing read(Source source, Problems problems) {
        return new Reader(source, problems).read();
    }

    /**
     * Returns a copy in which every node has a datacenter. If the {@code Datacenter:} line is missing, the name comes
     * from the other listing of the same ring, or else is Cassandra's default.
     */
    NodetoolListing withDatacenters(Optional<NodetoolListing> other, Problems problems) {
        if (rows.stream().noneMatch(row -> row.datacenter().isEmpty())) {
            return this;
        }
        Map<String, String> datacenterByAddress = new HashMap<>();
        other.ifPresent(
                listing -> listing.rows.forEach(row -> datacenterByAddress.put(row.address(), row.datacenter())));
        Set<String> taken = new HashSet<>();
        rows.forEach(row -> taken.add(row.datacenter()));
        String fallback = taken.contains(DEFAULT_DATACENTER) ? "unnamed" : DEFAULT_DATACENTER;
        var named = new ArrayList<NodeLine>();
        Optional<NodeLine> guessed = Optional.empty();
        for (NodeLine row : rows) {
            String datacenter =
                    row.datacenter().isEmpty() ? datacenterByAddress.getOrDefault(row.address(), "") : row.datacenter();
            if (datacenter.isEmpty()) {
                guessed = guessed.or(() -> Optional.of(row));
            }
            named.add(row.withDatacenter(datacenter.isEmpty() ? fallback : datacenter));
        }
        guessed.ifPresent(row -> problems.warning(
                row.place(),
                "this table has no 'Datacenter:' line, so its datacenter is assumed to be " + fallback,
                "add the line if the datacenter has another name"));
        return new NodetoolListing(source, isRing, named);
    }

    ImportedRing.Style style() {
        return new ImportedRing.Style(
                source.lines().stream()
                        .anyMatch(line -> line.contains("(effective)") || line.contains("Effective-Own")),
                rows.stream()
                        .filter(row -> row.load().orElse(0) >= 1024)
                        .limit(1)
                        .anyMatch(row -> source.line(row.place().line()).matches(".*\\d ?[KMGT]B\\b.*")),
                // Cassandra 1.1, which prints this header, has no replicated system keyspace.
                source.lines().stream().noneMatch(line -> line.contains("Effective-Own"))
                        && source.lines().stream()
                                .anyMatch(line -> line.contains("nodetool")
                                        && WITHOUT_KEYSPACE.matcher(line).find()));
    }

    private static final class Reader {
        private static final Pattern ELLIPSIS = Pattern.compile("\\W*(\\.{2,}|\u2026)\\W*");
        private static final Pattern MORE_COLUMNS = Pattern.compile("(Owns|\\(effective\\)|Host ID|Token|Rack|\\s)+");
        /**
         * The maximum number of words that a wrapped row continues with on the next line: ownership, host ID or token,
         * and rack.
         */
        private static final int MAX_WRAPPED_WORDS = 4;

        private final Source source;
        private final Problems problems;
        private final boolean isRing;
        private final List<NodeLine> rows = new ArrayList<>();
        /** The first line of each datacenter's table that has been read so far. */
        private final Map<String, Integer> read = new HashMap<>();

        /**
         * The nodes already checked for warnings. {@code nodetool ring} lists a node once per token, but one warning is
         * enough.
         */
        private final Set<String> checkedForWarnings = new HashSet<>();

        private String datacenter = "";
        private Optional<RowReader> reader = Optional.empty();
        private int tableLine;
        private int headerLine;
        /** Whether the next line is expected to be a row of the table. */
        private boolean isOpen;

        private boolean isAborted;
        private int lastIgnoredLine;
        private String lastToken = "";
        private int lastTokenLine;

        Reader(Source source, Problems problems) {
            this.source = source;
            this.problems = problems;
            isRing = InputFileType.of(source) == InputFileType.RING;
        }

        NodetoolListing read() {
            int number = 1;
            while (number <= source.lines().size() && !isAborted) {
                number += line(number, source.line(number));
            }
            endOfTable();
            if (rows.isEmpty() && !problems.hasErrors()) {
                reportNoRows();
            }
            return new NodetoolListing(source, isRing, rows);
        }

        /** Parses a line and returns the number of lines consumed. */
        private int line(int number, String line) {
            String text = line.strip();
            if (text.isEmpty()) {
                isOpen = false;
            } else if (reader.isPresent() && reader.get().begins(line)) {
                return row(number);
            } else if (text.startsWith(DATACENTER)) {
                begin(number, text.substring(DATACENTER.length()).strip());
            } else if (InputFileType.RING.isIn(line) || InputFileType.STATUS.isIn(line)) {
                header(number, line);
            } else if (reader.isEmpty()) {
                beforeTable(number, line);
            } else if (isAnnouncement(number, line)) {
                lastToken = text;
                lastTokenLine = number;
            } else if (!isDecoration(number, text)) {
                other(number, text);
            }
            return 1;
        }

        private void begin(int number, String name) {
            endOfTable();
            datacenter = name;
            tableLine = number;
            Integer before = read.get(name);
            if (before != null) {
                isAborted = true;
                problems.error(
                        new SourceSpan(source, number, 1, source.line(number).length()),
                        "a second output begins here" + (name.isEmpty() ? "" : " with datacenter " + name)
                                + "; the first began at line " + before,
                        "keep only one of them");
            }
        }

        private void header(int number, String line) {
            if (InputFileType.RING.isIn(line) != isRing) {
                isAborted = true;
                problems.error(
                        new SourceSpan(source, number, 1, line.length()),
                        (isRing ? InputFileType.STATUS : InputFileType.RING) + " begins here, but the text above is "
                                + (isRing ? InputFileType.RING : InputFileType.STATUS),
                        "put each in a separate file, and pass the status file with --status");
                return;
            }
            if (tableLine == 0 || tableLine < lastRowLine()) {
                begin(number, "");
            }
            headerLine = number;
            isOpen = true;
            String next = source.line(number + 1);
            String columns = isMoreColumns(next) ? line + " " + next : line;
            boolean counts = columns.contains(" Tokens");
            reader = Optional.of(
                    isRing
                            ? new RingRows(columns.contains(" DC "))
                            : new StatusRows(counts, !counts && columns.contains(" Token")));
        }

        private static boolean isMoreColumns(String line) {
            return !line.isBlank() && MORE_COLUMNS.matcher(line).matches();
        }

        private int lastRowLine() {
            return rows.isEmpty() ? 0 : rows.get(rows.size() - 1).place().line();
        }

        private void beforeTable(int number, String line) {
            if (new RingRows(false).begins(line) || new StatusRows(true, false).begins(line)) {
                isAborted = true;
                problems.error(
                        new SourceSpan(source, number, 1, line.length()),
                        "a node row appears before the column headers",
                        "the beginning is missing: provide the complete output");
            }
        }

        private int row(int number) {
            var cursor = new LineCursor(source, number);
            Optional<NodeLine> row = reader.orElseThrow().read(cursor, datacenter);
            if (row.isEmpty() && cursor.isAtEnd() && isRestOfRow(source.line(number + 1))) {
                var both = LineCursor.overTwoLines(source, number);
                Optional<NodeLine> whole = reader.get().read(both, datacenter);
                if (whole.isPresent()) {
                    add(whole.get(), both);
                    return 2;
                }
            }
            row.ifPresentOrElse(complete -> add(complete, cursor), () -> cursor.report(problems));
            return 1;
        }

        private boolean isRestOfRow(String next) {
            return !next.isBlank()
                    && !reader.orElseThrow().begins(next)
                    && !TerminalNoise.isNoise(next)
                    && !next.contains(DATACENTER)
                    && next.strip().split(" +", -1).length <= MAX_WRAPPED_WORDS;
        }

        private void add(NodeLine row, LineCursor cursor) {
            rows.add(row);
            read.putIfAbsent(datacenter, tableLine);
            isOpen = lastToken.isEmpty() || !row.token().equals(lastToken);
            if (checkedForWarnings.add(row.address())) {
                cursor.warn(problems);
            }
        }

        /** Returns true for the line below the column headers in which {@code nodetool ring} repeats the last token. */
        private boolean isAnnouncement(int number, String line) {
            return isRing
                    && headerLine > lastRowLine()
                    && lastToken.isEmpty()
                    && !isMoreColumns(line)
                    && (number == headerLine + 1 || number == headerLine + 2)
                    && (line.startsWith("   ", source.line(headerLine).indexOf("Address"))
                            || !line.strip().contains(" "));
        }

        private boolean isDecoration(int number, String text) {
            return text.chars().allMatch(c -> c == '=')
                    || text.startsWith("Status=")
                    || text.startsWith("|/ State=")
                    || (number == headerLine + 1 && isMoreColumns(text));
        }

        /** Handles a line in or after a table that is not a node row. */
        private void other(int number, String text) {
            var place = new SourceSpan(source, number, source.line(number).indexOf(text) + 1, text.length());
            if (isOpen && ELLIPSIS.matcher(text).matches()) {
                problems.error(place, "rows were omitted here", "provide the complete output");
            } else if (TerminalNoise.isNoise(text)) {
                isOpen = false;
            } else if (isOpen) {
                var cursor = new LineCursor(source, number);
                reader.orElseThrow().read(cursor, datacenter);
                cursor.report(problems);
            } else if (lastIgnoredLine < headerLine) {
                lastIgnoredLine = number;
                problems.warning(
                        place, "this line is not part of the table and was ignored", "check that no node is missing");
            }
        }

        /** Reports truncated output if the table does not end with the token that its first line announced. */
        private void endOfTable() {
            if (!lastToken.isEmpty() && !rows.isEmpty() && !problems.hasErrors()) {
                NodeLine last = rows.get(rows.size() - 1);
                if (!last.token().equals(lastToken)) {
                    problems.error(
                            last.tokenPlace(),
                            "the list ends with token " + last.token() + " but line " + lastTokenLine + " gives "
                                    + lastToken + " as the highest token",
                            "the output is truncated: provide the complete output");
                }
            }
            lastToken = "";
        }

        private void reportNoRows() {
            for (int number = 1; number <= source.lines().size(); number++) {
                String text = source.line(number).strip();
                if (text.startsWith("Error:") || text.startsWith("error:") || text.startsWith("nodetool:")) {
                    problems.error(
                            new SourceSpan(source, number, 1, text.length()),
                            "this is an error message from nodetool",
                            "run nodetool again");
                    return;
                }
            }
            InputFileType kind = InputFileType.of(source);
            boolean isOther = kind != InputFileType.UNKNOWN && !InputFileType.RING_OUTPUTS.contains(kind);
            problems.error(
                    source,
                    isOther ? "is " + kind : "lists no node",
                    "provide the complete output of nodetool ring or status");
        }
    }
}

package io.ringsim.nodetool;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One output of {@code nodetool netstats}, as printed by {@code NetStats#execute}.
 *
 * @param line the line at which the output begins
 * @param time the last time printed before the output, for example by {@code date}
 * @param plans the stream plans, each as its operation and ID
 */
record Netstats(
        Source source, int line, Optional<Time> time, String mode, List<String> plans, List<Transfer> transfers) {
    private static final Pattern MODE = Pattern.compile("\\bMode: ([A-Z_]+)");
    private static final Pattern PLAN =
            Pattern.compile("\\b([A-Z][A-Za-z -]{2,40}?) +(\\w{8}(?:-\\w{4}){3}-\\w{12}) *$");
    private static final Pattern PEER =
            Pattern.compile(" *(?:([\\w.-]*)/([^\\s/]+)|([\\w*-]+\\.[\\w.:*-]+))(?: \\(using .*\\))? *");
    private static final Pattern BEGINNING = Pattern.compile("\\b(Receiving|Sending) \\d+ files");
    /** Captures the direction, the total files and size, and then the completed files and size if the line has them. */
    private static final Pattern TOTALS = Pattern.compile(
            "(Receiving|Sending) (\\d{1,9}) files, (\\S+ ?\\w*) total(?:\\. Already \\w+ (\\d{1,9}) files(?: \\([^)]*\\))?, (\\S+ ?\\w*) total|$)");

    private static final Pattern FILE = Pattern.compile(" (\\d{1,18})/(\\d{1,18}) bytes ?\\(");
    private static final Pattern CLOCK =
            Pattern.compile("(?<![\\d:])([01]?\\d|2[0-3]):([0-5]\\d):([0-5]\\d)(?![\\d:])( [AP]M)?");
    private static final String MONTHS = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec";
    private static final Pattern ISO_DATE = Pattern.compile("\\b(\\d{4})-(\\d\\d)-(\\d\\d)");
    private static final Pattern NAMED_DATE =
            Pattern.compile("\\b(?:(" + MONTHS + ") +(\\d\\d?)|(\\d\\d?) (" + MONTHS + "))\\b.*?\\b(20\\d\\d)\\b");

    /** Seconds since the epoch, or since midnight if the date is unknown. */
    record Time(long seconds, boolean hasDate) {
        Duration since(Time earlier) {
            long difference = seconds - earlier.seconds;
            return Duration.ofSeconds(
                    hasDate && earlier.hasDate
                            ? difference
                            : Math.floorMod(difference, Duration.ofDays(1).toSeconds()));
        }
    }

    /**
     * One direction of a session.
     *
     * @param inWholeFiles the bytes of the files that are listed as complete
     */
    record Transfer(
            String plan,
            String peer,
            String direction,
            int files,
            long bytes,
            int doneFiles,
            long doneBytes,
            long inWholeFiles) {
        /**
         * Returns a copy without progress, which identifies the transfer across outputs. The copy keeps the total size,
         * which distinguishes peers whose addresses are masked.
         */
        Transfer key() {
            return withDone(/* newFiles= */ 0, /* newBytes= */ 0);
        }

        Transfer withDone(int newFiles, long newBytes) {
            return new Transfer(plan, peer, direction, files, bytes, newFiles, newBytes, /* inWholeFiles= */ 0);
        }

        /**
         * Adds a listed file.
         *
         * @param addsToTotals whether to add the file to the progress, because the session's line does not show any
         */
        Transfer withFile(long transferred, long size, boolean addsToTotals) {
            boolean isWhole = transferred == size;
            return new Transfer(
                    plan,
                    peer,
                    direction,
                    files,
                    bytes,
                    doneFiles + (addsToTotals && isWhole ? 1 : 0),
                    doneBytes + (addsToTotals ? transferred : 0),
                    inWholeFiles + (isWhole ? transferred : 0));
        }
    }

    /** Reads all outputs in a paste, in order. */
    static List<Netstats> read(Source pasted) {
        var reader = new Reader(PastedOutput.unquote(pasted));
        for (int lineNumber = 1; lineNumber <= reader.source.lines().size(); lineNumber++) {
            reader.readLine(lineNumber, reader.source.line(lineNumber));
        }
        if (reader.outputs.isEmpty()) {
            throw BadInputException.in(
                    pasted.name(), "is " + InputFileType.of(reader.source), "provide the output of nodetool netstats");
        }
        return reader.outputs;
    }

    /** Collects the outputs line by line. It remembers the plan and the peer, which precede the lines of a transfer. */
    private static final class Reader {
        private final Source source;
        private final List<Netstats> outputs = new ArrayList<>();
        /** The last time that was printed since the current output began. It belongs to the next output. */
        private Optional<Time> time = Optional.empty();

        private String plan = "";
        private String peer = "?";
        /** Whether the progress of the last transfer is the sum of its files. Before 2.1, a session shows none itself. */
        private boolean takesProgressFromFiles;

        Reader(Source source) {
            this.source = source;
        }

        void readLine(int lineNumber, String line) {
            Matcher mode = MODE.matcher(line);
            Matcher planLine = PLAN.matcher(line);
            Matcher peerLine = PEER.matcher(line);
            Matcher file = FILE.matcher(line);
            if (mode.find()) {
                beginOutput(lineNumber, mode.group(1));
            } else if (BEGINNING.matcher(line).find()) {
                readTransfer(lineNumber);
            } else if (file.find()) {
                addFile(Long.parseLong(file.group(1)), Long.parseLong(file.group(2)));
            } else if (planLine.find()) {
                List<String> plans = getOrBeginOutput(lineNumber).plans;
                plan = planLine.group(1) + " " + planLine.group(2);
                plans.add(plan);
            } else if (peerLine.matches()) {
                peer = line.strip().replaceFirst("^/", "").split("[/ ]", -1)[0];
            } else {
                time = timeIn(line).or(() -> time);
            }
        }

        private void beginOutput(int lineNumber, String mode) {
            outputs.add(new Netstats(source, lineNumber, time, mode, new ArrayList<>(), new ArrayList<>()));
            time = Optional.empty();
            plan = "";
            takesProgressFromFiles = false;
        }

        /** Returns the output being read. If grep has removed the Mode lines, a time separates two outputs. */
        private Netstats getOrBeginOutput(int lineNumber) {
            if (outputs.isEmpty()
                    || (time.isPresent() && outputs.get(outputs.size() - 1).mode.isEmpty())) {
                beginOutput(lineNumber, /* mode= */ "");
            }
            return outputs.get(outputs.size() - 1);
        }

        private void addFile(long transferred, long size) {
            List<Transfer> transfers = outputs.isEmpty() ? List.of() : outputs.get(outputs.size() - 1).transfers;
            if (!transfers.isEmpty()) {
                int last = transfers.size() - 1;
                transfers.set(last, transfers.get(last).withFile(transferred, size, takesProgressFromFiles));
            }
        }

        private void readTransfer(int lineNumber) {
            String line = source.line(lineNumber).strip();
            String next = source.line(lineNumber + 1);
            Matcher totals = TOTALS.matcher(line);
            boolean isComplete = totals.find();
            if (!isComplete && !BEGINNING.matcher(next).find()) {
                // The terminal may have wrapped the line.
                isComplete = totals.reset(line + " " + next.strip()).find();
            }
            if (!isComplete) {
                throw BadInputException.at(
                        source.name(),
                        lineNumber,
                        "the totals of this session are incomplete",
                        "provide the complete line");
            }
            List<Transfer> transfers = getOrBeginOutput(lineNumber).transfers;
            takesProgressFromFiles = totals.group(4) == null;
            transfers.add(new Transfer(
                    plan,
                    peer,
                    totals.group(1).toLowerCase(Locale.ROOT),
                    Integer.parseInt(totals.group(2)),
                    bytes(totals.group(3), lineNumber),
                    takesProgressFromFiles ? 0 : Integer.parseInt(totals.group(4)),
                    takesProgressFromFiles ? 0 : bytes(totals.group(5), lineNumber),
                    /* inWholeFiles= */ 0));
        }

        private long bytes(String text, int lineNumber) {
            return LoadSize.bytes(text)
                    .orElseThrow(() -> BadInputException.at(
                            source.name(),
                            lineNumber,
                            "'" + text + "' is not a valid size",
                            "provide the unedited output"));
        }

        private static Optional<Time> timeIn(String line) {
            if (line.strip().matches("\\d{10}")) {
                return Optional.of(new Time(Long.parseLong(line.strip()), /* hasDate= */ true));
            }
            Matcher clock = CLOCK.matcher(line);
            if (!clock.find()) {
                return Optional.empty();
            }
            long hour = Integer.parseInt(clock.group(1));
            if (clock.group(4) != null) {
                hour = hour % 12 + (clock.group(4).equals(" PM") ? 12 : 0);
            }
            Optional<Long> day = dayIn(line);
            long minutes = (day.orElse(0L) * 24 + hour) * 60 + Integer.parseInt(clock.group(2));
            return Optional.of(new Time(minutes * 60 + Integer.parseInt(clock.group(3)), day.isPresent()));
        }

        private static Optional<Long> dayIn(String line) {
            Matcher iso = ISO_DATE.matcher(line);
            if (iso.find()) {
                return Optional.of(epochDay(iso.group(1), Integer.parseInt(iso.group(2)) - 1, iso.group(3)));
            }
            Matcher date = NAMED_DATE.matcher(line);
            if (!date.find()) {
                return Optional.empty();
            }
            boolean isMonthFirst = date.group(1) != null;
            int month = MONTHS.indexOf(date.group(isMonthFirst ? 1 : 4)) / "Jan|".length();
            return Optional.of(epochDay(date.group(5), month, date.group(isMonthFirst ? 2 : 3)));
        }

        private static long epochDay(String year, int monthsAfterJanuary, String day) {
            return LocalDate.of(Integer.parseInt(year), 1, 1)
                            .plusMonths(monthsAfterJanuary)
                            .toEpochDay()
                    + Integer.parseInt(day)
                    - 1;
        }
    }
}

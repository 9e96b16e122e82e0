package io.ringsim.nodetool;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Parses the rows of {@code nodetool ring}: Address, DC (up to Cassandra 1.1), Rack, Status, State, Load, Owns, Token.
 */
final class RingRows implements RowReader {
    private final boolean hasDatacenter;

    RingRows(boolean hasDatacenter) {
        this.hasDatacenter = hasDatacenter;
    }

    @Override
    public boolean startsRow(String line) {
        return isRow(line);
    }

    static boolean isRow(String line) {
        return findStatusEnd(line, /* fromIndex= */ 0) >= 0;
    }

    @Override
    public Optional<NodeLine> read(LineCursor cursor, String datacenter) {
        String line = cursor.line();
        int addressColumn = cursor.column();
        String address = cursor.readWord();
        String rowDatacenter = hasDatacenter ? cursor.readWord() : datacenter;
        int rackColumn = cursor.column();
        // The cursor counts columns from 1, while the indexes into the line count from 0.
        int rackIndex = rackColumn - 1;
        int statusEnd = findStatusEnd(line, rackIndex);
        if (statusEnd < 0) {
            return cursor.fail(
                    rackColumn,
                    cursor.readWord(),
                    "no Status and State after the address",
                    "expected: address rack Up|Down|? Normal|Leaving|Joining|Moving load owns token");
        }
        int statusStart = statusEnd - statusLength(line, statusEnd);
        String rack = line.substring(rackIndex, statusStart).strip();
        if (rack.isEmpty()) {
            return cursor.fail(
                    rackColumn,
                    " ",
                    "the rack of " + address + " is missing",
                    "it is expected before the Status column");
        }
        UpOrDown liveness = UpOrDown.ofLetter(line.charAt(statusStart));
        cursor.moveTo(statusEnd + 1);
        NodetoolState state = NodetoolState.ofWord(cursor.readWord()).orElseThrow();
        Optional<OptionalLong> load = cursor.readLoad();
        if (load.isEmpty()) {
            return Optional.empty();
        }
        Optional<OptionalDouble> owns = cursor.readOwns();
        if (owns.isEmpty()) {
            return Optional.empty();
        }
        int tokenColumn = cursor.column();
        String token = cursor.readRest();
        if (token.isEmpty()) {
            return cursor.fail(
                    tokenColumn, " ", "the token is missing", "check whether the line was truncated or wrapped");
        }
        return Optional.of(new NodeLine(
                cursor.place(addressColumn, address),
                address,
                rowDatacenter,
                rack,
                liveness,
                state,
                load.get(),
                owns.get(),
                token,
                cursor.place(tokenColumn, token),
                /* tokens= */ 0,
                /* hostId= */ ""));
    }

    /**
     * Returns the index just after the Status word, or -1. A rack name of twelve or more characters runs into the
     * status ({@code us-east-1-aaUp}), so the status is located by the State word that follows it.
     */
    private static int findStatusEnd(String line, int fromIndex) {
        int wordStart = fromIndex;
        while (wordStart < line.length()) {
            int end = wordStart;
            while (end < line.length() && line.charAt(end) != ' ') {
                end++;
            }
            int next = end;
            while (next < line.length() && line.charAt(next) == ' ') {
                next++;
            }
            if (end > wordStart && statusLength(line, end) > 0 && NodetoolState.isAt(line, next)) {
                return end;
            }
            wordStart = Math.max(next, wordStart + 1);
        }
        return -1;
    }

    /** Returns the length of the Status word that ends at the index, or 0 if there is none. */
    private static int statusLength(String line, int end) {
        if (line.startsWith("Up", end - 2)) {
            return 2;
        }
        if (line.startsWith("Down", end - 4)) {
            return 4;
        }
        return line.startsWith("?", end - 1) ? 1 : 0;
    }
}

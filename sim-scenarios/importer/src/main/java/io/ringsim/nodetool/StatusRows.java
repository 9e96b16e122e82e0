package io.ringsim.nodetool;

import io.ringsim.input.SourceSpan;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Parses the rows of {@code nodetool status}: UN, Address, Load, Tokens, Owns, Host ID, Rack. If every node has one
 * token, the columns are UN, Address, Load, Owns, Host ID, Token, Rack.
 */
final class StatusRows implements RowReader {
    private static final Pattern HOST_ID = Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

    private static final int MAX_COUNT_DIGITS = 6;

    private final boolean hasTokenCount;
    private final boolean hasToken;

    StatusRows(boolean hasTokenCount, boolean hasToken) {
        this.hasTokenCount = hasTokenCount;
        this.hasToken = hasToken;
    }

    @Override
    public boolean startsRow(String line) {
        return isRow(line);
    }

    static boolean isRow(String line) {
        String text = line.strip();
        int end = text.indexOf(' ');
        return state(end < 0 ? text : text.substring(0, end)).isPresent();
    }

    private static Optional<NodetoolState> state(String code) {
        return code.length() == 2 && "UD?".indexOf(code.charAt(0)) >= 0
                ? NodetoolState.ofLetter(code.charAt(1))
                : Optional.empty();
    }

    @Override
    public Optional<NodeLine> read(LineCursor cursor, String datacenter) {
        int start = cursor.column();
        String code = cursor.readWord();
        Optional<NodetoolState> state = state(code);
        if (state.isEmpty()) {
            return cursor.fail(
                    start,
                    code,
                    "'" + code + "' is not a valid node status",
                    "a row begins with U, D or ? and N, L, J or M: UN, DN, UJ");
        }
        int addressColumn = cursor.column();
        String address = cursor.readWord();
        if (address.isEmpty()) {
            return cursor.fail(
                    cursor.column(), " ", "the line ends before the address", "check whether the output was truncated");
        }
        if (isAddressUnreadable(address, cursor.peek())) {
            return cursor.fail(
                    addressColumn,
                    address,
                    "the address is masked or removed, so the columns cannot be read",
                    MaskedAddress.REMEDY);
        }
        return readColumns(
                cursor,
                datacenter,
                cursor.place(addressColumn, address),
                address,
                UpOrDown.ofLetter(code.charAt(0)),
                state.get());
    }

    /** Returns whether the address is a mask of several words, or was removed so that the load stands in its place. */
    private static boolean isAddressUnreadable(String address, String nextWord) {
        boolean isMaskWithSpaces = MaskedAddress.isMasked(address) && nextWord.matches("[^-\\d?].*");
        return isMaskWithSpaces || LoadSize.unitBytes(nextWord) > 0;
    }

    /** Parses the columns after the address, and returns the whole row. */
    private Optional<NodeLine> readColumns(
            LineCursor cursor,
            String datacenter,
            SourceSpan addressPlace,
            String address,
            UpOrDown liveness,
            NodetoolState state) {
        Optional<OptionalLong> load = cursor.readLoad();
        if (load.isEmpty()) {
            return Optional.empty();
        }
        int tokenCount = hasTokenCount ? readTokenCount(cursor) : 1;
        Optional<OptionalDouble> owns = tokenCount < 0 ? Optional.empty() : cursor.readOwns();
        if (owns.isEmpty()) {
            return Optional.empty();
        }
        String hostId = readHostId(cursor);
        int tokenColumn = cursor.column();
        String token = hasToken ? cursor.readWord() : "";
        String rack = cursor.readRest();
        if (rack.isEmpty()) {
            return cursor.fail(
                    cursor.column(),
                    " ",
                    "the rack of " + address + " is missing",
                    "check whether the line was truncated");
        }
        return Optional.of(new NodeLine(
                addressPlace,
                address,
                datacenter,
                rack,
                liveness,
                state,
                load.get(),
                owns.get(),
                token,
                cursor.place(tokenColumn, token),
                tokenCount,
                hostId));
    }

    /** Parses the Tokens column. Returns -1 on a parse error. */
    private int readTokenCount(LineCursor cursor) {
        int start = cursor.column();
        String word = cursor.readWord();
        boolean isNumber = !word.isEmpty() && word.chars().allMatch(c -> c >= '0' && c <= '9');
        if (!isNumber || word.length() > MAX_COUNT_DIGITS) {
            cursor.fail(
                    start,
                    word,
                    word.isEmpty()
                            ? "the line ends before the tokens"
                            : "'" + word + "' is not a valid number of tokens",
                    "the Tokens column is a count, for example 16");
            return -1;
        }
        return Integer.parseInt(word);
    }

    /**
     * Consumes the Host ID column, and returns the ID, or an empty string if there is no valid one. The column is blank
     * or {@code null} for a node that has just started, and the user may have masked the ID. A word that is not an ID
     * is consumed only if it is a placeholder, because after a blank column it is the token or the rack.
     */
    private String readHostId(LineCursor cursor) {
        String word = cursor.peek();
        if (HOST_ID.matcher(word).matches()) {
            return cursor.readWord();
        }
        String rest = cursor.line().substring(cursor.column() - 1).strip();
        boolean hasExtraWord = rest.split(" +", -1).length > (hasToken ? 2 : 1);
        boolean fillsColumn = rest.startsWith(word + "  ");
        boolean resemblesId = MaskedAddress.isMasked(word) || word.matches("([^-]*+-){3}.*|\\p{XDigit}{6}.*");
        boolean isMasked = hasExtraWord && (fillsColumn || resemblesId);
        if (word.startsWith("<") && rest.contains("> ")) {
            // Skips a placeholder that may have several words, such as <host id>.
            cursor.moveTo(cursor.column() + rest.indexOf("> ") + 1);
        } else if (isMasked || word.equals("null") || word.equals("?")) {
            cursor.readWord();
        }
        return "";
    }
}

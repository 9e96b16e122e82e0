package io.ringsim.input;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An error or warning about user input, with its location and a suggested fix.
 *
 * @param line the line number, or 0 if the problem concerns the whole file
 * @param length the number of characters to underline with carets
 * @param what the description of the problem
 * @param remedy the suggested fix; may be empty
 * @param text the source line; may be empty
 * @param path the {@linkplain SourceSpan#path path} of the value in a generated document, which has no line numbers; empty
 *     for a file
 */
public record Problem(
        String file,
        int line,
        int column,
        int length,
        boolean isWarning,
        String what,
        String remedy,
        String text,
        List<String> path) {
    /** The maximum number of characters that are quoted from a source line. */
    private static final int WIDTH = 110;

    private static final Pattern NO_BREAK_SPACE = Pattern.compile("[^#]*?[\u00A0\u2007\u202F]");

    /** Creates a problem in a file, where it is located by line and column rather than by a path. */
    public Problem(
            String file, int line, int column, int length, boolean isWarning, String what, String remedy, String text) {
        this(file, line, column, length, isWarning, what, remedy, text, List.of());
    }

    static Problem at(SourceSpan place, boolean isWarning, String description, String remedy) {
        var source = place.source();
        int space = isWarning ? -1 : indexOfNoBreakSpace(source.line(place.line()));
        String spaceRemedy = "replace the no-break space in column " + (space + 1) + " with a space"
                + (remedy.isEmpty() ? "" : ", or " + remedy);
        return new Problem(
                source.name(),
                place.line(),
                place.column(),
                place.length(),
                isWarning,
                description,
                space < 0 ? remedy : spaceRemedy,
                source.line(place.line()),
                place.path());
    }

    /** Returns the index of a line's first no-break space outside a {@code #} comment, or -1. Web pages indent with them. */
    public static int indexOfNoBreakSpace(String line) {
        var matcher = NO_BREAK_SPACE.matcher(line);
        return matcher.lookingAt() ? matcher.end() - 1 : -1;
    }

    /** Returns an error in a file or an option as a whole. */
    public static Problem error(String name, String description, String remedy) {
        return new Problem(
                name,
                /* line= */ 0,
                /* column= */ 0,
                /* length= */ 0,
                /* isWarning= */ false,
                description,
                remedy,
                /* text= */ "");
    }

    /** Returns an error at a line of a file whose text is not quoted. */
    public static Problem error(String name, int line, String description, String remedy) {
        return new Problem(
                name,
                line,
                /* column= */ 1,
                /* length= */ 0,
                /* isWarning= */ false,
                description,
                remedy,
                /* text= */ "");
    }

    /** Returns a warning about a file as a whole. */
    public static Problem warning(String name, String description, String remedy) {
        return new Problem(
                name,
                /* line= */ 0,
                /* column= */ 0,
                /* length= */ 0,
                /* isWarning= */ true,
                description,
                remedy,
                /* text= */ "");
    }

    /** Returns a problem at the same place, with another description and remedy. */
    public Problem withWording(String description, String otherRemedy) {
        return new Problem(file, line, column, length, isWarning, description, otherRemedy, text, path);
    }

    /** Returns the one-line form: {@code file:line:column: description; suggested fix}. */
    public String headline() {
        String place = line == 0 ? file : file + ":" + line + ":" + column;
        place += path.isEmpty() ? "" : ", " + String.join(".", path);
        return clean(place + ": " + (isWarning ? "warning: " : "") + what + (remedy.isEmpty() ? "" : "; " + remedy));
    }

    /** Returns the headline, followed by the source line with carets under the error. */
    @Override
    public String toString() {
        if (line == 0 || text.isEmpty()) {
            return headline();
        }
        // If the error does not fit, the excerpt starts so that the error is at two thirds of the width.
        int start = column + length <= WIDTH ? 0 : Math.max(0, column - 1 - WIDTH * 2 / 3);
        int end = Math.min(text.length(), start + WIDTH);
        String gutter = String.format(Locale.ROOT, "%5d | ", line);
        String excerpt = clean(text.substring(Math.min(start, end), end));
        int caretOffset = column - 1 - start;
        int caretCount = Math.max(1, Math.min(length, WIDTH - caretOffset));
        return headline() + "\n" + gutter + excerpt + "\n      | " + " ".repeat(caretOffset) + "^".repeat(caretCount);
    }

    /** Replaces control characters, so that an untrusted file cannot send escape sequences to the terminal. */
    public static String clean(String raw) {
        var clean = new StringBuilder(raw.length());
        for (int i = 0; i < raw.length(); i++) {
            clean.append(toPrintable(raw.charAt(i)));
        }
        return clean.toString();
    }

    private static char toPrintable(char c) {
        if (c == '\t') {
            return ' ';
        }
        return Character.isISOControl(c) ? '\u00B7' : c;
    }
}

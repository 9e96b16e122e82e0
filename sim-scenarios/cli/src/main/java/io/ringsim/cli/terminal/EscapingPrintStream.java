package io.ringsim.cli.terminal;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A stream that prints control characters as Unicode escapes, so that an input file cannot control the terminal. The
 * escapes keep the value of a JSON string. Tabs, line ends and the bytes of the {@code write} methods pass unchanged.
 */
final class EscapingPrintStream extends PrintStream {
    /** Matches control characters and bidirectional overrides, except for a tab, LF, and the CR of CRLF. */
    private static final String CONTROL = "[\\p{Cc}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}&&[^\\t\\n]](?<!\\r(?=\\n))";
    /** Follows {@link #CONTROL}, and excludes the ESC that starts a sequence of {@link Color}. */
    private static final String EXCEPT_COLORS = "(?<!\\e(?=\\[(?:0|3[123])m))";

    private final Pattern unsafeCharacter;

    /** Creates a stream that passes the sequences of {@link Color} only if {@code allowsColors} is set. */
    EscapingPrintStream(PrintStream target, boolean allowsColors) {
        super(target, false, StandardCharsets.UTF_8);
        unsafeCharacter = Pattern.compile(allowsColors ? CONTROL + EXCEPT_COLORS : CONTROL);
    }

    /** Prints the escaped text. {@code println}, {@code append} and {@code format} call this method. */
    @Override
    public void print(String text) {
        super.print(unsafeCharacter
                .matcher(text)
                .replaceAll(match ->
                        "\\\\u" + HexFormat.of().toHexDigits(match.group().charAt(0))));
    }

    @Override
    public void print(Object value) {
        print(String.valueOf(value));
    }
}

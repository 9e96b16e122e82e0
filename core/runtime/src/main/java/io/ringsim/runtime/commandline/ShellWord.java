package io.ringsim.runtime.commandline;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;

/** The quoting of the arguments of all commands that RingSim prints. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("(?!#)[\\w./@%+=:,#-]+");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[\"$`\\\\!]");

    private ShellWord() {}

    /** Returns whether a text needs no quotes. */
    public static boolean isPlain(String text) {
        return PLAIN.matcher(text).matches();
    }

    /** Returns one line of printable characters that a POSIX shell reads as one argument with the given text. */
    public static String quote(String text) {
        if (isPlain(text)) {
            return text;
        }
        if (INVISIBLE.matcher(text).find()) {
            return withOctalEscapes(text);
        }
        boolean suitsDoubleQuotes =
                text.contains("'") && !SPECIAL_IN_DOUBLE_QUOTES.matcher(text).find();
        return suitsDoubleQuotes ? '"' + text + '"' : "'" + text.replace("'", "'\\''") + "'";
    }

    /**
     * Quotes a text in the {@code $'...'} syntax of POSIX.1-2024, with an octal escape for each special byte. An older
     * shell does not decode the escapes, but it finds no special character to expand either.
     */
    private static String withOctalEscapes(String text) {
        var word = new StringBuilder("$'");
        for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
            var character = Character.toString(octet & 0xFF);
            word.append(isPlain(character) ? character : String.format(Locale.ROOT, "\\%03o", octet));
        }
        return word.append('\'').toString();
    }
}

package io.ringsim.cql.syntax;

import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Keeps the passwords in CQL text out of traces, errors and the shell's history. The text may be malformed, so the end
 * of a password is unknown: as in Cassandra's {@code PasswordObfuscator}, all text after its start counts as secret.
 */
public final class CqlSecrets {
    static final String MASK = "*******";

    /** Matches the text before the options of a role, or the word PASSWORD before a literal or a comment. */
    private static final Pattern BEFORE_SECRET = Pattern.compile(
            "\\b(?:CREATE|ALTER)\\s++(?:ROLE|USER)\\b(?:\\s++IF\\s++(?:NOT\\s++)?EXISTS)?"
                    + "\\s*+(?:\\w++|'[^']*+'|\"[^\"]*+\")?(?:\\s++WITH\\b)?"
                    + "|\\bPASSWORD(?=\\s*+=?\\s*+['\"$/-])",
            Pattern.CASE_INSENSITIVE);

    private CqlSecrets() {}

    /** Returns the index from which the text may contain a password, or empty if it contains none. */
    static OptionalInt start(String text) {
        var before = BEFORE_SECRET.matcher(text);
        return before.find() && !text.substring(before.end()).isBlank()
                ? OptionalInt.of(before.end())
                : OptionalInt.empty();
    }

    /** Returns true if the text may contain a password. */
    public static boolean occurIn(String text) {
        return start(text).isPresent();
    }

    /** Returns the text with asterisks in place of everything that may belong to a password. */
    public static String masked(String text) {
        var start = start(text);
        return start.isPresent() ? text.substring(0, start.getAsInt()) + " " + MASK : text;
    }
}

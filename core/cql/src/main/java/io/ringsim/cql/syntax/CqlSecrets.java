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
    static OptionalInt secretStart(String text) {
        var prefix = BEFORE_SECRET.matcher(text);
        return prefix.find() && !text.substring(prefix.end()).isBlank()
                ? OptionalInt.of(prefix.end())
                : OptionalInt.empty();
    }

    /** Returns true if the text may contain a password. */
    public static boolean mayContainPassword(String text) {
        return secretStart(text).isPresent();
    }

    /** Returns the text with asterisks in place of everything that may belong to a password. */
    public static String mask(String text) {
        var start = secretStart(text);
        return start.isPresent() ? text.substring(0, start.getAsInt()) + " " + MASK : text;
    }
}

package io.ringsim.cli;

import io.ringsim.input.BadInputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * Rejects arguments and environment variables that the JVM could not decode. The JVM decodes both with the charset of
 * the locale, which is ASCII under cron, and silently replaces each other byte with U+FFFD.
 */
final class UndecodedInput {
    private static final String CHARSET = System.getProperty("sun.jnu.encoding");

    private UndecodedInput() {}

    /** Throws a {@link BadInputException} for the first such input. It omits the value, which may be a password. */
    static void reject(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            reject("argument " + (i + 1), arguments.get(i), "/proc/self/cmdline");
        }
        new TreeMap<>(System.getenv()).forEach((name, value) -> {
            if (name.startsWith("RINGSIM_")) {
                reject(name, value, "/proc/self/environ");
            }
        });
    }

    private static void reject(String name, String value, String rawFile) {
        if (value.contains("\uFFFD") && !isLiteral(value, rawFile)) {
            throw BadInputException.in(
                    name,
                    "has bytes that are not valid in " + CHARSET + ", the charset of the locale",
                    "write it in UTF-8, and set a UTF-8 locale, such as LC_ALL=C.UTF-8");
        }
    }

    /** Returns whether the user has written U+FFFD itself. Only Linux shows a process the bytes that it was given. */
    private static boolean isLiteral(String value, String rawFile) {
        try {
            return Files.readString(Path.of(rawFile), Charset.forName(CHARSET)).contains(value);
        } catch (IOException malformedOrMissing) {
            return false;
        }
    }
}

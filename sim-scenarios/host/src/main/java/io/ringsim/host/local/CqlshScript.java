package io.ringsim.host.local;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.CqlScript;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.SyntaxError;
import io.ringsim.input.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a script as {@code cqlsh -f} does: CQL statements end with a semicolon, and shell commands end with a semicolon or
 * with their line. Errors are {@link IllegalArgumentException}s that start with {@code name:line:column}.
 */
final class CqlshScript {
    /**
     * A CQL statement, with the shell's settings at that point.
     *
     * @param level empty unless the script has set a consistency level
     */
    record Step(
            String place,
            Statement parsed,
            Optional<String> keyspace,
            Optional<ConsistencyLevel> level,
            ConsistencyLevel serialLevel) {}

    private static final int MAX_SOURCE_DEPTH = 16;

    private static final Pattern GAP =
            Pattern.compile("[\\s;\\x{FEFF}]++|--[^\\n]*+|//[^\\n]*+|/\\*.*?\\*/", Pattern.DOTALL);

    private static final Pattern COMMAND = Pattern.compile(
            "(CONSISTENCY|SERIAL(?= +CONSISTENCY)|SOURCE|EXIT|QUIT|TRACING|EXPAND|PAGING|SHOW|CLEAR|COPY|LOGIN|CAPTURE)\\b"
                    + "(?: +CONSISTENCY)?[ \\t]*('[^'\\n]*'|[\\w \\t]*)",
            Pattern.CASE_INSENSITIVE);

    private final List<Step> steps = new ArrayList<>();
    private final UnaryOperator<String> files;
    private Optional<ConsistencyLevel> level = Optional.empty();
    private ConsistencyLevel serialLevel = ConsistencyLevel.SERIAL;

    private CqlshScript(UnaryOperator<String> files) {
        this.files = files;
    }

    /**
     * Returns the statements of a script, in order.
     *
     * @param keyspace the keyspace until the first USE; may be empty
     * @param files returns the text of a file that SOURCE names, or throws {@link IllegalArgumentException}
     */
    static List<Step> parse(String name, String text, String keyspace, UnaryOperator<String> files) {
        var script = new CqlshScript(files);
        script.read(name, text, Optional.of(keyspace).filter(keyspaceName -> !keyspaceName.isEmpty()), 0);
        return script.steps;
    }

    /** Returns the text of a file, whose path is relative to the working directory. */
    static String file(String path) {
        try {
            return Files.readString(Path.of(path));
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(
                    "cannot read " + Path.of(path).toAbsolutePath() + "; check the path, and that the file is UTF-8",
                    unreadable);
        }
    }

    /** As in cqlsh, which runs SOURCE in a subshell, a USE lasts until the end of its own file. */
    private void read(String name, String text, Optional<String> initialKeyspace, int depth) {
        var keyspace = initialKeyspace;
        var gap = GAP.matcher(text);
        var command = COMMAND.matcher(text);
        long line = 1;
        for (int start = 0, end; start < text.length(); start = end) {
            var place = name + ":" + line + ":" + (start - text.lastIndexOf('\n', start - 1));
            if (gap.region(start, text.length()).lookingAt()) {
                end = gap.end();
            } else if (command.region(start, text.length()).lookingAt()) {
                end = command.end();
                var word = command.group(1).toUpperCase(Locale.ROOT);
                var argument = command.group(2).strip();
                switch (word) {
                    case "EXIT", "QUIT" -> end = text.length();
                    case "CONSISTENCY" ->
                        level = level(place, argument, any -> true).or(() -> level);
                    case "SERIAL" ->
                        serialLevel = level(place, argument, ConsistencyLevel::isSerial)
                                .orElse(serialLevel);
                    case "SOURCE" -> source(place, argument, keyspace, depth);
                    case "COPY", "LOGIN", "CAPTURE" ->
                        throw new IllegalArgumentException(place + ": the cqlsh command " + word
                                + " is not supported; use CQL statements, or run this script with cqlsh");
                    default -> {} // The other commands affect only what cqlsh prints.
                }
            } else {
                end = CqlScript.endOfStatement(text, start);
                var cql = text.substring(start, end);
                var parsed = statement(place, cql);
                steps.add(new Step(place, parsed, keyspace, level, serialLevel));
                keyspace = parsed instanceof Statement.Use use ? Optional.of(use.keyspace()) : keyspace;
            }
            line += text.substring(start, end)
                    .chars()
                    .filter(character -> character == '\n')
                    .count();
        }
    }

    private static Statement statement(String place, String cql) {
        try {
            return CqlStatementParser.parse(cql + "\n");
        } catch (SyntaxError | CqlError malformed) {
            throw new IllegalArgumentException(place + ": in this statement, " + malformed.getMessage(), malformed);
        }
    }

    private static Optional<ConsistencyLevel> level(
            String place, String argument, Predicate<ConsistencyLevel> isAllowed) {
        var names = Stream.of(ConsistencyLevel.values())
                .filter(isAllowed)
                .map(Enum::name)
                .toList();
        var levelName = Optional.of(argument.toUpperCase(Locale.ROOT)).filter(word -> !word.isEmpty());
        if (!levelName.map(names::contains).orElse(true)) {
            throw new IllegalArgumentException(
                    place + ": invalid consistency level " + argument + "; " + Suggestion.remedy(argument, names));
        }
        return levelName.map(ConsistencyLevel::valueOf);
    }

    private void source(String place, String argument, Optional<String> keyspace, int depth) {
        if (!argument.startsWith("'")) {
            throw new IllegalArgumentException(place + ": SOURCE needs a file name in single quotes");
        } else if (depth == MAX_SOURCE_DEPTH) {
            throw new IllegalArgumentException(
                    place + ": SOURCE is nested too deeply; check whether the file includes itself");
        }
        var name = argument.substring(1, argument.length() - 1);
        String text;
        try {
            text = files.apply(name);
        } catch (IllegalArgumentException missing) {
            throw new IllegalArgumentException(place + ": " + missing.getMessage(), missing);
        }
        read(name, text, keyspace, depth + 1);
    }
}

package io.ringsim.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive front end of the CQL shell, with line editing, history and tab completion. */
public final class InteractivePrompt {
    private static final String[] CQL_KEYWORDS = {
        "SELECT",
        "FROM",
        "WHERE",
        "INSERT INTO",
        "VALUES",
        "UPDATE",
        "SET",
        "DELETE FROM",
        "CREATE KEYSPACE",
        "CREATE TABLE",
        "PRIMARY KEY",
        "DROP TABLE",
        "DROP KEYSPACE",
        "ALTER TABLE",
        "TRUNCATE",
        "USE",
        "DESCRIBE",
        "KEYSPACES",
        "TABLES",
        "TABLE",
        "KEYSPACE",
        "CLUSTER",
        "BEGIN BATCH",
        "APPLY BATCH",
        "LIMIT",
        "ORDER BY",
        "ALLOW FILTERING",
        "IF NOT EXISTS",
        "USING TTL"
    };

    private final Path history;

    /** Creates a front end that stores its history in the given file. */
    public InteractivePrompt(Path history) {
        this.history = history;
    }

    /** Passes each input line to the console until the user exits. Ctrl-C discards a partially entered statement. */
    public void run(Console console, Target target) {
        try (var terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            PrivateHistory.restrictToOwner(history);
            var reader = newLineReader(terminal, console, target);
            while (!console.hasExited()) {
                try {
                    console.processLine(reader.readLine(console.prompt()));
                } catch (UserInterruptException interrupted) {
                    console.discardPending();
                }
            }
        } catch (EndOfFileException endOfInput) {
            console.discardPending();
        } catch (IOException noTerminal) {
            throw new UncheckedIOException(noTerminal);
        }
    }

    private LineReader newLineReader(Terminal terminal, Console console, Target target) {
        // CQL has its own quoting rules, so JLine must pass quotes and backslashes through.
        var parser = new DefaultParser();
        parser.setEscapeChars(new char[0]);
        parser.setQuoteChars(new char[0]);
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .parser(parser)
                .variable(LineReader.HISTORY_FILE, history)
                .history(new PrivateHistory(console))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .completer((reader, line, candidates) ->
                        completions(target, line.word()).forEach(text -> candidates.add(new Candidate(text))))
                .build();
    }

    private static Set<String> completions(Target target, String prefix) {
        var words = new TreeSet<>(target.completionNames());
        words.addAll(List.of(CQL_KEYWORDS));
        words.addAll(Console.COMMANDS);
        words.addAll(Console.LEVELS);
        target.commandHelp().forEach(command -> words.add(command.split(" ", 2)[0]));
        words.removeIf(word -> !word.toLowerCase(Locale.ROOT).startsWith(prefix.toLowerCase(Locale.ROOT)));
        return words;
    }
}

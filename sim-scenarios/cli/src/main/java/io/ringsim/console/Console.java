package io.ringsim.console;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.console.Target.CommandException;
import io.ringsim.console.Target.Reply;
import io.ringsim.console.Target.Settings;
import io.ringsim.console.Target.Trace;
import io.ringsim.cql.syntax.CqlScript;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.input.Source;
import io.ringsim.input.Suggestion;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The interpreter of the CQL shell. It processes input line by line. A CQL statement ends with a semicolon, and a shell
 * command ends with a semicolon or at the end of its line. After an error, it prints the error and continues with the
 * next line.
 */
public final class Console {
    static final List<String> LEVELS =
            Stream.of(ConsistencyLevel.values()).map(Enum::name).toList();

    static final List<String> COMMANDS = List.of(
            "CONSISTENCY", "SERIAL CONSISTENCY", "EXPAND", "TRACING", "SOURCE", "SHOW", "CLEAR", "HELP", "EXIT");

    private static final int MAX_SOURCE_DEPTH = 16;
    private static final Pattern WORDS = Pattern.compile("\\s+");

    private static final String HELP = """
        Statements end with a semicolon. Shell commands end with the line:
          CONSISTENCY [LEVEL]         shows or sets the consistency level
          SERIAL CONSISTENCY [LEVEL]  shows or sets the serial level: SERIAL or LOCAL_SERIAL
          EXPAND ON|OFF               prints each row with one line per column
          TRACING ON|OFF              prints the query trace of each statement
          SOURCE 'FILE'               executes the statements and commands in a file
          DESCRIBE ...                shows the schema, for example DESC TABLES
          SHOW VERSION|HOST           shows the versions that drivers see, or the connection
          CLEAR                       clears the screen
          EXIT\
        """;

    private final Target target;
    private final PrintStream out;
    private final PrintStream err;
    private final RowPrinter printer;
    private final StringBuilder pending = new StringBuilder();
    private Settings settings = new Settings("ONE", "SERIAL", false);
    private boolean isExpanded;
    private boolean hasExited;
    private int failures;
    private int sourceDepth;

    /** Creates a console that prints results to {@code out} and errors to {@code err}. */
    public Console(Target target, PrintStream out, PrintStream err) {
        this.target = target;
        this.out = out;
        this.err = err;
        this.printer = new RowPrinter(out);
    }

    /** Returns true once the EXIT command has been entered. */
    public boolean hasExited() {
        return hasExited;
    }

    /** Returns the number of statements and commands that failed. */
    public int failures() {
        return failures;
    }

    /** Discards a partially entered statement. */
    public void discardPending() {
        pending.setLength(0);
    }

    /** Returns true if the next line of input may contain a password, given the partially entered statement. */
    boolean isSecret(String line) {
        return CqlSecrets.occurIn(pending + line);
    }

    /** Returns the prompt for the next line. */
    public String prompt() {
        var place = target.promptContext();
        var name = "cql" + (place.isEmpty() ? "" : ":" + place) + "> ";
        return pending.isEmpty() ? name : " ".repeat(name.length() - 5) + "...> ";
    }

    /** Processes all lines of a script. The last statement needs no semicolon. */
    public void processScript(String text) {
        for (var line : text.lines().toList()) {
            if (!hasExited) {
                processLine(line);
            }
        }
        if (!hasExited && !pending.isEmpty()) {
            processLine(";");
        }
        discardPending();
    }

    /** Processes one line of input. */
    public void processLine(String line) {
        var script = CqlScript.of(pending + line + "\n");
        pending.setLength(0);
        for (var statement : script.statements()) {
            if (!hasExited && !isCommand(statement)) {
                execute(statement);
            }
        }
        boolean isOneLine = script.rest().strip().lines().count() == 1;
        if (!hasExited && !script.rest().isEmpty() && !(isOneLine && isCommand(script.rest()))) {
            pending.append(script.rest()).append('\n');
        }
    }

    private boolean isCommand(String line) {
        var text = line.strip().replaceFirst(";$", "").strip();
        var words = List.of(WORDS.split(text));
        try {
            var output = switch (words.get(0).toUpperCase(Locale.ROOT)) {
                case "CONSISTENCY" -> Optional.of(consistency(words.subList(1, words.size())));
                case "SERIAL" -> Optional.of(serial(words));
                case "EXPAND" -> {
                    isExpanded = isOn(words, isExpanded);
                    yield Optional.of("Expanded output is " + (isExpanded ? "on" : "off"));
                }
                case "TRACING" -> {
                    boolean isTraced = isOn(words, settings.isTraced());
                    settings = new Settings(settings.level(), settings.serial(), isTraced);
                    yield Optional.of("Tracing is " + (isTraced ? "on" : "off"));
                }
                case "SOURCE" -> source(text.substring("SOURCE".length()).strip());
                case "DESC", "DESCRIBE" -> {
                    execute(text);
                    yield Optional.of("");
                }
                case "SHOW" -> Optional.of(show(words));
                case "CLEAR", "CLS" -> {
                    out.writeBytes("\033[H\033[2J".getBytes(StandardCharsets.UTF_8));
                    out.flush();
                    yield Optional.of("");
                }
                case "COPY", "CAPTURE", "LOGIN", "PAGING", "HISTORY", "ELAPSED", "DEBUG" ->
                    throw new CommandException(
                            words.get(0).toUpperCase(Locale.ROOT)
                                    + " is not supported by this shell; use cqlsh, which can connect to ringsim up or to a host");
                case "HELP", "?" ->
                    Optional.of(HELP
                            + target.commands().stream()
                                    .map(usage -> "\n  " + usage)
                                    .reduce("", String::concat));
                case "EXIT", "QUIT" -> {
                    hasExited = true;
                    yield Optional.of("");
                }
                default -> target.command(text);
            };
            output.filter(message -> !message.isEmpty()).ifPresent(out::println);
            return output.isPresent();
        } catch (CommandException failure) {
            fail(failure);
            return true;
        }
    }

    private String show(List<String> words) throws CommandException {
        return switch (words.size() == 2 ? words.get(1).toUpperCase(Locale.ROOT) : "") {
            case "HOST" -> target.banner();
            case "VERSION" -> {
                print(target.execute(
                        "SELECT release_version, cql_version, native_protocol_version FROM system.local",
                        new Settings("ONE", settings.serial(), settings.isTraced())));
                yield "";
            }
            default -> throw new CommandException("usage: SHOW VERSION|HOST");
        };
    }

    private void fail(CommandException failure) {
        failures++;
        out.flush();
        err.println(failure.getMessage());
    }

    private String consistency(List<String> words) throws CommandException {
        if (!words.isEmpty()) {
            settings = new Settings(oneOf(LEVELS, words), settings.serial(), settings.isTraced());
        }
        return "Consistency level is " + settings.level();
    }

    private String serial(List<String> words) throws CommandException {
        if (words.size() < 2 || !words.get(1).equalsIgnoreCase("CONSISTENCY")) {
            throw new CommandException("usage: SERIAL CONSISTENCY [SERIAL|LOCAL_SERIAL]");
        } else if (words.size() > 2) {
            var level = oneOf(List.of("SERIAL", "LOCAL_SERIAL"), words.subList(2, words.size()));
            settings = new Settings(settings.level(), level, settings.isTraced());
        }
        return "Serial consistency level is " + settings.serial();
    }

    private static String oneOf(List<String> levels, List<String> words) throws CommandException {
        var word = String.join(" ", words).toUpperCase(Locale.ROOT);
        if (!levels.contains(word)) {
            throw new CommandException("unknown consistency level " + word + "; " + Suggestion.remedy(word, levels));
        }
        return word;
    }

    private static boolean isOn(List<String> words, boolean now) throws CommandException {
        var word = words.size() == 2 ? words.get(1).toUpperCase(Locale.ROOT) : "";
        if (words.size() > 1 && !word.equals("ON") && !word.equals("OFF")) {
            throw new CommandException("usage: " + words.get(0).toUpperCase(Locale.ROOT) + " ON|OFF");
        }
        return words.size() == 1 ? now : word.equals("ON");
    }

    private Optional<String> source(String quoted) throws CommandException {
        var name = quoted.replaceAll("^'|'$", "");
        if (name.isEmpty()) {
            throw new CommandException("usage: SOURCE 'FILE'");
        } else if (sourceDepth >= MAX_SOURCE_DEPTH) {
            throw new CommandException("SOURCE: " + name + " is nested too deeply; check whether it includes itself");
        }
        try {
            var text = Source.text(Path.of(name), Source.MAX_BYTES);
            sourceDepth++;
            processScript(text);
            sourceDepth--;
            return Optional.of("");
        } catch (IOException unreadable) {
            throw new CommandException("SOURCE: cannot read " + name + "; check the path and permissions", unreadable);
        }
    }

    private void execute(String statement) {
        try {
            var reply = target.execute(statement, settings);
            print(reply);
        } catch (CommandException failure) {
            fail(failure);
        }
    }

    private void print(Reply reply) {
        if (!reply.columns().isEmpty()) {
            if (reply.columns().stream().anyMatch(column -> column.name().equals("create_statement"))) {
                printStatements(reply);
            } else {
                printer.print(reply, isExpanded);
            }
        }
        if (!reply.warnings().isEmpty()) {
            out.println();
            reply.warnings().forEach(warning -> out.println("Warning: " + warning));
        }
        if (settings.isTraced() && reply.trace().isEmpty()) {
            out.println();
            out.println("The ring returned no trace");
        }
        reply.trace().ifPresent(this::print);
        out.flush();
    }

    private void print(Trace trace) {
        out.println();
        out.println("Tracing session: " + trace.session());
        printer.table(TraceRows.COLUMNS, TraceRows.of(trace));
        out.println();
    }

    /** Prints the result of DESCRIBE as plain statements rather than a table, so that they can be copied. */
    private void printStatements(Reply reply) {
        var names = new ArrayList<String>();
        reply.columns().forEach(column -> names.add(column.name()));
        int statement = names.indexOf("create_statement");
        reply.rows().forEachRemaining(row -> {
            out.println();
            var value = row.get(statement);
            out.println(
                    value == null
                            ? ""
                            : StandardCharsets.UTF_8.decode(value.duplicate()).toString());
        });
    }
}

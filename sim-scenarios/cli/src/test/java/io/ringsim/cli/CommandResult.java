package io.ringsim.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.fixtures.Golden;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScenarioRunner;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The exit code and the output of an executed command line. */
public record CommandResult(int exitCode, String out, String err) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static CommandResult with(String... args) {
        return with(new RingRunner(), "", args);
    }

    public static CommandResult piped(String input, String... args) {
        return with(new RingRunner(), input, args);
    }

    public static CommandResult with(ScenarioRunner runner, String input, String... args) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var shell = new Shell(
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                Terminal.NONE,
                () -> runner);
        var line = new ArrayList<>(List.of(args));
        if (line.indexOf("plan") == 0 && !line.contains("--out")) {
            line.add("--no-report"); // tests share their working directory
        }
        int exitCode = Commands.execute(shell, line.toArray(String[]::new));
        return new CommandResult(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    public JsonNode json() {
        try {
            return JSON.readTree(out);
        } catch (IOException e) {
            throw new UncheckedIOException(out, e);
        }
    }

    /** Returns the path of a file captured from a real Cassandra ring. */
    public static String captured(String name) {
        return Golden.resource("cassandra-5.0.5").resolve(name).toString();
    }

    public static Path golden(String name) {
        return Golden.resource("golden").resolve(name);
    }
}

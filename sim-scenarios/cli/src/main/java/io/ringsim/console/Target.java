package io.ringsim.console;

import com.datastax.oss.driver.api.core.type.DataType;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The ring, real or simulated, to which the CQL shell sends statements. */
public interface Target extends AutoCloseable {
    /** A column of a result set. */
    record Column(String name, DataType type) {}

    /**
     * The result of a statement.
     *
     * @param rows the rows; further pages of a large result are fetched during iteration
     * @param trace the query trace, if tracing is on
     */
    record Reply(
            List<Column> columns,
            Iterator<List<@Nullable ByteBuffer>> rows,
            List<String> warnings,
            Optional<Trace> trace) {
        public Reply {
            columns = List.copyOf(columns);
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The trace session of one request.
     *
     * @param request the request type, such as {@code Execute CQL3 query}
     * @param duration the time until the response was sent, in microseconds
     * @param events the events of all nodes, ordered by timestamp
     */
    record Trace(
            String session,
            String request,
            String client,
            String coordinator,
            Instant started,
            long duration,
            List<Event> events) {

        /**
         * One event of a trace.
         *
         * @param elapsed the microseconds since the source received the request
         */
        public record Event(String activity, String thread, Instant timestamp, String source, long elapsed) {}

        public Trace {
            events = List.copyOf(events);
        }
    }

    /**
     * The settings with which statements are executed.
     *
     * @param level the name of the consistency level
     * @param serial the name of the serial consistency level, for lightweight transactions
     */
    record Settings(String level, String serial, boolean isTraced) {
        /** The initial settings of cqlsh: tracing is off. */
        static final Settings DEFAULTS = new Settings("ONE", "SERIAL", false);
    }

    /** Signals that a statement or command failed. The message is meant for the user, so no stack trace is captured. */
    final class CommandException extends Exception {
        private static final long serialVersionUID = 1;

        public CommandException(String reason) {
            super(reason, null, false, false);
        }

        CommandException(String reason, Throwable cause) {
            super(reason, cause, false, false);
        }
    }

    /** Returns a one-line description of the ring, which the shell prints at startup. */
    String banner();

    /** Executes a CQL statement. Blocks until the first page of its result has arrived. */
    Reply execute(String statement, Settings settings) throws CommandException;

    /** Runs a target-specific command and returns its output, or returns empty if the line is not such a command. */
    Optional<String> runCommand(String line) throws CommandException;

    /** Returns one help line for each target-specific command. */
    List<String> commandHelp();

    /** Returns the context to show in the prompt: the current keyspace and any target-specific state. */
    String promptContext();

    /** Returns the names to offer for tab completion, such as keyspaces, tables and columns. */
    NavigableSet<String> completionNames();

    @Override
    void close();
}

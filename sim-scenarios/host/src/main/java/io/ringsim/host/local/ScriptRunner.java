package io.ringsim.host.local;

import akka.actor.typed.ActorSystem;
import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.CoordinatorSettings;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.server.StatementPreparer;
import io.ringsim.cql.server.TimestampGenerator;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.SyntaxError;
import io.ringsim.cql.system.CqlClusterInfo;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Executes the statements of one {@link CqlshScript} on the first running node of a ring, without a driver. Not thread-safe. */
final class ScriptRunner {
    /** The levels to try, in order, unless the script sets one. */
    private static final List<ConsistencyLevel> DEFAULT_LEVELS =
            List.of(ConsistencyLevel.ALL, ConsistencyLevel.QUORUM, ConsistencyLevel.ONE);

    private final RunningNodes running;
    private final Optional<Login> login;
    private final List<String> datacenters;
    private final StatementPreparer preparer;
    private final TimestampGenerator timestamps;

    ScriptRunner(
            ActorSystem<?> system,
            RunningNodes running,
            CqlClusterInfo cluster,
            Optional<Login> login,
            List<String> datacenters) {
        this.running = running;
        this.login = login;
        this.datacenters = datacenters;
        this.preparer = new StatementPreparer(cluster, running.stateOfFirst());
        this.timestamps = new TimestampGenerator(system, "script");
    }

    /**
     * Executes a statement, and blocks until it has completed.
     *
     * @throws IllegalArgumentException if the statement fails; the message starts with its place in the script
     */
    void run(CqlshScript.Step step) {
        preparer.updateState(running.stateOfFirst());
        try {
            var prepared = preparer.prepare(step.parsed(), step.keyspace(), new StatementBudget());
            CqlError.check(prepared.variables().isEmpty(), "a script cannot have bind markers; use literals");
            var levels = step.level().map(List::of).orElse(DEFAULT_LEVELS);
            execute(levels, level -> prepared.execute(options(level, step.serialLevel())));
        } catch (CqlError | SyntaxError rejected) {
            throw new IllegalArgumentException(
                    step.place() + ": " + rejected.getMessage() + datacenterHint(step), rejected);
        }
    }

    /** Returns the options for a statement without bind values or paging. */
    private ExecutionOptions options(ConsistencyLevel level, ConsistencyLevel serialLevel) {
        return new ExecutionOptions(
                List.of(),
                ConsistencyCodes.codeOf(level),
                ConsistencyCodes.codeOf(serialLevel),
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty(),
                timestamps,
                login,
                CoordinatorSettings.CASSANDRA_TOMBSTONE_THRESHOLD);
    }

    private String datacenterHint(CqlshScript.Step step) {
        return step.parsed() instanceof Statement.CreateKeyspace || step.parsed() instanceof Statement.AlterKeyspace
                ? " (the datacenters of this ring are " + datacenters + ")"
                : "";
    }

    /** Executes a statement at the first consistency level that is available. */
    private void execute(List<ConsistencyLevel> levels, Function<ConsistencyLevel, StatementStep> statement) {
        try {
            var step = statement.apply(levels.get(0));
            while (step instanceof StatementStep.Ask<?> ask) {
                step = askAndResume(ask);
            }
        } catch (CqlError failure) {
            if (levels.size() == 1 || failure.response().code != ErrorCode.UNAVAILABLE) {
                throw failure;
            }
            execute(levels.subList(1, levels.size()), statement);
        }
    }

    private <O> StatementStep askAndResume(StatementStep.Ask<O> step) {
        O outcome =
                running.askFirst(RunningNodes.TIMEOUT, replyTo -> step.request().apply(replyTo));
        return step.resume(outcome);
    }
}

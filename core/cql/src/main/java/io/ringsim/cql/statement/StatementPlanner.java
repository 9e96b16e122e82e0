package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import com.datastax.oss.protocol.internal.response.result.SetKeyspace;
import io.ringsim.client.WriteOutcome;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Variables;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prepares SELECT, INSERT, UPDATE, DELETE, BATCH, TRUNCATE and USE statements. */
public final class StatementPlanner {
    /** The table name that Cassandra reports for the bind variable of a batch's USING TIMESTAMP clause. */
    private static final TableId BATCH_TABLE = new TableId("[batch]", "[batch]");

    private final Catalog catalog;
    private final Optional<String> currentKeyspace;
    private final StatementBudget budget;

    /**
     * Creates a planner for one client.
     *
     * @param currentKeyspace the connection's current keyspace, if the client has set one
     */
    public StatementPlanner(Catalog catalog, Optional<String> currentKeyspace, StatementBudget budget) {
        this.budget = budget;
        this.catalog = catalog;
        this.currentKeyspace = currentKeyspace;
    }

    /** Prepares a statement. Returns empty for statements that this class does not handle, such as schema changes. */
    public Optional<Prepared> plan(Statement statement) {
        return switch (statement) {
            case Statement.Select select -> {
                var table = catalog.table(select.table(), currentKeyspace);
                yield Optional.of(SelectPlanner.plan(select, table, catalog, new Variables(budget)));
            }
            case Statement.Write write -> Optional.of(planWrite(write));
            case Statement.Batch batch -> Optional.of(planBatch(batch));
            case Statement.Use use -> {
                check(catalog.hasKeyspace(use.keyspace()), "Keyspace '" + use.keyspace() + "' does not exist");
                yield Optional.of(request -> new StatementStep.Done(CqlResponse.of(new SetKeyspace(use.keyspace()))));
            }
            case Statement.Truncate truncate -> Optional.of(planTruncate(writableTable(truncate.table())));
            default -> Optional.empty();
        };
    }

    private static Prepared planTruncate(CqlTable table) {
        return request -> new StatementStep.Ask<>(
                WriteOutcome.class, replyTo -> new ClientCommand.Truncate(table.id(), replyTo), outcome -> {
                    if (!(outcome instanceof WriteOutcome.Written written)) {
                        throw ConsistencyCodes.toError(outcome, request::addressOf);
                    }
                    return new StatementStep.Done(CqlResponse.VOID.withWarnings(written.warnings()));
                });
    }

    /** Resolves a table for writing, and rejects virtual tables. */
    private CqlTable writableTable(QualifiedName name) {
        var table = catalog.table(name, currentKeyspace);
        check(catalog.virtualRows(table).isEmpty(), "Modification is not supported by table " + table);
        return table;
    }

    private PreparedWrite planWrite(Statement.Write write) {
        var variables = new Variables(budget);
        var table = writableTable(write.table());
        var planner = new ModificationPlanner(table, catalog.types(table.id().keyspace()), variables);
        var modification = planner.plan(write);
        return new PreparedWrite(modification, variables.all(), planner.partitionKeyIndexes(write, variables));
    }

    private PreparedBatch planBatch(Statement.Batch batch) {
        check(batch.using().ttl().isEmpty(), "Global TTL on the BATCH statement is not supported.");
        var variables = new Variables(budget);
        var timestamp = batch.using()
                .timestamp()
                .map(term -> new TermCompiler(catalog.types("system"), variables, new PlainValueContext())
                        .compile(term, new Receiver("[timestamp]", SimpleType.BIGINT))
                        .emptyAsNull());
        var tableByVariable =
                new ArrayList<>(Collections.nCopies(variables.all().size(), BATCH_TABLE));
        var modifications = new ArrayList<Modification>();
        List<Integer> partitionKeyIndexes = List.of();
        for (var write : batch.writes()) {
            var table = writableTable(write.table());
            var planner =
                    new ModificationPlanner(table, catalog.types(table.id().keyspace()), variables);
            modifications.add(planner.plan(write));
            // The variables that this write has just added belong to its table.
            tableByVariable.addAll(Collections.nCopies(variables.all().size() - tableByVariable.size(), table.id()));
            partitionKeyIndexes = planner.partitionKeyIndexes(write, variables);
        }
        var tableIds = Stream.concat(
                tableByVariable.stream(),
                modifications.stream().map(modification -> modification.table().id()));
        // A batch reports the partition key variables of its last write, and only if it involves a single table.
        boolean isSingleTable = tableIds.distinct().count() == 1;
        return new PreparedBatch(
                batch.kind(),
                modifications,
                timestamp,
                variables.all(),
                tableByVariable,
                isSingleTable ? partitionKeyIndexes : List.of());
    }
}

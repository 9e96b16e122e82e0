package io.ringsim.host.local;

import static io.ringsim.host.local.RunningNodes.OPERATION_TIMEOUT;

import akka.actor.typed.ActorSystem;
import io.ringsim.cql.ddl.DroppedColumn;
import io.ringsim.data.TableId;
import io.ringsim.node.Node;
import io.ringsim.runtime.RealTime;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.ArrayList;
import java.util.List;

/** Removes the rows of the user tables of a {@link LocalRing}, in one schema change. */
record Truncation(ActorSystem<?> system, RunningNodes running, InjectedDelays delays) {
    private static final String REMEDY = "; clear the faults first, or truncate before each test";

    /** Truncates all tables but the given ones; see {@link LocalRing#truncateAll}. */
    void run(String... except) {
        var state = running.stateOfFirst();
        var tables = new ArrayList<>(StatementSelector.userTables(state.schema()));
        for (var name : except) {
            StatementSelector.checkExists(name, state.schema());
            tables.removeIf(StatementSelector.parse(name)::matches);
        }
        boolean isPartitioned =
                state.knowledge().up().size() + 1 < running.ids().size();
        if (isPartitioned || !delays.isEmpty()) {
            throw new IllegalStateException("cannot truncate while a node is paused, slow or partitioned" + REMEDY);
        }

        var truncated = state.schema();
        for (var table : tables) {
            truncated = truncated.truncate(table);
        }
        var outcome = changeSchema(state.schema(), truncated);
        if (outcome instanceof SchemaOutcome.Outdated) {
            run(except); // The schema has changed since it was read, so start over.
        } else {
            checkTruncated(outcome);
        }

        // The drop time of a column would shadow later writes with lower timestamps.
        if (except.length == 0 && !hasDroppedColumns(truncated, tables)) {
            RealTime.resetTimestamps(system);
        }
    }

    private SchemaOutcome changeSchema(Schema from, Schema to) {
        return running.askFirst(OPERATION_TIMEOUT, replyTo -> new Node.ChangeSchema(from, to, replyTo));
    }

    private void checkTruncated(SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Failure failure) {
            throw new IllegalStateException("cannot truncate: " + failure.reason() + REMEDY);
        } else if (outcome instanceof SchemaOutcome.Changed changed
                && changed.late().stream().anyMatch(running.ids()::contains)) {
            throw new IllegalStateException(changed.late() + " did not acknowledge the truncation" + REMEDY);
        }
    }

    private static boolean hasDroppedColumns(Schema schema, List<TableId> tables) {
        return tables.stream()
                .flatMap(table -> schema.table(table).stream())
                .anyMatch(table -> !DroppedColumn.readAll(table.properties()).isEmpty());
    }
}

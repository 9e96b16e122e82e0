package io.ringsim.scenario;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.yaml.InlineYaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * CQL that a client sends to a node at QUORUM: a schema change, or requests to the rows of a table that a step has
 * created. Such a table has the columns {@code id int PRIMARY KEY} and {@code v int}.
 *
 * @param ownsKeyspace whether the table's keyspace is created and dropped with it
 * @param first the first key to write or delete; otherwise zero
 * @param rows the number of consecutive keys to write or delete; otherwise zero
 */
public record CqlStep(Kind kind, TableId table, boolean ownsKeyspace, NodeId node, int first, int rows)
        implements Step.Action {
    /** The name under which statements appear in the client metrics, in the place of a workload's name. */
    public static final String WORKLOAD = "timeline";

    /** The kinds of statement. */
    public enum Kind {
        CREATE,
        ALTER,
        DROP,
        TRUNCATE,
        CREATE_INDEX,
        DROP_INDEX,
        WRITE,
        DELETE,
        READ;

        /** Returns the name used in scenario files. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public boolean changesRows() {
            return this == WRITE || this == DELETE;
        }

        /** Returns whether the statement changes a table as a whole. */
        public boolean changesTable() {
            return !changesRows() && this != READ;
        }
    }

    /** Returns the statements of a timeline, in its order. */
    public static List<CqlStep> statementsOf(List<Step> timeline) {
        return timeline.stream()
                .map(Step::action)
                .filter(CqlStep.class::isInstance)
                .map(CqlStep.class::cast)
                .toList();
    }

    @Override
    public String name() {
        return kind.word();
    }

    /** Writes the keys that follow {@code do}. */
    public void write(InlineYaml step) {
        step.text("table", table.toString()).text("node", node.value());
        if (kind.changesRows()) {
            step.put("rows", Integer.toString(rows)).put("first", Integer.toString(first));
        }
    }

    @Override
    public Optional<String> findProblem(List<Step> timeline) {
        var createdTables = statementsOf(timeline).stream()
                .filter(other -> other.kind == Kind.CREATE)
                .map(CqlStep::table)
                .distinct()
                .toList();
        if (!createdTables.contains(table)) {
            return Optional.of("no step creates the table " + table);
        }
        if (!ownsKeyspace) {
            return Optional.empty();
        }
        return createdTables.stream()
                .filter(other -> other.keyspace().equals(table.keyspace()) && !other.equals(table))
                .findFirst()
                .map(other -> "dropping " + table + " would drop its keyspace, and with it " + other);
    }
}

package io.ringsim.scenario;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** An action in the timeline of a scenario that has {@link HostsSpec hosts}. */
public sealed interface HostStep extends Step.Action {
    @Override
    default Optional<String> problem(List<Step> timeline) {
        return Optional.empty();
    }

    /**
     * A fault or an operator's action.
     *
     * @param hosts the numbers of the target hosts; empty for a repair, which covers the whole ring
     * @param length the duration of a pause or a partition; otherwise zero
     */
    record Control(Control.Kind kind, List<Integer> hosts, Duration length) implements HostStep {
        public Control {
            hosts = List.copyOf(hosts);
        }

        public Control(Control.Kind kind, int host) {
            this(kind, List.of(host), Duration.ZERO);
        }

        /** The kinds of action. */
        public enum Kind {
            START,
            STOP,
            REPLACE,
            REMOVE,
            DECOMMISSION,
            CLEANUP,
            REPAIR,
            CRASH,
            KILL,
            LOSE_DISK,
            CORRUPT_TRANSFER,
            PAUSE,
            PARTITION;

            /** Returns the name used in scenario files. */
            public String word() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }

            /** Returns the key that introduces the step: {@code do} or {@code fault}. */
            public String verb() {
                return compareTo(CRASH) < 0 ? "do" : "fault";
            }

            public boolean endsProcess() {
                return this == STOP || this == CRASH || this == KILL || this == LOSE_DISK;
            }

            public boolean hasLength() {
                return this == PAUSE || this == PARTITION;
            }
        }

        @Override
        public String name() {
            return kind.word();
        }
    }

    /**
     * CQL that a client sends to a node.
     *
     * @param table a table of the keyspace {@value HostsSpec#KEYSPACE}, or {@code KEYSPACE.TABLE} for the only table of
     *     a keyspace that is created and dropped with it
     * @param first the first key to write or delete; otherwise zero
     * @param rows the number of consecutive keys to write or delete; otherwise zero
     */
    record Statement(Statement.Kind kind, String table, NodeId via, int first, int rows) implements HostStep {
        public Statement(Statement.Kind kind, String table, NodeId via) {
            this(kind, table, via, 0, 0);
        }

        /** Returns the keyspace of a {@link #table}. */
        public static String keyspaceOf(String table) {
            return table.contains(".") ? table.substring(0, table.indexOf('.')) : HostsSpec.KEYSPACE;
        }

        /** Returns the name of a {@link #table} within its keyspace. */
        public static String nameOf(String table) {
            return table.substring(table.indexOf('.') + 1);
        }

        /** The kinds of statement. */
        public enum Kind {
            CREATE,
            ALTER,
            DROP,
            TRUNCATE,
            WRITE,
            DELETE,
            READ;

            /** Returns the name used in scenario files. */
            public String word() {
                return name().toLowerCase(Locale.ROOT);
            }

            public boolean changesRows() {
                return this == WRITE || this == DELETE;
            }

            /** Returns whether the statement changes a table as a whole. */
            public boolean changesTable() {
                return !changesRows() && this != READ;
            }
        }

        @Override
        public String name() {
            return kind.word();
        }
    }
}

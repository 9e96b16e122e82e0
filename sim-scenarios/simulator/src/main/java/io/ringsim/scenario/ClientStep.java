package io.ringsim.scenario;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.YamlText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A step that changes neither the topology nor the health of the ring: a request, a move of clients, or a wait. */
public sealed interface ClientStep extends Step.Action {
    List<String> NAMES = List.of("read", "write", "delete", Cql.NAME, "wait", Move.NAME);

    /** Writes the keys that follow {@code do}. */
    default void write(InlineYaml step) {}

    @Override
    default Optional<String> findProblem(List<Step> timeline) {
        return Optional.empty();
    }

    /** A step that sends statements to a coordinator. */
    sealed interface Request extends ClientStep {
        NodeId node();

        /** Returns the equivalent {@code cql} step. */
        Cql toCql();
    }

    /** Runs a statement once for each number from {@code first} to {@code last}, which replaces {@link #VARIABLE}. */
    record Cql(NodeId node, String statement, ConsistencyLevel level, int first, int last, ExpectedResult expected)
            implements Request {
        public static final String NAME = "cql";
        public static final String VARIABLE = "${i}";

        public static String bind(String text, int number) {
            return text.replace(VARIABLE, Integer.toString(number));
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Cql toCql() {
            return this;
        }

        /** Returns whether the step expects more of the result than a success. */
        public boolean statesExpectation() {
            return !expected.equals(ExpectedResult.SUCCESS) && !expected.equals(ExpectedResult.ANYTHING);
        }

        @Override
        public void write(InlineYaml step) {
            step.text("node", node.value()).text("statement", statement).put("consistency", level.name());
            if (last > 0) {
                step.text("each", first + ".." + last);
            }
            if (!expected.equals(ExpectedResult.SUCCESS)) {
                step.put("expect", expected.toYaml().toString());
            }
        }
    }

    /**
     * Reads, writes or deletes the value of a key in a declared table.
     *
     * @param value the text to write, or the text that a read expects
     * @param isChecked whether a read must return {@code value}, or no row if that is empty
     */
    record Send(
            Kind kind,
            NodeId node,
            TableId table,
            String key,
            Optional<String> value,
            boolean isChecked,
            ConsistencyLevel level)
            implements Request {
        /** The clustering key of the row that these steps use. Workloads neither write nor read this row. */
        public static final Bytes ROW = Bytes.utf8("step");

        /** What the step does with its key. */
        public enum Kind {
            READ,
            WRITE,
            DELETE;

            /** Returns the kind with the {@linkplain Send#name name} of a step. */
            public static Kind named(String name) {
                return valueOf(name.toUpperCase(Locale.ROOT));
            }
        }

        @Override
        public String name() {
            return kind.name().toLowerCase(Locale.ROOT);
        }

        @Override
        public Cql toCql() {
            var target = '"' + table.keyspace() + "\".\"" + table.table() + '"';
            var where = " WHERE key = 0x" + Bytes.utf8(key).toHex() + " AND column1 = 0x" + ROW.toHex();
            var statement = switch (kind) {
                case READ -> "SELECT blobAsText(value) FROM " + target;
                case WRITE ->
                    "UPDATE " + target + " SET value = 0x"
                            + Bytes.utf8(value.orElseThrow()).toHex();
                case DELETE -> "DELETE FROM " + target;
            };
            var rows = value.map(text -> "[[" + YamlText.quote(text) + "]]").orElse("[]");
            var expected =
                    isChecked ? ExpectedResult.of(Optional.of(rows), ExpectedResult.NONE) : ExpectedResult.ANYTHING;
            return new Cql(node, statement + where, level, /* first= */ 0, /* last= */ 0, expected);
        }

        @Override
        public void write(InlineYaml step) {
            step.text("node", node.value()).text("table", table.toString()).text("key", key);
            if (isChecked) {
                step.put("expect", value.map(YamlText::quoteIfNeeded).orElse("null"));
            } else {
                value.ifPresent(text -> step.text("value", text));
            }
            step.put("consistency", level.name());
        }

        /** Returns a text such as {@code write alice = 1 at QUORUM}. */
        public String text() {
            return name() + " " + key
                    + value.filter(any -> !isChecked).map(text -> " = " + text).orElse("") + " at " + level;
        }
    }

    /**
     * Makes clients send their next requests to the nodes of a datacenter.
     *
     * @param workload the name of the workload, or of the table whose declared traffic moves; empty for all
     * @param from the datacenter whose clients move, or empty for all
     * @param datacenter the new datacenter, or empty for an even split among the others that have replicas
     */
    record Move(Optional<String> workload, Optional<String> from, Optional<String> datacenter) implements ClientStep {
        public static final String NAME = "move-clients";

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public void write(InlineYaml step) {
            workload.ifPresent(name -> step.text("workload", name));
            from.ifPresent(name -> step.text("from", name));
            datacenter.ifPresent(name -> step.text("dc", name));
        }

        /** Returns whether this step moves the clients of a workload or table. */
        public boolean appliesTo(String name) {
            return workload.map(name::equals).orElse(true);
        }
    }

    /** Keeps the run and its workloads going until the step's trigger. */
    record Wait() implements ClientStep {
        @Override
        public String name() {
            return "wait";
        }
    }
}

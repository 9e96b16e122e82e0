package io.ringsim.operation;

import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The user-facing description of one kind of operation: its name and its options besides the node. Scenarios, plans and
 * hosts use the form to parse requests and to generate help.
 *
 * @param name the same as {@link Request#name}
 * @param description a one-sentence description of the operation
 * @param isRunByAnotherNode the same as {@link Request#isRunByAnotherNode}
 * @param parser creates the request from validated option values
 */
public record RequestForm(
        String name,
        String description,
        boolean isRunByAnotherNode,
        List<Field> fields,
        Function<Arguments, Request> parser) {
    /** The value type of an option. */
    public enum Kind {
        /** {@code true} or {@code false}. */
        FLAG,
        TOKEN,
        DATACENTER,
        KEYSPACE,
        /** An integer from 0 to 999. */
        COUNT,
        /** A comma-separated list of node names. */
        NODES,
        /** The name of a snapshot, or of a keyspace or table that need not exist. */
        NAME,
        /** A duration with a unit. */
        TIME,
        /** The start and the end token of a range, as in {@code 0..42}. */
        RANGE
    }

    /**
     * One option of an operation.
     *
     * @param name the key in scenario files, such as {@code primary_range}
     * @param isList whether the value can have several items, separated by commas
     * @param description the help text, without a final period
     * @param example a valid example value
     */
    public record Field(
            String name, Kind kind, boolean isRequired, boolean isList, String description, String example) {
        static Field flag(String name, String description) {
            return new Field(name, Kind.FLAG, /* isRequired= */ false, /* isList= */ false, description, "true");
        }

        static Field optional(String name, Kind kind, String description, String example) {
            return new Field(name, kind, /* isRequired= */ false, /* isList= */ false, description, example);
        }

        static Field required(String name, Kind kind, String description, String example) {
            return new Field(name, kind, /* isRequired= */ true, /* isList= */ false, description, example);
        }

        static Field list(String name, Kind kind, String description, String example) {
            return new Field(name, kind, /* isRequired= */ false, /* isList= */ true, description, example);
        }

        /** Returns the comma-separated items of the text if this option is a list, and otherwise the whole text as one item. */
        public List<String> items(String text) {
            return isList ? split(text) : List.of(text);
        }

        /** Returns the name as a command-line option, such as {@code --primary-range}. */
        public String option() {
            return "--" + name.replace('_', '-');
        }
    }

    /**
     * The option values given for one request.
     *
     * @param values the values by option name; omitted options have no entry
     */
    public record Arguments(NodeId node, Partitioner partitioner, SortedMap<String, String> values) {
        public Arguments {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        boolean flag(String field) {
            return "true".equals(values.get(field));
        }

        Optional<String> text(String field) {
            return Optional.ofNullable(values.get(field));
        }

        List<String> list(String field) {
            return text(field).map(RequestForm::split).orElse(List.of());
        }

        List<TokenRange> ranges(String field) {
            return list(field).stream()
                    .map(range -> FormValues.parseRange(range, partitioner))
                    .toList();
        }

        List<NodeId> nodes(String field) {
            return list(field).stream().map(NodeId::new).toList();
        }

        /** Returns the option's token as a single element, or an empty list if the option was omitted. */
        List<Token> tokens(String field) {
            return text(field).map(partitioner::parse).stream().toList();
        }

        /** Returns the option's integer value, or 1 if the option was omitted. */
        int count(String field) {
            return text(field).map(Integer::parseInt).orElse(1);
        }

        Token token(String field) {
            return partitioner.parse(
                    text(field).orElseThrow(() -> new IllegalArgumentException(field + " is missing")));
        }
    }

    public RequestForm {
        fields = List.copyOf(fields);
    }

    private static List<String> split(String items) {
        return Arrays.stream(items.split(",", -1)).map(String::strip).toList();
    }

    static RequestForm of(
            OperationKind kind, String description, List<Field> fields, Function<Arguments, Request> parser) {
        return new RequestForm(kind.toString(), description, kind.has(Effect.TARGETS_DEAD_NODE), fields, parser);
    }

    public Request request(Arguments arguments) {
        return parser.apply(arguments);
    }
}

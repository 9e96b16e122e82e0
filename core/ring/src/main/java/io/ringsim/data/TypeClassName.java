package io.ringsim.data;

import java.util.ArrayList;
import java.util.List;

/**
 * A type name in the syntax of Cassandra's {@code TypeParser}: a class name with optional parameters in parentheses.
 *
 * @param name the class name, without {@link #PACKAGE}
 * @param parameters the text of each parameter, which is not always a type: it may be a dimension or have an alias
 */
public record TypeClassName(String name, List<String> parameters) {
    public static final String PACKAGE = "org.apache.cassandra.db.marshal.";

    /**
     * The maximum nesting of parentheses in a comparator's name. An SSTable stores the name, so the limit must admit
     * every schema that hosts can exchange. Such a schema nests types up to 64 levels deep, and a frozen type needs two
     * pairs of parentheses per level, as in {@code FrozenType(ListType(...))}.
     */
    static final int COMPARATOR_DEPTH_MAX = 2 * 64;

    public TypeClassName {
        parameters = List.copyOf(parameters);
    }

    /**
     * Splits a type name into its class name and its parameters.
     *
     * @param depthMax the maximum nesting within the parameters, which callers parse recursively
     * @throws IllegalArgumentException if the parentheses are unbalanced or nested too deeply
     */
    public static TypeClassName parse(String text, int depthMax) {
        var stripped = text.strip();
        var type = stripped.startsWith(PACKAGE) ? stripped.substring(PACKAGE.length()) : stripped;
        int parenthesisIndex = type.indexOf('(');
        return parenthesisIndex < 0
                ? new TypeClassName(type, List.of())
                : new TypeClassName(
                        type.substring(0, parenthesisIndex).strip(), splitParameters(type, parenthesisIndex, depthMax));
    }

    private static List<String> splitParameters(String type, int parenthesisIndex, int depthMax) {
        var parameters = new ArrayList<String>();
        // The depth is 0 between the outermost parentheses, and negative once they have been closed.
        int depth = 0;
        int start = parenthesisIndex + 1;
        for (int i = start; i < type.length(); i++) {
            char next = type.charAt(i);
            if (depth == 0 && (next == ',' || next == ')')) {
                parameters.add(type.substring(start, i).strip());
                start = i + 1;
            }
            depth += switch (next) {
                case '(' -> 1;
                case ')' -> -1;
                default -> 0;
            };
            if (depth > depthMax) {
                throw new IllegalArgumentException("the type is nested too deeply");
            } else if (depth < 0 && start < type.length()) {
                throw new IllegalArgumentException(
                        "\"" + type.substring(start) + "\" is unexpected at the end of the type " + type);
            }
        }
        if (depth >= 0) {
            throw new IllegalArgumentException("unclosed parenthesis in the type " + type);
        }
        return parameters.equals(List.of("")) ? List.of() : parameters;
    }

    /** Returns the comparator with this name, or throws {@link IllegalArgumentException} if there is none. */
    ComparatorType comparator() {
        var types = parameters.stream().map(ComparatorType::forClassName).toList();
        if (name.equals("CompositeType")) {
            return new CompositeType(types);
        } else if (types.size() == 1 && name.equals("ReversedType")) {
            return types.get(0).descending();
        } else if (types.size() == 1 && name.equals("FrozenType")) {
            return types.get(0);
        }
        for (var kind : FrozenType.Kind.values()) {
            if (kind.className().equals(name)) {
                return new FrozenType(kind, types);
            }
        }
        return SingleValueType.ofClass(name)
                .filter(any -> types.isEmpty())
                .orElseThrow(() -> new IllegalArgumentException("unknown comparator " + name
                        + (types.isEmpty() ? "" : " with parameters") + "; expected one of "
                        + String.join(", ", SingleValueType.names())));
    }
}

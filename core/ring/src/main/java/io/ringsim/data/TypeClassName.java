package io.ringsim.data;

import java.util.ArrayList;
import java.util.Arrays;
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
     * The maximum nesting of a comparator's name. An SSTable stores the name, so the limit must admit every schema that
     * hosts can exchange: 64 levels, of which a frozen type needs two pairs of parentheses each.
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
        var type = text.strip().startsWith(PACKAGE) ? text.strip().substring(PACKAGE.length()) : text.strip();
        int open = type.indexOf('(');
        return open < 0
                ? new TypeClassName(type, List.of())
                : new TypeClassName(type.substring(0, open).strip(), parameters(type, open, depthMax));
    }

    private static List<String> parameters(String type, int open, int depthMax) {
        var parameters = new ArrayList<String>();
        int depth = 0;
        int start = open + 1;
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
        var types = parameters.stream().map(ComparatorType::named).toList();
        if (name.equals("CompositeType")) {
            return new CompositeType(types);
        } else if (types.size() == 1 && name.equals("ReversedType")) {
            return types.get(0).descending();
        } else if (types.size() == 1 && name.equals("FrozenType")) {
            return types.get(0);
        }
        return Arrays.stream(FrozenType.Kind.values())
                .filter(kind -> kind.className().equals(name))
                .findFirst()
                .<ComparatorType>map(kind -> new FrozenType(kind, types))
                .or(() -> SingleValueType.ofClass(name).filter(single -> types.isEmpty()))
                .orElseThrow(() -> new IllegalArgumentException("unknown comparator " + name
                        + (types.isEmpty() ? "" : " with parameters") + "; expected one of "
                        + String.join(", ", SingleValueType.names())));
    }
}

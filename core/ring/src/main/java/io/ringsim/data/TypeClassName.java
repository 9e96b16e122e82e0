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

    /** The maximum nesting of parameters, which callers parse recursively. */
    private static final int MAX_DEPTH = 30;

    public TypeClassName {
        parameters = List.copyOf(parameters);
    }

    /**
     * Splits a type name into its class name and its parameters.
     *
     * @throws IllegalArgumentException if the parentheses are unbalanced or nested too deeply
     */
    public static TypeClassName parse(String text) {
        var type = text.strip().startsWith(PACKAGE) ? text.strip().substring(PACKAGE.length()) : text.strip();
        int open = type.indexOf('(');
        return open < 0
                ? new TypeClassName(type, List.of())
                : new TypeClassName(type.substring(0, open).strip(), parameters(type, open));
    }

    private static List<String> parameters(String type, int open) {
        var parameters = new ArrayList<String>();
        int depth = 0;
        int start = open + 1;
        for (int i = start; i < type.length(); i++) {
            char next = type.charAt(i);
            if (depth == 0 && (next == ',' || next == ')')) {
                parameters.add(type.substring(start, i).strip());
                start = i + 1;
            }
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (depth > MAX_DEPTH) {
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

package io.ringsim.cql.syntax;

import io.ringsim.cql.grammar.CqlParser;
import io.ringsim.cql.grammar.CqlParser.NameContext;
import io.ringsim.cql.grammar.CqlParser.NamesContext;
import io.ringsim.cql.grammar.CqlParser.PropertyContext;
import io.ringsim.cql.grammar.CqlParser.QualifiedNameContext;
import io.ringsim.cql.grammar.CqlParser.TypeArgumentContext;
import io.ringsim.cql.grammar.CqlParser.TypeContext;
import io.ringsim.cql.response.CqlError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.Nullable;

/** Converts identifiers, types and properties from the parse tree. Unquoted identifiers are converted to lower case. */
final class NameReader {
    /** Names are limited because they are sent as protocol strings and stored as clustering values in system_schema. */
    private static final int MAX_NAME_BYTES = 0xFFFF;

    private NameReader() {}

    static String read(NameContext name) {
        var quoted = name.QUOTED_NAME();
        var text = quoted == null ? lowerCaseText(name) : unquote(quoted.getText());
        CqlError.check(
                text.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES, "A name is longer than 65535 bytes");
        return text;
    }

    static String lowerCaseText(ParseTree tree) {
        return tree.getText().toLowerCase(Locale.ROOT);
    }

    static List<String> read(NamesContext names) {
        return names.name().stream().map(NameReader::read).toList();
    }

    static QualifiedName read(QualifiedNameContext name) {
        return new QualifiedName(
                Optional.ofNullable((@Nullable NameContext) name.keyspace).map(NameReader::read), read(name.own));
    }

    /** Removes the enclosing quotes, and unescapes doubled quotes. */
    static String unquote(String text) {
        if (text.startsWith("$$")) {
            return text.substring(2, text.length() - 2);
        }
        var quote = text.substring(0, 1);
        return text.substring(1, text.length() - 1).replace(quote + quote, quote);
    }

    static TypeName read(TypeContext type) {
        if (type.STRING() != null) {
            return new TypeName(Optional.empty(), type.getText(), List.of(), /* dimension= */ 0);
        }
        if (type.qualifiedName() != null) {
            var name = read(type.qualifiedName());
            return new TypeName(name.keyspace(), name.name(), List.of(), /* dimension= */ 0);
        }
        var parts = type.typeArgument().stream()
                .filter(argument -> argument.type() != null)
                .map(argument -> read(argument.type()))
                .toList();
        int dimension = type.typeArgument().stream()
                .filter(argument -> argument.INTEGER() != null)
                .mapToInt(NameReader::dimension)
                .findFirst()
                .orElse(0);
        return new TypeName(Optional.empty(), type.SET() == null ? read(type.name()) : "set", parts, dimension);
    }

    private static int dimension(TypeArgumentContext argument) {
        try {
            return Integer.parseInt(argument.getText());
        } catch (NumberFormatException e) {
            throw new SyntaxError("Invalid dimension " + argument.getText(), e);
        }
    }

    static Statement.Properties read(List<PropertyContext> properties) {
        var result = new Statement.Properties(new TreeMap<>(), new TreeMap<>());
        for (var property : properties) {
            var name = read(property.name(0));
            if (result.texts().containsKey(name) || result.maps().containsKey(name)) {
                throw new SyntaxError("Multiple definition for property '" + name + "'");
            }
            if (property.literal() != null) {
                result.texts().put(name, text(property.literal()));
            } else if (property.name().size() > 1) {
                result.texts().put(name, read(property.name(1)));
            } else {
                result.maps().put(name, mapOf(property));
            }
        }
        return result;
    }

    private static SortedMap<String, String> mapOf(PropertyContext property) {
        var map = new TreeMap<String, String>();
        for (var entry : property.entry()) {
            if (entry.value instanceof CqlParser.ColumnOfContext) {
                throw new SyntaxError(
                        "no viable alternative at input '" + entry.value.getText() + "': string values must be quoted");
            }
            if (map.put(text(entry.key), text(entry.value)) != null) {
                throw new SyntaxError("Multiple definition for property " + text(entry.key));
            }
        }
        return map;
    }

    private static String text(ParseTree literal) {
        var text = literal.getText();
        return text.startsWith("'") || text.startsWith("$$") ? unquote(text) : text;
    }
}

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
    private NameReader() {}

    static String of(NameContext name) {
        var quoted = name.QUOTED_NAME();
        var text = quoted == null ? lower(name) : unquoted(quoted.getText());
        // Names are limited to 65,535 bytes because they are sent as protocol strings and stored as clustering values
        // in system_schema.
        CqlError.check(text.getBytes(StandardCharsets.UTF_8).length <= 0xFFFF, "A name is longer than 65535 bytes");
        return text;
    }

    static String lower(ParseTree tree) {
        return tree.getText().toLowerCase(Locale.ROOT);
    }

    static List<String> of(NamesContext names) {
        return names.name().stream().map(NameReader::of).toList();
    }

    static QualifiedName of(QualifiedNameContext name) {
        return new QualifiedName(
                Optional.ofNullable((@Nullable NameContext) name.keyspace).map(NameReader::of), of(name.own));
    }

    /** Removes the enclosing quotes, and unescapes doubled quotes. */
    static String unquoted(String text) {
        if (text.startsWith("$$")) {
            return text.substring(2, text.length() - 2);
        }
        var quote = text.substring(0, 1);
        return text.substring(1, text.length() - 1).replace(quote + quote, quote);
    }

    static TypeName of(TypeContext type) {
        if (type.STRING() != null) {
            return new TypeName(Optional.empty(), type.getText(), List.of(), 0);
        }
        if (type.qualifiedName() != null) {
            var name = of(type.qualifiedName());
            return new TypeName(name.keyspace(), name.name(), List.of(), 0);
        }
        var parts = type.typeArgument().stream()
                .filter(argument -> argument.type() != null)
                .map(argument -> of(argument.type()))
                .toList();
        int dimension = type.typeArgument().stream()
                .filter(argument -> argument.INTEGER() != null)
                .mapToInt(NameReader::dimension)
                .findFirst()
                .orElse(0);
        return new TypeName(Optional.empty(), type.SET() == null ? of(type.name()) : "set", parts, dimension);
    }

    private static int dimension(TypeArgumentContext argument) {
        try {
            return Integer.parseInt(argument.getText());
        } catch (NumberFormatException e) {
            throw new SyntaxError("Invalid dimension " + argument.getText(), e);
        }
    }

    static Statement.Properties of(List<PropertyContext> properties) {
        var read = new Statement.Properties(new TreeMap<>(), new TreeMap<>());
        for (var property : properties) {
            var name = of(property.name(0));
            if (read.texts().containsKey(name) || read.maps().containsKey(name)) {
                throw new SyntaxError("Multiple definition for property '" + name + "'");
            }
            if (property.literal() != null) {
                read.texts().put(name, text(property.literal()));
            } else if (property.name().size() > 1) {
                read.texts().put(name, of(property.name(1)));
            } else {
                read.maps().put(name, mapOf(property));
            }
        }
        return read;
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
        return text.startsWith("'") || text.startsWith("$$") ? unquoted(text) : text;
    }
}

package io.ringsim.cql.term;

import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;

/** The type conversions that CAST supports. */
final class Casts {
    private Casts() {}

    /** Returns the cast functions to the given type, one for each source type. */
    static List<CqlFunction> castsTo(SimpleType type, NativeFunctions builtins) {
        var name = "cast_as_" + type;
        var casts = new ArrayList<CqlFunction>();
        if (Numbers.isNumeric(type) && type != SimpleType.COUNTER) {
            for (var from : Numbers.TYPES) {
                if (from != type) {
                    casts.add(CqlFunction.unary(name, from, type, value -> Numbers.cast(from, value, type)));
                }
            }
        } else if (type == SimpleType.TEXT || type == SimpleType.ASCII) {
            for (var from : SimpleType.values()) {
                if (from != type && from != SimpleType.BLOB) {
                    casts.add(CqlFunction.unary(name, from, type, value -> Bytes.utf8(formatAsText(from, value))));
                }
            }
        } else if (type == SimpleType.DATE || type == SimpleType.TIMESTAMP) {
            for (var conversion : builtins.overloadsOf("to_" + type)) {
                casts.add(new CqlFunction(name, conversion.arguments(), type, conversion.body()));
            }
        }
        return casts;
    }

    /** Formats a value for a cast to text. A timestamp uses {@code T} instead of a space between its date and time. */
    private static String formatAsText(SimpleType from, Bytes value) {
        var text = ValueText.print(from, value);
        return from == SimpleType.TIMESTAMP ? text.replace(' ', 'T') : text;
    }
}

package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.data.CompositeType;
import io.ringsim.data.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * Helpers for primary key values. They serialize partition keys and split them into components, enforce the limit on
 * the key length, format key values for messages, and compute tokens, including those of CQL's {@code token(...)}.
 */
final class KeyTokens {
    /** The maximum size of a partition key, a clustering or an indexed value, in bytes. */
    static final int MAX_LENGTH = 0xFFFF;

    private KeyTokens() {}

    /** Serializes a partition key: a single component as is, and several components as a composite. */
    static Bytes keyOf(List<Bytes> parts) {
        checkLength(parts);
        return parts.size() == 1 ? parts.get(0) : CompositeType.of(parts);
    }

    /** Rejects a partition key or clustering that exceeds the maximum length. */
    static void checkLength(List<Bytes> parts) {
        long length = length(parts);
        if (length > MAX_LENGTH) {
            throw CqlError.invalid("Key length of " + length + " is longer than maximum of " + MAX_LENGTH);
        }
    }

    /** Returns the total size of the components, in bytes. */
    static long length(List<Bytes> parts) {
        long length = 0;
        for (var part : parts) {
            length += part.size();
        }
        return length;
    }

    /** Decorates a partition key with its token. Throws an invalid request error if the partitioner rejects the key. */
    static Key decorate(CqlTable table, Bytes key) {
        try {
            return Key.of(table.partitioner(), key);
        } catch (IllegalArgumentException e) {
            throw CqlError.invalid("Invalid partition key: " + e.getMessage(), e);
        }
    }

    /** Splits a serialized partition key into its components. This reverses {@link #keyOf}. */
    static List<Bytes> partsOf(Bytes key, CqlTable table) {
        return table.partitionKey().size() == 1 ? List.of(key) : CompositeType.split(key);
    }

    /** Returns the value of a key column as text, for messages. */
    static String formatValue(Column column, Bytes value) {
        if (value.isEmpty()) {
            return "";
        }
        return column.type() instanceof SimpleType simple
                ? ValueText.print(simple, value)
                : JsonValues.print(column.type(), value, new StatementBudget());
    }

    /** Prepares a {@code token(...)} call, which takes one argument per partition key column. */
    static Expression compileTokenCall(CqlTable table, TermCompiler terms, List<Term> arguments) {
        var columns = table.partitionKey();
        check(
                arguments.size() == columns.size(),
                "Invalid number of arguments in call to function system.token: " + columns.size() + " required but "
                        + arguments.size() + " provided");
        var parts = new ArrayList<Expression>();
        for (int i = 0; i < arguments.size(); i++) {
            parts.add(terms.compileArgument(
                    "token", i, arguments.get(i), columns.get(i).type()));
        }
        var tokenType = TokenType.of(table.partitioner());
        return Expression.of(tokenType.type(), scope -> {
            var values = new ArrayList<Bytes>();
            for (var part : parts) {
                var value = part.compute(scope);
                if (!value.isPresent()) {
                    return Value.NULL;
                }
                values.add(value.bytes());
            }
            return Value.of(tokenType.value(decorate(table, keyOf(values)).token()));
        });
    }
}

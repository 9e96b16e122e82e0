package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.Statement;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Handles statements about unsupported features: user-defined functions and aggregates, triggers and
 * materialized views. Each is rejected with an error, except DROP FUNCTION or DROP AGGREGATE with IF EXISTS, which does
 * nothing.
 */
record UnsupportedStatements(Optional<String> currentKeyspace) {
    private static final Pattern DROP =
            Pattern.compile("(?is)DROP\\s+(FUNCTION|AGGREGATE)\\s+(IF\\s+EXISTS\\s+)?([\\w.\"]+)\\s*(\\(.*\\))?.*");
    private static final Pattern AGGREGATE = Pattern.compile(
            "(?is)CREATE\\s+(?:OR\\s+REPLACE\\s+)?AGGREGATE\\s.*\\((.*?)\\)\\s*SFUNC\\s+(\\w+)\\s+STYPE\\s+(\\S+).*");

    SchemaChange execute(Statement.Unsupported statement) {
        var words = statement.keywords();
        var text = statement.text();
        if (words.endsWith("VIEW") || words.endsWith("MATERIALIZED")) {
            throw invalid("Materialized views are disabled. Enable in cassandra.yaml to use.");
        } else if (words.equals("CREATE FUNCTION")) {
            throw invalid("User-defined functions are disabled in cassandra.yaml - set"
                    + " user_defined_functions_enabled=true to enable");
        }
        var drop = DROP.matcher(text);
        if (drop.matches()) {
            return drop(drop);
        }
        var aggregate = AGGREGATE.matcher(text);
        if (aggregate.matches()) {
            throw invalid("State function " + qualified(aggregate.group(2)) + "(" + aggregate.group(3) + ", "
                    + aggregate.group(1) + ") doesn't exist");
        }
        throw CqlError.unsupported(words);
    }

    private SchemaChange drop(Matcher drop) {
        var kind = drop.group(1).toLowerCase(Locale.ROOT);
        var arguments = drop.group(4) == null ? "" : drop.group(4);
        check(
                drop.group(2) != null,
                (kind.equals("function") ? "Function" : "Aggregate") + " '" + qualified(drop.group(3)) + arguments
                        + "' doesn't exist");
        return SchemaChange.NO_CHANGE;
    }

    private String qualified(String name) {
        return name.contains(".") || currentKeyspace.isEmpty() ? name : currentKeyspace.get() + "." + name;
    }
}

package io.ringsim.host.local;

import io.ringsim.cql.ddl.SystemKeyspaceNames;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.type.CqlName;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects statements by operation, keyspace and table. An empty component matches any value, except that the requests
 * with which drivers connect and read metadata match only if the selector names them.
 */
record StatementSelector(Optional<Verb> verb, Optional<String> keyspace, Optional<String> table) {
    /** The operation of a statement. */
    enum Verb {
        SELECT,
        INSERT,
        UPDATE,
        DELETE,
        BATCH,
        TRUNCATE,
        CREATE,
        ALTER,
        DROP,
        USE,
        OTHER;

        /** Returns whether this is a read or a write. These verbs are declared first, up to {@link #BATCH}. */
        boolean hasConsistencyLevel() {
            return compareTo(BATCH) <= 0;
        }
    }

    /** An operation on a table or keyspace. A name that does not apply is empty. */
    record Access(Verb verb, String keyspace, String table) {
        /** Returns the accesses of a statement: one for each write of a batch, otherwise exactly one. */
        static Stream<Access> of(Statement statement, Optional<String> currentKeyspace) {
            return switch (statement) {
                case Statement.Batch batch -> batch.writes().stream().flatMap(write -> of(write, currentKeyspace));
                case Statement.Select select -> onTable(Verb.SELECT, select.table(), currentKeyspace);
                case Statement.Update update -> onTable(Verb.UPDATE, update.table(), currentKeyspace);
                case Statement.Delete delete -> onTable(Verb.DELETE, delete.table(), currentKeyspace);
                case Statement.Write insert -> onTable(Verb.INSERT, insert.table(), currentKeyspace);
                case Statement.Truncate truncate -> onTable(Verb.TRUNCATE, truncate.table(), currentKeyspace);
                case Statement.CreateTable create -> onTable(Verb.CREATE, create.name(), currentKeyspace);
                case Statement.AlterTable alter -> onTable(Verb.ALTER, alter.name(), currentKeyspace);
                case Statement.DropTable drop -> onTable(Verb.DROP, drop.name(), currentKeyspace);
                case Statement.Use _ -> Stream.of(new Access(Verb.USE, "", ""));
                default -> Stream.of(new Access(Verb.OTHER, "", ""));
            };
        }

        private static Stream<Access> onTable(Verb verb, QualifiedName name, Optional<String> currentKeyspace) {
            return Stream.of(
                    new Access(verb, name.keyspace().or(() -> currentKeyspace).orElse(""), name.name()));
        }

        @Override
        public String toString() {
            return table.isEmpty() ? verb.name() : verb + " " + new QualifiedName(Optional.of(keyspace), table);
        }
    }

    private static final String NAME = "\\w++|\"\\w++\"|\\*";

    private static final Pattern SYNTAX = Pattern.compile(
            "(?:(?<verb>SELECT|INSERT|UPDATE|DELETE|BATCH|TRUNCATE|(?:CREATE|ALTER|DROP)(?=\\s+TABLE))\\b\\s*)?"
                    + "(?:(?:(?:\\*\\s*)?FROM|INTO|TABLE)\\b\\s*)?"
                    + "(?:(?:(?<keyspace>" + NAME + ")\\.)?(?<table>" + NAME + "))?",
            Pattern.CASE_INSENSITIVE);

    /**
     * Parses the beginning of a statement up to its table, such as {@code INSERT INTO shop.orders}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    static StatementSelector parse(String text) {
        var parts = SYNTAX.matcher(text.strip());
        if (!parts.matches() || isReservedWord(parts.group("table"))) {
            throw new IllegalArgumentException("cannot select statements by '" + text
                    + "'; give only an operation, a table or both, such as 'INSERT INTO orders',"
                    + " 'SELECT FROM shop.orders', 'UPDATE', 'BATCH', 'CREATE TABLE', 'shop.*' or '*'");
        }
        return new StatementSelector(
                Optional.ofNullable(parts.group("verb")).map(word -> Verb.valueOf(word.toUpperCase(Locale.ROOT))),
                parseName(parts.group("keyspace")),
                parseName(parts.group("table")));
    }

    private static boolean isReservedWord(@Nullable String identifier) {
        return identifier != null && CqlName.RESERVED.contains(identifier.toLowerCase(Locale.ROOT));
    }

    private static Optional<String> parseName(@Nullable String identifier) {
        return Optional.ofNullable(identifier)
                .filter(name -> !name.equals("*"))
                .map(name -> name.startsWith("\"") ? CqlName.unquote(name) : name.toLowerCase(Locale.ROOT));
    }

    /** Returns true if only statements for an existing user table can match. */
    boolean needsUserTable() {
        boolean namesUserData =
                keyspace.map(name -> !SystemKeyspaceNames.ALL.contains(name)).orElse(table.isPresent());
        boolean createsOrDrops = verb.filter(selected -> selected == Verb.CREATE || selected == Verb.DROP)
                .isPresent();
        return namesUserData && !createsOrDrops;
    }

    /** Returns whether the selector matches a table, regardless of the selector's verb. */
    boolean matches(TableId id) {
        return matches(new Access(verb.orElse(Verb.OTHER), id.keyspace(), id.table()), /* isInBatch= */ true);
    }

    boolean matches(Access access, boolean isInBatch) {
        boolean matchesVerb = verb.map(selected -> selected == Verb.BATCH ? isInBatch : selected == access.verb())
                .orElse(access.verb() != Verb.USE);
        boolean matchesKeyspace =
                keyspace.map(access.keyspace()::equals).orElse(!SystemKeyspaceNames.ALL.contains(access.keyspace()));
        boolean matchesTable = table.map(access.table()::equals).orElse(true);
        return matchesVerb && matchesKeyspace && matchesTable;
    }

    static List<TableId> userTables(Schema schema) {
        return schema.metadata().stream()
                .map(TableMetadata::id)
                .filter(parse("*")::matches)
                .toList();
    }

    /** Throws {@link IllegalArgumentException} if the selector matches no user table. */
    static void checkExists(String selector, Schema schema) {
        var tables = userTables(schema);
        if (tables.stream().noneMatch(parse(selector)::matches)) {
            throw new IllegalArgumentException("no table matches '" + selector + "'; the tables are " + tables);
        }
    }
}

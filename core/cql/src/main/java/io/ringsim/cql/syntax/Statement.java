package io.ringsim.cql.syntax;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The syntax tree of a CQL statement. The names in it are not resolved until the statement is prepared. */
public sealed interface Statement {
    /**
     * A SELECT statement.
     *
     * @param selectors the selected terms; empty for {@code SELECT *}
     */
    record Select(
            QualifiedName table,
            boolean isJson,
            boolean isDistinct,
            List<Selector> selectors,
            List<Relation> where,
            List<Term> groupBy,
            List<Ordering> orderBy,
            Optional<Term> perPartitionLimit,
            Optional<Term> limit,
            boolean allowsFiltering)
            implements Statement {}

    record Selector(Term term, Optional<String> alias) {}

    /**
     * A column of an ORDER BY clause.
     *
     * @param nearestTo the vector of ANN OF; empty for an ordering by the column's value
     */
    record Ordering(String column, boolean isDescending, Optional<Term> nearestTo) {}

    /** An INSERT, UPDATE or DELETE statement, alone or in a batch. */
    sealed interface Write extends Statement {
        QualifiedName table();

        Using using();
    }

    /** The USING clause of a write: its timestamp and TTL. */
    record Using(Optional<Term> timestamp, Optional<Term> ttl) {
        public static final Using NONE = new Using(Optional.empty(), Optional.empty());
    }

    record Insert(QualifiedName table, List<String> columns, List<Term> values, boolean ifNotExists, Using using)
            implements Write {}

    /**
     * An INSERT JSON statement.
     *
     * @param defaultsToUnset whether columns that the JSON omits are left unchanged (DEFAULT UNSET)
     */
    record InsertJson(QualifiedName table, Term json, boolean defaultsToUnset, boolean ifNotExists, Using using)
            implements Write {}

    record Update(
            QualifiedName table, Using using, List<Assignment> assignments, List<Relation> where, Condition condition)
            implements Write {}

    record Delete(QualifiedName table, Using using, List<Deletion> deletions, List<Relation> where, Condition condition)
            implements Write {}

    enum Change {
        SET,
        ADD,
        PREPEND,
        SUBTRACT
    }

    /** An assignment to a column, element or field in the SET clause of an UPDATE. */
    record Assignment(String column, Relation.Part part, Change change, Term value) {
        /** Returns the assignment as it appears in error messages. */
        @Override
        public String toString() {
            return column + part.key().map(key -> "[" + key + "]").orElse("")
                    + part.field().map(field -> "." + field).orElse("") + " = "
                    + switch (change) {
                        case SET -> value.toString();
                        case ADD -> column + " + " + value;
                        case SUBTRACT -> column + " - " + value;
                        case PREPEND -> value + " + " + column;
                    };
        }
    }

    record Deletion(String column, Relation.Part part) {}

    /** The IF clause of an UPDATE or DELETE. */
    record Condition(boolean ifExists, List<Relation> tests) {
        public static final Condition NONE = new Condition(false, List.of());
    }

    enum BatchKind {
        LOGGED,
        UNLOGGED,
        COUNTER
    }

    record Batch(BatchKind kind, Using using, List<Write> writes) implements Statement {}

    record Use(String keyspace) implements Statement {}

    record Truncate(QualifiedName table) implements Statement {}

    record CreateKeyspace(String name, boolean ifNotExists, Properties properties) implements Statement {}

    record AlterKeyspace(String name, boolean ifExists, Properties properties) implements Statement {}

    record DropKeyspace(String name, boolean ifExists) implements Statement {}

    /** The properties of a WITH clause, keyed by lower-case name and split into single values and maps. */
    record Properties(SortedMap<String, String> texts, SortedMap<String, SortedMap<String, String>> maps) {}

    /**
     * A CREATE TABLE statement.
     *
     * @param primaryKeys all PRIMARY KEY declarations; a valid statement has exactly one
     * @param clusteringOrder the columns of CLUSTERING ORDER BY
     */
    record CreateTable(
            QualifiedName name,
            boolean ifNotExists,
            List<ColumnSpec> columns,
            List<PrimaryKey> primaryKeys,
            List<Ordering> clusteringOrder,
            boolean isCompact,
            Properties properties)
            implements Statement {}

    record ColumnSpec(String name, TypeName type, boolean isStatic) {}

    record PrimaryKey(List<String> partition, List<String> clustering) {}

    /** An ALTER TABLE statement with a single alteration. */
    record AlterTable(QualifiedName name, boolean ifExists, Alteration alteration) implements Statement {}

    sealed interface Alteration {}

    record AddColumns(boolean ifNotExists, List<ColumnSpec> columns) implements Alteration {}

    /**
     * Drops columns, discarding the data written up to the given timestamp (microseconds), or up to now if no timestamp
     * is given.
     */
    record DropColumns(boolean ifExists, List<String> columns, Optional<Long> timestamp) implements Alteration {}

    record RenameColumns(boolean ifExists, List<Renaming> renamings) implements Alteration {}

    record Renaming(String from, String to) {}

    /** A change of a column's or field's type, which is always rejected. */
    record ChangeType() implements Alteration {}

    record ChangeProperties(Properties properties) implements Alteration {}

    record DropTable(QualifiedName name, boolean ifExists) implements Statement {}

    record CreateType(QualifiedName name, boolean ifNotExists, List<ColumnSpec> fields) implements Statement {}

    record AlterType(QualifiedName name, boolean ifExists, Alteration alteration) implements Statement {}

    record DropType(QualifiedName name, boolean ifExists) implements Statement {}

    /**
     * A CREATE INDEX statement.
     *
     * @param name the index name; if empty, a name is generated from the table and column names
     * @param part the index target: {@code values}, {@code keys}, {@code entries} or {@code full}; empty if not
     *     specified
     * @param using the index class; empty if not specified
     */
    record CreateIndex(
            Optional<QualifiedName> name,
            boolean ifNotExists,
            QualifiedName table,
            String column,
            String part,
            boolean isCustom,
            String using,
            Properties properties)
            implements Statement {}

    record DropIndex(QualifiedName name, boolean ifExists) implements Statement {}

    /**
     * A DESCRIBE statement.
     *
     * @param withInternals whether table ids and dropped columns are included
     */
    record Describe(Target target, Optional<QualifiedName> name, boolean withInternals) implements Statement {
        /** What is described, named by the keywords that follow DESCRIBE. A plural lists only names. */
        public enum Target {
            CLUSTER,
            SCHEMA,
            FULL_SCHEMA,
            KEYSPACES,
            TABLES,
            TYPES,
            FUNCTIONS,
            AGGREGATES,
            KEYSPACE,
            ONLY_KEYSPACE,
            TABLE,
            INDEX,
            MATERIALIZED_VIEW,
            TYPE,
            FUNCTION,
            AGGREGATE,
            /** A name without a keyword. */
            ANY
        }
    }

    record DropView(QualifiedName name, boolean ifExists) implements Statement {}

    /**
     * A DROP FUNCTION or DROP AGGREGATE statement.
     *
     * @param signature the argument types in parentheses; empty if not specified
     */
    record DropFunction(QualifiedName name, String signature, boolean isAggregate, boolean ifExists)
            implements Statement {}

    /** A statement that manages or lists roles and their permissions. */
    sealed interface RoleStatement extends Statement {}

    /** A CREATE ROLE or CREATE USER statement. */
    record CreateRole(String name, boolean ifNotExists, RoleOptions options) implements RoleStatement {}

    record AlterRole(String name, boolean ifExists, RoleOptions options) implements RoleStatement {}

    record DropRole(String name, boolean ifExists) implements RoleStatement {}

    /** A LIST ROLES or LIST USERS statement. LIST USERS shows only the roles that can log in. */
    record ListRoles(Optional<String> role, boolean isRecursive, boolean usersOnly) implements RoleStatement {}

    /** A GRANT or REVOKE of one role to another. */
    record ChangeMembership(boolean isGrant, String role, String grantee) implements RoleStatement {}

    /**
     * A GRANT or REVOKE of permissions.
     *
     * @param permissions the named permissions; empty for ALL PERMISSIONS
     */
    record ChangePermissions(boolean isGrant, List<Permission> permissions, AuthResource resource, String grantee)
            implements RoleStatement {}

    /**
     * A LIST PERMISSIONS statement.
     *
     * @param permissions the named permissions; empty for ALL PERMISSIONS
     * @param isRecursive whether permissions on the parents of the resource are included
     */
    record ListPermissions(
            List<Permission> permissions, Optional<AuthResource> resource, Optional<String> role, boolean isRecursive)
            implements RoleStatement {}

    /** The options of a CREATE ROLE or ALTER ROLE statement. An option that the statement does not set is empty. */
    record RoleOptions(Optional<Password> password, Optional<Boolean> canLogIn, Optional<Boolean> isSuperuser) {}

    /** A plain-text password or a bcrypt hash. */
    record Password(String text, boolean isHashed) {
        /** Returns a placeholder, to keep the password out of logs. */
        @Override
        public String toString() {
            return "a password";
        }
    }
}

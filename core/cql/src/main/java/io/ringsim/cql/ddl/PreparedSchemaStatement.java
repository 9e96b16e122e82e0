package io.ringsim.cql.ddl;

import static com.datastax.oss.protocol.internal.ProtocolConstants.ConsistencyLevel.QUORUM;
import static io.ringsim.cql.response.CqlError.check;

import com.datastax.oss.protocol.internal.response.error.Unavailable;
import com.datastax.oss.protocol.internal.response.error.WriteTimeout;
import com.datastax.oss.protocol.internal.response.result.Rows;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.node.Node;
import io.ringsim.probe.Probe;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A prepared statement that changes the schema or manages roles. The change is computed against the current schema at
 * execution time, and is recomputed if a concurrent change is applied first. This node's schema may be outdated. So
 * even if a statement is rejected or has no effect, the unchanged schema is proposed to the metadata log, whose reply
 * says whether a newer schema exists.
 *
 * @param schema supplies the current schema
 */
public record PreparedSchemaStatement(
        Statement statement, Optional<String> currentKeyspace, Supplier<Schema> schema, Supplier<TopologySummary> ring)
        implements Prepared {
    /** The limit on the serialized schema, which every node holds, stores and sends as a whole. */
    private static final int MAX_SCHEMA_BYTES = 2 << 20;

    private static final String STREAMING_WARNING = "Streaming to the new replicas continues, and needs no repair. The"
            + " former replication applies until it has ended; ringsim status shows the change meanwhile."
            + " If a node of a dropped datacenter is down, the writes that only it has are lost.";

    private static final WireCodec CODEC = new WireCodec(MAX_SCHEMA_BYTES);

    @Override
    public StatementStep execute(ExecutionOptions request) {
        return attemptChange(schema.get(), request.timeSource().micros(), request.login());
    }

    /**
     * Authorizes the statement, computes its change and proposes the change to the metadata log.
     *
     * @param from the schema that the change is based on
     * @param micros the time at which the statement was executed
     */
    private StatementStep attemptChange(Schema from, long micros, Optional<Login> login) {
        login.ifPresent(user -> authorize(user, from));
        SchemaChange change;
        try {
            change = computeChange(from, micros, login);
        } catch (CqlError rejection) {
            Probe.DDL_REJECTED.reach();
            // Proposing the unchanged schema reveals whether the rejection was based on an outdated one.
            return propose(from, from, micros, login, outcome -> {
                throw rejection;
            });
        }
        if (change.response().message() instanceof Rows) {
            // A LIST statement only reads the schema.
            return new StatementStep.Done(change.response());
        }

        var to = change.newSchema()
                .map(new AutomaticGrants(statement, currentKeyspace, login)::applyTo)
                .orElse(from);
        checkSize(from, to);
        boolean isRepeatedCreation = change.newSchema().isEmpty() && isCreation();
        return propose(
                from,
                to,
                micros,
                login,
                outcome -> isRepeatedCreation ? new StatementStep.Done(change.response()) : onOutcome(outcome, change));
    }

    /** Rejects a change that makes the schema grow beyond its limit. A change that shrinks the schema always passes. */
    private static void checkSize(Schema from, Schema to) {
        int bytes = CODEC.write(to).length;
        check(
                bytes <= MAX_SCHEMA_BYTES || bytes <= CODEC.write(from).length,
                "The schema, with its roles and permissions, would have " + bytes + " bytes, but the limit is "
                        + MAX_SCHEMA_BYTES + "; drop unused tables, types or roles");
    }

    /**
     * Returns true if the statement creates an object or adds a column. Applications repeat such statements with
     * {@code IF NOT EXISTS} at each start. As in Cassandra 5.0, a repetition succeeds even if no majority is available.
     */
    private boolean isCreation() {
        return statement instanceof Statement.CreateKeyspace
                || statement instanceof Statement.CreateTable
                || statement instanceof Statement.CreateType
                || statement instanceof Statement.CreateIndex
                || statement instanceof Statement.CreateRole
                || (statement instanceof Statement.AlterTable alter
                        && alter.alteration() instanceof Statement.AddColumns);
    }

    /** Proposes a change, and starts again if the schema that it is based on is not the newest. */
    private StatementStep propose(
            Schema from, Schema to, long micros, Optional<Login> login, Function<SchemaOutcome, StatementStep> next) {
        return new StatementStep.Ask<>(
                SchemaOutcome.class,
                replyTo -> new Node.ChangeSchema(from, to, replyTo),
                outcome -> outcome instanceof SchemaOutcome.Outdated outdated
                        ? attemptChange(outdated.current(), micros, login)
                        : next.apply(outcome));
    }

    /**
     * Checks the user's permissions. They are read from the schema that the change is based on, so the statement cannot
     * take effect after a concurrent REVOKE.
     */
    private void authorize(Login login, Schema from) {
        var roles = new Roles(from, login.configuredUsers());
        roles.checkActive(login);
        RequiredPermission.of(statement, currentKeyspace, from)
                .forEach(required -> roles.check(login.user(), required.permission(), required.resource()));
    }

    private StatementStep onOutcome(SchemaOutcome outcome, SchemaChange change) {
        if (outcome instanceof SchemaOutcome.Refused refused) {
            throw CqlError.invalid(refused.reason());
        } else if (outcome instanceof SchemaOutcome.Unavailable unavailable) {
            throw new CqlError(
                    new Unavailable(unavailable.reason(), QUORUM, unavailable.required(), unavailable.alive()));
        } else if (outcome instanceof SchemaOutcome.TimedOut timeout) {
            throw new CqlError(
                    new WriteTimeout(timeout.reason(), QUORUM, timeout.received(), timeout.required(), "CAS"));
        }
        var changed = (SchemaOutcome.Changed) outcome;
        boolean isStreaming = statement instanceof Statement.AlterKeyspace alter
                && changed.now()
                        .keyspace(alter.name())
                        .filter(KeyspaceDefinition::isChangingReplication)
                        .isPresent();
        return new StatementStep.Done(
                change.response().withWarnings(isStreaming ? List.of(STREAMING_WARNING) : changed.warnings()));
    }

    private SchemaChange computeChange(Schema from, long micros, Optional<Login> login) {
        RequiredPermission.of(statement, currentKeyspace, from).forEach(SystemKeyspace::checkModifiable);
        return switch (statement) {
            case Statement.CreateTable create -> new TableChanges(from, currentKeyspace).create(create);
            case Statement.AlterTable alter -> new TableChanges(from, currentKeyspace).alter(alter, micros);
            case Statement.DropTable drop -> new TableChanges(from, currentKeyspace).drop(drop);
            case Statement.CreateKeyspace create -> KeyspaceChanges.create(from, create, ring.get());
            case Statement.AlterKeyspace alter -> KeyspaceChanges.alter(from, alter, ring.get());
            case Statement.DropKeyspace drop -> KeyspaceChanges.drop(from, drop);
            case Statement.CreateType create -> new TypeChanges(from, currentKeyspace).create(create);
            case Statement.AlterType alter -> new TypeChanges(from, currentKeyspace).alter(alter);
            case Statement.DropType drop -> new TypeChanges(from, currentKeyspace).drop(drop);
            case Statement.CreateIndex create -> new IndexChanges(from, currentKeyspace).create(create);
            case Statement.DropIndex drop -> new IndexChanges(from, currentKeyspace).drop(drop);
            case Statement.DropView drop -> {
                var name = Catalog.keyspaceOf(drop.name(), currentKeyspace) + "."
                        + drop.name().name();
                check(drop.ifExists(), "Materialized view '" + name + "' doesn't exist");
                yield SchemaChange.NO_CHANGE;
            }
            case Statement.RoleStatement roles -> RoleStatements.execute(roles, from, login, currentKeyspace, micros);
            case Statement.DropFunction drop -> {
                var name = Catalog.keyspaceOf(drop.name(), currentKeyspace) + "."
                        + drop.name().name() + drop.signature();
                check(drop.ifExists(), (drop.isAggregate() ? "Aggregate '" : "Function '") + name + "' doesn't exist");
                yield SchemaChange.NO_CHANGE;
            }
            default -> throw new IllegalStateException("not a schema statement: " + statement.getClass());
        };
    }
}

package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.node.Node;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A prepared statement that changes the schema or manages roles. The change is computed against the current schema at
 * execution time, and is recomputed if a concurrent change is applied first.
 *
 * @param schema supplies the current schema
 */
public record PreparedSchemaStatement(
        Statement statement, Optional<String> currentKeyspace, Supplier<Schema> schema, Supplier<TopologySummary> ring)
        implements Prepared {
    @Override
    public StatementStep execute(ExecutionOptions request) {
        return change(schema.get(), request.moment().micros(), request.login());
    }

    private StatementStep change(Schema from, long micros, Optional<Login> login) {
        login.ifPresent(user -> authorize(user, from));
        var change = computeChange(from, micros, login);
        return change.to()
                .map(new AutomaticGrants(statement, currentKeyspace, login)::appliedTo)
                .<StatementStep>map(to -> new StatementStep.Ask<>(
                        SchemaOutcome.class,
                        replyTo -> new Node.ChangeSchema(from, to, replyTo),
                        outcome -> onOutcome(outcome, change, micros, login)))
                .orElseGet(() -> new StatementStep.Done(change.response()));
    }

    /** Checks against the schema that is changed, so that no change is applied after a concurrent REVOKE. */
    private void authorize(Login login, Schema from) {
        var roles = new Roles(from, login.configuredUsers());
        roles.checkActive(login);
        RequiredPermission.of(statement, currentKeyspace, from)
                .forEach(required -> roles.check(login.user(), required.permission(), required.resource()));
    }

    private StatementStep onOutcome(SchemaOutcome outcome, SchemaChange change, long micros, Optional<Login> login) {
        if (outcome instanceof SchemaOutcome.Outdated outdated) {
            return change(outdated.current(), micros, login);
        } else if (outcome instanceof SchemaOutcome.Refused refused) {
            throw CqlError.invalid(refused.reason());
        }
        return new StatementStep.Done(change.response());
    }

    private SchemaChange computeChange(Schema from, long micros, Optional<Login> login) {
        if (statement instanceof Statement.CreateTable create) {
            return new TableChanges(from, currentKeyspace).create(create);
        } else if (statement instanceof Statement.AlterTable alter) {
            return new TableChanges(from, currentKeyspace).alter(alter, micros);
        } else if (statement instanceof Statement.DropTable drop) {
            return new TableChanges(from, currentKeyspace).drop(drop);
        } else if (statement instanceof Statement.CreateKeyspace create) {
            return KeyspaceChanges.create(from, create, ring.get());
        } else if (statement instanceof Statement.AlterKeyspace alter) {
            return KeyspaceChanges.alter(from, alter, ring.get());
        } else if (statement instanceof Statement.DropKeyspace drop) {
            return KeyspaceChanges.drop(from, drop);
        } else if (statement instanceof Statement.CreateType create) {
            return new TypeChanges(from, currentKeyspace).create(create);
        } else if (statement instanceof Statement.AlterType alter) {
            return new TypeChanges(from, currentKeyspace).alter(alter);
        } else if (statement instanceof Statement.DropType drop) {
            return new TypeChanges(from, currentKeyspace).drop(drop);
        } else if (statement instanceof Statement.CreateIndex create) {
            return new IndexChanges(from, currentKeyspace).create(create);
        } else if (statement instanceof Statement.DropIndex drop) {
            return new IndexChanges(from, currentKeyspace).drop(drop);
        } else if (statement instanceof Statement.DropView drop) {
            var name = Catalog.keyspaceOf(drop.name(), currentKeyspace) + "."
                    + drop.name().name();
            check(drop.ifExists(), "Materialized view '" + name + "' doesn't exist");
            return SchemaChange.NO_CHANGE;
        } else if (statement instanceof Statement.RoleStatement roles) {
            return RoleStatements.execute(roles, from, login, currentKeyspace, micros);
        } else if (statement instanceof Statement.Unsupported other) {
            return new UnsupportedStatements(currentKeyspace).execute(other);
        }
        throw CqlError.unsupported("This");
    }
}

package io.ringsim.cql.ddl;

import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.statement.Login;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;

/**
 * Adjusts the grants as part of a schema change. The creator of a keyspace, table or role receives all permissions on
 * it. Grants on a dropped object are removed, so that they do not apply to a later object of the same name.
 */
record AutomaticGrants(Statement statement, Optional<String> currentKeyspace, Optional<Login> login) {
    /** Returns the result of the statement with the grants adjusted. */
    Schema appliedTo(Schema changed) {
        if (statement instanceof Statement.DropKeyspace || statement instanceof Statement.DropTable) {
            return withoutDroppedData(changed);
        } else if (statement instanceof Statement.DropRole drop) {
            return withoutRole(changed, drop.name());
        }
        // A user that was removed from the configuration leaves grants behind, which a new role must not inherit.
        var clean = statement instanceof Statement.CreateRole create ? withoutRole(changed, create.name()) : changed;
        return login.flatMap(creator -> created()
                        .map(resource -> new Grant(creator.user(), resource, resource.applicablePermissions())))
                .map(grant -> grant.savedIn(clean))
                .orElse(clean);
    }

    private Optional<AuthResource> created() {
        if (statement instanceof Statement.CreateKeyspace create) {
            return Optional.of(AuthResource.ofKeyspace(create.name()));
        } else if (statement instanceof Statement.CreateTable create) {
            return Optional.of(AuthResource.ofTable(
                    Catalog.keyspaceOf(create.name(), currentKeyspace),
                    create.name().name()));
        } else if (statement instanceof Statement.CreateRole create) {
            return Optional.of(AuthResource.ofRole(create.name()));
        }
        return Optional.empty();
    }

    private static Schema withoutDroppedData(Schema changed) {
        var roles = new Roles(changed, List.of());
        var result = changed;
        for (var grant : roles.grants()) {
            if (grant.resource().isData() && !roles.exists(grant.resource())) {
                result = result.without(grant.described());
            }
        }
        return result;
    }

    private static Schema withoutRole(Schema changed, String role) {
        var roles = new Roles(changed, List.of());
        var result = changed;
        for (var grant : roles.grants()) {
            if (grant.role().equals(role) || grant.resource().equals(AuthResource.ofRole(role))) {
                result = result.without(grant.described());
            }
        }
        for (var membership : roles.memberships()) {
            if (membership.role().equals(role) || membership.member().equals(role)) {
                result = result.without(membership.described());
            }
        }
        return result;
    }
}

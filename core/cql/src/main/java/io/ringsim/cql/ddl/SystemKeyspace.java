package io.ringsim.cql.ddl;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.ReplicationParser;
import io.ringsim.cql.syntax.AuthResource;
import io.ringsim.cql.syntax.Permission;
import io.ringsim.ring.Keyspace;
import io.ringsim.schema.Described;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The options of a system keyspace. They do not affect where data is stored, because every node generates the rows of the
 * system tables itself. The schema has the options only once they are altered, or declared by a scenario. In a Cassandra
 * profile, it then has a {@link KeyspaceDefinition}, which topology operations check like any other. A RingSim ring has
 * only a description for clients.
 */
public record SystemKeyspace(String name, boolean durableWrites, SortedMap<String, String> replication) {
    private static final String KIND = "options";
    private static final String DURABLE = "durable_writes";

    /** Returns the system keyspaces that are not virtual, sorted by name. */
    public static List<SystemKeyspace> all(Schema schema) {
        return SystemKeyspaceNames.ALL.stream()
                .filter(name -> !SystemKeyspaceNames.isVirtual(name))
                .map(name -> of(schema, name))
                .toList();
    }

    /** Returns the current options of a system keyspace that is not virtual. */
    public static SystemKeyspace of(Schema schema, String name) {
        var defined = schema.keyspace(name);
        if (defined.isPresent()) {
            return new SystemKeyspace(
                    name, defined.get().durableWrites(), defined.get().replication());
        }
        var options = new TreeMap<>(schema.describedObjects(KIND, name).stream()
                .findFirst()
                .map(Described::properties)
                .orElseGet(() -> defaults(name)));
        boolean isDurable = !"false".equals(options.remove(DURABLE));
        return new SystemKeyspace(name, isDurable, options);
    }

    private static SortedMap<String, String> defaults(String name) {
        var options = new TreeMap<String, String>();
        int factor = defaultFactor(name);
        options.put("class", "org.apache.cassandra.locator." + (factor > 0 ? "SimpleStrategy" : "LocalStrategy"));
        if (factor > 0) {
            options.put("replication_factor", Integer.toString(factor));
        }
        return options;
    }

    /** Returns Cassandra's default replication factor of a keyspace, or 0 if the keyspace is not replicated. */
    private static int defaultFactor(String name) {
        return switch (name) {
            case "system_auth" -> 1;
            case "system_traces" -> 2;
            case "system_distributed" -> 3;
            default -> 0;
        };
    }

    /** Returns true for the system keyspaces that Cassandra replicates, whose options can be altered. */
    static boolean isReplicated(String name) {
        return defaultFactor(name) > 0;
    }

    /**
     * Rejects every change to a system keyspace, except ALTER KEYSPACE on a replicated one. Follows
     * {@code ClientState#preventSystemKSSchemaModification}.
     */
    static void checkModifiable(RequiredPermission change) {
        var name = change.resource().keyspace();
        if (isReplicated(name)) {
            if (change.permission() != Permission.ALTER || change.resource().kind() != AuthResource.Kind.KEYSPACE) {
                throw CqlError.unauthorized("Cannot " + change.permission() + " " + change.resource());
            }
        } else if (SystemKeyspaceNames.ALL.contains(name)) {
            throw CqlError.unauthorized(name + " keyspace is not user-modifiable.");
        }
    }

    KeyspaceDefinition definition() {
        return new KeyspaceDefinition(
                new Keyspace(name, ReplicationParser.strategy(replication)), durableWrites, replication);
    }

    static Described toSchemaEntry(KeyspaceDefinition altered) {
        var options = new TreeMap<>(altered.replication());
        options.put(DURABLE, String.valueOf(altered.durableWrites()));
        var name = altered.keyspace().name();
        return new Described(KIND, name, name, options);
    }
}

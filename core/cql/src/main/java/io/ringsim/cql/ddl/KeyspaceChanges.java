package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.ReplicationParser;
import io.ringsim.cql.schema.TableProperties;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.ring.Keyspace;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the schema changes for CREATE, ALTER and DROP KEYSPACE. */
final class KeyspaceChanges {
    private static final String TARGET = "KEYSPACE";
    private static final boolean DEFAULT_DURABLE_WRITES = true;

    private KeyspaceChanges() {}

    static SchemaChange create(Schema schema, Statement.CreateKeyspace create, TopologySummary ring) {
        var name = create.name();
        check(!SystemKeyspaceNames.ALL.contains(name), "System keyspace '" + name + "' is not user-modifiable");
        check(
                name.matches("\\w{1,48}"),
                "Keyspace name must not be empty, more than 48 characters long, or contain"
                        + " non-alphanumeric-underscore characters (got '" + name + "')");
        if (schema.keyspace(name).isPresent()) {
            if (create.ifNotExists()) {
                return SchemaChange.NO_CHANGE;
            }
            throw CqlError.alreadyExists("Cannot add existing keyspace \"" + name + "\"", name, /* table= */ "");
        }
        var definition = define(name, create.properties(), DEFAULT_DURABLE_WRITES, new TreeMap<>(), ring);
        return SchemaChange.of(
                schema.withDefinition(definition),
                "CREATED",
                TARGET,
                name,
                /* name= */ "",
                replicationWarnings(definition, ring));
    }

    /**
     * Returns a warning for each replication factor that exceeds the number of nodes. Follows
     * {@code maybeWarnOnOptions} of Cassandra's replication strategies.
     */
    private static List<String> replicationWarnings(KeyspaceDefinition definition, TopologySummary ring) {
        var warnings = new ArrayList<String>();
        for (var entry : definition.replication().entrySet()) {
            String option = entry.getKey();
            if (option.equals("class")) {
                continue;
            }
            String factor = entry.getValue();
            boolean isRingWide = option.equals("replication_factor");
            int nodeCount = isRingWide ? ring.nodeCount() : ring.nodeCount(option);
            if (nodeCount > 0 && Integer.parseInt(factor) > nodeCount) {
                warnings.add("Your replication factor " + factor + " for keyspace "
                        + definition.keyspace().name() + " is higher than the number of nodes " + nodeCount
                        + (isRingWide ? "" : " for datacenter " + option));
            }
        }
        return warnings;
    }

    /** Returns the client warnings of ALTER KEYSPACE. Follows {@code AlterKeyspaceStatement#clientWarnings}. */
    private static List<String> alterWarnings(
            KeyspaceDefinition before, KeyspaceDefinition after, TopologySummary ring) {
        var warnings = new ArrayList<>(replicationWarnings(after, ring));
        if (!ring.streamsToNewReplicas()
                && after.keyspace().replication().replicationFactor()
                        > before.keyspace().replication().replicationFactor()) {
            warnings.add(
                    "When increasing replication factor you need to run a full (-full) repair to distribute the data.");
        }
        return warnings;
    }

    /**
     * Validates the properties of a statement, and returns the keyspace definition that results from them.
     *
     * @param previousReplication the keyspace's current replication options; empty for a new keyspace
     */
    private static KeyspaceDefinition define(
            String name,
            Statement.Properties properties,
            boolean defaultDurableWrites,
            SortedMap<String, String> previousReplication,
            TopologySummary ring) {
        for (var property : properties.texts().keySet()) {
            if (!property.equals("durable_writes")) {
                throw CqlError.syntax("Unknown property '" + property + "'");
            }
        }
        for (var property : properties.maps().keySet()) {
            if (!property.equals("replication")) {
                throw CqlError.syntax("Unknown property '" + property + "'");
            }
        }
        var requestedReplication = properties.maps().get("replication");
        check(requestedReplication != null || !previousReplication.isEmpty(), "Missing mandatory option 'replication'");
        var newReplication = requestedReplication == null
                ? previousReplication
                : ReplicationParser.parse(name, requestedReplication, previousReplication, ring.datacenters());
        var durable = properties.texts().get("durable_writes");
        return new KeyspaceDefinition(
                new Keyspace(name, ReplicationParser.strategy(newReplication)),
                durable == null ? defaultDurableWrites : TableProperties.parseBoolean("durable_writes", durable),
                newReplication);
    }

    static SchemaChange alter(Schema schema, Statement.AlterKeyspace alter, TopologySummary ring) {
        var name = alter.name();
        boolean lacksDefinition =
                SystemKeyspace.isReplicated(name) && schema.keyspace(name).isEmpty();
        var before =
                lacksDefinition ? Optional.of(SystemKeyspace.of(schema, name).definition()) : schema.keyspace(name);
        if (before.isEmpty()) {
            check(alter.ifExists(), "Keyspace '" + name + "' doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        var definition = define(
                name,
                alter.properties(),
                before.get().durableWrites(),
                new TreeMap<>(before.get().replication()),
                ring);
        boolean hasOnlyStrategyClass = definition.replication().size() == 1;
        if (hasOnlyStrategyClass) {
            throw CqlError.config("Configuration for at least one datacenter must be present");
        }
        if (name.equals(Role.KEYSPACE)) {
            checkAllDatacenters(definition.replication(), ring);
        }
        if (definition.equals(before.get())) {
            return SchemaChange.NO_CHANGE;
        }
        // Cassandra streams the system keyspaces like any other (BootStrapper#bootstrap). A RingSim ring never does.
        boolean isOnlyDescribed = lacksDefinition && ring.streamsToNewReplicas();
        var changed = schema.withDefinition(isOnlyDescribed ? SystemKeyspace.toSchemaEntry(definition) : definition);
        return SchemaChange.of(
                changed, "UPDATED", TARGET, name, /* name= */ "", alterWarnings(before.get(), definition, ring));
    }

    /**
     * Rejects replication options of {@code system_auth} that omit a datacenter, because in Cassandra a login needs a
     * local replica. Follows {@code NetworkTopologyStrategy#validateExpectedOptions}.
     */
    private static void checkAllDatacenters(SortedMap<String, String> replication, TopologySummary ring) {
        var missing = ring.datacenters().stream()
                .filter(name -> !replication.containsKey(name))
                .toList();
        if (!missing.isEmpty() && replication.getOrDefault("class", "").endsWith("NetworkTopologyStrategy")) {
            throw CqlError.config(
                    "Following datacenters have active nodes and must be present in replication options for keyspace "
                            + Role.KEYSPACE + ": " + missing);
        }
    }

    static SchemaChange drop(Schema schema, Statement.DropKeyspace drop) {
        var before = schema.keyspace(drop.name());
        if (before.isEmpty()) {
            check(drop.ifExists(), "Keyspace '" + drop.name() + "' doesn't exist");
            return SchemaChange.NO_CHANGE;
        }
        return SchemaChange.of(schema.drop(before.get()), "DROPPED", TARGET, drop.name(), /* name= */ "");
    }
}

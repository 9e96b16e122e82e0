package io.ringsim.schema;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.ReplicationStrategy;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of a keyspace. Immutable.
 *
 * @param keyspace the name and replication strategy
 * @param replication the replication options as specified, including {@code class}
 */
public record KeyspaceDefinition(Keyspace keyspace, boolean durableWrites, SortedMap<String, String> replication)
        implements Definition {
    static final String KIND = "keyspace";

    /** Creates the definition with an immutable copy of the map. */
    public KeyspaceDefinition {
        replication = Collections.unmodifiableSortedMap(new TreeMap<>(replication));
    }

    /**
     * {@return the definition of a keyspace with durable writes}
     *
     * @param keyspace the name and the replication
     */
    public static KeyspaceDefinition of(Keyspace keyspace) {
        var replication = new TreeMap<>(keyspace.replication().options());
        replication.put(
                "class",
                "org.apache.cassandra.locator." + keyspace.replication().name());
        return new KeyspaceDefinition(keyspace, true, replication);
    }

    /** {@return a copy with a different replication strategy} */
    public KeyspaceDefinition withReplication(ReplicationStrategy strategy) {
        var changed = of(new Keyspace(keyspace.name(), strategy));
        return new KeyspaceDefinition(changed.keyspace(), durableWrites, changed.replication());
    }

    static Name nameOf(String keyspace) {
        return new Name(keyspace, KIND, "");
    }

    @Override
    public Name name() {
        return nameOf(keyspace.name());
    }
}

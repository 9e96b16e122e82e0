package io.ringsim.schema;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.ReplicationStrategy;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The definition of a keyspace. Immutable.
 *
 * @param keyspace the name and the replication strategy in effect, which lags behind the options while their change streams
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

    /** {@return the keyspace with the strategy of the options, which is in effect once their change has finished} */
    @API(status = API.Status.INTERNAL)
    public Keyspace requested() {
        if (replication.equals(of(keyspace).replication())) {
            return keyspace;
        }
        var options = new TreeMap<>(replication);
        var className = Objects.requireNonNull(options.remove("class"));
        return new Keyspace(keyspace.name(), ReplicationStrategy.of(className, options));
    }

    /** {@return whether the strategy of the options is not in effect yet} */
    @API(status = API.Status.INTERNAL)
    public boolean isChangingReplication() {
        return !keyspace.equals(requested());
    }

    /** {@return a copy with the same options, and another strategy in effect} */
    @API(status = API.Status.INTERNAL)
    public KeyspaceDefinition inEffect(Keyspace current) {
        return new KeyspaceDefinition(current, durableWrites, replication);
    }

    static Name nameOf(String keyspace) {
        return new Name(keyspace, KIND, "");
    }

    @Override
    public Name name() {
        return nameOf(keyspace.name());
    }
}

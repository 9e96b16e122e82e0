package io.ringsim.host;

import io.ringsim.ring.Keyspace;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;

/** Compares the keyspaces and tables of a host's settings with the live schema. */
final class SchemaDrift {
    private SchemaDrift() {}

    /** Describes each configured keyspace or table that the live schema lacks, or replicates differently. */
    static List<String> between(HostSettings.RingSettings configured, Schema live) {
        var differences = new ArrayList<String>();
        for (var keyspace : configured.keyspaces()) {
            var actual = live.keyspace(keyspace.name()).map(found -> replication(found.keyspace()));
            if (actual.isEmpty()) {
                differences.add("the configured keyspace " + keyspace.name() + " is not in the live schema");
            } else if (!actual.get().equals(replication(keyspace))) {
                differences.add("keyspace " + keyspace.name() + " is configured with " + replication(keyspace)
                        + ", but has " + actual.get() + " in the live schema");
            }
        }
        for (var table : configured.schema()) {
            if (live.keyspace(table.id().keyspace()).isPresent()
                    && live.table(table.id()).isEmpty()) {
                differences.add("the configured table " + table.id() + " is not in the live schema");
            }
        }
        return differences;
    }

    private static String replication(Keyspace keyspace) {
        return keyspace.replication().name() + " " + keyspace.replication().options();
    }
}

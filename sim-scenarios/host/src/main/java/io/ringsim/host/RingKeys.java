package io.ringsim.host;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.host.HostSettings.RingSettings;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the keys of {@code ringsim.host} that all hosts of a ring share: its name, partitioner and keyspaces. */
final class RingKeys {
    private static final List<String> KEYSPACE_KEYS = List.of("replication", "tables");

    private final HostKeys keys;

    RingKeys(HostKeys keys) {
        this.keys = keys;
    }

    RingSettings read() {
        var partitioner = keys.read(
                "partitioner",
                Partitioner.MURMUR3,
                config -> Partitioner.forName(config.getString("partitioner")),
                "use a partitioner such as Murmur3Partitioner");
        var keyspaces = new ArrayList<Keyspace>();
        var schema = new ArrayList<TableMetadata>();
        SortedMap<String, Config> sections =
                keys.read("keyspaces", new TreeMap<>(), RingKeys::keyspaces, "use the form { NAME { ... } }");
        for (var section : sections.entrySet()) {
            var name = section.getKey();
            var keyspace = section.getValue();
            var path = "keyspaces." + ConfigUtil.quoteString(name);
            keys.checkNames(HostKeys.ROOT + ".keyspaces." + name, keyspace.root(), KEYSPACE_KEYS);
            replication(path, keyspace).ifPresent(replication -> keyspaces.add(new Keyspace(name, replication)));
            for (var table : tableNames(path, keyspace)) {
                schema.add(TableMetadata.standard(new TableId(name, table)));
            }
        }
        return new RingSettings(keys.text("cluster-name"), partitioner, keyspaces, schema);
    }

    private List<String> tableNames(String path, Config keyspace) {
        return keys.read(
                path + ".tables",
                List.<String>of(),
                any -> keyspace.hasPath("tables") ? keyspace.getStringList("tables") : List.<String>of(),
                "use the form tables = [NAME, ...]");
    }

    private static SortedMap<String, Config> keyspaces(Config config) {
        var byName = new TreeMap<String, Config>();
        var keyspaces = config.getConfig("keyspaces");
        keyspaces.root().keySet().forEach(name -> byName.put(name, keyspaces.getConfig(ConfigUtil.quoteString(name))));
        return byName;
    }

    private Optional<ReplicationStrategy> replication(String path, Config keyspace) {
        return keys.read(
                path + ".replication",
                Optional.<ReplicationStrategy>empty(),
                any -> Optional.of(parseReplication(keyspace.getConfig("replication"))),
                "use the form replication { class = NetworkTopologyStrategy, dc1 = 3 }");
    }

    private static ReplicationStrategy parseReplication(Config section) {
        var options = new TreeMap<String, String>();
        section.root().forEach((option, value) -> options.put(option, String.valueOf(value.unwrapped())));
        var strategy = Optional.ofNullable(options.remove("class")).orElse("");
        return ReplicationStrategy.of(strategy, options);
    }
}

package io.ringsim.nodetool;

import io.ringsim.input.MalformedText;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The ring-related settings of a Cassandra configuration file. Rates are in bytes per second, and 0 means unlimited.
 *
 * @param partitioner the class name, or an empty string if the file does not set it
 * @param initialTokens the node's initial tokens, unparsed
 * @param usesNewKeyNames whether the file uses the key names of Cassandra 4.1 and later, whose values have units
 * @param withoutEffect the settings of the file for which a scenario has no key
 */
public record NodeConfig(
        String clusterName,
        String partitioner,
        OptionalInt numTokens,
        List<String> initialTokens,
        List<String> seeds,
        OptionalLong streamThroughput,
        OptionalLong interDcStreamThroughput,
        OptionalDouble phiConvictThreshold,
        OptionalInt maxStreamingRetries,
        OptionalInt streamingConnectionsPerHost,
        Optional<Duration> streamingSocketTimeout,
        List<KeyspaceConfig> keyspaces,
        boolean usesNewKeyNames,
        WritePath writePath,
        List<String> withoutEffect) {
    public NodeConfig {
        initialTokens = List.copyOf(initialTokens);
        seeds = List.copyOf(seeds);
        keyspaces = List.copyOf(keyspaces);
        withoutEffect = List.copyOf(withoutEffect);
    }

    /**
     * Parses a {@code phi_convict_threshold}, which Cassandra requires to be between 5 and 16.
     *
     * @throws MalformedText if the text is not a number in that range
     */
    public static double phi(String text) {
        double phi;
        try {
            phi = Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            phi = Double.NaN;
        }
        if (!(phi >= 5 && phi <= 16)) {
            throw new MalformedText("'" + text + "' is out of range", "use a number from 5 to 16");
        }
        return phi;
    }

    /** Returns the largest replication factor, or 0 if the file defines no keyspace. */
    public int maxReplicationFactor() {
        return keyspaces.stream()
                .mapToInt(keyspace -> Integer.parseInt(keyspace.replicationFactor()))
                .max()
                .orElse(0);
    }

    /** A keyspace defined in {@code storage-conf.xml}, with the names of its column families. */
    public record KeyspaceConfig(String name, String strategy, String replicationFactor, List<String> tables) {
        public KeyspaceConfig {
            tables = List.copyOf(tables);
        }
    }

    /**
     * The settings of coordinators and storage. Where one is empty, the default of the profile applies. Sizes are in bytes.
     *
     * @param hintWindow how long hints are stored for a node that is down; zero if hinted handoff is disabled
     * @param memtable the memtable size that triggers a flush
     */
    public record WritePath(
            Optional<Duration> hintWindow,
            OptionalDouble readRepairChance,
            Optional<SyncMode> commitLogSync,
            OptionalInt commitLogSegment,
            OptionalLong memtable,
            OptionalLong compactionThroughput,
            Optional<Duration> gcGrace) {}
}

package io.ringsim.nodetool;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The ring-related settings of a Cassandra configuration file. Where one is absent, the default of the profile applies.
 *
 * @param release the version of Cassandra that an operator's resource gives, or an empty string
 * @param partitioner the class name, or an empty string if the file does not set it
 * @param initialTokens the node's initial tokens, unparsed
 * @param settings the values of node settings, with the names and in the syntax of a scenario's {@code model}
 * @param withoutEffect the settings of the file for which a scenario has no key
 */
public record NodeConfig(
        String release,
        String clusterName,
        String partitioner,
        OptionalInt numTokens,
        List<String> initialTokens,
        List<String> seeds,
        Map<String, String> settings,
        OptionalDouble phiConvictThreshold,
        Optional<SyncMode> commitLogSync,
        Optional<Duration> gcGrace,
        List<KeyspaceConfig> keyspaces,
        Topology topology,
        List<String> withoutEffect) {
    /** The unit of the values of the keys that end with {@code _megabits_per_sec}. */
    static final String MEGABITS = "Mbit/s";

    /** The settings that affect a plan. */
    private static final Pattern AFFECTS_PLAN = Pattern.compile(".*throughput.*|stream_entire_sstables");

    public NodeConfig {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        initialTokens = List.copyOf(initialTokens);
        seeds = List.copyOf(seeds);
        keyspaces = List.copyOf(keyspaces);
        withoutEffect = List.copyOf(withoutEffect);
    }

    /**
     * Parses a {@code phi_convict_threshold}, which Cassandra requires to be between 5 and 16.
     *
     * @throws MalformedTextException if the text is not a number in that range
     */
    public static double parsePhi(String text) {
        double phi;
        try {
            phi = Double.parseDouble(text);
        } catch (NumberFormatException notANumber) {
            phi = Double.NaN;
        }
        if (!(phi >= 5 && phi <= 16)) {
            throw new MalformedTextException("'" + text + "' is out of range", "use a number from 5 to 16");
        }
        return phi;
    }

    /** Returns one of the {@link #settings} as a version reads it whose megabit has the given size. */
    public Optional<String> setting(String name, long bytesPerMegabit) {
        return Optional.ofNullable(settings.get(name))
                .map(text -> text.matches("\\d+" + MEGABITS)
                        ? Units.formatRate(Long.parseLong(text.replace(MEGABITS, "")) * bytesPerMegabit)
                        : text);
    }

    /** Returns the largest replication factor, or 0 if the file defines no keyspace. */
    public int maxReplicationFactor() {
        return keyspaces.stream()
                .mapToInt(keyspace -> Integer.parseInt(keyspace.replicationFactor()))
                .max()
                .orElse(0);
    }

    /**
     * The settings for topology changes that Cassandra 3.0 and later added.
     *
     * @param keys all top-level keys of the file
     * @param allocationFactor the value of {@code allocate_tokens_for_local_replication_factor}
     * @param allocationKeyspace the value of {@code allocate_tokens_for_keyspace}, or an empty string
     * @param defaultCompaction the simple class name in {@code default_compaction}, or an empty string
     * @param snitch the simple class name in {@code endpoint_snitch}, or an empty string
     */
    public record Topology(
            List<String> keys,
            OptionalInt allocationFactor,
            String allocationKeyspace,
            String defaultCompaction,
            String snitch) {
        public static final Topology NONE = new Topology(List.of(), OptionalInt.empty(), "", "", "");

        public Topology {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Returns true if the file shows that tokens are random, because it has no {@code allocate_tokens_*} key. A file
     * with neither {@code num_tokens} nor {@code cluster_name} is taken for an excerpt, which shows nothing.
     */
    public boolean hasRandomTokens() {
        boolean coversTokens = !topology.keys.isEmpty() && (numTokens.isPresent() || !clusterName.isEmpty());
        boolean hasAllocatorKey = topology.allocationFactor.isPresent() || !topology.allocationKeyspace.isEmpty();
        return coversTokens && !hasAllocatorKey;
    }

    /** Lists the settings that affect a plan. */
    String summary() {
        var parts = new ArrayList<String>();
        if (!release.isEmpty()) {
            parts.add("version " + release);
        }
        numTokens.ifPresent(count -> parts.add("num_tokens " + count));
        topology.allocationFactor.ifPresent(factor -> parts.add("tokens allocated for RF " + factor));
        if (!topology.allocationKeyspace.isEmpty()) {
            parts.add("tokens allocated for keyspace " + topology.allocationKeyspace);
        }
        if (hasRandomTokens()) {
            parts.add("random tokens (no allocate_tokens key)");
        }
        settings.forEach((name, value) -> {
            if (AFFECTS_PLAN.matcher(name).matches()) {
                parts.add(name + " " + value);
            }
        });
        if (!topology.defaultCompaction.isEmpty()) {
            parts.add("default_compaction " + topology.defaultCompaction);
        }
        if (!topology.snitch.isEmpty()) {
            parts.add("endpoint_snitch " + topology.snitch);
        }
        parts.add("defaults for other limits");
        return String.join(", ", parts);
    }

    /** A keyspace defined in {@code storage-conf.xml}, with the names of its column families. */
    public record KeyspaceConfig(String name, String strategy, String replicationFactor, List<String> tables) {
        public KeyspaceConfig {
            tables = List.copyOf(tables);
        }
    }
}

package io.ringsim.file;

import io.ringsim.input.Suggestion;
import io.ringsim.plugin.InvalidPluginOptionsException;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.PluginSyntax;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import io.ringsim.yaml.Keys;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code replication:} of a keyspace, and warns if the initial ring has fewer nodes than replicas. */
final class ReplicationReader {
    private static final List<String> USUAL_STRATEGIES = List.of("SimpleStrategy", "NetworkTopologyStrategy");

    private final ScenarioSymbols symbols;

    ReplicationReader(ScenarioSymbols symbols) {
        this.symbols = symbols;
    }

    /** Returns the replication of the keyspace with these keys, or reports an error and returns empty. */
    Optional<KeyspaceSpec.Replication> read(Keys keys) {
        if (symbols.isDrawn(ConfigurationGenerator.REPLICATION)) {
            // This is a placeholder, which is replaced with the replication that is generated from the seed.
            return Optional.of(Replications.parse("SimpleStrategy:1", symbols.datacenterNames()));
        }
        keys.require("replication", "use replication: { class: SimpleStrategy, replication_factor: 3 }");
        Keys replicationKeys = keys.map("replication").orElse(null);
        if (replicationKeys == null
                || !replicationKeys.require("class", "use class: SimpleStrategy or NetworkTopologyStrategy")) {
            return Optional.empty();
        }
        Optional<String> className = replicationKeys
                .text("class")
                .map(text -> Suggestion.findSameWord(text, USUAL_STRATEGIES).orElse(text));

        // Valid keys are marked first, so that findMisspelled does not take one of them for a misspelling.
        KnownKeys.mark(replicationKeys, symbols.datacenterNames());
        KnownKeys.mark(replicationKeys, List.of(Replications.FACTOR));
        var misspelledKey = replicationKeys.findMisspelled(List.of(Replications.FACTOR));
        if (misspelledKey.isPresent()
                && className.filter(USUAL_STRATEGIES::contains).isPresent()) {
            replicationKeys.reportUnknown(misspelledKey.get(), List.of(Replications.FACTOR));
            return Optional.empty();
        }

        var options = new TreeMap<String, String>();
        replicationKeys.forEach((option, value) -> {
            if (!option.equals("class")) {
                Keys.text(value, option, symbols.problems()).ifPresent(text -> options.put(option, text));
            }
        });
        return className.flatMap(name -> validate(keys, replicationKeys, name, options));
    }

    private Optional<KeyspaceSpec.Replication> validate(
            Keys keyspaceKeys, Keys replicationKeys, String className, SortedMap<String, String> options) {
        // As in Cassandra, replication_factor does not apply to a datacenter that has no nodes yet.
        var datacenters = symbols.ring().datacenters().stream()
                .filter(dc -> !dc.nodes().isEmpty() || options.containsKey(dc.name()))
                .map(RingSpec.Datacenter::name)
                .toList();
        try {
            KeyspaceSpec.Replication replication = Replications.validate(className, options, datacenters);
            checkFactors(replicationKeys, Replications.toStrategy(replication));
            return Optional.of(replication);
        } catch (InvalidPluginOptionsException invalid) {
            PluginSyntax.report(invalid, replicationKeys);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            keyspaceKeys.error("replication", String.valueOf(invalid.getMessage()), "");
            return Optional.empty();
        }
    }

    /** Warns of each factor that exceeds its nodes. It is an error if no initial node can store the keyspace's data. */
    private void checkFactors(Keys keys, ReplicationStrategy strategy) {
        if (symbols.ring().nodes().isEmpty()) {
            return;
        }
        var nodeCounts = symbols.ring().nodeCounts();
        boolean hasReplicas = Replications.replicaCount(strategy, nodeCounts) > 0;
        Replications.findNodeShortages(strategy, nodeCounts).forEach((option, shortage) -> {
            String key = keys.has(option) ? option : Replications.FACTOR;
            if (hasReplicas) {
                symbols.problems().warning(keys.placeOfValue(key), shortage, Replications.SHORTAGE_REMEDY);
            } else {
                keys.error(key, shortage, "add the replicas with a step do: alter, once nodes have joined");
            }
        });
    }
}
